package forms_test

import (
	"context"
	"testing"

	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/computer"
)

// unfamiliar doubts every folder.
type unfamiliar struct{ forms.FolderState }

func (u *unfamiliar) SharedFolder(context.Context) (forms.FolderState, error) {
	return u.FolderState, nil
}
func (u *unfamiliar) StopFolder(context.Context) error { return nil }

func (u *unfamiliar) UseFolder(_ context.Context, path string, sure bool) (string, error) {
	if !sure {
		return "", computer.ErrUnfamiliarFolder
	}
	u.Path = path
	return "", nil
}

func TestANewcomerTypesTheWrongFolder(t *testing.T) {
	desk, typed := uitest.New(t), t.TempDir()
	source, done := &unfamiliar{forms.FolderState{Asked: "Surrey rooms"}}, false
	forms.AskForFolder(desk, source, func() { done = true })
	uitest.Wants(t, desk.Dialogs[0].Content, "“Surrey rooms”")
	desk.Dialogs[0].Verbs[1].Do()

	chooser := desk.Window().Canvas().Overlays().Top()
	uitest.All[*xwidget.TextField](chooser)[0].SetText(typed)
	test.Tap(uitest.Find(chooser, func(b *xwidget.Button) bool { return b.Text == "Use this folder" }))
	refusal := desk.Dialogs[len(desk.Dialogs)-1]
	expect.Equal(t, refusal.Title, "This may be the wrong folder")
	expect.Equal(t, done, false)

	refusal.Verbs[1].Do()
	expect.Equal(t, source.Path, typed)
	expect.Equal(t, done, true)
}
