package sqlite_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestMoveHistories(t *testing.T) {
	for seed := range expect.Rounds[uint64](100) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			store, clock := storetest.Found(t)
			checkMovesCostNothing(t, rand.New(rand.NewPCG(seed, 2)), store, clock, "RA2")
		})
	}
}

// mover books one trust's guests into new rooms of equal rent.
type mover struct {
	t      *testing.T
	store  *sqlite.Store
	clock  *storetest.Clock
	org    string
	serial byte
}

func (o *mover) do(c command.Command) command.Receipt {
	o.t.Helper()
	o.t.Logf("%T %+[1]v", c)
	o.clock.Time = o.clock.Time.Add(time.Second)
	return storetest.Do(o.t, o.store, c)
}

func (o *mover) today() core.Date { return core.DateOf(o.clock.Time) }

func (o *mover) waitUntil(day core.Date) {
	if day > o.today() {
		o.clock.RunOn(o.t, int(day-o.today()), o.store)
	}
}

func (o *mover) room() core.ID {
	o.serial++
	return storetest.Do(o.t, o.store, rooms.ListRoom{Words: rooms.RoomWords{Title: "Flat"}, Week: 7 * storetest.NightlyRent, Live: true, Facts: core.RoomFacts{
		HostOrg: o.org, Supply: core.SupplyTrust, Outcode: "GU2", Area: "Guildford", Cell: core.Cell{Lat: 5124, Lon: -60}, Guests: 2,
		Pending: true, Import: [16]byte{9, o.serial},
	}}).Subjects[0]
}

func (o *mover) guest(name string, nights core.Range) core.ID {
	return storetest.Do(o.t, o.store, storetest.Nurse(nights.From, name, "Mover", func(c *arrivals.RecordArrival) {
		c.Facts.Org, c.Facts.Nights, c.Facts.Needs = o.org, nights.Nights(), 0
		c.Personal.Email, c.Personal.Reference = "", ""
	})).Began[0]
}

func (o *mover) request(guest core.ID, nights core.Range, instead core.ID) bookings.RequestBooking {
	return bookings.RequestBooking{Room: o.room(), Arrivals: []core.ID{guest}, Dates: nights, Instead: instead}
}

func (o *mover) agree(booking core.ID) core.ID {
	o.do(bookings.AcceptBooking{Booking: booking})
	o.do(bookings.ConfirmBooking{Booking: booking})
	return booking
}

func (o *mover) book(guest core.ID, nights core.Range, instead core.ID) core.ID {
	return o.agree(o.do(o.request(guest, nights, instead)).Began[0])
}

func (o *mover) pay(booking core.ID) payment.Stay {
	b := storetest.Must(o.store.BookingDetail(o.t.Context(), booking))
	return storetest.Must(payment.ReadStay(o.t.Context(), o.store, &b))
}

// checkMovesCostNothing moves a guest by every route, early and late. She and her trust must pay what they would have
// in her first room, both in her pack and in the rent owed.
func checkMovesCostNothing(t *testing.T, random *rand.Rand, store *sqlite.Store, clock *storetest.Clock, org string) {
	o := &mover{t: t, store: store, clock: clock, org: org}
	nights := core.Range{From: o.today() + 2, To: o.today() + 30}
	terms := []core.PaymentTerms{
		{Payer: core.PayerTrust, Nights: 1 + random.IntN(30)},
		{Payer: core.PayerGuest},
		{Payer: core.PayerTrust},
		{Payer: core.PayerTrust, Nights: 1 + random.IntN(30), ViaTrust: true},
		{Payer: core.PayerTrust, Until: nights.From + core.Date(random.IntN(28))},
		{},
	}
	o.do(payment.SetDefault{Org: org, Terms: terms[random.IntN(3)]})
	guest := o.guest("Ada", nights)
	booking := o.book(guest, nights, core.ID{})
	o.do(payment.Set{Booking: booking, Terms: terms[random.IntN(len(terms))]})
	trustPays, shePays := o.pay(booking).Parts()

	for range random.IntN(3) {
		booking = o.replace(random, guest, booking, nights)
	}
	o.waitUntil(nights.From)
	o.do(bookings.MarkArrived{Booking: booking})
	slept := []core.ID{booking}
	for range 1 + random.IntN(3) {
		booking = o.move(random, guest, booking, core.Range{From: o.today() + core.Date(3+random.IntN(4)), To: nights.To})
		slept = append(slept, booking)
	}
	o.waitUntil(nights.To)
	o.do(bookings.MarkLeft{Booking: booking})

	owed := storetest.Must(store.PaymentBooks(t.Context(), org)).Cost(core.Range{From: core.MinDate, To: core.MaxDate})
	var trustPaid, shePaid core.Pence
	for _, id := range slept {
		trust, own := o.pay(id).Parts()
		expect.Equal(t, owed[id], trust.Rent, "rent owed agrees with the booking")
		trustPaid, shePaid = trustPaid+trust.Rent, shePaid+own.Rent
	}
	expect.Equal(t, trustPaid, trustPays.Rent, "the trust's part")
	expect.Equal(t, shePaid, shePays.Rent, "the guest's part")
}

