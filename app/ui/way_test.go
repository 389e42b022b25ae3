package ui_test

import (
	"strings"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/delivery"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

func pressWay(t *testing.T, w marketplace.Way) *uitest.Desk {
	t.Helper()
	d := uitest.New(t)
	ui.WayButtons(d, []marketplace.Way{w})[0].(*xwidget.Button).Tapped(nil)
	return d
}

func TestTakingAnIncidentOpensIt(t *testing.T) {
	take := safety.TakeIncident{Incident: marketplace.ID{7}}
	d := pressWay(t, marketplace.Way{Label: "Take incident", Do: take})
	expect.Equal(t, d.Done, []marketplace.Command{take})
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageIncident, take.Incident)})
}

func TestAnOpenRequestIsNotSentAtOnce(t *testing.T) {
	from := marketplace.NewDate(2026, 11, 21)
	c := marketplace.RequestBooking{Room: marketplace.ID{7}, Arrivals: []marketplace.ID{{8}}, Dates: marketplace.Range{From: from, To: from + 9}}
	d := pressWay(t, marketplace.Way{Label: "Request", Do: c, Open: true})
	expect.Len(t, d.Done, 0)
	to := d.Routes[0]
	expect.Equal(t, ui.ToID(to.Page, to.ID), ui.ToID(ui.PageRoom, c.Room))
	expect.Equal(t, to.GetID("arrival"), c.Arrivals[0])
	expect.Equal(t, to.Get("arrive")+" "+to.Get("leave"), "2026-11-21 2026-11-30")

	c.Arrivals = append(c.Arrivals, marketplace.ID{9})
	d = pressWay(t, marketplace.Way{Label: "Request", Do: c, Open: true})
	expect.Len(t, d.Done, 0)
	d.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, d.Done, []marketplace.Command{c})
}

func TestAMoveIsRecordedOnItsBooking(t *testing.T) {
	move := marketplace.MoveBooking{Booking: marketplace.ID{7}, To: marketplace.ID{8}}
	d := pressWay(t, marketplace.Way{Label: "Record move", Do: move, Open: true})
	expect.Len(t, d.Done, 0)
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageBooking, move.Booking).Set("do", "rehouse")})
}

func TestAnOpenDepartureAsksForTheDateAndGivesNoReason(t *testing.T) {
	d := pressWay(t, marketplace.Way{Label: "Record departure", Do: marketplace.MarkLeft{Booking: marketplace.ID{7}}, Open: true})
	expect.Len(t, d.Done, 0)
	uitest.All[*xwidget.DateField](d.Dialogs[0].Content)[0].SetText("20/11/2026")
	d.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, d.Done, []marketplace.Command{marketplace.MarkLeft{Booking: marketplace.ID{7}, On: marketplace.NewDate(2026, 11, 20)}})
}

func TestWaysThatTheHostWillNoticeAskFirst(t *testing.T) {
	for _, c := range []marketplace.Command{
		marketplace.WithdrawBooking{Booking: marketplace.ID{7}},
		marketplace.MoveRoom{Room: marketplace.ID{7}, To: marketplace.RoomSuspended, Reason: marketplace.ReasonOther},
	} {
		d := pressWay(t, marketplace.Way{Label: "Do it", Do: c})
		if len(d.Done) > 0 || len(d.Asked) != 1 || !strings.Contains(d.Asked[0].Body, "The host will see") {
			t.Errorf("%T: did %v, and asked %v", c, d.Done, d.Asked)
		}
	}
	paused := pressWay(t, marketplace.Way{Label: "Pause listing", Do: marketplace.MoveRoom{To: marketplace.RoomPaused}})
	expect.Len(t, paused.Done, 1)
}

func TestRemovingComputersWarnsFirstAndMentionsASharedFolder(t *testing.T) {
	d := uitest.New(t)
	d.Status.Route = delivery.Folder
	way := marketplace.Way{Label: "Remove their computers", Say: "Hana will notice.", Do: safety.RemoveComputers{}}
	ui.WayButtons(d, []marketplace.Way{way})[0].(*xwidget.Button).Tapped(nil)
	expect.Equal(t, d.Asked[0].Body, way.Say+" "+delivery.RemoveFolderAccessNow)
}

func TestAnExplanationIsAClickAway(t *testing.T) {
	uitest.New(t)
	expect.Equal(t, ui.TaskWhy(marketplace.Task{}).Visible(), false)
	why := ui.TaskWhy(marketplace.Task{Why: "It could be traced."})
	uitest.Lacks(t, why, "traced")
	why.(*xwidget.Details).SetOpen(true)
	uitest.Wants(t, why, "traced")
}
