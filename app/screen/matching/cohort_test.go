package matching_test

import (
	"context"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/matching"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers/match"
)

// slowSource lets the user act while a query is running.
type slowSource struct {
	*sqlite.Store
	meanwhile func()
}

func (s *slowSource) WithView(ctx context.Context, read func(command.View) error) error {
	if act := s.meanwhile; act != nil {
		s.meanwhile = nil
		act()
	}
	return s.Store.WithView(ctx, read)
}

func TestMatchingCanBeStoppedAndStartedAgain(t *testing.T) {
	o := newOffice(t)
	o.offer(pickup, 1, "Al")
	o.arrival("Anu", "LHR")
	source := &slowSource{Store: o.lead.Store}
	screen := matching.New(o.Desk, source, ui.Route{}.Set("kind", "pickup"))
	o.Put(screen)
	screen.(ui.Reloader).Reload(core.Change{Kinds: []core.AggregateKind{core.AggregateOffer}})

	source.meanwhile = func() { o.press("Cancel") }
	o.press("Match again")
	o.wants("You stopped the search")
	o.press("Match again")
	o.wants("Request help for 1 person")
}

func TestVolunteersToRecruitShowsProgressAndCanBeStopped(t *testing.T) {
	o := newOffice(t)
	o.offer(pickup, 1, "Al")
	o.arrival("Anu", "LHR")
	source := &slowSource{Store: o.lead.Store}
	o.Put(matching.New(o.Desk, source, ui.Route{}.Set("kind", "pickup")))

	var panel *xwidget.ProgressPanel
	watch := func() { panel = last(uitest.All[*xwidget.ProgressPanel](o.Page())) }
	source.meanwhile = func() {
		watch()
		o.press("Cancel")
	}
	o.press("Volunteers to recruit")
	expect.Equal(t, panel.Done, 0)
	expect.Equal(t, o.Failed, []error{context.Canceled}, "which the window does not show")
	o.Failed = nil
	expect.Len(t, o.Sheets, 0)
	uitest.Lacks(t, o.Page(), "Cancel")
	o.wants("Request help for 1 person")

	source.meanwhile = watch
	o.press("Volunteers to recruit")
	expect.AtLeast(t, panel.Done, 50)
	uitest.Lacks(t, o.Page(), "Cancel")
	uitest.Wants(t, last(o.Sheets).Content, "Buddies near Royal Surrey")
}

func TestACohortSharesACarAndReportsWhatWasRefused(t *testing.T) {
	o := newOffice(t)
	o.offer(pickup, 3, "Al")
	anu := o.arrival("Anu", "LHR")
	o.arrival("Ben", "LHR")
	o.arrival("Chi", "LGW")
	o.open(ui.FindVolunteer(match.Need{Kind: pickup}))
	o.wants("2 out of 3 people", "Not approved", "Sharing the car with Ben", "Nobody is offering pickups from Gatwick")
	uitest.Find(o.Page(), func(c *xwidget.Chip) bool { return c.Text == "Not matched (1)" }).Tapped(&fyne.PointEvent{})
	uitest.Lacks(t, o.Page(), "Sharing the car")
	o.press("Volunteers to recruit")
	uitest.Wants(t, last(o.Sheets).Content, "Drivers for Gatwick", "1 person waiting", "Buddies near Royal Surrey", "3 people waiting")

	before := last(uitest.All[*xwidget.DateField](o.Page()))
	before.SetText("31/4/2027")
	before.OnBlur()
	o.press("Request help")
	expect.Len(t, o.Done, 0)
	before.SetText("")
	before.OnBlur()

	o.do(arrivals.CloseArrival{Arrival: anu})
	o.reload()
	o.press("Request help for 2 people")
	expect.Contains(t, last(o.Asked).Body, "1 volunteer who may be asked is not approved.")
	expect.Equal(t, o.Toasts, []string{"You have requested help for 1 person."})
	uitest.Wants(t, last(o.Sheets).Content, "Anu", "Their record is closed")
}

func TestSomeoneLeftOutDoesNotComeBackAsAReserve(t *testing.T) {
	o := newOffice(t)
	o.offer(buddy, 1, "Al", "Bo")
	o.arrival("Anu", "LHR")
	o.open(ui.To(ui.PageMatch))
	uitest.All[*xwidget.Grid](o.Page())[0].OnActivated(0)
	o.pressIn(last(o.Dialogs).Content, "Remove Al from the list")
	o.confirmDialog()
	o.open(last(o.Noted))
	o.wants("Chosen by you")
	o.press("Request help for 1 person")
	expect.Equal(t, o.lastRequests()[0].Offers, []core.ID{o.offers["Bo"]})
	expect.Equal(t, o.Routes, []ui.Route{ui.VolunteerRequests()})
}

func TestWhoeverLandsSoonestIsFirstEvenWithoutAVolunteer(t *testing.T) {
	o := newOffice(t)
	o.offer(pickup, 1, "Al")
	o.arrival("Anu", "LHR")
	o.arrival("Ben", "LGW", func(c *arrivals.RecordArrival) { c.Facts.At = core.InstantOf(o.Now().AddDate(0, 0, 4)) })
	o.open(ui.FindVolunteer(match.Need{Kind: pickup}))
	grid := uitest.All[*xwidget.Grid](o.Page())[0]
	expect.Contains(t, grid.Cells(0)[0].Secondary, "LGW")
	expect.Contains(t, grid.Cells(1)[0].Text, "Anu")
}
