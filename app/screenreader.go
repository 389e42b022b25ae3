package app

import (
	"context"
	"image"

	"fyne.io/fyne/v2"
	fynedesktop "fyne.io/fyne/v2/driver/desktop"

	"settle.example/settle/app/desktop/access"
	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/setup"
	"settle.example/settle/app/xwidget"
)

// InputWatcher gets the window's input before the toolkit does, for a screen reader.
type InputWatcher interface {
	// Key takes X11's numbers, and reports whether the reader has used the key.
	Key(symbol rune, code, modifiers int, text string, released bool) (taken bool)
	// Changed follows any input, with the window's place on the screen and whether it has the keyboard.
	Changed(origin image.Point, active bool)
}

// startReading adds "Read this page", and waits for a screen reader. Nothing is described until there is one.
func (a *App) startReading(ctx context.Context) {
	c := a.window.Canvas()
	key := &fynedesktop.CustomShortcut{KeyName: fyne.KeyR, Modifier: fyne.KeyModifierShortcutDefault}
	c.AddShortcut(key, func(fyne.Shortcut) {
		defer fault.Recover()
		if a.shell != nil {
			a.shell.ReadPage()
		} else {
			xwidget.ReadPage(c, c.Content(), false)
		}
	})
	on, decided := setup.ScreenReaderPolicy()
	if a.o.ScreenReader != "" {
		on, decided = a.o.ScreenReader == "on", true
	}
	if on || !decided {
		a.awaitReader(ctx, on)
	}
}

// describe gives readers nothing while the window is hidden, or if the page cannot be described.
func (a *App) describe() *access.Node {
	root := &access.Node{Role: access.Window, Name: "Settle"}
	if !a.background.hidden && fault.Catch(func() { root = xwidget.Describe(a.window.Canvas()) }) != nil {
		root.News = "Settle cannot describe this page to your screen reader. Tell your IT team."
	}
	return root
}

// tryReader runs with the reminders and when the window comes to the front, as the window or the reader may start late.
func (a *App) tryReader() {
	if a.attachReader != nil && a.attachReader() {
		a.attachReader = nil
	}
}
