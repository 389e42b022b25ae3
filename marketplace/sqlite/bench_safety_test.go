package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// TestSearchesDecryptNoAnswers guards the cost that bench/safety measures.
func TestSearchesDecryptNoAnswers(t *testing.T) {
	ctx, dir := t.Context(), t.TempDir()
	lead, c := found(t)
	host := invite(t, lead, c, t.TempDir(), "Hana Host", "RA2", m.RoleHost)
	reader := invite(t, lead, c, dir, "Lea Lead", "RA2", m.RoleLead)
	even(t, lead, host)
	even(t, lead, reader)
	room := listed(t, host, do(t, host, m.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford"}).Began[0])
	today := m.DateOf(c.now)
	do(t, host, m.ChangeRoom{
		Room: room, Safety: &m.RoomSafety{VouchedBy: "Ward manager", Gas: today, SmokeAlarm: today, COAlarm: today, Electrical: today},
		Facts: sure(safety.ReadAll(ctx, host, func(v m.View) (m.RoomFacts, error) {
			facts := sure(v.Room(room)).Facts
			facts.Guards |= m.Furnished
			return facts, nil
		})),
	})
	do(t, host, m.MoveRoom{Room: room, To: m.RoomLive})
	even(t, lead, host)
	guest := do(t, lead, m.RecordArrival{
		Facts: m.ArrivalFacts{Group: "nurse", At: m.InstantOf(c.now.AddDate(0, 0, 7)), Nights: 28}, Personal: m.Personal{Given: "Adaeze"},
	}).Began[0]
	booking := do(t, lead, m.RequestBooking{Room: room, Arrivals: []m.ID{guest}, Dates: m.Range{From: today + 7, To: today + 35}}).Began[0]
	refs := do(t, lead, safety.Answers{Booking: booking, From: m.SideGuest, Safe: m.WishNo}).Refs
	expect.Len(t, refs, 3)
	answers, incident, stop := refs[0], refs[1], refs[2]
	even(t, lead, reader)

	expect.NoError(t, reader.Close())
	reader = sure(sqlite.Open(ctx, dir, sqlite.Options{Now: c.Now}))
	t.Cleanup(closing(t, reader))
	expect.Len(t, sure(reader.FindRooms(ctx, m.RoomSearch{})), 0)
	expect.Equal(t, sure(reader.Decrypted(ctx, stop)), 1)
	expect.Equal(t, sure(reader.Decrypted(ctx, answers, incident)), 0)
	expect.Len(t, sure(reader.Market(ctx)).People, 1)
	c.runOn(t, 61, reader) // until then, Home reads them to find unhappy hosts
	sure(reader.Today(ctx))
	expect.Equal(t, sure(reader.Decrypted(ctx, answers)), 0)
}
