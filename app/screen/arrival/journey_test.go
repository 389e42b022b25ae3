package arrival_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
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

// answer opens the questionnaire of someone who has answered one question already, and answers another.
func answer(t *testing.T, g guest) (*uitest.Desk, ui.Screen) {
	t.Helper()
	g.do(arrivals.RecordAnswers{Arrival: g.id, Texts: map[core.Field]string{core.FieldMotives: "To learn"}})
	desk, screen := show(g.Scheme, g.Founder, g.route().Set("do", "answers"))
	field(t, desk, "Is anything worrying you?").Control.(*xwidget.TextField).SetText("The cold")
	return desk, screen
}

// saveAnswer checks that only the new answer is sent, and that both are kept.
func saveAnswer(t *testing.T, g guest, desk *uitest.Desk) {
	t.Helper()
	uitest.Press(t, desk, "Save answers")
	expect.Equal(t, desk.Done[0].(command.Batch).Commands, []command.Command{arrivals.RecordAnswers{Arrival: g.id, Texts: map[core.Field]string{core.FieldWorries: "The cold"}}})
	expect.Equal(t, g.journey().Answers.Texts, map[core.Field]string{core.FieldMotives: "To learn", core.FieldWorries: "The cold"})
}

func TestTheQuestionnaireSurvivesAReloadAndSavesWhatChanged(t *testing.T) {
	g := newGuest(t)
	desk, screen := answer(t, g)
	screen.(ui.Reloader).Reload(core.Change{})
	saveAnswer(t, g, desk)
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
