package replies_test

import (
	"context"
	"fmt"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/replies"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/notice"
)

// store has one request to Nora Field.
type store struct {
	*markettest.Device
	request notice.Notice
	saved   []m.Command
	onDo    func()
}

func (s *store) Notices(context.Context, m.ID) ([]notice.Notice, error) {
	return []notice.Notice{s.request}, nil
}

func (s *store) Referenced(context.Context, string) ([]m.ID, error) { return []m.ID{s.request.ID}, nil }

func (s *store) Do(_ context.Context, c m.Command) (m.Receipt, error) {
	if s.saved = append(s.saved, c); s.onDo != nil {
		defer s.onDo()
	}
	return s.Try(c)
}

func (s *store) row(from string) string {
	return fmt.Sprintf("From\tSubject\n%s\tAccept (%.10s) [%s]\n", from, s.request.ID.String(), s.request.Check())
}

type page struct{ *replies.Panel }

func (p page) Content() fyne.CanvasObject { return xwidget.VBox(0, p.Panel.Content()) }

func open(t *testing.T) (*uitest.Desk, *store, *replies.Panel) {
	w := markettest.NewWorld(t)
	s := &store{Device: w.Join("Bea Moss", "RA2", m.RoleLead)}
	room, now := w.Join("Nora Field", "RA2", m.RoleHost).Room(), m.InstantOf(s.View().Now())
	s.request = notice.Of([]notice.Agreement{{
		ID: s.Request(room, s.Arrival(), w.Stay(30, 28)), Room: room, Dates: w.Stay(30, 28), Stage: notice.Asked, AnswerBy: now + 60,
		Details: notice.Details{Name: "Nora Field", Guest: "Anu Roy", MayAnswer: true}, Lands: now + 86400, Airport: "LHR",
	}}, now)[0]
	desk := uitest.New(t)
	panel := replies.New(desk, s, func() {})
	desk.Put(page{panel})
	return desk, s, panel
}

func TestRepliesArePreviewedThenSaved(t *testing.T) {
	desk, s, panel := open(t)
	for range 2 { // the second time adds nothing
		panel.Pasted("\xd0\xcf\x11\xe0")
		panel.Pasted(s.row("Nora Field"))
	}
	uitest.Wants(t, desk.Page(), "1 reply ready to save.", "Accepts", "Outlook .msg file")
	expect.Len(t, s.saved, 0)
	uitest.Press(t, desk, "Save 1 reply")
	expect.Len(t, s.saved, 1)
	uitest.Wants(t, desk.Page(), "1 reply saved.", "Accepted by email")
	uitest.Lacks(t, desk.Page(), "Save 1 reply")
}

func TestTheLeadDecidesADoubtfulReply(t *testing.T) {
	desk, s, panel := open(t)
	panel.Pasted(s.row("Norman Field"))
	uitest.Wants(t, desk.Page(), "For you to decide", "name does not match Nora Field", "for Anu Roy. The flight lands on", "(LHR)")
	uitest.Lacks(t, desk.Page(), "Save 1 reply")
	uitest.Press(t, desk, "Record as accepted")
	expect.Equal(t, desk.Done[0], s.request.Answer(true))
	uitest.Wants(t, desk.Page(), "1 reply saved.")
	uitest.Lacks(t, desk.Page(), "Check that the answer")
}

func TestThePanelClosesWhenNothingIsLeftToRead(t *testing.T) {
	desk, s, panel := open(t)
	panel.Pasted(s.row("Nora Field"))
	uitest.Press(t, desk, "Save 1 reply")
	expect.Equal(t, desk.Toasts, []string{"You have saved 1 reply."})
	expect.Equal(t, panel.Content().Visible(), false)
}

func TestNoHalfSavedPreviewIsShown(t *testing.T) {
	desk, s, panel := open(t)
	panel.Pasted(s.row("Nora Field"))
	during := ""
	s.onDo = func() {
		panel.Reload(m.Change{})
		during = uitest.Said(desk.Page())
	}
	uitest.Press(t, desk, "Save 1 reply")
	expect.Contains(t, during, "Saving the replies")
	expect.Lacks(t, during, "Nora Field")
}

func TestRepliesWithUnclearSignaturesAreSavedTogether(t *testing.T) {
	desk, s, panel := open(t)
	panel.Pasted(fmt.Sprintf("From: Nora Field\nSubject: Accept (%.10s) [%s]\n\nNora Field\nWard 5\nCardiology", s.request.ID.String(), s.request.Check()))
	uitest.Wants(t, desk.Page(), "Check these words: “Cardiology”", "Accepts")
	uitest.Press(t, desk, "Save down to here (1 reply)")
	expect.Equal(t, s.saved, []m.Command{s.request.Answer(true)})
}

func TestADeclineIsMarkedAmongTheClearAnswers(t *testing.T) {
	desk, s, panel := open(t)
	panel.Pasted(fmt.Sprintf("From: Nora Field\nSubject: Decline (%.10s) [%s]\n\nRevd Nora Field", s.request.ID.String(), s.request.Check()))
	uitest.Wants(t, desk.Page(), "Declines", "Check these words: “Revd Nora Field”")
	uitest.Lacks(t, desk.Page(), "not sure of their answer")
}

func TestOpeningThePanelTakesTheFocusFromTheListBelow(t *testing.T) {
	desk, s, panel := open(t)
	below, canvas := xwidget.NewCheckBox("A request", nil), desk.Window().Canvas()
	desk.Window().SetContent(xwidget.VBox(0, panel.Content(), below))
	canvas.Focus(below)
	expect.Equal(t, xwidget.FocusIsFree(canvas), false)
	panel.Pasted(s.row("Nora Field"))
	expect.Equal(t, xwidget.FocusIsFree(canvas), true)
}

func TestAnAnswerThatIsLeftOutIsNotSaved(t *testing.T) {
	desk, s, panel := open(t)
	panel.Pasted(fmt.Sprintf("From: Nora Field\nSubject: Accept (%.10s) [%s]\n\nHappy to help!", s.request.ID.String(), s.request.Check()))
	uitest.Wants(t, desk.Page(), "Check these words: “Happy to help!”", "Accepts")
	uitest.Lacks(t, desk.Page(), "Save 1 reply")
	uitest.Find(desk.Page(), func(*xwidget.CheckBox) bool { return true }).Tapped(nil)
	uitest.Press(t, desk, "Save down to here (0 replies)")
	expect.Len(t, s.saved, 0)
}
