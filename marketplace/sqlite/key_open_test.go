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
	"settle.example/settle/marketplace/sqlite/storetest"
)

// TestSearchesDecryptNoAnswers guards the cost that bench/safety measures.
func TestSearchesDecryptNoAnswers(t *testing.T) {
	ctx, dir := t.Context(), t.TempDir()
	lead, c := storetest.Found(t)
	host := storetest.Invite(t, lead, c, t.TempDir(), "Hana Host", "RA2", core.RoleHost)
	reader := storetest.Invite(t, lead, c, dir, "Lea Lead", "RA2", core.RoleLead)
	storetest.Exchange(t, lead, host)
	storetest.Exchange(t, lead, reader)
	room := listed(t, host, storetest.Do(t, host, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford"}).Began[0])
	today := core.DateOf(c.Time)
	storetest.Do(t, host, rooms.ChangeRoom{
		Room: room, Safety: &rooms.RoomSafety{VouchedBy: "Ward manager", Gas: today, SmokeAlarm: today, COAlarm: today, Electrical: today},
		Facts: storetest.Must(safety.ReadAll(ctx, host, func(v command.View) (core.RoomFacts, error) {
			facts := storetest.Must(v.Room(room)).Facts
			facts.Guards |= core.Furnished
			return facts, nil
		})),
	})
	storetest.Do(t, host, rooms.SetListingState{Room: room, To: core.RoomLive})
	storetest.Exchange(t, lead, host)
	guest := storetest.Do(t, lead, arrivals.RecordArrival{
		Facts: core.ArrivalFacts{Group: "nurse", At: core.InstantOf(c.Time.AddDate(0, 0, 7)), Nights: 28}, Personal: core.Personal{Given: "Adaeze"},
	}).Began[0]
	booking := storetest.Do(t, lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: core.Range{From: today + 7, To: today + 35}}).Began[0]
	refs := storetest.Do(t, lead, safety.Answers{Booking: booking, From: core.SideGuest, Safe: core.WishNo}).Refs
	expect.Len(t, refs, 3)
	answers, incident, stop := refs[0], refs[1], refs[2]
	storetest.Exchange(t, lead, reader)

	expect.NoError(t, reader.Close())
	reader = storetest.Must(sqlite.Open(ctx, dir, sqlite.Options{Now: c.Now}))
	t.Cleanup(storetest.Closing(t, reader))
	expect.Len(t, storetest.Must(reader.FindRooms(ctx, bookings.RoomSearch{})), 0)
	expect.Equal(t, storetest.Must(reader.Decrypted(ctx, stop)), 1)
	expect.Equal(t, storetest.Must(reader.Decrypted(ctx, answers, incident)), 0)
	expect.Len(t, storetest.Must(reader.Market(ctx)).People, 1)
	c.RunOn(t, 61, reader) // until then, Home reads them to find unhappy hosts
	storetest.Must(reader.Today(ctx))
	expect.Equal(t, storetest.Must(reader.Decrypted(ctx, answers)), 0)
}
