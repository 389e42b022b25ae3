package sqlite_test

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

var firstMove = flag.Uint64("move", 0, "the first history of TestAnOldHostLearnsNothingNew")

// TestAnOldHostLearnsNothingNew plays random stays, in which a guest goes to a hotel, another room or her own home, and
// her host undoes or changes what was recorded. The host may also be her driver, buddy or pastoral contact. It promises that:
//   - From the night on which the guest lives elsewhere, no call, email, page or file gives the host anything new about her.
//   - Until then, the host hears her new name and number.
//   - No export pays for those nights without asking, and her pack no longer gives that room.
func TestAnOldHostLearnsNothingNew(t *testing.T) {
	for seed := *firstMove; seed < *firstMove+expect.Rounds[uint64](24); seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			m := newOldHost(t, seed)
			defer func() {
				if t.Failed() {
					t.Logf("%s\nRepeat with -move %d", strings.Join(m.diary, "\n"), seed)
				}
			}()
			for range 12 {
				m.step()
				m.checkHost()
			}
			m.checkPack()
			m.checkRent()
		})
	}
}

// oldHost is one such history. Its model is only the night on which the guest first slept somewhere else.
type oldHost struct {
	*introducing
	*rand.Rand
	diary []string

	usesSettle bool
	agreements []core.ID // all that the host has with the guest
	street     string

	leftOn, leftForGood core.Date // zero until she has
	details             []newDetail
}

// newDetail is a detail that a lead has given the guest's record.
type newDetail struct {
	text string
	on   core.Date
}

func newOldHost(t *testing.T, seed uint64) *oldHost {
	m := &oldHost{introducing: newIntroducing(t), Rand: rand.New(rand.NewPCG(seed, 0)), usesSettle: seed%3 > 0, street: "4 Invented"}
	host, answers := m.nora, m.Founder
	if m.usesSettle {
		host, answers, m.street = m.Person(m.Host), m.Host, "8 Imagined"
		m.Room, m.Guest = storetest.AddRoomAt(t, m.Host, m.Clock, 2, m.street+" Road"), m.newGuest("Yara", "RA2")
		m.Share()
		m.Booking = m.Do(m.Founder, bookings.RequestBooking{Room: m.Room, Arrivals: []core.ID{m.Guest}, Dates: m.Dates})
		m.Do(m.Host, bookings.AcceptBooking{Booking: m.Booking})
		m.Do(m.Founder, bookings.ConfirmBooking{Booking: m.Booking})
	} else {
		m.allow("example.org")
		m.agreements = append(m.agreements, m.pickup)
	}
	m.agreements = append(m.agreements, m.Booking)
	m.Do(m.Founder, m.TrustPays())

	if m.IntN(2) == 0 {
		m.note("the host is her buddy")
		offer := m.Do(answers, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Volunteer: host, Capacity: 1}})
		match := m.Do(m.Founder, volunteers.AskVolunteer{Offer: offer, Arrival: m.Guest})
		m.Do(answers, volunteers.AcceptPairing{Pairing: match})
		m.agreements = append(m.agreements, match)
	}
	if m.usesSettle && m.IntN(3) == 0 {
		m.note("the host is her pastoral contact")
		m.Do(m.Founder, arrivals.NameTeam{Arrival: m.Guest, Role: core.TeamPastoral, Person: host})
	}
	m.SetHour(1, 9)
	if m.IntN(4) > 0 {
		m.try(m.Founder, bookings.MarkArrived{Booking: m.Booking, On: m.Dates.From})
	}
	return m
}

func (m *oldHost) today() core.Date { return core.DateOf(m.Clock.Time) }

func (m *oldHost) note(words string) { m.diary = append(m.diary, m.today().String()+" "+words) }

