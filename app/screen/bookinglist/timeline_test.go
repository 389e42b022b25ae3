package bookinglist_test

import (
	"fmt"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// requestWeek asks for 7 nights, which are all that the guest needs.
func requestWeek(s *smallscheme.Scheme, room core.ID, name string, inDays core.Date) core.ID {
	s.T.Helper()
	guest := nurse(s, name, "RA2", inDays)
	guest.Facts.Nights = 7
	return s.Do(s.Founder, bookings.RequestBooking{Room: room, Arrivals: s.Do(s.Founder, guest).Began, Dates: nightsFrom(s, inDays, 7)}).Began[0]
}

func confirm(s *smallscheme.Scheme, room, booking core.ID) core.ID {
	s.T.Helper()
	s.Do(s.Founder, bookings.ConfirmBooking{Booking: accept(s, room, booking)})
	return booking
}

func TestTheTimelineKeepsOverlappingStaysApart(t *testing.T) {
	s := smallscheme.New(t)
	loft := s.Room(s.Member("Pat Lane"), titled("Loft room"))
	confirm(s, loft, requestWeek(s, loft, "Joy", 6))
	anas := requestWeek(s, loft, "Ana", 13)
	requestWeek(s, loft, "Kofi", 16)
	bens := confirm(s, loft, requestWeek(s, loft, "Ben", 40))
	s.Do(s.Founder, bookings.CancelBooking{Booking: bens, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
	d, _ := show(t, s, s.Founder, asTimeline.Set("whose", "guests").Set("text", "loft"))
	uitest.Wants(t, d.Page(), "4 Jan", "11 Jan")
	chart := find[*xwidget.Timeline](t, d)
	var lanes [][]string
	for _, row := range chart.Rows() {
		var bars []string
		for _, bar := range row.Bars {
			bars = append(bars, fmt.Sprintf("%d-%d %s", bar.From, bar.To, bar.Text))
		}
		lanes = append(lanes, bars)
	}
	expect.Equal(t, lanes, [][]string{{"7-14 Joy Example", "14-21 Ana Example · Requested"}, {"17-24 Kofi Example · Requested"}})
	for _, key := range []fyne.KeyName{fyne.KeyDown, fyne.KeyRight, fyne.KeyReturn} {
		chart.FocusTarget().TypedKey(&fyne.KeyEvent{Name: key})
	}
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageBooking, anas)})
	uitest.Press(t, d, "Later")
	uitest.Wants(t, d.Page(), "No matching bookings")
	uitest.Press(t, d, "Today")
	uitest.Wants(t, d.Page(), "Loft room")
}

func TestTheTimelineHasEveryRoomAndShadesWhatCannotBeBooked(t *testing.T) {
	s := smallscheme.New(t)
	roomIDs, hosts := map[string]core.ID{}, map[string]core.ID{}
	for _, title := range []string{"Attic", "Box room", "Cabin", "Den", "En-suite"} {
		hosts[title] = s.Member("Pat Lane")
		roomIDs[title] = s.Room(hosts[title], titled(title))
	}
	confirm(s, roomIDs["Box room"], requestWeek(s, roomIDs["Box room"], "Joy", 6))
	s.Do(s.Founder, rooms.SetListingState{Room: roomIDs["Cabin"], To: core.RoomPaused})
	s.Do(s.Founder, rooms.SetListingState{Room: roomIDs["En-suite"], To: core.RoomRetired})
	lead := s.Join("Tom Price", "RTP", core.RoleLead) // Joy is not his guest
	s.Do(s.Founder, safety.StopPlacements{Subject: hosts["Den"]})
	d, _ := show(t, s, lead, asTimeline)
	rows := find[*xwidget.Timeline](t, d).Rows()
	expect.Len(t, rows, 4)
	expect.Len(t, rows[0].Closed, 0)
	expect.Equal(t, rows[1].Closed, []xwidget.TimelineBar{{From: 7, To: 14, Text: "Unavailable"}})
	expect.Contains(t, rows[2].Remark, "paused")
	expect.Len(t, rows[3].Closed, 1)
}
