package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// roomWith lists another of the host's rooms.
func (p *plan) roomWith(cell int32, change func(*core.RoomFacts)) core.ID {
	room := live(p.t, p.host, p.c, cell)
	facts := sure(p.host.RoomDetail(p.t.Context(), room)).Facts
	change(&facts)
	p.do(p.host, rooms.ChangeRoom{Room: room, Facts: facts})
	return room
}

func TestARoomThatOnlyFailsOnNoticeIsListedLastIfAskedFor(t *testing.T) {
	p := newPlan(t)
	wary := p.roomWith(1, func(f *core.RoomFacts) { f.NoticeDays = 2 })
	p.roomWith(2, func(f *core.RoomFacts) { f.NoticeDays, f.MinNights = 2, 28 })
	day := core.DateOf(p.c.now)
	search := bookings.RoomSearch{Dates: core.Range{From: day, To: day + 14}}
	found := func() []bookings.RoomHit { return sure(p.lead.FindRooms(t.Context(), search)) }
	expect.Len(t, found(), 1)

	search.ShortNotice = true
	hits := found()
	expect.Len(t, hits, 2)
	expect.Equal(t, hits[0].Findings.Has(rooms.TooSoon), false)
	expect.Equal(t, []any{hits[1].Room, hits[1].NoticeDays, hits[1].Findings.Has(rooms.TooSoon)}, []any{wary, 2, true})
	search.Limit = 1
	expect.Equal(t, found()[0].Room, p.room)
	search.Dates.From, search.Limit = day-1, 0
	expect.Len(t, found(), 3, "a guest who has moved in needs no notice, and no shortest stay")
}

func TestAProposalSaysWhenOnlyNoticeIsInTheWay(t *testing.T) {
	p := newPlan(t)
	p.roomWith(1, func(f *core.RoomFacts) { f.NoticeDays, f.MinNights = 2, 28 })
	theArrival(t, p.lead, p.c, "RXX")
	p.c.set(p.dates.From - 1)
	line := sure(p.lead.Market(t.Context())).Propose(t.Context(), cohort.Choice{}, nil).Lines[0]
	expect.Len(t, line.Stays, 0)
	expect.Contains(t, line.Why, "1 suitable room is empty, but its host asks for more notice")
}

func TestASearchSaysWhyItLeftEachRoomOut(t *testing.T) {
	p := newPlan(t)
	brief := p.roomWith(1, func(f *core.RoomFacts) { f.MaxNights = 14 })
	free := p.roomWith(2, func(f *core.RoomFacts) { f.MaxNights = 28 })
	search := bookings.RoomSearch{Dates: p.dates, For: []core.ID{theArrival(t, p.lead, p.c, "RXX")}}
	choice := sure(p.lead.RoomChoice(t.Context(), search))
	expect.Len(t, choice.Hits, 1)
	expect.Equal(t, choice.Hits[0].Room, free)
	expect.Equal(t, choice.WhyNot(brief, &search), "maximum 14 nights")
	expect.Equal(t, choice.WhyNot(p.room, &search), "taken until "+p.dates.To.Time().Format("2 Jan"))
	_, err := p.host.RoomChoice(t.Context(), bookings.RoomSearch{Dates: p.dates})
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
}
