package booking_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/booking"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

// hosted is a fake whose safety records come from the real rules. Its host is also a lead.
type hosted struct {
	*fake
	safety.Source
	world      *markettest.World
	lead, host *markettest.Device
}

func newHosted(t *testing.T, f *fake) *hosted {
	w := markettest.NewWorld(t)
	h := &hosted{fake: f, world: w, lead: w.Join(lead, "RA2", m.RoleLead), host: w.Join(host, "RA2", m.RoleHost|m.RoleLead)}
	f.detail.Room, f.room.Facts.Host = h.host.Room(), h.host.Person
	f.detail.Booking = h.lead.Booked(h.host, f.detail.Room, h.lead.Arrival(), w.Stay(35, 28))
	return h
}

func (h *hosted) open(t *testing.T, user *markettest.Device, do string) *uitest.Desk {
	t.Helper()
	room, err := user.View().Room(h.detail.Room)
	expect.NoError(t, err)
	h.detail.Clearance, err = room.Clearance(user.View())
	expect.NoError(t, err)
	d := uitest.New(t)
	h.Source, d.Person.Actor, d.Do = user, user.View().Actor(), user.Try
	d.Put(booking.New(d, h, ui.ToID(ui.PageBooking, h.detail.Booking).Set("do", do)))
	uitest.Unfold(d.Page())
	return d
}

func TestAHostWhoIsALeadSeesNothingOfAStop(t *testing.T) {
	h := newHosted(t, staying(m.SideHost))
	h.host.Do(safety.Report{Booking: h.detail.Booking, Kind: safety.KindMoney, Text: "The rent is late."})
	h.host.Do(safety.Answers{Booking: h.detail.Booking, From: m.SideHost, Safe: m.WishYes, Going: safety.GoingOK})
	before := h.open(t, h.host, "").Page()
	uitest.Wants(t, before, "Report a problem", "Answer 3 questions", "The rent is late.", "Going OK.")
	uitest.Lacks(t, before, "Record guest’s answers")
	said := uitest.Said(before)

	h.lead.Do(safety.Answers{Booking: h.detail.Booking, From: m.SideGuest, Safe: m.WishNo})
	expect.Equal(t, uitest.Said(h.open(t, h.host, "").Page()), said)
	uitest.Wants(t, h.open(t, h.lead, "").Page(), m.NotAvailable, "Did not feel safe.", "Safety incident about "+host, "Going OK.")
}

func TestAStoppedRoomCannotBeConfirmed(t *testing.T) {
	h := newHosted(t, accepted(m.SideGuest))
	h.detail.Booking = h.lead.Request(h.detail.Room, h.lead.Arrival(), h.world.Stay(70, 28))
	h.host.Do(m.AcceptBooking{Booking: h.detail.Booking})
	d := h.open(t, h.lead, "confirm")
	uitest.Wants(t, dialog(t, d, "Confirm this booking?").Content, "has not been approved yet")
	h.lead.Do(safety.StopPlacements{Subject: h.detail.Room})
	d = h.open(t, h.lead, "confirm")
	expect.Len(t, d.Dialogs, 0)
	uitest.Wants(t, d.Page(), m.NotAvailable, "Find another room")
	uitest.Lacks(t, d.Page(), "Confirm booking", "Confirm by", "Ask the guest")
}

func TestTheGuestsChoiceIsRecordedButNotShownToTheHost(t *testing.T) {
	h := newHosted(t, accepted(m.SideGuest))
	uitest.Press(t, h.open(t, h.lead, ""), "Would like another room")
	uitest.Wants(t, h.open(t, h.lead, "").Page(), "The guest asked for another room")
	uitest.Lacks(t, h.open(t, h.host, "").Page(), "Ask the guest", "asked for another room")
}

