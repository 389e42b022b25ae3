package marketplace_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

// twinRoom is a confirmed booking for 2 people, 35 days from now.
type twinRoom struct {
	*markettest.World
	lead, host           *markettest.Device
	room, stay, ada, bea marketplace.ID
	dates                marketplace.Range
}

func newTwinRoom(t *testing.T, needs marketplace.Needs) *twinRoom {
	t.Helper()
	w := markettest.NewWorld(t)
	s := &twinRoom{World: w, lead: w.Join("Tom", "RA2", marketplace.RoleLead), host: w.Join("Siân", "RXX", marketplace.RoleHost)}
	s.room = s.host.Room(func(c *marketplace.ListRoom) { c.Facts.Guests, c.Facts.Features = 2, marketplace.StepFree })
	s.ada, s.dates = s.lead.Arrival(), w.Stay(35, 28)
	s.bea = s.lead.Arrival(func(c *marketplace.RecordArrival) { c.Personal.Given, c.Facts.Needs = "Bea", needs })
	s.stay = s.lead.Do(marketplace.RequestBooking{Room: s.room, Arrivals: []marketplace.ID{s.ada, s.bea}, Dates: s.dates}).Began[0]
	s.host.Do(marketplace.AcceptBooking{Booking: s.stay})
	s.lead.Do(marketplace.ConfirmBooking{Booking: s.stay})
	return s
}

func (s *twinRoom) bedGaps(arrival marketplace.ID) (all []marketplace.Gap) {
	for _, g := range s.Gaps(arrival) {
		if !g.OfPickup() {
			all = append(all, g)
		}
	}
	return all
}

func TestClosingOneGuestNeverOffersToCancelForBoth(t *testing.T) {
	s := newTwinRoom(t, 0)
	s.lead.Do(marketplace.CloseArrival{Arrival: s.ada, Reason: marketplace.ReasonArrivalCancelled})
	ways := s.bedGaps(s.ada)[0].Ways(s.lead.View(), s.ada)
	expect.Len(t, ways, 1)
	s.lead.Do(ways[0].Do)
	expect.Equal(t, s.Booking(s.stay).Guests(), []marketplace.ID{s.bea})
	expect.Len(t, s.bedGaps(s.ada), 0)
	expect.Len(t, s.bedGaps(s.bea), 0)

	s.lead.Do(marketplace.CloseArrival{Arrival: s.bea, Reason: marketplace.ReasonArrivalCancelled})
	s.lead.Do(s.bedGaps(s.bea)[0].Ways(s.lead.View(), s.bea)[0].Do)
	expect.Equal(t, s.Booking(s.stay).State, marketplace.StateCancelled)
}

func TestOneGuestMovesOutAndTheRoomCountsAsBefore(t *testing.T) {
	s := newTwinRoom(t, 0)
	_, err := s.host.Try(marketplace.RemoveGuest{Booking: s.stay, Arrival: s.ada})
	expect.Equal(t, marketplace.CodeOf(err), marketplace.NotAllowed, "a host cannot choose between the guests")

	s.AdvanceTo(s.dates.From + 10)
	s.host.Do(marketplace.MarkArrived{Booking: s.stay, On: s.dates.From})
	total := s.Booking(s.stay).Total()
	s.host.Do(marketplace.RemoveGuest{Booking: s.stay, Arrival: s.ada, On: s.dates.From + 7})
	b := s.Booking(s.stay)
	expect.Equal(t, b.Held, s.dates)
	expect.Equal(t, b.Total(), total)
	expect.Len(t, b.AdultChecks(s.Today()), 1)
	expect.Len(t, s.bedGaps(s.bea), 0)
	expect.Equal(t, s.bedGaps(s.ada)[0].Nights, marketplace.Range{From: s.dates.From + 7, To: s.dates.To})

	s.lead.Do(marketplace.RemoveGuest{Booking: s.stay, Arrival: s.ada, On: s.dates.From + 7, OwnHome: true})
	expect.Len(t, s.bedGaps(s.ada), 0)
	stay := markettest.StaysOf(s.System(), s.Room(s.room), s.Today())[0]
	expect.Equal(t, stay.Paid.Nights(), 10)
	expect.Equal(t, stay.People, 2)

	s.lead.Do(marketplace.RemoveGuest{Booking: s.stay, Arrival: s.ada})
	expect.Equal(t, markettest.StaysOf(s.System(), s.Room(s.room), s.Today())[0].Persons, []marketplace.ID{s.bea})
	s.CheckRefold(1, 3)
}

func TestTwoLeadsCannotEmptyASharedBooking(t *testing.T) {
	s := newTwinRoom(t, 0)
	other := s.Join("Ola", "RA2", marketplace.RoleLead)
	other.Offline()
	s.lead.Do(marketplace.RemoveGuest{Booking: s.stay, Arrival: s.ada})
	s.Later()
	other.Do(marketplace.RemoveGuest{Booking: s.stay, Arrival: s.bea})
	other.Online()
	expect.Equal(t, s.Booking(s.stay).Guests(), []marketplace.ID{s.bea})
	s.CheckRefold(1, 3)
}

func TestAChangedListingIsRaisedUntilTheLeadKeepsTheRoom(t *testing.T) {
	s := newTwinRoom(t, marketplace.NeedStepFree|marketplace.NeedNoPets)
	shortfall := func() marketplace.Shortfall {
		short, err := s.Room(s.room).ShortfallOf(s.lead.View(), s.Booking(s.stay))
		expect.NoError(t, err)
		return short
	}
	expect.Equal(t, shortfall().Needs, 0, "the lead knew that the listing says nothing about pets")

	facts := s.Room(s.room).Facts
	facts.Features, facts.Guests = 0, 1
	s.Later()
	s.host.Do(marketplace.ChangeRoom{Room: s.room, Facts: facts})
	expect.Equal(t, shortfall(), marketplace.Shortfall{Arrival: s.bea, People: 2, Sleeps: 1, TooSmall: true, Needs: marketplace.NeedStepFree})

	s.Later()
	s.lead.Do(marketplace.KeepRoom{Booking: s.stay})
	expect.Equal(t, shortfall().Gap(s.Booking(s.stay)).Kind, 0)
}
