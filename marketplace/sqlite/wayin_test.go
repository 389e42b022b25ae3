package sqlite_test

import (
	"context"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/rooms"
)

// TestTheAddressFollowsAnAcceptanceByRules: the device that keeps the calendar cannot open the host's address, and the
// host's own, which can, says it once it hears of the acceptance.
func TestTheAddressFollowsAnAcceptanceByRules(t *testing.T) {
	keeper, c := found(t)
	ctx := context.Background()
	host := invite(t, keeper, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	lead := invite(t, keeper, c, t.TempDir(), "Tom Price", "RTP", core.RoleLead)
	even(t, keeper, host)
	even(t, keeper, lead)
	today := core.DateOf(c.now)
	room := do(t, keeper, imports.ImportRoom{
		Facts: core.RoomFacts{HostOrg: "RA2", Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Import: [16]byte{7}},
		Week:  10000, Reference: "Q1",
	}).Began[0]
	arrival := do(t, lead, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RTP", Group: "nurse", At: core.InstantOf(c.now.AddDate(0, 0, 35)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"},
	}).Began[0]
	even(t, keeper, host)
	home := do(t, host, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford"}).Began[0]
	do(t, host, rooms.ClaimRoom{Room: room, Home: home})
	rules := do(t, host, rooms.SetInstantRules{Room: room, RoomRules: core.RoomRules{On: true, For: core.InstantAny}}).Refs[0]
	even(t, keeper, host) // claimed, the calendar is the host's
	do(t, host, rooms.HandKeeper{Room: room, To: keeper.Device()})
	even(t, keeper, host)
	even(t, keeper, lead)

	booking := do(t, lead, bookings.RequestBooking{
		Room: room, Arrivals: []core.ID{arrival}, Dates: core.Range{From: today + 35, To: today + 63},
	}).Began[0]
	even(t, keeper, lead)
	do(t, lead, bookings.ConfirmBooking{Booking: booking})
	d, err := lead.BookingDetail(ctx, booking)
	if err != nil || d.Fold.State != core.StateConfirmed || d.Fold.Via != core.ViaRules || d.Fold.Consent != rules || d.Via != core.ViaRules || !d.Agreed() {
		t.Fatalf("it stands at %v, via %v (%v)", d.Fold.State, d.Fold.Via, err)
	}
	if d.Address != "" {
		t.Fatalf("the keeper knew the address: %q", d.Address)
	}
	even(t, keeper, lead)
	even(t, keeper, host)
	even(t, keeper, lead)
	if d, err = lead.BookingDetail(ctx, booking); err != nil || d.Address != "1 Mill Lane, Guildford" {
		t.Errorf("the guest's lead reads %q (%v)", d.Address, err)
	}
	r, err := lead.RoomDetail(ctx, room)
	expect.NoError(t, err)
	expect.Equal(t, r.Room.Instant.Ref, rules)
	expect.Equal(t, r.Room.Instant.On, true)
	stranger := invite(t, keeper, c, t.TempDir(), "Eve Stranger", "RXX", core.RoleLead)
	even(t, keeper, stranger)
	if d, err := stranger.BookingDetail(ctx, booking); err != nil || d.Address != "" {
		t.Errorf("a lead elsewhere reads %q (%v)", d.Address, err)
	}
}
