package bookings_test

import (
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

var slipHistories = flag.Uint64("slips", 0, "how many histories TestCorrectedSlipsLeaveNoTrace plays")

// TestCorrectedSlipsLeaveNoTrace plays each random stay twice: once without slips, and once with slips that are corrected.
// The nights, the rent and all new documents must be the same, for the lead and the host.
func TestCorrectedSlipsLeaveNoTrace(t *testing.T) {
	made := map[string]int{}
	for seed := range cmp.Or(*slipHistories, expect.Rounds[uint64](10)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			got, want := playSlips(t, seed, made), playSlips(t, seed, nil)
			for i := range min(len(got), len(want)) {
				if got[i] != want[i] {
					t.Fatalf("after the corrections:\n%s\nwithout the slips:\n%s", got[i], want[i])
				}
			}
			expect.Equal(t, len(got), len(want))
		})
	}
	t.Log(made)
}

// slipStory is one stay. plot decides what really happens, and luck decides the slips and how they are corrected.
type slipStory struct {
	t          *testing.T
	plot, luck *rand.Rand
	made       map[string]int // nil if nobody slips
	clock      *storetest.Clock
	lead, host *sqlite.Store // the same, if the host has no computer

	room, booking core.ID
	guests        []core.ID
	dates         core.Range
	week          core.Pence
	terms         core.PaymentTerms
	due           []func() // corrections that can wait
	seen          []any
}

func playSlips(t *testing.T, seed uint64, made map[string]int) []string {
	s := &slipStory{t: t, plot: rand.New(rand.NewPCG(seed, 1)), luck: rand.New(rand.NewPCG(seed, 2)), made: made}
	s.begin()
	s.book()
	s.perhapsLook()
	s.arrive()
	s.perhapsLook()
	s.leave()
	s.export()
	s.look()
	return strings.Split(string(storetest.Must(json.MarshalIndent(append(s.seen, s.export()), "", ""))), "\n")
}

func (s *slipStory) slips(what string) bool {
	if s.made == nil || s.luck.IntN(100) >= 35 {
		return false
	}
	s.made[what]++
	s.t.Log(what)
	return true
}

// mistyped returns the value that is entered, and plans its correction if that is the wrong one.
func mistyped[T any](s *slipStory, what string, right, wrong T, correction func() bookings.CorrectBooking) T {
	if !s.slips(what) {
		return right
	}
	s.due = append(s.due, func() { s.correct(correction()) })
	return wrong
}

// enter saves a name or number, perhaps wrongly at first.
func (s *slipStory) enter(by *sqlite.Store, what, right, wrong string, command func(string) command.Command) (entered string) {
	entered = right
	if s.slips(what) {
		entered = wrong
		s.due = append(s.due, func() { s.do(by, command(right)) })
	}
	s.do(by, command(entered))
	return entered
}

func rename(name string) command.Command { return members.RenameMember{Name: name} }

func (s *slipStory) today() core.Date { return core.DateOf(s.clock.Time) }

func (s *slipStory) save(by *sqlite.Store, c command.Command) command.Receipt {
	s.t.Helper()
	s.clock.Time = s.clock.Time.Add(time.Minute)
	r, err := by.Do(s.t.Context(), c)
	expect.NoError(s.t, err, fmt.Sprintf("%T%+[1]v", c))
	return r
}

func (s *slipStory) do(by *sqlite.Store, c command.Command) command.Receipt {
	s.t.Helper()
	defer s.share()
	return s.save(by, c)
}

func (s *slipStory) share() {
	for moved := s.host != s.lead; moved; {
		moved = storetest.Carry(s.t, s.lead, s.host).Entries+storetest.Carry(s.t, s.host, s.lead).Entries > 0
	}
}

// endByMistake may be corrected before the host's computer hears of it.
func (s *slipStory) endByMistake(c command.Command) {
	s.save(s.lead, c)
	if s.luck.IntN(2) == 0 {
		s.share()
	}
}

func (s *slipStory) detail() *bookings.BookingDetail {
	return new(storetest.Must(s.lead.BookingDetail(s.t.Context(), s.booking)))
}

// correct gets the host's agreement one way or the other, and expects what the preview said.
func (s *slipStory) correct(c bookings.CorrectBooking) {
	s.t.Helper()
	c.Booking, c.Agreed = s.booking, c.Agreed || s.luck.IntN(2) == 0
	preview, err := phonecall.PreviewCorrection(s.t.Context(), s.lead, c, storetest.Must(payment.ReadStay(s.t.Context(), s.lead, s.detail())))
	expect.NoError(s.t, err, c)
	s.do(s.lead, c)
	if next := s.detail().Fold.Corrected.ReinstatedAs; !next.IsZero() {
		s.booking = next
		s.agree()
	} else if preview.Waits {
		s.do(s.host, bookings.AnswerChange{Booking: s.booking, Agree: true})
	}
	nights, rent := nights.Counted(&s.detail().Fold, core.InstantOf(s.clock.Time))
	expect.Equal(s.t, []any{preview.After.Nights, preview.After.Rent}, []any{nights.Nights(), rent}, c)
}

