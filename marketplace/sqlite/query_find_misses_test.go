package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// roomWith lists another of the host's rooms.
func roomWith(p *storetest.Plan, cell int32, change func(*core.RoomFacts)) core.ID {
	room := storetest.AddRoom(p.T, p.Host, p.Clock, cell)
	facts := storetest.Must(p.Host.RoomDetail(p.T.Context(), room)).Facts
	change(&facts)
	p.Do(p.Host, rooms.ChangeRoom{Room: room, Facts: facts})
	return room
}

func TestARoomThatOnlyFailsOnNoticeIsListedLastIfAskedFor(t *testing.T) {
	p := storetest.NewPlan(t)
	wary := roomWith(p, 1, func(f *core.RoomFacts) { f.NoticeDays = 2 })
	roomWith(p, 2, func(f *core.RoomFacts) { f.NoticeDays, f.MinNights = 2, 28 })
	day := core.DateOf(p.Clock.Time)
	search := bookings.RoomSearch{Dates: core.Range{From: day, To: day + 14}}
	found := func() []bookings.RoomHit { return storetest.Must(p.Lead.FindRooms(t.Context(), search)) }
	expect.Len(t, found(), 1)

	search.ShortNotice = true
	hits := found()
	expect.Len(t, hits, 2)
	expect.Equal(t, hits[0].Findings.Has(rooms.TooSoon), false)
	expect.Equal(t, []any{hits[1].Room, hits[1].NoticeDays, hits[1].Findings.Has(rooms.TooSoon)}, []any{wary, 2, true})
	search.Limit = 1
	expect.Equal(t, found()[0].Room, p.Room)
	search.Dates.From, search.Limit = day-1, 0
	expect.Len(t, found(), 3, "a guest who has moved in needs no notice, and no shortest stay")
}

func TestAProposalSaysWhenOnlyNoticeIsInTheWay(t *testing.T) {
	p := storetest.NewPlan(t)
	roomWith(p, 1, func(f *core.RoomFacts) { f.NoticeDays, f.MinNights = 2, 28 })
	storetest.AddArrival(t, p.Lead, p.Clock, "RXX")
	p.Clock.SetDay(p.Dates.From - 1)
	line := storetest.Must(p.Lead.Market(t.Context())).Propose(t.Context(), cohort.Choice{}, nil).Lines[0]
	expect.Len(t, line.Stays, 0)
	expect.Contains(t, line.Why, "1 suitable room is empty, but its host asks for more notice")
}

func TestASearchSaysWhyItLeftEachRoomOut(t *testing.T) {
	p := storetest.NewPlan(t)
	brief := roomWith(p, 1, func(f *core.RoomFacts) { f.MaxNights = 14 })
	free := roomWith(p, 2, func(f *core.RoomFacts) { f.MaxNights = 28 })
	search := bookings.RoomSearch{Dates: p.Dates, For: []core.ID{storetest.AddArrival(t, p.Lead, p.Clock, "RXX")}}
	choice := storetest.Must(p.Lead.RoomChoice(t.Context(), search))
	expect.Len(t, choice.Hits, 1)
	expect.Equal(t, choice.Hits[0].Room, free)
	expect.Equal(t, choice.WhyNot(brief, &search), "maximum 14 nights")
	expect.Equal(t, choice.WhyNot(p.Room, &search), "taken until "+p.Dates.To.Time().Format("2 Jan"))
	_, err := p.Host.RoomChoice(t.Context(), bookings.RoomSearch{Dates: p.Dates})
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
}