// try reports whether a command was saved.
func (m *oldHost) try(by *sqlite.Store, c command.Command) bool {
	_, err := by.Do(m.T.Context(), c)
	if _, isRefusal := errors.AsType[*core.Error](err); err != nil && !isRefusal {
		m.T.Fatal(c, err)
	}
	m.note(fmt.Sprintf("%T %.160s, by the host: %t, refused: %v", c, fmt.Sprintf("%+v", c), by == m.Host, err))
	storetest.ExchangeAll(m.T, m.Node, by, m.Founder, m.Host)
	m.Clock.Time = m.Clock.Time.Add(time.Minute)
	return err == nil
}

func (m *oldHost) step() {
	switch draw := m.IntN(10); {
	case draw < 3:
		m.changeDetails()
	case draw < 5:
		m.leave()
	case draw < 7 && m.usesSettle:
		m.correctAsHost()
	case draw < 8:
		m.try(m.Founder, amend.SetContact{Phone: new(fmt.Sprintf("01632 960%03d", m.IntN(1000)))}) // each host is phoned about that
	default:
		m.Wait(24)
	}
}

func (m *oldHost) changeDetails() {
	n := 100 + len(m.details)
	page := m.Page(m.Founder)
	seen := page.Seen()
	seen.Personal.Phone = fmt.Sprint("07700 900", n)
	seen.Personal.Flight = fmt.Sprint("ZQ", n)
	seen.Personal.Family = fmt.Sprintf("Quill%cx", 'a'+len(m.details)/3)
	if m.try(m.Founder, arrivals.ChangeArrival{Arrival: m.Guest, Facts: seen.Facts, Personal: &seen.Personal}) {
		for _, text := range []string{seen.Personal.Flight, seen.Personal.Family, seen.Personal.Phone} {
			m.details = append(m.details, newDetail{text, m.today()})
		}
	}
}

// leave records, once, that the guest lives elsewhere. It may be recorded a day early or late.
func (m *oldHost) leave() {
	if !m.leftForGood.IsZero() {
		return
	}
	from := max(m.Dates.From+1, m.today()+core.Date(m.IntN(3)-1))
	forGood, saved := true, false
	switch m.IntN(7) {
	case 0:
		forGood = false
		saved = m.try(m.Founder, arrivals.Arrange{Arrival: m.Guest, Gap: core.GapBed, Nights: core.Range{From: from, To: from + 2}, Place: guests.OtherPlace{Address: "Example Hotel"}})
	case 1:
		from = m.today()
		saved = m.try(m.Founder, arrivals.Arrange{Arrival: m.Guest, Gap: core.GapBed, Place: guests.OtherPlace{Address: "Example Hotel"}})
	case 2:
		saved = m.try(m.Founder, arrivals.PlanNextHome{Arrival: m.Guest, Home: core.NextHome{State: core.HomeFound, From: from}})
	case 3:
		from = m.today()
		saved = m.try(m.Founder, arrivals.CloseArrival{Arrival: m.Guest, Reason: core.ReasonFoundOwnHome})
	case 4:
		from = max(from, m.today())
		saved = m.bookAnotherRoom(from)
	default:
		by := m.Founder
		if m.usesSettle && m.IntN(2) == 0 {
			by = m.Host
		}
		from = min(from, m.today())
		saved = m.try(by, bookings.MarkLeft{Booking: m.Booking, On: from})
	}
	if saved {
		m.leftOn = min(cmp.Or(m.leftOn, from), from)
	}
	if saved && forGood {
		m.leftForGood = from
	}
}

func (m *oldHost) bookAnotherRoom(from core.Date) bool {
	room := storetest.AddRoomAt(m.T, m.Founder, m.Clock, 3, "2 Supposed Street")
	request := bookings.RequestBooking{Room: room, Arrivals: []core.ID{m.Guest}, Dates: core.Range{From: from, To: m.Dates.To}, Instead: m.Booking}
	receipt, err := m.Founder.Do(m.T.Context(), request)
	if err != nil {
		return false
	}
	next := receipt.Began[0]
	m.Do(m.Founder, bookings.AcceptBooking{Booking: next})
	if m.try(m.Founder, bookings.ConfirmBooking{Booking: next, KeepOthers: true}) {
		return true
	}
	m.Do(m.Founder, bookings.WithdrawBooking{Booking: next})
	return false
}