// replace changes a guest's booking before she arrives.
func (o *mover) replace(random *rand.Rand, guest, old core.ID, nights core.Range) core.ID {
	if random.IntN(3) == 0 {
		next := o.do(o.request(guest, nights, old)).Began[0]
		o.do(bookings.AcceptBooking{Booking: next})
		o.do(bookings.MoveBooking{Booking: old, To: next})
		o.do(bookings.ConfirmBooking{Booking: next})
		return next
	}
	o.do(bookings.CancelBooking{Booking: old, Side: core.SideGuest})
	if random.IntN(2) == 0 {
		return o.do(bookings.CorrectBooking{Booking: old, Reinstate: true, Agreed: true}).Began[0]
	}
	return o.agree(o.do(bookings.CallHosts{Arrivals: []core.ID{guest}, Nights: nights, Rooms: []core.ID{o.room()}}).Began[1])
}

// move gives a guest another room for about the rest of her nights.
func (o *mover) move(random *rand.Rand, guest, old core.ID, rest core.Range) (next core.ID) {
	if random.IntN(3) == 0 { // she has to leave before there is another room
		o.waitUntil(rest.From)
		o.do(bookings.MarkLeft{Booking: old})
		next = o.book(guest, rest, core.ID{})
	} else {
		next = o.book(guest, rest, old)
		o.do(o.pay(next).Change(o.ownTerms(next), core.Pence(random.IntN(2))*storetest.NightlyRent))
		o.waitUntil(rest.From + core.Date(random.IntN(3)-1))
		o.do(bookings.MoveBooking{Booking: old, To: next})
	}
	o.do(bookings.MarkArrived{Booking: next, On: o.today()})
	if random.IntN(3) == 0 { // it was really yesterday
		o.do(bookings.CorrectBooking{Booking: old, Dates: core.Range{To: o.today() - 1}})
		o.do(bookings.CorrectBooking{Booking: next, Dates: core.Range{From: o.today() - 1}})
	}
	return next
}

// ownTerms is what the form for who pays opens with.
func (o *mover) ownTerms(booking core.ID) core.PaymentTerms {
	if pay := o.pay(booking); pay.Own {
		return pay.Terms
	}
	return core.PaymentTerms{}
}

func TestAGuestsOwnPayerOutlastsAMergeAndIsOnlyShownToHerHost(t *testing.T) {
	for listedFirst := range 2 { // because the lower ID is kept
		p := storetest.NewPlan(t)
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
		p.Do(p.Lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerTrust}})
		records := []core.ID{storetest.AddArrival(t, p.Lead, p.Clock, "RXX"), storetest.AddArrival(t, p.Lead, p.Clock, "RXX")}
		p.Do(p.Lead, payment.Set{Arrival: records[listedFirst], Terms: core.PaymentTerms{Payer: core.PayerGuest}})
		expect.Len(t, valuesIn[core.GuestPayerSet](storetest.Must(p.Host.PaymentFacts(t.Context(), "RXX"))), 0)

		p.Do(p.Lead, amend.SamePerson{Arrival: records[0], Other: records[1]})
		p.Guest = slices.MinFunc(records, func(x, y core.ID) int { return slices.Compare(x[:], y[:]) })
		booking := p.Book(p.Host, p.Room)
		for _, reader := range []*sqlite.Store{p.Lead, p.Host} {
			detail := storetest.Must(reader.BookingDetail(t.Context(), booking))
			expect.Equal(t, storetest.Must(payment.ReadStay(t.Context(), reader, &detail)).Terms.Payer, core.PayerGuest)
		}
	}
}

