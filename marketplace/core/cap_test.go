package core_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

// TestCapThatLosesItsEffect is about a coordinator whose computer is revoked from before the cap was set: what was
// listed under it needs a rent again, and what was booked stays booked.
func TestCapThatLosesItsEffect(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	lead := w.Join("Tom Price", "RTP", core.RoleLead)
	coordinator := w.Join("Ewa Nowak", "RA2", core.RoleCoordinator)
	coordinator.Do(rooms.SetCap{Percent: 95, From: w.Today(), Areas: markettest.Areas(), Source: "a test"})
	id := host.Room(func(c *rooms.ListRoom) { c.Week = 12000 })
	dates := w.Stay(35, 28)
	booking := lead.Booked(host, id, lead.Arrival(), dates)
	asked := lead.Request(id, lead.Arrival(), w.Stay(100, 10))
	w.Founder.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberRevoked{Device: coordinator.ID, LastGood: 1}})
	r := w.Room(id)
	if r.State != core.RoomDraft || r.Week != 0 {
		t.Errorf("the room is %v at %s", r.State, r.Week.Week())
	}
	if b := w.Booking(booking); b.State != core.StateConfirmed || b.Held != dates || b.Week != 12000 {
		t.Errorf("the booking is %v at %s and holds %v", b.State, b.Week.Week(), b.Held)
	}
	for _, ref := range []core.Ref{r.Text, {Device: lead.ID, Seq: w.Booking(booking).Began.Seq}} {
		expect.Equal(t, fixture.VerdictOn(w, id, ref).Outcome, core.Waiting, ref.Seq)
	}
	if _, ok := r.BookingByID(asked); ok {
		t.Error("a request that nobody accepted is still there")
	}
	w.CheckRefold(1, 5)
	host.Do(rooms.PriceRoom{Room: id, Week: 11000})
	host.Do(rooms.SetListingState{Room: id, To: core.RoomLive})
	if r := w.Room(id); r.State != core.RoomLive || r.Week != 11000 {
		t.Errorf("priced again the room is %v at %s", r.State, r.Week.Week())
	}
	w.CheckRefold(2, 5)
}

func TestCapLimit(t *testing.T) {
	policy, ok := markettest.NewWorld(t).System().CapOn(markettest.NewWorld(t).Today())
	if !ok {
		t.Fatal("no policy is in force")
	}
	cases := []struct {
		area string
		want core.Pence
		ok   bool
	}{
		{"Guildford", 11771, true}, // 90 % of 130.79 is 117.711
		{"Walton", 14587, true},
		{"Crawley and Reigate", 10982, true},
		{"Elsewhere", 0, false},
	}
	for _, c := range cases {
		if got, _, ok := policy.Limit(c.area); got != c.want || ok != c.ok {
			t.Errorf("the cap of %s is %d, %t; want %d, %t", c.area, got, ok, c.want, c.ok)
		}
	}
}
