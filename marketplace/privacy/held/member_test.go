package held_test

import (
	"bytes"
	"image"
	"image/jpeg"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/held"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

// hostWithHistory gives the host something of every kind, and returns her ID.
func (w *world) hostWithHistory() core.ID {
	ctx, today := w.T.Context(), core.DateOf(now)
	me, err := w.host.Me(ctx)
	expect.NoError(w.T, err)
	b, err := w.host.BookingDetail(ctx, w.booking)
	expect.NoError(w.T, err)
	var picture bytes.Buffer
	expect.NoError(w.T, jpeg.Encode(&picture, image.NewGray(image.Rect(0, 0, 8, 8)), nil))
	photo, err := w.host.PutPhoto(ctx, picture.Bytes())
	expect.NoError(w.T, err)
	for _, c := range []command.Command{
		amend.SetContact{Phone: new("07700 900111")},
		amend.SetContact{Phone: new("07700 900222")},
		rooms.AddPhoto{Room: b.Room, Photo: photo, Width: 8, Height: 8, Size: picture.Len(), Caption: "The skylight"},
		rooms.BlockDates{Room: b.Room, Ranges: []core.Range{{From: today + 60, To: today + 62}}},
		bookings.WriteLetter{About: w.booking, Text: "The key is with my neighbour"},
		volunteers.DescribeVolunteer{Profile: volunteers.VolunteerProfile{Away: []core.Range{{From: today + 9, To: today + 11}}}},
		safety.Answers{Booking: w.booking, From: core.SideHost, Safe: core.WishYes, Going: safety.GoingWell},
	} {
		w.do(w.host, c)
	}
	w.do(w.lead, safety.Approve{People: []core.ID{me.Person}, Checks: safety.CheckIdentity})
	w.do(w.lead, safety.Answers{Booking: w.booking, From: core.SideGuest, Safe: core.WishYes, Going: safety.GoingBadly})
	w.do(w.lead, safety.Report{Booking: w.booking, Kind: safety.KindMoney, Text: "She asked for cash."})
	return me.Person
}

func (w *world) readMember(s *sqlite.Store, person core.ID, name string) (*held.Record, string) {
	w.T.Helper()
	record, err := held.ReadMember(w.T.Context(), s, w.ref, person)
	expect.NoError(w.T, err)
	var file strings.Builder
	expect.NoError(w.T, record.Writer(name)(&file))
	return record, file.String()
}

func TestAMembersOwnCopy(t *testing.T) {
	w := newWorld(t)
	host := w.hostWithHistory()
	record, file := w.readMember(w.host, host, "copy.html")
	for _, want := range []string{
		"Name: Hana Holt", "Roles: host, lead", "Joined on 1 March 2027", "900222", "Earlier contact details", "900111",
		"Address: 14 Elm Road", "Room: Attic", "Caption: The skylight", `<img src="data:image/jpeg`, "Blocked nights: 30 April 2027",
		"Rent: £90.00 a week", "Tax year 2026-27", "The key is with my neighbour", "Days away: 10 March 2027 to 11 March 2027",
		"Checked on 1 March 2027", "Your answers on 1 March 2027",
	} {
		expect.Contains(t, file, want)
	}
	for _, secret := range []string{"Anju", "Kurian", "badly", "cash"} {
		expect.Lacks(t, file, secret)
	}
	expect.Len(t, record.NotOpened, 0)
	expect.Len(t, record.Incidents, 0)
	for _, name := range []string{"copy.pdf", "copy.xlsx", "copy.csv", "copy.json", "copy.txt"} {
		_, file := w.readMember(w.host, host, name)
		expect.NotEqual(t, file, "", name)
	}
}

func TestALeadsCopyOfAMember(t *testing.T) {
	w := newWorld(t)
	record, file := w.readMember(w.lead, w.hostWithHistory(), "copy.json")
	expect.Contains(t, file, "900111")
	for _, secret := range []string{"Anju", "badly", "cash", "Elm Road"} {
		expect.Lacks(t, file, secret)
	}
	for _, lacking := range []string{"home address", "income by tax year", "photos", "save their own copy"} {
		expect.Contains(t, record.Advice(), lacking)
	}
	_, incidents := record.ToReview()
	expect.Equal(t, incidents, []string{"Money incident about Hana Holt, reported on 1 March 2027 (open)"})

	_, err := held.ReadMember(t.Context(), w.join("Vic Stone", core.RoleVolunteer), w.ref, record.Member)
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
}

func TestAHostsCopyHasAStayThatWasRecordedAfterwards(t *testing.T) {
	w := newWorld(t)
	host, today := w.hostWithHistory(), core.DateOf(w.Now)
	b, err := w.lead.BookingDetail(t.Context(), w.booking)
	expect.NoError(t, err)
	nights := core.Range{From: today - 9, To: today - 2}
	w.do(w.lead, bookings.NoteStay{Room: b.Room, Arrivals: []core.ID{b.Arrival}, Nights: nights})
	_, file := w.readMember(w.host, host, "copy.txt")
	expect.Contains(t, file, nights.String())
}

func TestASeriesOfQueriesSeesALaterChange(t *testing.T) {
	w, ctx := newWorld(t), command.BeginSeries(t.Context())
	b, err := w.host.BookingDetail(ctx, w.booking)
	expect.NoError(t, err)
	blocked := core.Range{From: b.Dates.To + 10, To: b.Dates.To + 12}
	w.do(w.host, rooms.BlockDates{Room: b.Room, Ranges: []core.Range{blocked}})
	room, err := w.host.RoomDetail(ctx, b.Room)
	expect.NoError(t, err)
	expect.Len(t, room.Blocks, 1)
}
