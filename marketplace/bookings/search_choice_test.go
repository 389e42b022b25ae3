package bookings_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func TestApprovedHostsComeFirstAndShortNoticeLastOfThoseThatSuit(t *testing.T) {
	want := []rooms.Findings{0, rooms.AskPets, rooms.Unapproved, rooms.Unapproved | rooms.Barred, rooms.TooSoon, rooms.TooSoon | rooms.Unapproved, rooms.Avoided}
	var hits []bookings.RoomHit
	for _, found := range slices.Backward(want) {
		hits = append(hits, bookings.RoomHit{Findings: found})
	}
	expect.Equal(t, bookings.SortHits(hits, 0), true)
	for i, h := range hits {
		expect.Equal(t, h.Findings, want[i], i)
	}
	expect.Equal(t, bookings.SortHits(hits, 0), false)
}

func TestWhyARoomWasLeftOut(t *testing.T) {
	day := core.NewDate(2027, 1, 10)
	search := bookings.RoomSearch{Dates: core.Range{From: day, To: day + 14}, Near: true, WithinKM: 20, MaxWeek: 10000, Limit: 2}
	for want, miss := range map[string]bookings.RoomMiss{
		"taken until 12 Jan":         {Findings: rooms.Taken, Taken: core.Range{From: day - 5, To: day + 2}},
		"taken from 12 Jan":          {Findings: rooms.Taken, Taken: core.Range{From: day + 2, To: day + 30}},
		"taken on these nights":      {Findings: rooms.Taken, Taken: core.Range{From: day, To: core.MaxDate}},
		"too small":                  {Findings: rooms.FamilyTooLarge},
		"the home is full":           {Findings: rooms.HomeFull},
		"minimum 28 nights":          {Findings: rooms.TooShort, MinNights: 28},
		"about 20 miles away":        {KM: 32},
		"over their budget":          {Week: 10001},
		"not in the first 2 results": {Week: 10000},
	} {
		choice := bookings.RoomChoice{Hits: make([]bookings.RoomHit, 2), Misses: map[core.ID]bookings.RoomMiss{{1}: miss}}
		expect.Equal(t, choice.WhyNot(core.ID{1}, &search), want)
		expect.Equal(t, choice.WhyNot(core.ID{2}, &search), "not available")
	}
}
