package callsheet_test

import (
	"context"
	"fmt"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/callsheet"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/sqlite"
)

// asked is a scheme whose founder has requested the room of Nora Field, who does not use Settle.
type asked struct {
	*smallscheme.Scheme
	request notice.Notice
}

func newAsked(t *testing.T) *asked {
	t.Helper()
	s := smallscheme.New(t)
	notices, err := s.Founder.Notices(t.Context(), s.Request(s.Room(s.Member("Nora Field")), s.Guest("Anu", 30), 30))
	expect.NoError(t, err)
	expect.Len(t, notices, 1)
	return &asked{s, notices[0]}
}

func (s *asked) state() core.BookingState { return s.Booking(s.request.ID).State }

func (s *asked) row(from string) string {
	return fmt.Sprintf("From\tSubject\n%s\tAccept (%.10s) [%s]\n", from, s.request.ID.String(), s.request.Check())
}

type repliesPage struct{ *callsheet.ReplyPanel }

func (p repliesPage) Content() fyne.CanvasObject { return xwidget.VBox(0, p.ReplyPanel.Content()) }

func (s *asked) show(store reply.Store) (*uitest.Desk, *callsheet.ReplyPanel) {
	desk := s.Desk(s.Founder)
	panel := callsheet.NewReplyPanel(desk, store, func() {})
	desk.Put(repliesPage{panel})
	s.T.Cleanup(func() { expect.Len(s.T, desk.Failed, 0) })
	return desk, panel
}

func openReplies(t *testing.T) (*uitest.Desk, *asked, *callsheet.ReplyPanel) {
	t.Helper()
	s := newAsked(t)
	desk, panel := s.show(s.Founder.Store)
	return desk, s, panel
}

func TestRepliesArePreviewedThenSaved(t *testing.T) {
	desk, s, panel := openReplies(t)
	for range 2 { // the second time adds nothing
		panel.Pasted("\xd0\xcf\x11\xe0")
		panel.Pasted(s.row("Nora Field"))
	}
	uitest.Wants(t, desk.Page(), "1 reply ready to save.", "Accepts", "Outlook .msg file")
	expect.Equal(t, s.state(), core.StateRequested)
	uitest.Press(t, desk, "Save 1 reply")
	expect.Equal(t, s.state(), core.StateAccepted)
	uitest.Wants(t, desk.Page(), "1 reply saved.", "Accepted by email")
	uitest.Lacks(t, desk.Page(), "Save 1 reply")
}

func TestTheLeadDecidesADoubtfulReply(t *testing.T) {
	desk, s, panel := openReplies(t)
	panel.Pasted(s.row("Norman Field"))
	uitest.Wants(t, desk.Page(), "For you to decide", "name does not match Nora Field", "for Anu Example. The flight lands on", "(LHR)")
	uitest.Lacks(t, desk.Page(), "Save 1 reply")
	uitest.Press(t, desk, "Record as accepted")
	expect.Equal(t, s.state(), core.StateAccepted)
	uitest.Wants(t, desk.Page(), "1 reply saved.")
	uitest.Lacks(t, desk.Page(), "Check that the answer")
}

func TestThePanelClosesWhenNothingIsLeftToRead(t *testing.T) {
	desk, s, panel := openReplies(t)
	panel.Pasted(s.row("Nora Field"))
	uitest.Press(t, desk, "Save 1 reply")
	expect.Equal(t, desk.Toasts, []string{"You have saved 1 reply."})
	expect.Equal(t, panel.Content().Visible(), false)
}

// watchedStore lets a test look at the page after each command, while a save is under way.
type watchedStore struct {
	*sqlite.Store
	onDo func()
}

func (s *watchedStore) Do(ctx context.Context, c command.Command) (command.Receipt, error) {
	defer s.onDo()
	return s.Store.Do(ctx, c)
}

func TestNoHalfSavedPreviewIsShown(t *testing.T) {
	s := newAsked(t)
	store := &watchedStore{Store: s.Founder.Store}
	desk, panel := s.show(store)
	panel.Pasted(s.row("Nora Field"))
	during := ""
	store.onDo = func() {
		panel.Reload(core.Change{})
		during = uitest.Said(desk.Page())
	}
	uitest.Press(t, desk, "Save 1 reply")
	expect.Contains(t, during, "Saving the replies")
	expect.Lacks(t, during, "Nora Field")
}

func TestRepliesWithUnclearSignaturesAreSavedTogether(t *testing.T) {
	desk, s, panel := openReplies(t)
	panel.Pasted(fmt.Sprintf("From: Nora Field\nSubject: Accept (%.10s) [%s]\n\nNora Field\nWard 5\nCardiology", s.request.ID.String(), s.request.Check()))
	uitest.Wants(t, desk.Page(), "Check these words: “Cardiology”", "Accepts")
	uitest.Press(t, desk, "Save down to here (1 reply)")
	expect.Equal(t, s.state(), core.StateAccepted)
}

func TestADeclineIsMarkedAmongTheClearAnswers(t *testing.T) {
	desk, s, panel := openReplies(t)
	panel.Pasted(fmt.Sprintf("From: Nora Field\nSubject: Decline (%.10s) [%s]\n\nRevd Nora Field", s.request.ID.String(), s.request.Check()))
	uitest.Wants(t, desk.Page(), "Declines", "Check these words: “Revd Nora Field”")
	uitest.Lacks(t, desk.Page(), "not sure of their answer")
}

func TestOpeningThePanelTakesTheFocusFromTheListBelow(t *testing.T) {
	desk, s, panel := openReplies(t)
	below, canvas := xwidget.NewCheckBox("A request", nil), desk.Window().Canvas()
	desk.Window().SetContent(xwidget.VBox(0, panel.Content(), below))
	canvas.Focus(below)
	expect.Equal(t, xwidget.FocusIsFree(canvas), false)
	panel.Pasted(s.row("Nora Field"))
	expect.Equal(t, xwidget.FocusIsFree(canvas), true)
}

func TestAnAnswerThatIsLeftOutIsNotSaved(t *testing.T) {
	desk, s, panel := openReplies(t)
	panel.Pasted(fmt.Sprintf("From: Nora Field\nSubject: Accept (%.10s) [%s]\n\nHappy to help!", s.request.ID.String(), s.request.Check()))
	uitest.Wants(t, desk.Page(), "Check these words: “Happy to help!”", "Accepts")
	uitest.Lacks(t, desk.Page(), "Save 1 reply")
	uitest.Find(desk.Page(), func(*xwidget.CheckBox) bool { return true }).Tapped(nil)
	uitest.Press(t, desk, "Save down to here (0 replies)")
	expect.Equal(t, s.state(), core.StateRequested)
}
