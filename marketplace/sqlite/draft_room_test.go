package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
)

func TestAGuestInAnUnpublishedRoomHasAPackAndRent(t *testing.T) {
	ctx := t.Context()
	lead, clock := found(t)
	host := invite(t, lead, clock, t.TempDir(), "Hana", "RA2", core.RoleHost)
	even(t, lead, host)
	home := sure(host.Do(ctx, rooms.AddHome{LodgerLimit: 1, Address: "1 Invented Road"})).Began[0]
	listing := room(func(l *rooms.ListRoom) { l.Facts.Home, l.Live = home, false })
	draft := sure(host.Do(ctx, listing)).Began[0]
	even(t, lead, host)
	_, err := lead.RoomDetail(ctx, draft)
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)

	today := core.DateOf(clock.now)
	guest := sure(lead.Do(ctx, nurse(today-1, "Zuri", "Quill", func(a *arrivals.RecordArrival) { a.Facts.Org = "RA2" }))).Began[0]
	sure(lead.Do(ctx, payment.SetDefault{Org: "RA2", From: today - 7, Terms: core.PaymentTerms{Payer: core.PayerTrust}}))
	sure(lead.Do(ctx, imports.ImportStay{Guests: []imports.StayGuest{{Arrival: guest}}, Traces: "none", Stay: core.StayImported{
		Org: "RA2", HostOrg: "RA2", Stay: guest, Group: "nurse", Room: draft, Week: listing.Week,
		Nights: core.Range{From: today - 1, To: today + 20},
	}}))
	evenAll(t, lead, host)
	expect.Len(t, sure(payment.ReadMonth(ctx, lead, "RA2", today, today)).Hosts, 1)
	_, err = pack.Read(ctx, lead, guest, clock.now)
	expect.NoError(t, err)
}
