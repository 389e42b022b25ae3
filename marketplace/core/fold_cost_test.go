package core_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
)

// many is the number of repeated entries below. Quadratic code would take minutes at this size, and cubic code hours.
const many = 20_000

// TestManyLostConsents: a keeper accepts and releases one request many times, always naming a missing consent that has
// many possible substitutes.
func TestManyLostConsents(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	lost := core.Ref{Device: m.Host.ID, Seq: 1 << 40}
	accept := &core.KeeperAccepted{Booking: id, By: m.Host.Person, Consent: lost, Deadline: m.Instant() + 3600, Dates: m.Dates}
	other := *accept
	other.Dates = m.Stay(200, 3) // what nobody asked for is never accepted
	var drafts []core.Draft
	for range many {
		for _, fact := range []core.Fact{
			&other, &core.KeeperReleased{Booking: id}, &core.BookingConsented{Booking: id}, &core.BookingDeclined{Booking: core.ID{1}},
		} {
			drafts = append(drafts, core.Draft{Subject: m.RoomID, Fact: fact})
		}
	}
	last := len(drafts)
	drafts = append(drafts, core.Draft{Subject: m.RoomID, Fact: accept})
	for range many {
		drafts = append(drafts, core.Draft{Subject: m.RoomID, Fact: &core.BookingDeclined{Booking: id}})
	}
	entries := fixture.EntriesOf(m, m.Host, drafts)
	r, verdicts := m.FoldWithout(core.ID{}, entries...)
	b, _ := r.BookingByID(id)
	if b.State != core.StateAccepted || b.Accepted != entries[last].Ref || b.Consent != entries[2].Ref {
		t.Errorf("the request is %v by %v with the consent %v", b.State, b.Accepted, b.Consent)
	}
	why := map[string]int{}
	for _, v := range verdicts {
		why[v.Why]++
	}
	want := map[string]int{"other_dates": many, "booking": many, "answered": many - 1, "accepted": many}
	for word, n := range want {
		if why[word] != n {
			t.Errorf("%d entries are judged %q, want %d", why[word], word, n)
		}
	}
}

// TestManyNightsOfNobody: a keeper that accepts very many requests that are not here, blocks the night after each,
// and accepts one more request for that night.
func TestManyNightsOfNobody(t *testing.T) {
	m := fixture.NewMarket(t)
	var drafts []core.Draft
	for i := range many {
		from := core.MinDate + core.Date(3*i)
		drafts = append(drafts,
			core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
				Booking: core.ID{1, byte(i), byte(i >> 8)}, By: m.Host.Person, Deadline: m.Instant() + 3600, Dates: core.Range{From: from, To: from + 1},
			}},
			core.Draft{Subject: m.RoomID, Fact: &core.KeeperBlocked{Ranges: []core.Range{{From: from + 1, To: from + 2}}}},
			core.Draft{Subject: m.RoomID, Fact: &core.KeeperAccepted{
				Booking: core.ID{2, byte(i), byte(i >> 8)}, By: m.Host.Person, Deadline: m.Instant() + 3600, Dates: core.Range{From: from + 1, To: from + 2},
			}})
	}
	r, verdicts := m.FoldWithout(core.ID{}, fixture.EntriesOf(m, m.Host, drafts)...)
	if len(r.Unasked) != many || len(r.Blocks) != many {
		t.Errorf("the calendar holds nights of %d requests and blocks %d ranges", len(r.Unasked), len(r.Blocks))
	}
	if first := r.Blocks[0]; first.From != core.MinDate || first.Nights() != 2 {
		t.Errorf("the first nights taken are %v", first.Range)
	}
	expect.Equal(t, verdicts[len(verdicts)-1].Why, "not_free")
}