func TestEachStepOfAMoveLeadsToTheNext(t *testing.T) {
	h := newHosted(t, staying(m.SideGuest))
	h.lead.Do(safety.StopPlacements{Subject: h.detail.Room})
	expect.Len(t, h.open(t, h.lead, "rehouse").Sheets, 1)

	h.rows = []m.BookingRow{{Booking: id(20), RoomTitle: "Loft room", State: m.StateAccepted, Dates: h.detail.Dates}}
	d := h.open(t, h.lead, "")
	uitest.Press(t, d, "View new booking")
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageBooking, id(20))})

	h.rows[0].State = m.StateConfirmed
	d = h.open(t, h.lead, "")
	uitest.Press(t, d, "Record move")
	expect.Equal(t, d.Routes, []ui.Route{moveRoute(h.detail.Booking, id(20))})
	expect.Len(t, h.open(t, h.lead, "arrived").Dialogs, 0, "the arrival is already recorded")

	h = newHosted(t, confirmed(m.SideGuest, date(2026, 11, 20)))
	d = h.open(t, h.lead, "arrived")
	say(t, d, "Record arrival")
	expect.Equal(t, last(t, d).(m.MarkArrived).On, date(2026, 11, 20))
}

func TestASafetyReasonSaysWhatItDoes(t *testing.T) {
	for _, c := range []struct {
		fake         *fake
		button, hint string
	}{
		{staying(m.SideGuest), "Record departure", "The host will not see this reason"},
		{confirmed(m.SideGuest, december.From), "Cancel booking", "The host will not see this reason"},
		{confirmed(m.SideHost, december.From), "Cancel booking", "The guest will not see this reason"},
		{requested(m.SideHost), "Decline", "The guest will not see this reason"},
	} {
		d, _ := open(t, c.fake)
		uitest.Press(t, d, c.button)
		content := d.Dialogs[0].Content
		uitest.Lacks(t, content, "opens a safety incident")
		reason := in[*xwidget.Select](t, content)
		reason.SetValue(m.ReasonSafety.String())
		reason.OnChanged(xwidget.Option{})
		uitest.Wants(t, content, "opens a safety incident", c.hint)
	}
}

func TestAHostIsAskedForFeedbackOnlyOnceTheGuestHasArrived(t *testing.T) {
	for asked, f := range map[bool]*fake{false: confirmed(m.SideHost, date(2026, 11, 21)), true: staying(m.SideHost)} {
		h := newHosted(t, f)
		d := h.open(t, h.host, "")
		d.Put(booking.New(d, h, ui.ToID(ui.PageBooking, h.detail.Booking)))
		expect.Equal(t, uitest.Button(d.Page(), "Answer 3 questions") != nil, asked)
	}
}

func TestAHostIsNotLedToTheGuestsNewRoom(t *testing.T) {
	h := newHosted(t, staying(m.SideHost))
	h.detail.State, h.detail.Fold.MovedTo = m.StateMoved, id(20)
	uitest.Lacks(t, h.open(t, h.host, "").Page(), "View new booking")
	uitest.Wants(t, h.open(t, h.lead, "").Page(), "View new booking")
}

func TestOneSafetyActionIsAtTheTop(t *testing.T) {
	h := newHosted(t, staying(m.SideGuest))
	for user, label := range map[*markettest.Device]string{h.host: "Report a problem", h.lead: "Report a problem"} {
		d := h.open(t, user, "")
		uitest.Wants(t, in[*xwidget.PageHeader](t, d.Page()), label)
		uitest.Press(t, d, label)
		uitest.Wants(t, dialog(t, d, label).Content, "call 999")
	}
}

func TestAnUnhappyHostsAnswersAreNotFolded(t *testing.T) {
	h := newHosted(t, staying(m.SideGuest))
	h.host.Do(safety.Answers{Booking: h.detail.Booking, From: m.SideHost, Safe: m.WishYes, Going: safety.GoingBadly})
	d := h.open(t, h.lead, "")
	d.Put(booking.New(d, h, ui.ToID(ui.PageBooking, h.detail.Booking)))
	uitest.Wants(t, d.Page(), "the stay was going badly.", "Mark as followed up")
}

func TestTheWarningAboutTracingOpensASafetyReport(t *testing.T) {
	h := newHosted(t, staying(m.SideGuest))
	d := h.open(t, h.lead, "")
	uitest.Press(t, d, "Move to another room")
	uitest.Button(d.Sheets[0].Content, "Report a problem").Tapped(nil)
	expect.Equal(t, d.Sheets[0].Closed, true)
	expect.Equal(t, in[*xwidget.Select](t, dialog(t, d, "Report a problem").Content).Value(), string(safety.KindSafety))
}