func (s *slipStory) agree() {
	if s.detail().State == core.StateRequested {
		s.do(s.host, bookings.AcceptBooking{Booking: s.booking})
	}
	if s.detail().State == core.StateAccepted {
		s.do(s.lead, bookings.ConfirmBooking{Booking: s.booking})
	}
}

func (s *slipStory) begin() {
	s.lead, s.clock = storetest.Found(s.t)
	s.host, s.week = s.lead, core.Pence(7000+s.plot.IntN(2500))
	s.dates.From = s.today() + core.Date(5+s.plot.IntN(25))
	s.dates.To = s.dates.From + core.Date(14+s.plot.IntN(30))
	listed := mistyped(s, "rent", s.week, core.Pence(5900+4000*s.luck.IntN(2)), func() bookings.CorrectBooking { return bookings.CorrectBooking{Week: s.week} })
	const address = "1 Invented Road"
	words, facts := rooms.RoomWords{Title: "Garden room"}, core.RoomFacts{
		Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Bed: core.BedDouble, Bathroom: core.BathroomShared,
		Shared: core.SharedYes, Guests: 2, Guards: core.Furnished, HostOrg: "RA2",
	}
	if s.plot.IntN(2) == 0 {
		s.host = storetest.Invite(s.t, s.lead, s.clock, s.t.TempDir(), "Hana", "RA2", core.RoleHost)
		s.share()
		s.enter(s.host, "host's name", "Hana Hurst", "Hana Hrust", rename)
		s.enter(s.host, "host's number", "07700 900301", "07700 900310", storetest.SetPhone)
		facts.Home = s.do(s.host, rooms.AddHome{LodgerLimit: 2, Address: address}).Began[0]
		checks := rooms.RoomSafety{VouchedBy: "Ann", NoGas: true, SmokeAlarm: s.today(), COAlarm: s.today(), Electrical: s.today()}
		s.do(s.host, rooms.ListRoom{Facts: facts, Words: words, Week: listed, Live: true, Safety: checks})
	} else {
		facts.Import = core.ImportKey(core.AggregateRoom, "RA2", words.Title)
		s.do(s.lead, imports.ImportRoom{Facts: facts, Words: words, Week: listed, Address: address})
	}
	s.room = storetest.Must(s.lead.Rooms(s.t.Context(), rooms.RoomFilter{}))[0].Room
	s.do(s.lead, payment.SetDefault{Org: "RA2", Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 3}})
	s.enter(s.lead, "lead's name", "Lea Field", "Lea Feild", rename)
	leadPhone := s.enter(s.lead, "lead's number", "07700 900302", "07700 900320", storetest.SetPhone)
	s.addGuest("Bea", leadPhone)
	if s.plot.IntN(2) == 0 {
		s.addGuest("Cleo", leadPhone)
	}
}

func (s *slipStory) addGuest(name, leadPhone string) {
	guest := s.do(s.lead, arrivals.RecordArrival{Personal: core.Personal{Given: name}, Facts: core.ArrivalFacts{
		Org: "RA2", Site: "RA201", Group: "nurse", Route: core.RouteInternational, Airport: "LHR", Nights: s.dates.Nights(),
		At: core.InstantOf(s.dates.From.Time().Add(7 * time.Hour)),
	}}).Began[0]
	s.guests = append(s.guests, guest)
	s.do(s.lead, arrivals.NameTeam{Arrival: guest, Role: core.TeamLead, Person: storetest.Must(s.lead.Me(s.t.Context())).Person, Contact: leadPhone})
	s.enter(s.lead, "guest's name", "Cruz", "Curz", func(family string) command.Command {
		return arrivals.EditPersonal{Arrival: guest, Edit: func(p *core.Personal) { p.Family = family }}
	})
	s.enter(s.lead, "guest's number", "07700 900303", "07700 900330", func(phone string) command.Command {
		return arrivals.EditPersonal{Arrival: guest, Edit: func(p *core.Personal) { p.Phone = phone }}
	})
}

func (s *slipStory) book() {
	asked := s.dates
	if s.slips("booked dates") {
		asked = core.Range{From: asked.From + 1, To: asked.To - 3}
	}
	s.booking = s.do(s.lead, bookings.RequestBooking{Room: s.room, Arrivals: s.guests, Dates: asked}).Began[0]
	s.terms = core.PaymentTerms{Payer: core.PayerTrust, Nights: 10 * s.plot.IntN(2), ViaTrust: s.plot.IntN(2) == 0}
	terms := mistyped(s, "payer", s.terms, core.PaymentTerms{Payer: core.PayerGuest}, func() bookings.CorrectBooking {
		return bookings.CorrectBooking{Pays: payment.Set{Booking: s.booking, Terms: s.terms, Deposit: 10000}}
	})
	s.do(s.lead, payment.Set{Booking: s.booking, Terms: terms, Deposit: 10000})
	if s.slips("refusal") {
		s.do(s.host, bookings.DeclineBooking{Booking: s.booking})
		s.correct(bookings.CorrectBooking{Reinstate: true})
	}
	s.agree()
	s.correct(bookings.CorrectBooking{Dates: s.dates})
	if s.plot.IntN(3) == 0 { // a real discount
		s.week -= 700
		s.correct(bookings.CorrectBooking{Week: s.week})
	}
	if s.slips("cancellation") {
		s.endByMistake(bookings.CancelBooking{Booking: s.booking})
		s.correct(bookings.CorrectBooking{Reinstate: true})
	}
}