// ownTerms is Ada's booking for 28 nights from today, on her own terms. Her trust usually pays for 7.
type ownTerms struct {
	*mover
	ada, first core.ID
	nights     core.Range
}

func paidNights(n int) core.PaymentTerms { return core.PaymentTerms{Payer: core.PayerTrust, Nights: n} }

func newOwnTerms(t *testing.T, terms core.PaymentTerms) *ownTerms {
	store, clock := storetest.Found(t)
	o := &ownTerms{mover: &mover{t: t, store: store, clock: clock, org: "RA2"}}
	o.nights = core.Range{From: o.today(), To: o.today() + 28}
	o.do(payment.SetDefault{Org: o.org, Terms: paidNights(7)})
	o.ada = o.guest("Ada", o.nights)
	o.first = o.book(o.ada, o.nights, core.ID{})
	o.do(payment.Set{Booking: o.first, Terms: terms, Deposit: 5000})
	return o
}

func (o *ownTerms) after(nights core.Date) core.Range {
	return core.Range{From: o.nights.From + nights, To: o.nights.To}
}

func (o *ownTerms) cautions(c command.Command) string {
	return strings.Join(caution.Load(o.t.Context(), o.store, c).Sentences(caution.Read), " ")
}

func TestTermsOnlyFollowIntoTheSameStay(t *testing.T) {
	for name, c := range map[string]struct {
		terms, want core.PaymentTerms
		gap         core.Date
		caution     string
	}{
		"unused nights, after a hotel": {paidNights(35), paidNights(7), 3, "Ada Mover keeps the terms"},
		"unused nights, months later":  {paidNights(35), core.PaymentTerms{Payer: core.PayerGuest}, 90, "will not apply"},
		"after a fully paid booking":   {paidNights(0), core.PaymentTerms{Payer: core.PayerGuest}, 0, "will not apply"},
	} {
		t.Run(name, func(t *testing.T) {
			o := newOwnTerms(t, c.terms)
			request := o.request(o.ada, core.Range{From: o.nights.To + c.gap, To: o.nights.To + c.gap + 14}, core.ID{})
			expect.Contains(t, o.cautions(request), c.caution)
			expect.Equal(t, o.pay(o.do(request).Began[0]).Terms, c.want)
		})
	}
}

func TestAnotherHostAsksForNoDeposit(t *testing.T) {
	o := newOwnTerms(t, paidNights(21))
	next := o.pay(o.do(o.request(o.ada, o.nights, o.first)).Began[0])
	expect.Equal(t, next.Terms, paidNights(21))
	expect.Equal(t, next.Deposit, 0)
}

func TestCarriedTermsCanBeChanged(t *testing.T) {
	o := newOwnTerms(t, paidNights(21))
	o.do(bookings.MarkArrived{Booking: o.first})
	next := o.book(o.ada, o.after(4), o.first)
	older := storetest.Must(o.store.PaymentFacts(t.Context(), o.org)).SetFor(next)
	expect.Equal(t, older.Terms, paidNights(17), "what an older version reads")
	expect.Contains(t, o.cautions(payment.Set{Booking: o.first}), o.after(4).String())
	o.do(payment.Set{Booking: next})
	expect.Equal(t, o.pay(next).Terms, paidNights(3))
}

func TestSharersKeepTheirOwnTerms(t *testing.T) {
	o := newOwnTerms(t, paidNights(21))
	o.do(bookings.MarkArrived{Booking: o.first})
	bea := o.guest("Bea", o.nights)
	share := bookings.AddGuest{Booking: o.first, Arrival: bea, From: o.after(4).From}
	expect.Contains(t, o.cautions(share), "Bea Mover will have the same terms")
	o.book(bea, core.Range{From: o.nights.From, To: share.From}, core.ID{})
	both := o.pay(o.do(share).Began[0])
	expect.Equal(t, both.For(o.ada).Terms, paidNights(17))
	expect.Equal(t, both.For(bea).Terms, paidNights(3))
}

