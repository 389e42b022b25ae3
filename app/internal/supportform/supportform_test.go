package supportform_test

import (
	"context"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/supportform"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/directory"
)

// newTrust has entered nothing yet.
type newTrust struct{ me m.Me }

func (s newTrust) Me(context.Context) (m.Me, error)                          { return s.me, nil }
func (newTrust) Words(context.Context, string) (none m.Words, _ error)       { return none, nil }
func (newTrust) Guardians(context.Context) ([]m.Guardian, error)             { return nil, nil }
func (newTrust) Offers(context.Context, m.OfferFilter) ([]m.OfferRow, error) { return nil, nil }

func (newTrust) Directory(_ context.Context, org string) (*directory.Directory, error) {
	return directory.Of(&m.System{}, nil, org, 0), nil
}

func TestTheDialogAsksForAMailboxAndKeepsIt(t *testing.T) {
	desk := uitest.New(t)
	supportform.Before(desk, newTrust{desk.Me()})[0].(*xwidget.Button).Tapped(&fyne.PointEvent{})
	form, save := desk.Dialogs[0].Content, desk.Dialogs[0].Verbs[1].Do
	uitest.Wants(t, form, "Nobody is offering")
	expect.Equal(t, save(), false)
	uitest.Wants(t, form, "Colleagues need a way to contact your team")
	mailbox := uitest.All[*xwidget.TextField](form)[0]
	mailbox.SetText("team")
	expect.Equal(t, save(), false)
	mailbox.SetText("team@example.org")
	expect.Equal(t, save(), true)
	expect.Equal(t, desk.Done, []m.Command{m.SetWords{Org: desk.Me().Org, Topic: "mailbox", Text: "team@example.org"}})
}