func (s *slipStory) arrive() {
	s.clock.SetDay(s.dates.From + 3)
	if s.slips("no-show") {
		s.endByMistake(bookings.MarkNoShow{Booking: s.booking})
		s.correct(bookings.CorrectBooking{Reinstate: true})
	}
	if s.slips("cancellation after the first night") {
		s.endByMistake(bookings.CancelBooking{Booking: s.booking})
		s.correct(bookings.CorrectBooking{Reinstate: true})
		return
	}
	came := mistyped(s, "arrival date", s.dates.From, s.dates.From+core.Date(4*s.luck.IntN(2)-2), func() bookings.CorrectBooking {
		return bookings.CorrectBooking{Dates: core.Range{From: s.dates.From}}
	})
	s.do(s.lead, bookings.MarkArrived{Booking: s.booking, On: came})
	if s.slips("departure") {
		s.endByMistake(bookings.MarkLeft{Booking: s.booking})
		s.correct(bookings.CorrectBooking{Reinstate: true})
	}
}

func (s *slipStory) leave() {
	left := s.dates.To - core.Date(3*s.plot.IntN(2))
	s.clock.SetDay(s.dates.To + 10)
	entered := mistyped(s, "leaving date", left, left+core.Date(4*s.luck.IntN(2)-2), func() bookings.CorrectBooking {
		return bookings.CorrectBooking{Dates: core.Range{To: left}}
	})
	s.do(s.lead, bookings.MarkLeft{Booking: s.booking, On: entered})
	if s.slips("a stay that never happened") {
		stay := s.do(s.lead, bookings.NoteStay{Room: s.room, Arrivals: s.guests, Nights: core.Range{From: s.today() - 5, To: s.today()}}).Began[0]
		s.do(s.lead, payment.Set{Booking: stay, Terms: s.terms})
		s.due = append(s.due, func() { s.do(s.lead, bookings.CorrectBooking{Booking: stay, Mistake: true}) })
	}
}

// export saves each month's list of rent owed, and returns what they add up to.
func (s *slipStory) export() (total core.Pence) {
	for day := s.dates.From - 2; day <= s.today(); day++ {
		if day == s.today() || (day+1).Time().Day() == 1 {
			list := storetest.Must(s.lead.PaymentBooks(s.t.Context(), "RA2")).List(day)
			s.do(s.lead, list)
			for _, row := range list.Rows {
				total += row.Owed
			}
		}
	}
	return total
}

func (s *slipStory) perhapsLook() {
	if s.plot.IntN(2) == 0 {
		s.look()
	}
}

// look makes the outstanding corrections in any order, and keeps what people would then read.
func (s *slipStory) look() {
	for _, i := range s.luck.Perm(len(s.due)) {
		s.due[i]()
	}
	s.due = nil
	s.clock.SetDay(s.today() + 1)
	ctx := s.t.Context()
	for _, store := range []*sqlite.Store{s.lead, s.host} {
		d, room := storetest.Must(store.BookingDetail(ctx, s.booking)), storetest.Must(store.RoomDetail(ctx, s.room))
		pay := storetest.Must(payment.ReadStay(ctx, store, &d))
		nights, rent := nights.SleptBy(&d.Fold, s.today())
		s.seen = append(s.seen, nights, rent, pay.Summary(), report.Agreement(&d, &room, pay.ForAgreement(), "Trial", s.clock.Time))
		if plan := storetest.Must(store.Plan(ctx, s.booking)); d.State.Open() { // hosts get no numbers afterwards
			s.seen = append(s.seen, plan.LeadName, plan.LeadPhone.Text)
			for _, guest := range plan.Guests {
				s.seen = append(s.seen, guest.Name, guest.Phone.Text)
			}
		}
	}
	var nightCount int
	var saving core.Pence
	for _, stay := range storetest.Must(s.lead.Stays(ctx, nights.Filter{})) {
		nightCount, saving = nightCount+stay.Paid.Nights(), saving+stay.Saving()
	}
	s.seen = append(s.seen, nightCount, saving)
	for _, guest := range s.guests {
		s.seen = append(s.seen, storetest.Must(pack.Read(ctx, s.lead, guest, s.clock.Time)).Document())
	}
}
