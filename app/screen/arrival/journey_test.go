package arrival_test

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

func TestALateStepIsNotFolded(t *testing.T) {
	g := newGuest(t)
	g.pass(landsIn + 7)
	var row fyne.CanvasObject // the innermost box with both the step and a button
	for _, box := range uitest.All[*fyne.Container](g.open().Page()) {
		if uitest.Button(box, "Mark as done") != nil && strings.Contains(uitest.Painted(box), "Open a bank account") {
			row = box
		}
	}
	uitest.Wants(t, row, "Open a bank account", "2 days late")
	uitest.Button(row, "Mark as done").Tapped(nil)
	expect.Equal(t, g.journey().Step("bank").Status, arrivals.StatusDone)
}

func TestANewSupporterDoesNotInheritThePhoneNumber(t *testing.T) {
	g := newGuest(t)
	member := arrivals.NameTeam{Person: g.Join("Beth Carver", "RA2", core.RoleHost).Person}
	outsider := arrivals.NameTeam{Name: "Beth Carver"}
	for name, c := range map[string]struct {
		was         arrivals.NameTeam
		typed, want string
	}{
		"instead of a member": {member, "Nora Quill", ""},
		"typed over a name":   {outsider, "N", ""},
		"pasted over a name":  {outsider, "Ọla Quill", ""},
		"a corrected name":    {outsider, "Beth Carvers", "07700 900802"},
	} {
		c.was.Arrival, c.was.Role, c.was.Contact = g.id, core.TeamPastoral, "07700 900802"
		g.do(c.was)
		desk, _ := show(g.Scheme, g.Founder, g.route().Set("do", core.TeamPastoral.String()))
		fields := uitest.All[*xwidget.TextField](desk.LastDialog().Content)
		typed, contact := fields[len(fields)-2], fields[len(fields)-1]
		expect.Equal(t, contact.Text(), "07700 900802", name)
		typed.SetText(c.typed)
		typed.OnChanged(c.typed)
		expect.Equal(t, contact.Text(), c.want, name)
	}
}

func TestAStageOfRegistrationIsSavedPrivately(t *testing.T) {
	g := newGuest(t, func(c *arrivals.RecordArrival) { c.Facts.Group = "msw" })
	g.do(g.journey().SetStage(1))
	desk := g.open()
	uitest.Wants(t, uitest.Unfold(desk.Page()), "Preparing for the English test")
	uitest.Press(t, desk, "Edit stage")
	uitest.All[*xwidget.Select](desk.LastDialog().Content)[0].Selected = 2
	uitest.Answer(t, desk, "Save")
	expect.Equal(t, desk.Done[0].(command.Batch).Commands, []command.Command{
		arrivals.TickStep{Arrival: g.id, Step: "registration_stage_exams", State: core.StepDone, Private: true},
	})
	expect.Equal(t, g.journey().Stage, 2)
}

func TestARecordedArrivalEndsTheJourneyHereAndMakesTheFirstCallDue(t *testing.T) {
	g := newGuest(t)
	booking := g.book(g.Member("Pat Lane"))
	g.Now = time.Date(2027, 1, 22, 11, 0, 0, 0, time.UTC)
	home := func() string { return storetest.TaskText(t, g.Founder.Store, today.Query{}) }
	arriving := func() []int {
		summary := storetest.Must(g.Founder.Agenda(t.Context(), today.Query{Summary: true}))
		listed := storetest.Must(g.Founder.Roster(t.Context(), roster.Filter{Group: roster.Arriving}))
		return []int{summary.Arriving, summary.ArrivingSoon, len(listed.People)}
	}
	expect.Contains(t, home(), "may be travelling")
	expect.Equal(t, arriving(), []int{1, 1, 1})
	uitest.Lacks(t, g.open().Page(), "Phone Ikhidie")

	g.do(bookings.MarkArrived{Booking: booking, On: g.Today()})
	expect.Contains(t, home(), "[] Check that Ikhidie Olaoluwa has arrived safely. Due now.")
	for _, stale := range []string{"may be travelling", "arrives today", "arrival pack", "pickup"} {
		expect.Lacks(t, home(), stale)
	}
	expect.Equal(t, arriving(), []int{0, 0, 0})
	uitest.Wants(t, g.open().Page(), "Phone Ikhidie", "First call", "Record first call")

	g.do(g.journey().Tick("checkin_1", core.StepDone, 0))
	expect.Lacks(t, home(), "arrived safely")
	uitest.Lacks(t, g.open().Page(), "Phone Ikhidie")
}

func TestAStepThatSettleTicksClaimsNoMoreThanItKnows(t *testing.T) {
	g := newGuest(t)
	g.moveIn(g.Member("Pat Lane"))
	for key, title := range map[string]string{
		"bed_confirmed": "Confirm the bed", "room_ready": "Get the room ready", "keys": "Let them into the home",
	} {
		step := g.journey().Step(key)
		expect.Equal(t, step.Status, arrivals.StatusDone)
		expect.Equal(t, step.Title, title)
	}
}

func TestAllStepsListsOnlyTheStepsThatItCounts(t *testing.T) {
	g := newGuest(t)
	g.do(arrivals.ChooseSteps{Short: true})
	g.moveIn(g.Member("Pat Lane"))
	page := g.open().Page()
	unfold := func(summary string) {
		uitest.Find(page, func(fold *xwidget.Details) bool { return strings.HasPrefix(uitest.Said(fold), summary) }).SetOpen(true)
	}

	unfold("All steps")
	uitest.All[*xwidget.JourneyStrip](page)[0].OnChosen(1)
	uitest.Wants(t, page, "Give the trust induction")
	uitest.Lacks(t, page, "Open a bank account", "Let them into the home")
	unfold("Optional steps")
	uitest.Wants(t, page, "Open a bank account")
}
