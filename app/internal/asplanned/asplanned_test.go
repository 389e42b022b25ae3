package asplanned

import (
	"context"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/feature/probable"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/today"
)

var landing = m.InstantOf(time.Date(2037, 3, 10, 9, 0, 0, 0, time.UTC))

// guest has a confirmed bed for a week, and a driver.
type guest struct {
	arrival m.ArrivalDetail
	bed     m.BookingDetail
	pickup  m.PairingRow
	asked   []m.ID
	now     m.Instant
}

func newGuest() *guest {
	g, id := &guest{}, m.ID{1}
	g.arrival.At, g.bed.Fold = landing, m.Booking{Facts: m.BookingFacts{People: []m.ID{id}}}
	g.bed.BookingRow = m.BookingRow{
		Booking: m.ID{2}, Arrival: id, State: m.StateConfirmed, Side: m.SideGuest, Dates: m.Range{From: landing.Date(), To: landing.Date() + 7},
	}
	g.pickup = m.PairingRow{Pairing: m.ID{3}, Arrival: id, Kind: m.OfferPickup, State: m.PairingAccepted, Side: m.SideGuest, At: landing}
	return g
}

func (g *guest) arrives() { g.bed.State, g.bed.ArrivedOn = m.StateArrived, landing.Date() }

func (g *guest) Bookings(_ context.Context, f m.BookingFilter) ([]m.BookingRow, error) {
	if !slices.Contains(f.States, g.bed.State) {
		return nil, nil
	}
	return []m.BookingRow{g.bed.BookingRow}, nil
}

func (g *guest) BookingDetail(context.Context, m.ID) (m.BookingDetail, error) { return g.bed, nil }

func (g *guest) ArrivalDetail(context.Context, m.ID) (m.ArrivalDetail, error) {
	g.arrival.Bookings = []m.BookingRow{g.bed.BookingRow}
	return g.arrival, nil
}

func (g *guest) StayNews(context.Context) (*probable.News, error) {
	return &probable.News{Now: g.now}, nil
}

func (*guest) WhoPays(context.Context, m.ID) (s payment.Stay, _ error) { return s, nil }

func (g *guest) KnownStays(context.Context, []m.ID) (map[m.ID]*probable.Stay, error) {
	stay := &probable.Stay{News: &probable.News{Now: g.now}, Dates: g.bed.Dates, Journeys: []*m.Journey{{Lands: g.arrival.At}}}
	return map[m.ID]*probable.Stay{g.bed.Booking: stay}, nil
}

func (*guest) MayHaveUndecidedStays(context.Context) (bool, error) { return false, nil }

func (*guest) WithView(context.Context, func(m.View) error) error { return nil }

func (g *guest) Pairings(context.Context, m.PairingFilter) ([]m.PairingRow, error) {
	return []m.PairingRow{g.pickup}, nil
}

func (g *guest) Agenda(context.Context, today.Query) (today.Agenda, error) {
	return today.Agenda{Orgs: []string{""}, Counted: map[m.TaskKind][]m.ID{m.TaskMarkArrived: g.asked}}, nil
}

func (g *guest) due(t *testing.T, kind Kind, daysLater m.Instant, only ...m.ID) []Event {
	g.now = landing + daysLater*24*3600
	all, err := Due(t.Context(), g, kind, only, g.now)
	expect.NoError(t, err)
	return all
}

func TestWhatIsDue(t *testing.T) {
	g := newGuest()
	expect.Equal(t, Count(g.due(t, Arrival, -1)), "nothing")
	expect.Equal(t, Count(g.due(t, Arrival, 1, g.bed.Booking)), "1 arrival and 1 pickup")
	expect.Equal(t, Count(g.due(t, Arrival, 1, m.ID{9})), "nothing")
	g.arrives()
	expect.Equal(t, Count(g.due(t, Departure, 6)), "nothing")
	record, undo := Commands(g.due(t, Departure, 9))
	expect.Equal(t, record.Commands, []m.Command{m.MarkLeft{Booking: g.bed.Booking, On: g.bed.Dates.To, AsPlanned: true}})
	expect.Equal(t, undo.Commands, []m.Command{m.UndoDeparture{Booking: g.bed.Booking}})
}

func TestWhatIsLeftUnticked(t *testing.T) {
	for name, c := range map[string]struct {
		edit func(*guest)
		want string
	}{
		"as planned":         {func(*guest) {}, "nothing"},
		"unticked last time": {(*guest).arrives, "1 pickup"},
		"a no-show":          {func(g *guest) { g.bed.State = m.StateNoShow }, "1 pickup"},
		"another trust's":    {func(g *guest) { g.bed.GuestOrg, g.arrival.Org = "RTK", "RTK" }, "1 arrival and 1 pickup"},
		"asked for her host": {func(g *guest) { g.bed.GuestOrg, g.asked = "RTK", []m.ID{g.bed.Booking} }, "nothing"},
		"a taxi":             {func(g *guest) { g.arrival.PickupArranged = true }, "1 pickup"},
		"a stopped host":     {func(g *guest) { g.bed.Clearance.Stopped = true }, "1 arrival"},
		"a later landing":    {func(g *guest) { g.bed.Dates.From -= 3 }, "1 arrival"},
		"a proposed change":  {func(g *guest) { g.bed.HasChange = true }, "1 arrival"},
	} {
		g := newGuest()
		c.edit(g)
		expect.Equal(t, Count(slices.DeleteFunc(g.due(t, Arrival, 1), Event.Presumed)), c.want, name)
	}
}

func TestALandingAfterMidnightHasOneDate(t *testing.T) {
	g := newGuest()
	g.arrival.At = landing + 15*3600 + 45*60
	g.pickup.At = g.arrival.At
	due := g.due(t, Arrival, 2)
	expect.Equal(t, []string{due[0].Words, due[1].Words}, []string{" arrived at “” on 11 March 2037", " was met by a volunteer on 11 March 2037"})
	expect.Equal(t, due[0].On, landing.Date())
}

func TestAMissingCheckIsOfferedAndNamedAtTheDeparture(t *testing.T) {
	g := newGuest()
	g.bed.RTRNeeded, g.bed.Actions = true, []m.BookingAction{m.ActRTR}
	expect.Len(t, g.due(t, Check, -29), 0, "too early to count")
	expect.Equal(t, g.due(t, Check, -28)[0].On, landing.Date()-28)
	g.arrives()
	record, _ := Commands(g.due(t, Check, 9))
	expect.Equal(t, record.Commands, []m.Command{m.RecordRightToRent{Booking: g.bed.Booking, On: landing.Date(), ByHost: true}})
	expect.Equal(t, g.due(t, Departure, 9)[0].Presumed(), false)
	g.bed.Fold.AdultsSaid = 2
	expect.Len(t, g.due(t, Check, 9), 0)
	g.bed.Fold.AdultsSaid, g.bed.Fold.Checks = 0, []m.RentCheck{{Adult: 1, On: landing.Date()}}
	expect.Len(t, g.due(t, Check, 9), 0)
	expect.Equal(t, g.due(t, Departure, 9)[0].Presumed(), true)
}
