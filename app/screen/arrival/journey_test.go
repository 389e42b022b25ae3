package arrival_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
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
