// Package uitest tests screens without a display. Its fake desk records calls and runs all work synchronously. It can
// also save screenshots.
package uitest

import (
	"context"
	"net/url"
	"path/filepath"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
)

var _ ui.Desk = (*Desk)(nil)

// Desk is a [ui.Desk] that records. Its fields may be changed before and between calls.
type Desk struct {
	Status  ui.Sharing
	Person  command.Me
	Time    time.Time
	Do      func(command.Command) (command.Receipt, error) // what Act and Try answer; nil accepts all
	Pick    string                                         // what Open and Save choose; "" is nothing
	SayYes  bool                                           // whether Ask is answered with the verb
	Offers  bool                                           // whether the user has offered help
	Routes  []ui.Route
	Noted   []ui.Route
	Backs   int
	Done    []command.Command
	Toasts  []string
	Undos   []func()
	Failed  []error
	Asked   []ui.Question
	Dialogs []Shown
	Sheets  []Shown
	Offered []string // the names that Save was offered
	Data    string   // the data folder
	Prefs   map[string]string
	Exports []accesslog.Export // recorded for the access log

	work      *ui.Work
	window    fyne.Window
	reference *assets.Reference
}

// RecordExport stands in for [ui.Shell.RecordExport].
func (d *Desk) RecordExport(_ context.Context, x accesslog.Export) error {
	d.Exports = append(d.Exports, x)
	return nil
}

// Shown is a dialog or sheet that a screen opened.
type Shown struct {
	Title   string
	Content fyne.CanvasObject
	Verbs   []ui.Verb
	Closed  bool
}

// New makes a desk of a coordinator, lead and host of Royal Surrey on 21 November 2026, with a window of 1280 × 800.
func New(t *testing.T) *Desk { return NewFor(t) }

// NewFor is [New] for a test or a benchmark.
func NewFor(t testing.TB) *Desk {
	t.Helper()
	Theme(look.Light)
	fyne.CurrentApp().Clipboard().SetContent("")
	reference, err := assets.Builtin()
	if err != nil {
		t.Fatal(err)
	}
	d := &Desk{
		Person: command.Me{
			Actor: core.Actor{Person: core.ID{1}, Org: "RA2", Roles: core.RoleHost | core.RoleVolunteer |
				core.RoleLead | core.RoleCoordinator | core.RoleRegistrar},
			Name: "Siân Rees", OrgName: "Royal Surrey NHS Foundation Trust", System: "Surrey rehearsal", Rehearsal: true,
		},
		Time: time.Date(2026, 11, 21, 9, 0, 0, 0, time.UTC), Prefs: map[string]string{}, Data: t.TempDir(),
		work: ui.InlineWork(), reference: reference,
	}
	d.window = test.NewWindow(nil)
	d.window.SetPadded(false)
	d.window.Resize(fyne.NewSize(1280, 800))
	t.Cleanup(d.window.Close)
	t.Cleanup(d.work.Close)
	t.Cleanup(func() { d.wantLabels(t) })
	return d
}

// Page returns what the desk's window shows.
func (d *Desk) Page() fyne.CanvasObject { return d.window.Content() }

// Put shows a screen in the desk's window, as the shell does.
func (d *Desk) Put(s ui.Screen) {
	d.window.SetContent(s.Content())
	d.window.Resize(fyne.NewSize(1280, 800))
	if shower, ok := s.(ui.Shower); ok {
		shower.Shown()
	}
}

func (d *Desk) Go(r ui.Route)                { d.Routes = append(d.Routes, r) }
func (d *Desk) Back()                        { d.Backs++ }
func (d *Desk) Replace(r ui.Route)           { d.Noted = append(d.Noted, r) }
func (d *Desk) Me() command.Me               { return d.Person }
func (d *Desk) Now() time.Time               { return d.Time }
func (d *Desk) Reference() *assets.Reference { return d.reference }
func (d *Desk) Window() fyne.Window          { return d.window }
func (d *Desk) DataFolder() string           { return d.Data }
func (d *Desk) Work() *ui.Work               { return d.work }

