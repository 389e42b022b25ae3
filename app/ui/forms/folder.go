package forms

import (
	"context"
	"errors"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

// FolderLabel is the text of a button that calls [AskForFolder].
const FolderLabel = "Use a shared folder"

// FolderState is this computer's shared folder. Each field is empty if it does not apply.
type FolderState struct {
	Path    string
	Asked   string // the folder's name in the invitation
	Problem string
}

// FolderSource reads and changes the shared folder. It is called in the background.
type FolderSource interface {
	SharedFolder(ctx context.Context) (FolderState, error)
	// UseFolder says who else uses the folder. Unless sure is set, it may fail with [computer.ErrUnfamiliarFolder].
	UseFolder(ctx context.Context, path string, sure bool) (company string, err error)
	StopFolder(ctx context.Context) error
}

type folderForm struct {
	desk   ui.Desk
	source FolderSource
	done   func()
}

// AskForFolder explains the shared folder and asks for it. done is called once one is in use.
func AskForFolder(desk ui.Desk, source FolderSource, done func()) {
	ui.LoadOrFail(desk, new(ui.Latest), source.SharedFolder, func(now FolderState) {
		folderForm{desk, source, done}.explain(now)
	})
}

func (f folderForm) explain(now FolderState) {
	title := FolderLabel
	steps := []string{
		"Settle can share changes through a folder in Teams, OneDrive or a network drive. " +
			"If your colleagues already have one, start at step 2.",
		"1. Create a folder just for Settle, and let everyone who uses Settle edit it.",
		"2. If it is in Teams or SharePoint, open it there and select Sync. This adds it to your computer.",
		"3. Choose the folder here.",
	}
	if now.Asked != "" {
		title = "Choose your scheme’s shared folder"
		steps = []string{
			"Your colleagues share changes through a folder called “" + now.Asked + "”. Choose it to get their changes and send yours.",
			"If it is not on this computer yet, open it in Teams or SharePoint and select Sync. " +
				"If you cannot find it, ask the person who invited you.",
		}
	}
	content := xwidget.VBox(look.Space8)
	for _, step := range steps {
		content.Add(xwidget.NewText(xwidget.Body, step))
	}
	content.Add(xwidget.NewText(xwidget.Muted, "Only members’ computers can open Settle’s files. "+
		"Anyone with access to the folder can see when you use Settle."))
	var dismiss func()
	dismiss = f.desk.Dialog(title, content, ui.Verb{Text: "Not now", Kind: xwidget.Secondary},
		ui.Verb{Text: "Choose the folder", Kind: xwidget.Primary, Do: func() bool {
			dismiss()
			f.choose()
			return false
		}})
}

func (f folderForm) choose() {
	ui.ChooseFolder(f.desk.Window(), f.desk.Work(), "Choose the shared folder", func(path string) { f.use(path, false) })
}

func (f folderForm) use(path string, sure bool) {
	company := ""
	f.desk.Long("Checking the folder", func(ctx context.Context, _ func(int, int)) (err error) {
		company, err = f.source.UseFolder(ctx, path, sure)
		return err
	}, func(err error) {
		switch {
		case errors.Is(err, context.Canceled):
		case err != nil:
			f.refuse(path, err)
		default:
			f.desk.Toast("Settle is now using the shared folder. "+company, nil)
			f.done()
		}
	})
}

func (f folderForm) refuse(path string, err error) {
	var dismiss func()
	then := func(next func()) func() bool {
		return func() bool {
			dismiss()
			next()
			return false
		}
	}
	title, verbs := "Settle cannot use this folder", []ui.Verb{{Text: "Not now", Kind: xwidget.Secondary}}
	if errors.Is(err, computer.ErrUnfamiliarFolder) {
		title = "This may be the wrong folder"
		verbs = append(verbs, ui.Verb{Text: "Use it anyway", Kind: xwidget.Secondary, Do: then(func() { f.use(path, true) })})
	}
	verbs = append(verbs, ui.Verb{Text: "Choose another folder", Kind: xwidget.Primary, Do: then(f.choose)})
	dismiss = f.desk.Dialog(title, xwidget.NewText(xwidget.Body, core.Sentence(err)), verbs...)
}
