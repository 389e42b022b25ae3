package forms_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/pack"
)

func TestTheDialogAsksForAMailboxAndKeepsIt(t *testing.T) {
	s := smallscheme.New(t)
	desk := s.Desk(s.Founder)
	forms.WithSupportPageButton(desk, s.Founder.Store)[0].(*xwidget.Button).Tapped(&fyne.PointEvent{})
	form, save := desk.Dialogs[0].Content, desk.Dialogs[0].Verbs[1].Do
	uitest.Wants(t, form, "Nobody is offering")
	expect.Equal(t, save(), false)
	uitest.Wants(t, form, "Colleagues need a way to contact your team")
	mailbox := uitest.All[*xwidget.TextField](form)[0]
	mailbox.SetText("team")
	expect.Equal(t, save(), false)
	mailbox.SetText("team@example.org")
	expect.Equal(t, save(), true)
	expect.Equal(t, desk.Done, []command.Command{pack.SetWords{Org: "RA2", Topic: "mailbox", Text: "team@example.org"}})
	expect.Len(t, desk.Failed, 0)
	expect.Equal(t, desk.Offered, []string{"support-page.html"})
}
