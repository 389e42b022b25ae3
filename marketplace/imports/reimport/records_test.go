package reimport_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/reimport"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

func TestAnOldListDoesNotMoveALandingOrReplaceAManager(t *testing.T) {
	s := newSheet(t)
	row := func() imports.ImportArrival {
		c := s.arrivalRow("")
		c.Journey = &arrivals.ImportedJourney{Start: c.Facts.At.Date() + 7}
		c.Journey.Team[core.TeamManager] = core.TeamMember{Named: true, Name: "Olive Hart"}
		return c
	}
	s.save(s.open("arrival", "jan", 0), row())
	s.id = only(s.ArrivalIDs())
	delayed := s.Arrival(s.id).Facts
	delayed.At += 48 * 3600
	s.Founder.Do(arrivals.ChangeArrival{Arrival: s.id, Facts: delayed})
	s.Founder.Do(arrivals.NameTeam{Arrival: s.id, Role: core.TeamManager, Name: "Nia Marsh"})
	s.Founder.Do(arrivals.TickStep{Arrival: s.id, Step: core.DayStart, State: core.StepPlanned, On: delayed.At.Date() + 7})

	again := row()
	again.Facts.At, again.DayOnly = core.LandingOn(again.Facts.At.Date()), true
	s.open("arrival", "jan", 0)
	_, err := s.row.Arrival(s.id, &again)
	expect.NoError(t, err)
	expect.Equal(t, again.Facts.At, delayed.At)
	expect.Equal(t, []any{again.Journey.Team[core.TeamManager].Named, again.Journey.Start}, []any{false, core.Date(0)})
	expect.Len(t, s.row.Kept, 3)
}

func TestAnOldListDoesNotBringBackAFeatureOrBlockNightsAgain(t *testing.T) {
	s := newSheet(t)
	taken := s.Stay(10, 10)
	row := func() imports.ImportRoom {
		c := s.roomRow(9000)
		c.Facts.Features, c.Known, c.Unavailable = core.NoPets, core.NoPets|core.Wifi, []core.Range{taken}
		return c
	}
	s.save(s.open("room", "hall", 0), row())
	s.id = only(s.RoomIDs())
	withCat := s.Room(s.id).Facts
	withCat.Features = 0
	s.Founder.Do(rooms.ChangeRoom{Room: s.id, Facts: withCat})
	s.Founder.Do(rooms.OpenDates{Room: s.id, Ranges: []core.Range{s.Stay(15, 5)}})

	again, list := row(), s.open("room", "hall", 0)
	again.Facts.Features |= core.Wifi
	_, err := s.row.Room(s.id, &again, false)
	expect.NoError(t, err)
	s.save(list, again)
	expect.Equal(t, s.Room(s.id).Facts.Features, core.Wifi)
	expect.Equal(t, only(s.Room(s.id).Blocks).Range, s.Stay(10, 5))
	expect.Len(t, s.row.Kept, 2)
}

func TestAClosedOfferStaysClosedUntilTheVolunteerAnswersAgain(t *testing.T) {
	s := newSheet(t)
	first := s.Instant()
	list := s.open(reimport.Offers, "form", first)
	s.save(list, s.offerRow("Buddy"), core.FormAnswer{About: core.SubjectOf(s.Founder.View().Next(0)), At: first})
	s.id = only(s.OfferIDs())
	s.Advance(2 * time.Hour)
	s.Founder.Do(volunteers.MoveOffer{Offer: s.id, To: core.OfferClosed})
	closed := s.Instant()
	for name, c := range map[string]struct {
		answered core.Instant
		reopens  bool
	}{
		"the same answer":             {first, false},
		"an answer before it closed":  {closed - 1, false},
		"an answer after it closed":   {closed + 1, true},
		"an answer with a wrong year": {closed + 366*24*3600, false},
	} {
		s.open(reimport.Offers, "form", c.answered)
		row := s.offerRow("Buddy")
		staysClosed, err := s.row.Offer(s.id, &row)
		expect.NoError(t, err)
		expect.Equal(t, []bool{row.Reopen, !staysClosed}, []bool{c.reopens, c.reopens}, name)
	}
}

func TestAFormOnlyClosesTheOffersThatCameFromIt(t *testing.T) {
	s := newSheet(t)
	s.save(s.open(reimport.Offers, "form", 0), s.offerRow("Buddy"))
	imported, own := only(s.OfferIDs()), s.Founder.Offer()
	unticked := func(offer core.ID) reimport.Unticked {
		s.open(reimport.Offers, "form", 0)
		what, err := s.row.Unticked(s.Offer(offer))
		expect.NoError(t, err)
		return what
	}
	expect.Equal(t, unticked(own), reimport.Leave)
	expect.Equal(t, unticked(imported), reimport.Close)
	s.save(s.open(reimport.Offers, "form", 0), volunteers.MoveOffer{Offer: imported, To: core.OfferClosed})
	s.Founder.Do(volunteers.MoveOffer{Offer: imported, To: core.OfferOpen})
	expect.Equal(t, unticked(imported), reimport.Ask, "someone has reopened it")
}

func TestADirectoryEntryKeepsItsNewNumberOrStaysRemoved(t *testing.T) {
	s := newSheet(t)
	s.open("entry", "directory", 0)
	old, current := directory.Details{Phone: "01632 960001"}, directory.Details{Phone: "01632 960002"}
	versions := []directory.Version{{Item: directory.Item{Details: old}}, {Item: directory.Item{Details: current}}}
	row := old
	expect.Equal(t, s.row.Item(versions, &row, current, false), false)
	expect.Equal(t, row, current)
	versions[1].Removed = true
	expect.Equal(t, s.row.Item(versions, &row, current, false), true)
}
