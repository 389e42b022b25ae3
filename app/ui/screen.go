package ui

import (
	"context"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
)

// Screen is one page for one route. The shell makes it when the person goes there and drops it when they leave,
// unless it is a list or has unsaved work. Those may be shown again, and are then reloaded.
type Screen interface {
	// Content is the whole page, header included. It is called once.
	Content() fyne.CanvasObject
}

// Reloader is a Screen that shows stored data. Reload is called on the UI goroutine after a change. It must keep the
// scroll position, the selection and typed text.
type Reloader interface{ Reload(core.Change) }

// Leaver is a Screen that may hold unsaved work. Leave returns the warning to give before that is lost, or "".
type Leaver interface{ Leave() string }

// Closer is a Screen that is told when another replaces it, to drop what must not stay behind.
type Closer interface{ Closed() }

// Shower is a Screen that is notified once it is in the window, to set the focus.
type Shower interface{ Shown() }

// Helper is a Screen with help of its own behind the page's "?" button.
type Helper interface{ Help() []HelpSection }

// HelpSection is a short headed paragraph of a page's help.
type HelpSection struct{ Heading, Body string }

// Dropper is a Screen that takes files dropped on the window.
type Dropper interface{ Dropped([]fyne.URI) }

// Paster is a Screen that takes what is pasted while no field has the focus.
type Paster interface{ Pasted(text string) }

// Maker makes a page's Screen for a route. It must do nothing else, because Search makes screens only to read their help.
type Maker func(Desk, Route) Screen

// Desk is what a screen may ask of the shell. Its methods are for the UI goroutine, unless they say otherwise.
type Desk interface {
	// Go shows another route; Back the one before.
	Go(Route)
	Back()
	// Replace updates the current route without rebuilding the page, so that Back returns to it.
	Replace(Route)

	// Me is the person at this device; Now the time, which a rehearsal may have set; Reference the places, rents and
	// organisations that come with Settle.
	Me() command.Me
	Now() time.Time
	Reference() *assets.Reference
	Window() fyne.Window
	Work() *Work
	// OffersHelp reports whether the user has offered help.
	OffersHelp() bool
	// Sharing is the latest sync status.
	Sharing() Sharing

	// Act runs a command in the background. On success it calls done on the UI goroutine and shows the toast, with Undo
	// if the command has an inverse. On failure it shows the error. done may be nil; toast may be "".
	Act(c command.Command, toast string, done func(command.Receipt))
	// Try is Act for forms: the refusal goes to failed and is not shown by the shell.
	Try(c command.Command, toast string, done func(command.Receipt), failed func(error))
	// Toast shows a transient message. undo may be nil.
	Toast(message string, undo func())
	// Fail shows an error's sentence.
	Fail(err error)
	// Long runs a job with a cancellable progress panel. run reports done of total (0 if unknown). ended then gets its
	// error on the UI goroutine.
	Long(title string, run func(ctx context.Context, progress func(done, total int)) error, ended func(error))
	// Ask shows a question with verbs on its buttons; yes runs when the person chooses the verb.
	Ask(q Question, yes func())
	// Dialog shows content in a modal with buttons. Escape or close closes it.
	Dialog(title string, content fyne.CanvasObject, verbs ...Verb) (close func())
	// Sheet shows content beside the page, at the right; Escape closes it.
	Sheet(title string, content fyne.CanvasObject) (close func())
	// Open shows a file dialog to read one; Save to write one, with a suggested name.
	Open(title string, extensions []string, chosen func(path string))
	Save(title, name string, chosen func(path string))
	// RecordExport adds to the access log that personal details are being saved. It is for background work.
	RecordExport(ctx context.Context, x accesslog.Export) error
	// DataFolder is where the store is kept.
	DataFolder() string
	// Setting and SetSetting keep a preference of this machine.
	Setting(key string) string
	SetSetting(key, value string)
}

// Question is what a dialog asks before an act that cannot be undone.
type Question struct {
	Title, Body string
	Verb        string // on the button: "Cancel the booking"
	Keep        string // on the other: "Keep it"
	Destructive bool
}

// Verb is a button of a dialog. Do reports whether the dialog may close.
type Verb struct {
	Text string
	Kind xwidget.ButtonKind
	Do   func() bool
}

// Failure returns the banner that a screen shows when loading fails.
func Failure(err error, retry func()) fyne.CanvasObject {
	if core.CodeOf(err) == core.NotAllowed { // nothing has gone wrong, and trying again would not help
		return xwidget.NewCard(xwidget.NewEmptyState(look.IconLock, "You do not have access to this", core.Sentence(err), nil))
	}
	return xwidget.NewBanner(xwidget.BannerError, "", core.Sentence(err), xwidget.NewButton(xwidget.Secondary, "Try again", retry))
}