// correctAsHost writes some entries directly, because her own computer would lack what a refusal needs.
func (m *oldHost) correctAsHost() {
	stay := m.Stay(m.Founder).Fold
	corrections := []command.Command{bookings.CancelBooking{Booking: m.Booking, Side: core.SideHost}}
	if !stay.LeftOn.IsZero() {
		corrections = []command.Command{drafts{{Fact: &core.StayUndone{Room: m.Room, Booking: m.Booking}}}, bookings.MarkLeft{Booking: m.Booking, On: m.today()}}
	} else if !stay.ArrivedOn.IsZero() {
		corrections = []command.Command{bookings.UndoArrival{Booking: m.Booking}, bookings.MarkArrived{Booking: m.Booking, On: m.today()}}
	}
	if !m.leftOn.IsZero() && m.leftOn < m.today() {
		m.try(m.Host, corrections[m.IntN(len(corrections))])
	}
}

// heard returns all that the host could learn now, from a lead's calls and drafts, from emails and from her own computer.
func (m *oldHost) heard() string {
	ctx, now := m.T.Context(), core.InstantOf(m.Clock.Time)
	var text strings.Builder
	for _, id := range m.agreements {
		for _, n := range notice.CallSheet(m.notices(id)) {
			fmt.Fprintln(&text, n.Script(now), n.ToPassOn(), n.Draft(now).Body)
		}
	}
	for _, e := range storetest.Must(m.Node.DueEmailsOverTLS(ctx, 0)) {
		fmt.Fprintln(&text, e.Subject, e.Body)
	}
	if !m.usesSettle {
		return text.String()
	}

	own, err := sqlite.Partial(ctx, m.Host, m.T.TempDir())
	expect.NoError(m.T, err)
	defer func() { expect.NoError(m.T, own.Close()) }()
	fmt.Fprintln(&text, storetest.Must(sqlite.EverythingOpened(ctx, own)), storetest.TaskText(m.T, own, today.Query{Every: true, Limit: 50}))
	fmt.Fprintf(&text, "%+v\n", storetest.Must(own.Plan(ctx, m.Booking)).Guests)
	return text.String()
}

func (m *oldHost) checkHost() {
	heard := m.heard()
	hasLeft := func(on core.Date) bool { return !m.leftOn.IsZero() && on >= m.leftOn }
	for _, s := range m.details {
		if hasLeft(s.on) && strings.Contains(heard, s.text) {
			m.T.Fatalf("she left on %s, and her host can learn %q from %s:\n%s", m.leftOn, s.text, s.on, heard)
		}
	}
	if len(m.details) > 0 && !hasLeft(m.today()) {
		for _, s := range m.details[len(m.details)-2:] {
			expect.Contains(m.T, heard, s.text, "her host is not told her name and number")
		}
	}
	if !m.usesSettle || !hasLeft(m.today()) {
		return
	}
	expect.Lacks(m.T, heard, "Example Hotel")
	expect.Lacks(m.T, heard, "Supposed Street")
	for _, e := range storetest.Must(sqlite.OwnEntries(m.T.Context(), m.Host)) {
		if e.Subject == m.Guest && e.Clock.Instant().Date() >= m.leftOn {
			m.T.Fatalf("she left on %s, and her host holds a later %s", m.leftOn, e.Kind)
		}
	}
}

func (m *oldHost) checkPack() {
	if m.Page(m.Founder).Closed {
		return
	}
	p := storetest.Must(pack.Read(m.T.Context(), m.Founder, m.Guest, m.Clock.Time))
	var guide strings.Builder
	expect.NoError(m.T, p.WriteHTML(&guide))
	switch {
	case m.leftOn.IsZero():
		expect.Contains(m.T, guide.String(), m.street)
	case !m.leftForGood.IsZero() && m.leftForGood <= m.today():
		expect.Equal(m.T, strings.Contains(guide.String(), m.street), false, "her pack gives the room that she has left")
	}
}

