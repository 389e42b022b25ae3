package ui_test

import (
	"strings"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

func pressWay(t *testing.T, w command.Way) *uitest.Desk {
	t.Helper()
	d := uitest.New(t)
	ui.WayButtons(d, []command.Way{w})[0].(*xwidget.Button).Tapped(nil)
	return d
}

func TestTakingAnIncidentOpensIt(t *testing.T) {
	take := safety.TakeIncident{Incident: core.ID{7}}
	d := pressWay(t, command.Way{Label: "Take incident", Do: take})
	expect.Equal(t, d.Done, []command.Command{take})
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageIncident, take.Incident)})
}

func TestAnOpenRequestIsNotSentAtOnce(t *testing.T) {
	from := core.NewDate(2026, 11, 21)
	c := bookings.RequestBooking{Room: core.ID{7}, Arrivals: []core.ID{{8}}, Dates: core.Range{From: from, To: from + 9}}
	d := pressWay(t, command.Way{Label: "Request", Do: c, Open: true})
	expect.Len(t, d.Done, 0)
	to := d.Routes[0]
	expect.Equal(t, ui.ToID(to.Page, to.ID), ui.ToID(ui.PageRoom, c.Room))
	expect.Equal(t, to.GetID("arrival"), c.Arrivals[0])
	expect.Equal(t, to.Get("arrive")+" "+to.Get("leave"), "2026-11-21 2026-11-30")

	c.Arrivals = append(c.Arrivals, core.ID{9})
	d = pressWay(t, command.Way{Label: "Request", Do: c, Open: true})
	expect.Len(t, d.Done, 0)
	d.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, d.Done, []command.Command{c})
}

func TestAMoveIsRecordedOnItsBooking(t *testing.T) {
	move := bookings.MoveBooking{Booking: core.ID{7}, To: core.ID{8}}
	d := pressWay(t, command.Way{Label: "Record move", Do: move, Open: true})
	expect.Len(t, d.Done, 0)
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageBooking, move.Booking).Set("do", "rehouse")})
}

func TestAnUndatedDepartureAsksForTheDateAndGivesNoReason(t *testing.T) {
	d := pressWay(t, command.Way{Label: "Record departure", Do: bookings.MarkLeft{Booking: core.ID{7}}})
	expect.Len(t, d.Done, 0)
	uitest.All[*xwidget.DateField](d.Dialogs[0].Content)[0].SetText("20/11/2026")
	d.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, d.Done, []command.Command{bookings.MarkLeft{Booking: core.ID{7}, On: core.NewDate(2026, 11, 20)}})
}

func TestWaysThatTheHostWillNoticeAskFirst(t *testing.T) {
	for _, c := range []command.Command{
		bookings.WithdrawBooking{Booking: core.ID{7}},
		rooms.SetListingState{Room: core.ID{7}, To: core.RoomSuspended, Reason: core.ReasonOther},
	} {
		d := pressWay(t, command.Way{Label: "Do it", Do: c})
		if len(d.Done) > 0 || len(d.Asked) != 1 || !strings.Contains(d.Asked[0].Body, "The host will see") {
			t.Errorf("%T: did %v, and asked %v", c, d.Done, d.Asked)
		}
	}
	paused := pressWay(t, command.Way{Label: "Pause listing", Do: rooms.SetListingState{To: core.RoomPaused}})
	expect.Len(t, paused.Done, 1)
}

func TestRemovingAComputerAsksFirstAndMentionsASharedFolder(t *testing.T) {
	d := uitest.New(t)
	d.Status.Route = computer.ByFolder
	way := command.Way{Label: "Remove computer", Do: members.RevokeDevice{}}
	ui.WayButtons(d, []command.Way{way})[0].(*xwidget.Button).Tapped(nil)
	expect.Contains(t, d.Asked[0].Body, computer.RemoveFolderAccess)
}

func TestAnExplanationIsAClickAway(t *testing.T) {
	uitest.New(t)
	expect.Equal(t, ui.TaskWhy(command.Task{}).Visible(), false)
	why := ui.TaskWhy(command.Task{Why: "It could be traced."})
	uitest.Lacks(t, why, "traced")
	why.(*xwidget.Details).SetOpen(true)
	uitest.Wants(t, why, "traced")
}
