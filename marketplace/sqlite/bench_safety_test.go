package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// TestSearchesDecryptNoAnswers guards the cost that bench/safety measures.
func TestSearchesDecryptNoAnswers(t *testing.T) {
	ctx, dir := t.Context(), t.TempDir()
	lead, c := found(t)
	host := invite(t, lead, c, t.TempDir(), "Hana Host", "RA2", core.RoleHost)
	reader := invite(t, lead, c, dir, "Lea Lead", "RA2", core.RoleLead)
	even(t, lead, host)
	even(t, lead, reader)
	room := listed(t, host, do(t, host, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford"}).Began[0])
	today := core.DateOf(c.now)
	do(t, host, rooms.ChangeRoom{
		Room: room, Safety: &rooms.RoomSafety{VouchedBy: "Ward manager", Gas: today, SmokeAlarm: today, COAlarm: today, Electrical: today},
		Facts: sure(safety.ReadAll(ctx, host, func(v command.View) (core.RoomFacts, error) {
			facts := sure(v.Room(room)).Facts
			facts.Guards |= core.Furnished
			return facts, nil
		})),
	})
	do(t, host, bookings.MoveRoom{Room: room, To: core.RoomLive})
	even(t, lead, host)
	guest := do(t, lead, arrivals.RecordArrival{
		Facts: core.ArrivalFacts{Group: "nurse", At: core.InstantOf(c.now.AddDate(0, 0, 7)), Nights: 28}, Personal: core.Personal{Given: "Adaeze"},
	}).Began[0]
	booking := do(t, lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: core.Range{From: today + 7, To: today + 35}}).Began[0]
	refs := do(t, lead, safety.Answers{Booking: booking, From: core.SideGuest, Safe: core.WishNo}).Refs
	expect.Len(t, refs, 3)
	answers, incident, stop := refs[0], refs[1], refs[2]
	even(t, lead, reader)

	expect.NoError(t, reader.Close())
	reader = sure(sqlite.Open(ctx, dir, sqlite.Options{Now: c.Now}))
	t.Cleanup(closing(t, reader))
	expect.Len(t, sure(reader.FindRooms(ctx, bookings.RoomSearch{})), 0)
	expect.Equal(t, sure(reader.Decrypted(ctx, stop)), 1)
	expect.Equal(t, sure(reader.Decrypted(ctx, answers, incident)), 0)
	expect.Len(t, sure(reader.Market(ctx)).People, 1)
	c.runOn(t, 61, reader) // until then, Home reads them to find unhappy hosts
	sure(reader.Today(ctx))
	expect.Equal(t, sure(reader.Decrypted(ctx, answers)), 0)
}