func TestCorrectingAMovePreviewsWhatIsThenOwed(t *testing.T) {
	o := newOwnTerms(t, paidNights(14))
	o.do(bookings.MarkArrived{Booking: o.first})
	next := o.book(o.ada, o.after(10), o.first)
	o.waitUntil(o.after(10).From)
	o.do(bookings.MoveBooking{Booking: o.first, To: next})
	o.do(bookings.MarkArrived{Booking: next})
	earlier := bookings.CorrectBooking{Booking: next, Dates: o.after(7)}
	preview := storetest.Must(phonecall.PreviewCorrection(t.Context(), o.store, earlier, o.pay(next)))
	expect.Contains(t, strings.Join(preview.Cautions, " "), "another booking in another room")
	expect.Equal(t, preview.After.Guest, preview.Before.Guest)
	o.do(earlier)
	trust, _ := o.pay(next).Parts()
	expect.Equal(t, trust.Rent, preview.After.Trust)
}

func TestErasingOneSharerLeavesTheOthersName(t *testing.T) {
	o := newOwnTerms(t, paidNights(0))
	o.do(bookings.CancelBooking{Booking: o.first, Side: core.SideGuest})
	both := o.agree(o.do(bookings.RequestBooking{Room: o.room(), Arrivals: []core.ID{o.ada, o.guest("Bea", o.nights)}, Dates: o.nights}).Began[0])
	o.do(bookings.MarkArrived{Booking: both})
	o.waitUntil(o.nights.To)
	o.do(bookings.MarkLeft{Booking: both})
	o.do(amend.EraseSubject{Subject: o.ada})
	month := storetest.Must(payment.ReadMonth(t.Context(), o.store, o.org, o.nights.From, o.today()))
	expect.Contains(t, month.Hosts[0].Lines[0].Guest, "Bea Mover")
}

func TestASharerWithNoPayerIsChased(t *testing.T) {
	o := newOwnTerms(t, paidNights(0))
	o.do(payment.SetDefault{Org: o.org})
	o.do(bookings.CancelBooking{Booking: o.first, Side: core.SideGuest})
	o.agree(o.do(bookings.RequestBooking{Room: o.room(), Arrivals: []core.ID{o.guest("Bea", o.nights), o.ada}, Dates: o.nights}).Began[0])
	month := storetest.Must(payment.ReadMonth(t.Context(), o.store, o.org, o.nights.From, o.today()))
	expect.Len(t, month.Unrecorded, 1)
	expect.Equal(t, month.Booked, 14*storetest.NightlyRent, "Ada's half")
}

// The rent owed and a month's packs read who pays for each stay in turn. Allocations stand in for time.
func TestWhoPaysForAStayCostsTheSameAmongManyBookings(t *testing.T) {
	const others = 20
	s, c := storetest.Found(t)
	lands := core.InstantOf(c.Time.AddDate(0, 0, 30))
	book := func(n byte) core.ID {
		room := storetest.Do(t, s, rooms.ListRoom{Words: rooms.RoomWords{Title: "Attic"}, Week: 9000, Live: true, Facts: core.RoomFacts{
			HostOrg: "RA2", Outcode: "GU2", Area: "Guildford", Cell: core.Cell{Lat: 5124, Lon: -60}, Guests: 1,
			Pending: true, Import: [16]byte{1, n},
		}}).Subjects[0]
		facts := core.ArrivalFacts{Org: "RA2", Group: "nurse", At: lands, Nights: 28, Needs: core.NeedHalalKitchen}
		guest := storetest.Do(t, s, arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Adaeze"}}).Began[0]
		storetest.Do(t, s, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: facts.Stay()})
		booking := storetest.Must(s.Bookings(t.Context(), bookings.BookingFilter{Arrival: guest}))[0].Booking
		storetest.Do(t, s, bookings.AcceptBooking{Booking: booking})
		storetest.Do(t, s, arrivals.NameTeam{Arrival: guest, Role: core.TeamManager, Name: "Sam Example"}) // after an edit, a room may not fit
		return booking
	}
	storetest.Do(t, s, payment.SetDefault{Org: "RA2", Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 28}})
	first := storetest.Must(s.BookingDetail(t.Context(), book(others)))
	cost := func() int {
		return int(testing.AllocsPerRun(5, func() { expect.Equal(t, storetest.Must(payment.ReadStay(t.Context(), s, &first)).Recorded(), true) }))
	}
	alone := cost()
	for n := range byte(others) {
		book(n)
	}
	expect.AtMost(t, (cost()-alone)/others, 3)
	expect.Contains(t, storetest.Must(sqlite.MisfitPlan(t.Context(), s))[0], "SEARCH b USING INTEGER PRIMARY KEY")
}