// checkRent lets the stay end. Each night that a list pays for must have been slept there, or be in a question.
func (m *oldHost) checkRent() {
	m.Clock.SetDay(m.Dates.To + 32)
	for night := m.Dates.From; night < m.Dates.To; night++ {
		if night != m.Dates.From && night.Time().Day() != 1 {
			continue
		}
		first := night - core.Date(night.Time().Day()-1)
		month := storetest.Must(payment.ReadMonth(m.T.Context(), m.Founder, "RA2", first, m.today()))
		questions := storetest.Must(asplanned.CheckOngoing(m.T.Context(), m.Founder, month))
		isAsked := slices.ContainsFunc(questions, func(a asplanned.Absent) bool { return a.Booking == m.Booking && a.IsEmpty() })
		for _, stay := range month.Ongoing() {
			paysForEmptyRoom := stay.Booking == m.Booking && !m.leftForGood.IsZero() && stay.Nights.To > m.leftForGood
			expect.Equal(m.T, paysForEmptyRoom && !isAsked, false, "an empty room is paid for", stay)
		}
		expect.Equal(m.T, isAsked && m.leftOn.IsZero(), false, "the export asks about a guest who never left")
	}
}

// emptyNights returns the nights of the guest's first month that an export would ask about.
func emptyNights(t *testing.T, k *storetest.KeptAway) (core.Range, []command.Way) {
	t.Helper()
	first := k.Dates.From - core.Date(k.Dates.From.Time().Day()-1)
	month := storetest.Must(payment.ReadMonth(t.Context(), k.Lead, "RXX", first, core.DateOf(k.Clock.Time)))
	for _, a := range storetest.Must(asplanned.CheckOngoing(t.Context(), k.Lead, month)) {
		return a.Empty, a.Ways()
	}
	return core.Range{}, nil
}

func TestALeadDecidesAboutADepartureThatTheHostHasChanged(t *testing.T) {
	laterDate := func(k *storetest.KeptAway) {
		k.Do(k.Lead, bookings.MarkLeft{Booking: k.WithHana, On: k.Dates.From})
		k.Clock.SetDay(k.Dates.From + 5)
		k.Do(k.Hana, bookings.MarkLeft{Booking: k.WithHana, On: k.Dates.From + 5})
	}
	undone := func(k *storetest.KeptAway) {
		k.Do(k.Hana, bookings.MarkLeft{Booking: k.WithHana, On: k.Dates.From})
		k.Clock.SetDay(k.Dates.From + 5)
		k.Do(k.Hana, bookings.UndoDeparture{Booking: k.WithHana})
	}
	for name, c := range map[string]struct {
		change     func(*storetest.KeptAway)
		way        int
		nightsPaid int
	}{
		"her own date":    {laterDate, 0, 3},
		"the host's date": {laterDate, 1, 8},
		"the guest left":  {undone, 0, 3},
		"she did not":     {undone, 1, 28},
	} {
		t.Run(name, func(t *testing.T) {
			k := stayWithHana(t)
			c.change(k)
			dispute := func() *bookings.Dispute {
				return bookings.DisputeOf(new(storetest.Must(k.Lead.BookingDetail(t.Context(), k.WithHana)).Fold))
			}
			empty, ways := emptyNights(t, k)
			expect.Equal(t, empty, core.Range{From: k.Dates.From, To: k.Dates.From + 5})
			expect.Equal(t, ways[1].Label, dispute().Ways[1].Label)
			expect.Equal(t, k.HasTask(k.Lead, "stay_records_differ"), true)

			k.Do(k.Hana, dispute().Ways[1].Do)
			expect.Equal(t, k.HasTask(k.Lead, "stay_records_differ"), true, "the host has decided it")
			k.Do(k.Lead, dispute().Ways[c.way].Do)
			expect.Equal(t, k.HasTask(k.Lead, "stay_records_differ"), false)
			empty, _ = emptyNights(t, k)
			expect.Equal(t, empty, core.Range{})
			stay := storetest.Must(k.Lead.BookingDetail(t.Context(), k.WithHana)).Fold
			expect.Equal(t, int(cmp.Or(stay.LeftOn, stay.Dates.To)-stay.ArrivedOn), c.nightsPaid)
		})
	}
}

