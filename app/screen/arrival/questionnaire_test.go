package arrival_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestKeptQuestionsShowWhatChangedMeanwhile(t *testing.T) {
	g := newGuest(t)
	desk, screen := answer(t, g)
	g.change(func(f *core.ArrivalFacts, p *core.Personal) { p.Phone, f.Languages = "07700 900456", []string{"yo"} })
	uitest.Return(screen)
	uitest.Wants(t, desk.Page(), "07700 900456")
	saveAnswer(t, g, desk)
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
