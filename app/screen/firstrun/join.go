package firstrun

import (
	"cmp"
	"context"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// Invitation is the displayed part of an invitation. Only a file has names; a code has none.
type Invitation struct {
	System, Person string
	Until          time.Time // zero never expires
	Rehearsal      bool
	Addresses      []string // where the system can be reached
	NoDiscovery    bool     // this computer does not look on the local network

	Org, Roles, Sender string // empty if the invitation does not say
}

// name returns what to call the system.
func (i Invitation) name() string {
	return cmp.Or(i.System, "your colleagues’ system")
}

// join asks for the invitation.
func (p *page) join() { p.joinWith("", "", "") }

// joinWith is join with a code that was typed already, and what is wrong with that or with the file.
func (p *page) joinWith(typed, problem, inFile string) {
	code := xwidget.NewTextArea(7, 0)
	code.SetText(typed)
	field := xwidget.NewField("Type or paste the code", "The code starts with SETTLE. Capital letters, spaces and line "+
		"breaks do not matter", code)
	field.SetError(problem)
	goOn := func() {
		text := code.Text()
		if strings.TrimSpace(text) == "" {
			field.SetError("Enter the code or select the invitation file")
			return
		}
		p.open(func(ctx context.Context) (Invitation, error) { return p.backend.ParseInvitation(ctx, text) }, p.typed,
			func(problem string) { p.joinWith(text, problem, "") })
	}
	file := xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Body, "Drag the invitation file onto this window, or select it."))
	if inFile != "" {
		file.Add(xwidget.NewBanner(xwidget.BannerError, "", inFile))
	}
	file.Add(xwidget.Row(0, xwidget.NewIconButton(xwidget.Secondary, look.IconUpload, "Select file", func() {
		ui.ChooseFile(p.window, p.work, "Select the invitation file", nil, p.read)
	})))
	p.put(look.ReadableWidth,
		xwidget.NewTitle("Join with an invitation"),
		xwidget.NewText(xwidget.Muted, "Use the invitation file or code that you were sent. If you recruit or support colleagues from overseas, "+
			"ask the team that runs Settle at your trust for one. The invitation is only for you and can only be used once."),
		xwidget.NewTitledCard("If you have a file", file),
		xwidget.NewTitledCard("If you have a code", xwidget.NewForm(goOn, xwidget.VBox(look.Space16, field, xwidget.ButtonRow(xwidget.NewButton(xwidget.Primary, "Continue", goOn))))),
		xwidget.Flow(look.Space16, xwidget.NewButton(xwidget.Secondary, "Back", p.start), p.offerInstead()))
	p.window.Canvas().Focus(code.FocusTarget())
}

// read reads the invitation in a file.
func (p *page) read(path string) {
	p.open(func(ctx context.Context) (Invitation, error) { return p.backend.ReadInvitation(ctx, path) }, p.invited,
		func(problem string) { p.joinWith("", "", problem) })
}

// dropped reads an invitation that was dropped on the window.
func (p *page) dropped(_ fyne.Position, files []fyne.URI) {
	defer fault.Recover()
	switch {
	case !p.joinable:
	case len(files) == 1 && files[0].Scheme() == "file":
		p.read(files[0].Path())
	default:
		p.joinWith("", "", "You can only add 1 file. Use the invitation file that you were sent.")
	}
}

// open reads an invitation in the background and passes it on, or reports the error.
func (p *page) open(get func(context.Context) (Invitation, error), then func(Invitation), wrong func(problem string)) {
	p.showsInvitation = true
	ui.Load(p.work, &p.reading, get, func(i Invitation, err error) {
		if err != nil {
			wrong(core.Sentence(err))
			return
		}
		then(i)
	})
}

// typed joins at once with a code, which has no names to check.
func (p *page) typed(i Invitation) {
	if i.System == "" {
		p.accept(i)
		return
	}
	p.invited(i)
}

func (p *page) accept(i Invitation) {
	kept := func(sentence string) { p.showNotice("Your damaged data file has been kept", sentence) }
	p.run("Joining "+i.name(), kept, func(ctx context.Context, _ func(int, int)) (string, error) {
		if err := p.backend.Join(ctx); err != nil {
			return "", err
		}
		return p.backend.KeptAside(), nil
	})
}

// invited says what the person is joining, and as whom.
func (p *page) invited(i Invitation) {
	var rows []fyne.CanvasObject
	for _, f := range [][2]string{{"Your name", i.Person}, {"Your organisation", i.Org}, {"Your role", i.Roles}, {"Invited by", i.Sender}} {
		if f[1] != "" {
			rows = append(rows, fact(f[0], f[1]))
		}
	}
	until := "At any time"
	if !i.Until.IsZero() {
		until = "Until " + core.DateOf(i.Until).Long()
	}
	rows = append(rows, fact("When you can use this invitation", until))
	parts := []fyne.CanvasObject{
		xwidget.NewTitle("You have been invited to join " + i.name()),
		xwidget.NewText(xwidget.Muted, "Its members arrange rooms and support for colleagues arriving from overseas. "+
			"Only join if this invitation is for you."),
		xwidget.NewCard(xwidget.Columns(2, 240, look.Space16, rows...)),
	}
	if i.Rehearsal {
		parts = append(parts, xwidget.NewBanner(xwidget.BannerInfo, "This is a practice system", "The information in this "+
			"system is not real. The system is always labelled “Practice”."))
	}
	join := xwidget.NewButton(xwidget.Primary, "Join", func() { p.accept(i) })
	parts = append(parts, xwidget.ButtonRow(join, xwidget.NewButton(xwidget.Secondary, "Back", p.join)))
	p.put(look.ReadableWidth, parts...)
	p.showsInvitation = true
	p.window.Canvas().Focus(join)
}

func fact(label, value string) fyne.CanvasObject {
	return xwidget.Inset(look.Space8, 0, look.Space8, 0, xwidget.VBox(0, xwidget.NewText(xwidget.Caption, label), xwidget.NewText(xwidget.Strong, value)))
}
