package booking_test

import (
	"strings"
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/fit"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestSharersCanMoveTonightIfTheHostAgrees(t *testing.T) {
	f := staying(marketplace.SideGuest)
	f.detail.People = 2
	f.hits = []marketplace.RoomHit{{Room: id(51), Title: "Twin room", Findings: fit.TooSoon, NoticeDays: 2}}
	d, _ := open(t, f)
	d.SayYes = true
	uitest.Press(t, d, "Move to another room")
	expect.Equal(t, f.search.ShortNotice, true)
	uitest.Wants(t, d.Sheets[0].Content, "phone first")
	uitest.Button(d.Sheets[0].Content, "Request room").Tapped(nil)
	expect.Contains(t, d.Asked[0].Body, "2 days’ notice")
	expect.Equal(t, last(t, d).(marketplace.RequestBooking).ShortNotice, true)
}

func TestOtherRoomsSayWhichHaveTheSameHost(t *testing.T) {
	for host, isSame := range map[string]bool{"Beth Carver": true, "Hilda Brook": false} {
		f := staying(marketplace.SideGuest)
		f.detail.HostName = "Beth Carver"
		f.hits = []marketplace.RoomHit{{Room: id(51), Title: "Twin room", HostName: host}}
		d, _ := open(t, f)
		uitest.Press(t, d, "Move to another room")
		expect.Equal(t, strings.Contains(uitest.Said(d.Sheets[0].Content), "Same host"), isSame, host)
	}
}
