package ui

import (
	"settle.example/settle/app/desktop/launch"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// Saved says that a file or folder has been saved, with a button that opens it.
func Saved(desk Desk, message, path string) {
	shell, ok := desk.(*Shell)
	if !ok {
		desk.Toast(message, nil)
		return
	}
	shell.over.toasts.Add(xwidget.Toast{Kind: xwidget.BannerSuccess, Message: message, Action: "Open", NoShortcut: true, OnAction: func() { OpenSaved(desk, path) }})
}

// OpenSaved opens a file or folder in its usual program.
func OpenSaved(desk Desk, path string) {
	if launch.File(path) != nil {
		desk.Fail(core.Errorf(core.Unavailable, "This computer does not have a program that can open the "+
			"file. You can find it at %s.", path))
	}
}