func TestAHotelWithoutDatesStartsAfterTheNightsInTheRoom(t *testing.T) {
	for name, c := range map[string]struct {
		arrange func(*storetest.KeptAway) command.Command
		isEmpty bool
	}{
		"no dates": {func(k *storetest.KeptAway) command.Command {
			return arrivals.Arrange{Arrival: k.Guest, Gap: core.GapBed}
		}, true},
		"dated from the landing, as earlier versions did": {func(k *storetest.KeptAway) command.Command {
			return arrivals.Arrange{Arrival: k.Guest, Gap: core.GapBed, Nights: core.Range{From: k.Dates.From - 3, To: k.Dates.To}}
		}, true},
		"after a recorded departure": {func(k *storetest.KeptAway) command.Command {
			k.Do(k.Lead, bookings.MarkLeft{Booking: k.WithHana, On: k.Dates.From})
			return arrivals.Arrange{Arrival: k.Guest, Gap: core.GapBed}
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			k := stayWithHana(t)
			k.Do(k.Lead, c.arrange(k))
			k.Clock.SetDay(k.Dates.From + 2)
			empty, _ := emptyNights(t, k)
			expect.Equal(t, empty == core.Range{From: k.Dates.From, To: k.Dates.From + 2}, c.isEmpty, empty)
			journey := storetest.Must(k.Lead.Journey(t.Context(), k.Guest))
			expect.Equal(t, journey.HasBedOutside(), true)
		})
	}
}

func TestAHotelOnTheWayToTheRoomKeepsNothingFromItsHost(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.BookWithHana()
	k.Clock.SetDay(k.Dates.From)
	for night := k.Dates.From; night < k.Dates.From+2; night++ {
		k.Do(k.Lead, arrivals.Arrange{Arrival: k.Guest, Gap: core.GapBed, Nights: core.Range{From: night, To: night + 1}})
	}
	k.Clock.SetDay(k.Dates.From + 1)
	k.Do(k.Lead, arrivals.EditPersonal{Arrival: k.Guest, Edit: func(p *core.Personal) { p.Phone = storetest.ChangedPhone }})
	expect.Contains(t, ownPlan(t, k.Hana, k.WithHana), storetest.ChangedPhone)
}

func TestALeadIsAskedToReplaceAPastoralContactWhoWasTheHost(t *testing.T) {
	k := stayWithHana(t)
	k.NameHana(core.TeamPastoral)
	k.Do(k.Lead, bookings.MarkLeft{Booking: k.WithHana, On: k.Dates.From})
	k.WantAll("Home", storetest.TaskText(t, k.Lead, today.Query{Kind: "host_in_team"}), "Hana Host was Ada Guest’s host")
}

func TestAnOldHostWithAFullComputerStopsSeeingWhatAPastoralContactDoes(t *testing.T) {
	k := stayWithHana(t)
	k.NameHana(core.TeamPastoral)
	expect.Len(t, storetest.Must(k.Hana.Arrivals(t.Context(), guests.ArrivalFilter{})), 1)

	k.Do(k.Lead, bookings.MarkLeft{Booking: k.WithHana, On: k.Dates.From})
	k.Book(k.NewHost, k.NewRoom)
	expect.Len(t, storetest.Must(k.Hana.Arrivals(t.Context(), guests.ArrivalFilter{})), 0)
	expect.Len(t, storetest.Must(k.Hana.Bookings(t.Context(), bookings.BookingFilter{})), 1)
	_, err := k.Hana.RoomDetail(t.Context(), k.NewRoom)
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
}