// Act records the command and runs done, or records the failure.
func (d *Desk) Act(c command.Command, toast string, done func(command.Receipt)) {
	d.Try(c, toast, done, d.Fail)
}

// Try is Act whose failure goes to the screen.
func (d *Desk) Try(c command.Command, toast string, done func(command.Receipt), failed func(error)) {
	c = caution.Plain(c)
	d.Done = append(d.Done, c)
	var receipt command.Receipt
	if d.Do != nil {
		var err error
		if receipt, err = d.Do(c); err != nil {
			failed(err)
			return
		}
	}
	if toast != "" {
		d.Toasts = append(d.Toasts, toast)
	}
	if done != nil {
		done(receipt)
	}
}

// Toast records a message.
func (d *Desk) Toast(message string, undo func()) {
	d.Toasts, d.Undos = append(d.Toasts, message), append(d.Undos, undo)
}

// Fail records an error.
func (d *Desk) Fail(err error) { d.Failed = append(d.Failed, err) }

// Long runs the work at once.
func (d *Desk) Long(_ string, run func(context.Context, func(done, total int)) error, ended func(error)) {
	ended(run(context.Background(), func(int, int) {}))
}

// Ask records the question and answers as SayYes says.
func (d *Desk) Ask(q ui.Question, yes func()) {
	d.Asked = append(d.Asked, q)
	if d.SayYes {
		yes()
	}
}

// Return tells a screen that the user has come back to it, as the shell does for a page that was kept.
func Return(s ui.Screen) {
	if resumer, ok := s.(ui.Resumer); ok {
		resumer.Resumed()
	}
	s.(ui.Reloader).Reload(core.Change{})
}

// Dialog records a dialog.
func (d *Desk) Dialog(title string, content fyne.CanvasObject, verbs ...ui.Verb) func() {
	d.Dialogs = append(d.Dialogs, Shown{Title: title, Content: content, Verbs: verbs})
	i := len(d.Dialogs) - 1
	return func() { d.Dialogs[i].Closed = true }
}

// Sheet records a sheet.
func (d *Desk) Sheet(title string, content fyne.CanvasObject) func() {
	d.Sheets = append(d.Sheets, Shown{Title: title, Content: content})
	i := len(d.Sheets) - 1
	return func() { d.Sheets[i].Closed = true }
}

// Open chooses Pick, where set.
func (d *Desk) Open(_ string, _ []string, chosen func(string)) {
	if d.Pick != "" {
		chosen(d.Pick)
	}
}

// Save chooses Pick, where set, and records the name offered.
func (d *Desk) Save(_, name string, chosen func(string)) {
	d.Offered = append(d.Offered, name)
	if d.Pick != "" {
		chosen(d.Pick)
	}
}

// Setting and SetSetting keep preferences in Prefs.
func (d *Desk) Setting(key string) string    { return d.Prefs[key] }
func (d *Desk) SetSetting(key, value string) { d.Prefs[key] = value }

// OffersHelp implements [ui.Desk].
func (d *Desk) OffersHelp() bool { return d.Offers }

// Sharing implements [ui.Desk].
func (d *Desk) Sharing() ui.Sharing { return d.Status }

// Drafts returns the files in the outbox whose names match a pattern.
func (d *Desk) Drafts(pattern string) []string {
	files, _ := filepath.Glob(filepath.Join(d.Data, "outbox", "*", pattern)) // a bad pattern finds none
	return files
}

// opener is a program that records what it is asked to open.
type opener struct {
	fyne.App
	paths *[]string
}

func (o opener) OpenURL(to *url.URL) error {
	*o.paths = append(*o.paths, to.Path)
	return nil
}

// Opened records the files and folders that are opened in other programs, until the test ends.
func Opened(t *testing.T) *[]string {
	before, paths := fyne.CurrentApp(), new([]string)
	fyne.SetCurrentApp(opener{before, paths})
	t.Cleanup(func() { fyne.SetCurrentApp(before) })
	return paths
}
