package app

import (
	"cmp"
	"log/slog"
	"regexp"

	"settle.example/settle/app/desktop"
	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

// storeCall matches a stack that passes through the code that saves or shares data, other than the shared folder's.
var storeCall = regexp.MustCompile(`(?m)^settle\.example/settle/(marketplace/sqlite[./]|app/replication\.|sync/)`)

// panicked logs a page's panic and apologises. A panic in the store ends Settle instead: it may have left a lock held,
// or memory that no longer matches the file.
func (a *App) panicked(p *fault.Panic) {
	if storeCall.MatchString(p.Stack) {
		panic(p.Value)
	}
	slog.Error("recovered", slog.Any("error", p))
	if !p.Returned {
		a.work.Deliver(func() { _ = fault.Catch(a.apologise) }) // a failed apology must not lead to another
	}
}

// apologise leaves the page and its dialogs open, because they may hold unsaved work.
func (a *App) apologise() {
	if a.apology == nil || !a.apology.IsOpen() {
		a.showApology("Sorry, there is a problem with Settle",
			"Your saved work is safe. Check whether your last action worked before you try it again.")
	}
}

// start opens the data. It explains a crash first, because opening may be what crashed.
func (a *App) start() {
	if !a.o.crashed {
		a.open()
		return
	}
	a.raise()
	a.showApology("Sorry, Settle closed unexpectedly last time",
		"This was caused by a problem with Settle. Your saved work is safe. You will need to enter any unsaved work again.")
	a.apology.OnClosed = a.open
}

func (a *App) showApology(title, body string) {
	a.apology = xwidget.NewDialog(title, xwidget.VBox(look.Space16,
		xwidget.NewText(xwidget.Body, body),
		xwidget.NewText(xwidget.Body, "If this happens again, send this log file to your IT team:"),
		xwidget.NewText(xwidget.Strong, desktop.LogPath(cmp.Or(a.o.logFolder, a.o.Data)))),
		xwidget.Verb{Text: "Continue", Kind: xwidget.Primary})
	a.apology.ShowIn(a.window.Canvas())
}
