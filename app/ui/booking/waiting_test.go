package booking_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestAHostMovesTheCalendarFromTheBooking(t *testing.T) {
	f := requested(marketplace.SideHost)
	f.detail.Fold.Consent = marketplace.Ref{Seq: 3}
	f.detail.Turn = marketplace.Turn{For: marketplace.WaitsForKeeper, HostHere: true, Keeper: marketplace.KeeperRow{Hosts: true}}
	f.actions()
	d, page := open(t, f)
	uitest.Wants(t, page, "You have accepted")
	uitest.Press(t, d, "Manage on this computer")
	expect.Equal[any](t, last(t, d), marketplace.HandKeeper{Room: f.detail.Room, To: d.Me().Device})
}
