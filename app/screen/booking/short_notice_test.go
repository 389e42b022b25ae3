package booking_test

import (
	"strings"
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func TestSharersCanMoveTonightIfTheHostAgrees(t *testing.T) {
	s := byPhone(t, forTwo)
	bea := s.Guest("Bea", 16)
	twin := s.otherRoom("Twin room", forTwo, func(c *rooms.ListRoom) { c.Facts.NoticeDays = 2 })
	d := s.requested(bea).staying().open(s.Founder)
	d.SayYes = true
	uitest.Press(t, d, "Move to another room")
	uitest.Wants(t, d.Sheets[0].Content, "phone first")
	uitest.Button(d.Sheets[0].Content, "Request room").Tapped(nil)
	expect.Contains(t, d.Asked[0].Body, "2 days’ notice")
	request := s.Listing(twin).Bookings[0]
	expect.Equal(t, request.Guests(), []core.ID{s.guest, bea})
	expect.Equal(t, request.Dates, core.Range{From: s.Today(), To: booked.To})
}

func TestOtherRoomsSayWhichHaveTheSameHost(t *testing.T) {
	s := byPhone(t).staying()
	otherRooms := func() string {
		d := s.open(s.Founder)
		uitest.Press(t, d, "Move to another room")
		return uitest.Painted(d.Sheets[0].Content)
	}
	s.otherRoom("Twin room")
	expect.Contains(t, otherRooms(), "Twin room")
	expect.Lacks(t, otherRooms(), "Same host")
	s.Room(s.Listing(s.room).Owner)
	expect.Equal(t, strings.Count(otherRooms(), "Same host"), 1)
}
