package booking_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/booking"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/safety"
)

func link(d *uitest.Desk, text string) *xwidget.Link {
	return uitest.Find(d.Page(), func(l *xwidget.Link) bool { return l.Text == text })
}

func TestNamesOnlyOpenRecordsForThoseWhoManageThem(t *testing.T) {
	d, _ := open(t, staying(marketplace.SideGuest))
	link(d, guest).OnTapped()
	link(d, host).OnTapped()
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageArrival, id(101)), ui.ToID(ui.PagePeople, id(7))})

	d, _ = open(t, staying(marketplace.SideHost))
	expect.Equal(t, link(d, guest) == nil, true, "a host who is also a lead")
	expect.Equal(t, link(movedAway(t, "RA2"), guest) == nil, true, "the former trust")
	d = movedAway(t, "RTP")
	expect.Equal(t, link(d, guest) != nil && link(d, host) == nil, true, "the new trust")
}

func TestARouteOpensTheHostsAnswerOnlyWhileOneIsNeeded(t *testing.T) {
	for do, title := range map[string]string{"accept": "Accept this guest?", "decline": "Decline this request?"} {
		d, route := uitest.New(t), ui.ToID(ui.PageBooking, empty.Booking).Set("do", do)
		d.Put(booking.New(d, staying(marketplace.SideHost), route))
		expect.Len(t, d.Dialogs, 0)
		d.Put(booking.New(d, requested(marketplace.SideHost), route))
		dialog(t, d, title)
		expect.Len(t, d.Done, 0)
	}
}

func TestAcceptingShowsTheTermsTheNoteAndWhoGetsTheAddress(t *testing.T) {
	d, _ := open(t, requested(marketplace.SideHost))
	uitest.Press(t, d, "Accept")
	uitest.Wants(t, d.Dialogs[0].Content, guest, december.String(), "£96 a week", "£384", "She works nights", "will get your address")
}

func TestAcceptingOnlyPromisesInstructionsThatWereGiven(t *testing.T) {
	for notes, want := range map[string]string{"": "your address and phone number,", "Ring twice": "and instructions for getting in"} {
		f := requested(marketplace.SideHost)
		f.detail.Address, f.detail.DoorNotes = "4 Invented Road", notes
		d, _ := open(t, f)
		uitest.Press(t, d, "Accept")
		uitest.Wants(t, d.Dialogs[0].Content, want)
	}
}

func TestOnlyMessagesThatHaveBeenReadAreFolded(t *testing.T) {
	f, d := staying(marketplace.SideGuest), uitest.New(t)
	s := booking.New(d, f, ui.ToID(ui.PageBooking, empty.Booking))
	d.Put(s)
	for i := range 6 {
		f.letters = append(f.letters, marketplace.Letter{From: host, Text: fmt.Sprint("News ", i)})
	}
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Wants(t, d.Page(), "2 earlier messages", "News 0", "News 5")
	uitest.Lacks(t, d.Page(), "parking")
	uitest.Wants(t, uitest.Unfold(d.Page()), "parking")
}

func TestThePageComesBackAfterAFailedReload(t *testing.T) {
	f, d := staying(marketplace.SideGuest), uitest.New(t)
	s := booking.New(d, f, ui.ToID(ui.PageBooking, empty.Booking))
	d.Put(s)
	f.err = marketplace.Errorf(marketplace.Unavailable, "The disk is busy.")
	s.(ui.Reloader).Reload(marketplace.Change{})
	f.err = nil
	uitest.Press(t, d, "Try again")
	uitest.Wants(t, d.Page(), "Record departure")
}

func TestABookingThatFellThroughPromisesNothing(t *testing.T) {
	for _, state := range []marketplace.BookingState{
		marketplace.StateDeclined, marketplace.StateWithdrawn, marketplace.StateExpired, marketplace.StateNoShow,
	} {
		f := requested(marketplace.SideHost)
		f.detail.Fold.State = state
		f.actions()
		_, page := open(t, f)
		uitest.Wants(t, uitest.Unfold(page), "14 Elm Road", "Requested by")
		uitest.Lacks(t, page, "Accepting shares", "Total rent", "Save agreement", "available again")
	}
}

func TestAnOpenIncidentIsNeverFolded(t *testing.T) {
	h := newHosted(t, staying(marketplace.SideGuest))
	h.lead.Do(safety.Report{Booking: h.detail.Booking, Kind: safety.KindMoney, Text: "A fee was charged."})
	d := h.open(t, h.lead, "")
	for _, fold := range uitest.All[*xwidget.Details](d.Page()) {
		fold.SetOpen(false)
	}
	uitest.Wants(t, d.Page(), "Money incident", "View incident")
}

type unread struct{ *fake }

func (unread) Conversation(context.Context, marketplace.ID) (notice.Conversation, error) {
	return notice.Conversation{Unread: 1}, nil
}

func TestAnUnreadMessageComesFirst(t *testing.T) {
	f, d := staying(marketplace.SideGuest), uitest.New(t)
	f.letters = append(f.letters, marketplace.Letter{From: host, Text: "The boiler has broken"})
	d.Put(booking.New(d, unread{f}, ui.ToID(ui.PageBooking, empty.Booking)))
	above, _, _ := strings.Cut(uitest.Said(d.Page()), "£96 a week")
	expect.Contains(t, above, "The boiler has broken")
	expect.Lacks(t, above, "parking")
}
