package concerns_test

import (
	"context"
	"regexp"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/concerns"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
)

// page is the screen on a real store, because its keys cannot be faked. The user is also the guardian.
type page struct {
	*sqlite.Store
	t      *testing.T
	desk   *uitest.Desk
	screen ui.Screen
	shared uint64
	timer  func()
}

func (p *page) LastShared(context.Context) core.Ref {
	return core.Ref{Device: p.Device(), Seq: p.shared}
}

func openPage(t *testing.T, show string) *page {
	p := &page{t: t, desk: uitest.New(t)}
	f := markettest.Founding(core.DateOf(p.desk.Time))
	var err error
	p.Store, err = sqlite.Found(t.Context(), t.TempDir(), sqlite.Founding{
		System: f.System, Person: "Gail Frost", Org: f.Org, Roles: f.Roles | core.RoleGuardian, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap,
	}, sqlite.Options{Now: p.desk.Now})
	expect.NoError(t, err)
	t.Cleanup(func() { expect.NoError(t, p.Close()) })
	p.desk.Person, err = p.Me(t.Context())
	expect.NoError(t, err)
	p.desk.Do = func(c command.Command) (command.Receipt, error) { return p.Do(t.Context(), c) }
	p.screen = concerns.New(p.desk, p, ui.To(ui.PageSpeakUp).Set("show", show), func(_ time.Duration, f func()) func() {
		p.timer = f
		return func() { p.timer = nil }
	})
	p.desk.Put(p.screen)
	return p
}

func (p *page) box() *xwidget.TextField { return uitest.All[*xwidget.TextField](p.desk.Page())[0] }

func (p *page) press(button string, wants ...string) {
	p.t.Helper()
	uitest.Press(p.t, p.desk, button)
	uitest.Wants(p.t, p.desk.Page(), wants...)
}

func (p *page) startReading() {
	p.press("Edit details")
	form := p.desk.Dialogs[0]
	uitest.All[*xwidget.TextField](form.Content)[0].SetText("01632 960555")
	uitest.All[*xwidget.CheckBox](form.Content)[1].Tapped(nil)
	form.Verbs[1].Do()
	p.screen.(ui.Reloader).Reload(core.Change{})
}

func TestAConcernIsAnsweredAndLeavesNoTrace(t *testing.T) {
	p := openPage(t, "")
	uitest.Wants(t, p.desk.Page(), "Gail Frost", "999", "visa")
	uitest.Lacks(t, p.desk.Page(), "Write to a guardian")
	p.startReading()
	start, toasts := uitest.Said(p.desk.Page()), len(p.desk.Toasts)
	p.press("Write to a guardian", "not anonymous", "since 21 November 2026")
	p.box().SetText("We get no breaks.")
	p.screen.(ui.Reloader).Reload(core.Change{})
	p.press("Send concern", "may not have been sent yet", "by 27 November 2026, phone Gail Frost on 01632 960555")
	code := regexp.MustCompile(`([A-Z]{4}-){4}[A-Z]{4}`).FindString(uitest.Said(p.desk.Page()))
	p.shared = 1000
	p.screen.(ui.Sharer).Shared(ui.Sharing{})
	uitest.Wants(t, p.desk.Page(), "Your message has been sent")
	p.press("I have written down my code")
	expect.Equal(t, uitest.Said(p.desk.Page()), start)

	p.press("View concerns sent to you", "New", "We get no breaks.")
	p.press("Read concern", "asked you not to give their name")
	p.box().SetText("I will look into it.")
	p.press("Send reply", "Waiting for a reply from the person who raised it")
	p.desk.SayYes = true
	p.press("Close concern")
	p.press("Back to concerns", "Closed")
	p.press("Back to Speak up")
	p.press("Enter your code to read replies")
	p.press("Open my concern", "Enter the 20 letters")
	p.box().SetText(code)
	p.press("Open my concern", "I will look into it.", "This concern is closed")
	p.timer()
	expect.Equal(t, uitest.Said(p.desk.Page()), start)
	expect.Equal(t, p.desk.Routes, []ui.Route{ui.To(ui.PageHome), ui.To(ui.PageHome)})
	expect.Equal(t, len(p.desk.Noted)+len(p.desk.Prefs)+len(p.desk.Toasts), toasts)
}

func TestARefusedConcernStaysInTheBox(t *testing.T) {
	p := openPage(t, "write")
	for text, refusal := range map[string]string{
		strings.Repeat("word ", 800) + "end": "3 characters too long", "We get no breaks.": "no guardians are using Settle to read concerns",
	} {
		p.box().SetText(text)
		p.press("Send concern", refusal)
		expect.Equal(t, p.box().Text(), text)
	}
	expect.Contains(t, p.screen.(ui.Leaver).Leave(), "has not been sent")
}

func TestAGuardianCanBeLeftOut(t *testing.T) {
	p := openPage(t, "")
	p.startReading()
	p.press("Write to a guardian")
	p.box().SetText("It is about the guardian.")
	uitest.All[*xwidget.CheckBox](p.desk.Page())[0].Tapped(nil)
	p.screen.(ui.Reloader).Reload(core.Change{})
	p.press("Send concern", "no guardian is selected")
}

// write sends a concern, and leaves the page on its code.
func (p *page) write(text string) {
	p.startReading()
	p.press("Write to a guardian")
	p.box().SetText(text)
	p.press("Send concern", "Your code")
}

func TestAConcernIsOnlyClosedOnPurpose(t *testing.T) {
	p := openPage(t, "")
	p.write("We get no breaks.")
	p.desk.SayYes = true
	p.press("Add another message", "We get no breaks.", "You have asked the guardian not to give your name")
	uitest.Lacks(t, p.desk.Page(), "Close concern")
	p.desk.SayYes = false
	p.press("Mark as resolved", "If you have not had a reply")
	p.desk.SayYes = true
	p.press("Finish and clear this page")

	p.press("View concerns sent to you", "New")
	p.press("Read concern")
	p.box().SetText("Breaks are now on the rota.")
	p.press("Close concern", "Breaks are now on the rota.", "This concern is closed")
	expect.Equal(t, p.box().Text(), "")
}

func TestTheNextPersonCannotPasteAConcern(t *testing.T) {
	for name, leave := range map[string]func(*page){
		"finished":     func(p *page) { p.press("I have written down my code") },
		"walked away":  func(p *page) { p.timer() },
		"another page": func(p *page) { p.screen.(ui.Closer).Closed() },
	} {
		t.Run(name, func(t *testing.T) {
			p, clipboard := openPage(t, ""), fyne.CurrentApp().Clipboard()
			clipboard.SetContent("The rest of my concern")
			p.write("We get no breaks.")
			expect.Equal(t, clipboard.Content(), "The rest of my concern", "it can still be added")
			leave(p)
			expect.Equal(t, clipboard.Content(), "")
			expect.Equal(t, p.timer == nil, true, "nothing copied later is lost")
		})
	}
}
