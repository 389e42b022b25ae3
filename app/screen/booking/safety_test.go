package booking_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func hostedByALead(t *testing.T) *stay {
	t.Helper()
	return withHostAs(t, core.RoleHost|core.RoleLead)
}

// unfolded returns the whole page that someone sees.
func (s *stay) unfolded(on *storetest.Computer) fyne.CanvasObject {
	return uitest.Unfold(s.open(on).Page())
}

// openTo follows a route that asks the founder to do something.
func (s *stay) openTo(do string) *uitest.Desk { return s.openAt(s.Founder, s.route().Set("do", do)) }

func TestAHostWhoIsALeadSeesNothingOfAStop(t *testing.T) {
	s := hostedByALead(t).staying()
	s.Do(s.host, safety.Report{Booking: s.id, Kind: safety.KindMoney, Text: "The rent is late."})
	s.Do(s.host, safety.Answers{Booking: s.id, From: core.SideHost, Safe: core.WishYes, Going: safety.GoingOK})
	before := s.unfolded(s.host)
	uitest.Wants(t, before, "Report a problem", "Answer 3 questions", "The rent is late.", "Going OK.")
	uitest.Lacks(t, before, "Record guest’s answers")
	said := uitest.Said(before)

	s.Do(s.Founder, safety.Answers{Booking: s.id, From: core.SideGuest, Safe: core.WishNo})
	expect.Equal(t, uitest.Said(s.unfolded(s.host)), said)
	uitest.Wants(t, s.unfolded(s.Founder), guest+" needs to move to another room", "Did not feel safe.", "Safety incident about "+host, "Going OK.")
}

func TestAStoppedRoomCannotBeConfirmed(t *testing.T) {
	s := byPhone(t).accepted()
	s.otherRoom("Loft room")
	uitest.Wants(t, dialog(t, s.openTo("confirm"), "Confirm this booking?"), "has not been approved yet")
	s.Do(s.Founder, safety.StopPlacements{Subject: s.room})
	d := s.openTo("confirm")
	expect.Len(t, d.Dialogs, 0)
	uitest.Wants(t, uitest.Unfold(d.Page()), command.NotAvailable, "Find another room")
	uitest.Lacks(t, d.Page(), "Confirm booking", "Confirm by", "Ask the guest")
}

func TestTheGuestsChoiceIsRecordedButNotShownToTheHost(t *testing.T) {
	s := hostedByALead(t).accepted()
	d := s.open(s.Founder)
	uitest.Unfold(d.Page())
	uitest.Press(t, d, "Would like another room")
	uitest.Wants(t, s.open(s.Founder).Page(), "The guest asked for another room")
	uitest.Lacks(t, s.unfolded(s.host), "Ask the guest", "asked for another room")
}

func TestEachStepOfAMoveLeadsToTheNext(t *testing.T) {
	s := byPhone(t).confirmed().until(booked.From + 1)
	submit(t, s.openTo("arrived"), "Record arrival")
	expect.Equal(t, s.detail().ArrivedOn, booked.From)
	expect.Len(t, s.openTo("arrived").Dialogs, 0, "the arrival is already recorded")

	s.Do(s.Founder, safety.StopPlacements{Subject: s.room})
	expect.Len(t, s.openTo("rehouse").Sheets, 1)

	next := s.nextRoom()
	d := s.open(s.Founder)
	uitest.Press(t, d, "View new booking")
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageBooking, next)})

	s.Do(s.Founder, bookings.ConfirmBooking{Booking: next})
	d = s.open(s.Founder)
	uitest.Press(t, d, "Record move")
	expect.Equal(t, d.Routes, []ui.Route{moveRoute(s.id, next)})
}

func TestASafetyReasonSaysWhatItDoes(t *testing.T) {
	check := func(d *uitest.Desk, button, other string) {
		t.Helper()
		uitest.Press(t, d, button)
		uitest.Lacks(t, d.LastDialog().Content, "opens a safety incident")
		uitest.Choose(t, d, core.ReasonSafety.Label())
		uitest.Wants(t, d.LastDialog().Content, "opens a safety incident", "The "+other+" will not see this reason")
	}
	s := withHost(t)
	check(s.requested().open(s.host), "Decline", "guest")
	check(s.confirmed().open(s.host), "Cancel booking", "guest")
	check(s.open(s.Founder), "Cancel booking", "host")
	check(s.staying().open(s.Founder), "Record departure", "host")
}

func TestAHostIsAskedForFeedbackOnlyOnceTheGuestHasArrived(t *testing.T) {
	s := withHost(t).confirmed().until(booked.From)
	uitest.Lacks(t, s.open(s.host).Page(), "Answer 3 questions")
	uitest.Wants(t, s.staying().open(s.host).Page(), "Answer 3 questions")
}

func TestAHostIsNotLedToTheGuestsNewRoom(t *testing.T) {
	s := hostedByALead(t).staying()
	s.Do(s.Founder, bookings.MoveBooking{Booking: s.id, To: s.nextRoom(), Finish: true})
	uitest.Lacks(t, s.unfolded(s.host), "View new booking")
	uitest.Wants(t, s.unfolded(s.Founder), "View new booking")
}

func TestOneSafetyActionIsAtTheTop(t *testing.T) {
	const label = "Report a problem"
	s := hostedByALead(t).staying()
	for _, user := range s.Online {
		d := s.open(user)
		uitest.Wants(t, in[*xwidget.PageHeader](t, d.Page()), label)
		uitest.Press(t, d, label)
		uitest.Wants(t, dialog(t, d, label), "call 999")
	}
}

func TestAnUnhappyHostsAnswersAreNotFolded(t *testing.T) {
	s := withHost(t).staying()
	s.Do(s.host, safety.Answers{Booking: s.id, From: core.SideHost, Safe: core.WishYes, Going: safety.GoingBadly})
	uitest.Wants(t, s.open(s.Founder).Page(), "the stay was going badly.", "Mark as followed up")
}

func TestTheWarningAboutTracingOpensASafetyReport(t *testing.T) {
	s := byPhone(t).staying()
	d := s.open(s.Founder)
	uitest.Press(t, d, "Move to another room")
	uitest.Button(d.Sheets[0].Content, "Report a problem").Tapped(nil)
	expect.Equal(t, d.Sheets[0].Closed, true)
	expect.Equal(t, in[*xwidget.Select](t, dialog(t, d, "Report a problem")).Value(), string(safety.KindSafety))
}
