package asplanned_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// guest has a confirmed bed for 4 weeks, and a driver. She lands 30 days after the scheme starts.
type guest struct {
	*smallscheme.Scheme
	lead, reader  *storetest.Computer
	id, host, bed core.ID
	landing       core.Date
}

func newGuest(t *testing.T) *guest {
	t.Helper()
	s := smallscheme.New(t)
	return guestOf(s, s.Founder)
}

func guestOf(s *smallscheme.Scheme, lead *storetest.Computer) *guest {
	s.T.Helper()
	g := &guest{Scheme: s.As(lead), lead: lead, reader: s.Founder, host: s.Member("Hana Host"), landing: s.Today() + 30}
	g.id = g.Guest("Ada", 30)
	g.bed = g.Book(g.Room(g.host), g.id, 30)
	g.Match(g.Offer(g.Member("Dev Driver"), core.OfferPickup), g.id)
	return g
}

// on moves the clock to the evening of a day, counted from the landing.
func (g *guest) on(day core.Date) *guest {
	g.Now = (g.landing + day).Time().Add(18 * time.Hour)
	return g
}

func (g *guest) arrives() { g.Do(g.lead, bookings.MarkArrived{Booking: g.bed, On: g.landing}) }

// due is what the reader can record.
func (g *guest) due(kind asplanned.Kind, only ...core.ID) []asplanned.Event {
	g.T.Helper()
	all, err := asplanned.Due(g.T.Context(), g.reader.Store, kind, only, core.InstantOf(g.Now))
	expect.NoError(g.T, err)
	return all
}

func (g *guest) unticked() string {
	return asplanned.Count(slices.DeleteFunc(g.due(asplanned.Arrival), asplanned.Event.Presumed))
}

func TestWhatIsDue(t *testing.T) {
	g := newGuest(t)
	expect.Equal(t, asplanned.Count(g.on(-1).due(asplanned.Arrival)), "nothing")
	expect.Equal(t, asplanned.Count(g.on(1).due(asplanned.Arrival, g.bed)), "1 arrival and 1 pickup")
	expect.Equal(t, asplanned.Count(g.due(asplanned.Arrival, core.ID{9})), "nothing")
	g.arrives()
	expect.Equal(t, asplanned.Count(g.on(27).due(asplanned.Departure)), "nothing")
	record, undo := asplanned.Commands(g.on(30).due(asplanned.Departure))
	expect.Equal(t, record.Commands, []command.Command{bookings.MarkLeft{Booking: g.bed, On: g.landing + 28, AsPlanned: true}})
	g.Do(g.lead, record)
	expect.Equal(t, g.Booking(g.bed).LeftOn, g.landing+28)
	g.Do(g.lead, undo)
	expect.Equal(t, g.Booking(g.bed).State, core.StateArrived)
}

func TestWhatIsLeftUnticked(t *testing.T) {
	for name, c := range map[string]struct {
		happens func(*guest)
		want    string
	}{
		"as planned":         {func(*guest) {}, "nothing"},
		"unticked last time": {func(g *guest) { g.on(1).arrives() }, "1 pickup"},
		"a no-show":          {func(g *guest) { g.on(1).Do(g.lead, bookings.MarkNoShow{Booking: g.bed}) }, "1 pickup"},
		"a taxi":             {func(g *guest) { g.Do(g.lead, arrivals.Arrange{Arrival: g.id, Gap: core.GapPickup}) }, "1 pickup"},
		"a stopped host":     {func(g *guest) { g.Do(g.lead, safety.StopPlacements{Subject: g.host}) }, "1 arrival"},
		"a later landing":    {func(g *guest) { g.ChangeGuest(g.id, func(f *core.ArrivalFacts) { f.At += 3 * 24 * 3600 }) }, "1 arrival and 1 pickup"},
		"an erased guest":    {func(g *guest) { g.Do(g.lead, amend.EraseSubject{Subject: g.id}) }, "1 arrival and 1 pickup"},
		"a proposed change":  {func(g *guest) { g.on(1).Do(g.lead, bookings.ProposeChange{Booking: g.bed, Week: 100_00}) }, "1 arrival"},
	} {
		t.Run(name, func(t *testing.T) {
			g := newGuest(t)
			c.happens(g)
			expect.Equal(t, g.on(1).unticked(), c.want)
		})
	}
}

func TestAnotherTrustsGuestIsOnlyTickedForThoseWhoWereAsked(t *testing.T) {
	s := smallscheme.New(t)
	coordinator := s.Join("Cora Lane", "RTP", core.RoleCoordinator)
	g := guestOf(s, s.Join("Megan Price", "RXX", core.RoleLead)).on(1)
	expect.Equal(t, g.unticked(), "1 pickup", "the founder answers for her host")
	g.reader = coordinator
	expect.Equal(t, g.unticked(), "1 arrival and 1 pickup")
}

func TestALandingAfterMidnightHasOneDate(t *testing.T) {
	s := smallscheme.New(t)
	g := &guest{Scheme: s, reader: s.Founder, id: s.Guest("Ada", 2), landing: s.Today() + 1}
	g.ChangeGuest(g.id, func(f *core.ArrivalFacts) { f.At = core.InstantOf(time.Date(2027, 1, 7, 0, 45, 0, 0, time.UTC)) })
	g.Book(g.Room(g.Member("Hana Host")), g.id, 1)
	g.Match(g.Offer(g.Member("Dev Driver"), core.OfferPickup), g.id)
	due := g.on(2).due(asplanned.Arrival)
	expect.Equal(t, due[0].Words, "Ada Example arrived at “Hana Host’s spare room in Guildford” on 7 January 2027")
	expect.Equal(t, due[1].Words, "Ada Example was met by Dev Driver on 7 January 2027")
	expect.Equal(t, due[0].On, g.landing)
}

func TestAMissingCheckIsOfferedAndNamedAtTheDeparture(t *testing.T) {
	g := newGuest(t)
	expect.Len(t, g.on(-29).due(asplanned.Check), 0, "too early to count")
	expect.Equal(t, g.on(-28).due(asplanned.Check)[0].On, g.landing-28)
	g.on(0).arrives()
	record, _ := asplanned.Commands(g.on(30).due(asplanned.Check))
	expect.Equal(t, record.Commands, []command.Command{bookings.RecordRightToRent{Booking: g.bed, On: g.landing, ByHost: true}})
	expect.Contains(t, g.due(asplanned.Departure)[0].Doubt, "A right to rent check is missing.")
	g.Do(g.lead, bookings.CountAdults{Booking: g.bed, Adults: 2})
	expect.Len(t, g.due(asplanned.Check), 0)
	g.Do(g.lead, bookings.CountAdults{Booking: g.bed, Adults: 1})
	g.Do(g.lead, record)
	expect.Len(t, g.due(asplanned.Check), 0)
	expect.Lacks(t, g.due(asplanned.Departure)[0].Doubt, "right to rent")
}
