package ui

import (
	"runtime"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/xwidget"
)

// Searcher is a Screen with a search box of its own, which Ctrl+F goes to.
type Searcher interface{ FocusSearch() }

// Undoer is a Screen that gets Ctrl+Z first. Undo reports whether it had anything to undo.
type Undoer interface{ Undo() bool }

// PrintKey is Ctrl+P, for [xwidget.Button.OnShortcut].
var PrintKey = &desktop.CustomShortcut{KeyName: fyne.KeyP, Modifier: fyne.KeyModifierShortcutDefault}

// shortcuts registers the global shortcuts. While an overlay is open, only those that close it work.
func (s *Shell) shortcuts() {
	c := s.o.Window.Canvas()
	add := func(key fyne.KeyName, modifier fyne.KeyModifier, do func()) {
		s.addShortcut(&desktop.CustomShortcut{KeyName: key, Modifier: modifier}, func(fyne.Shortcut) { do() })
	}
	add(fyne.KeyK, fyne.KeyModifierShortcutDefault, func() {
		if !s.over.open() || s.over.palette != nil && s.over.palette.IsOpen() {
			s.OpenPalette()
		}
	})
	add(fyne.KeyF, fyne.KeyModifierShortcutDefault, s.onPage(s.search))
	add(fyne.KeyLeft, fyne.KeyModifierAlt, s.onPage(s.Back))
	if runtime.GOOS == "darwin" {
		add(fyne.KeyLeftBracket, fyne.KeyModifierSuper, s.onPage(s.Back))
	}
	s.addShortcut(xwidget.SaveKey, func(fyne.Shortcut) { xwidget.Save(c) })
	s.addShortcut(&fyne.ShortcutUndo{}, func(fyne.Shortcut) { s.onPage(s.undoLast)() })
	s.addShortcut(&fyne.ShortcutPaste{}, func(fyne.Shortcut) { s.onPage(s.paste)() })
	s.addButtonShortcut(&fyne.ShortcutCopy{}, "To copy text, right-click it or press "+chord("R")+".")
	s.addButtonShortcut(PrintKey, "To print, save a PDF and open it. "+chord("P")+" works on pages that have “Save this list”.")
	s.ownersKeys = c.OnTypedKey()
	c.SetOnTypedKey(s.typed)
}

func (s *Shell) addShortcut(key fyne.Shortcut, do func(fyne.Shortcut)) {
	s.keys = append(s.keys, key)
	s.o.Window.Canvas().AddShortcut(key, func(key fyne.Shortcut) {
		defer fault.Recover()
		do(key)
	})
}

// addButtonShortcut passes a shortcut to the page's button for it, or gives advice if there is none.
func (s *Shell) addButtonShortcut(key fyne.Shortcut, advice string) {
	s.addShortcut(key, func(fyne.Shortcut) {
		if !s.over.open() && !s.holder.Press(key) && s.current.Page != PageSpeakUp {
			s.over.toasts.Add(xwidget.Toast{Kind: xwidget.BannerInfo, Message: advice})
		}
	})
}

// releaseInput stops keys and dropped files from reaching the shell.
func (s *Shell) releaseInput() {
	c := s.o.Window.Canvas()
	for _, key := range s.keys {
		c.RemoveShortcut(key)
	}
	c.SetOnTypedKey(s.ownersKeys)
	c.Unfocus()
	s.holder.Release()
	s.o.Window.SetOnDropped(func(fyne.Position, []fyne.URI) {})
}

// paste passes the clipboard's text to a Paster. A focused field handles pasting itself.
func (s *Shell) paste() {
	if p, ok := s.screen.(Paster); ok {
		p.Pasted(fyne.CurrentApp().Clipboard().Content())
	}
}

// onPage wraps do so that it is skipped while an overlay is open.
func (s *Shell) onPage(do func()) func() {
	return func() {
		if !s.over.open() {
			do()
		}
	}
}

func (s *Shell) undoLast() {
	if u, ok := s.screen.(Undoer); !ok || !u.Undo() {
		s.over.toasts.Act()
	}
}

func (s *Shell) search() {
	if searcher, ok := s.screen.(Searcher); ok {
		searcher.FocusSearch()
	}
}

// typed handles keys that no widget handled.
func (s *Shell) typed(ev *fyne.KeyEvent) {
	defer fault.Recover()
	if xwidget.KeyToOverlay(s.o.Window.Canvas(), ev) {
		return
	}
	switch ev.Name {
	case fyne.KeyF1:
		s.Help()
	case fyne.KeyEscape:
		s.over.toasts.Dismiss()
	default:
		xwidget.ScrollByKey(s.page, ev)
	}
}
