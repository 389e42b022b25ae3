package matching

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/privacy/held"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// Data is what the page reads.
type Data interface {
	bookcall.Data
	held.Source
	pack.SupportSource
	waiting.Source
}

// New makes the page for a route. With arrival it is about one person, and kind and at say which help they need.
// Otherwise view is cohort (the default), waiting or colleagues.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	p := &page{desk: desk, data: data, route: r, body: xwidget.Stack(noteCard("Loading…"))}
	switch {
	case !r.GetID("arrival").IsZero():
		return &person{page: p}
	case r.Get("view") == "waiting":
		return &waitingList{page: p}
	case r.Get("view") == "colleagues":
		return &colleagues{page: p}
	}
	return &cohort{page: p, choice: choiceOf(r)}
}

// page is what the views have in common.
type page struct {
	desk  ui.Desk
	data  Data
	route ui.Route

	latest ui.Latest
	aside  ui.Latest // of anything but the page itself
	header *xwidget.PageHeader
	body   *fyne.Container
	root   fyne.CanvasObject
}

// read runs a query in the background and shows its answer, or its error with a button to try again.
func read[Q, A any](p *page, query func(command.View, Q) (A, error), q Q, show func(A)) {
	load(p, func(ctx context.Context) (A, error) { return match.Read(ctx, p.data, query, q) }, show)
}

func load[A any](p *page, get func(context.Context) (A, error), show func(A)) {
	ui.Load(p.desk.Work(), &p.latest, get, func(answer A, err error) {
		if err != nil {
			fill(p.body, xwidget.VBox(0, ui.Failure(err, func() { load(p, get, show) })))
			return
		}
		show(answer)
		p.root.Refresh()
	})
}

// remember makes Back return to the page as it is now.
func (p *page) remember(r ui.Route) {
	p.route = r
	p.desk.Replace(r)
}

func (p *page) goes(to ui.Route) func() { return func() { p.desk.Go(to) } }

func fill(c *fyne.Container, objects ...fyne.CanvasObject) {
	c.Objects, c.Hidden = objects, len(objects) == 0
	c.Refresh()
}

func button(text string, tapped func()) *xwidget.Button {
	return ui.CompactButton(xwidget.Secondary, text, tapped)
}

func quietButton(text string, tapped func()) *xwidget.Button {
	b := button(text, tapped)
	b.Kind = xwidget.Quiet
	return b
}

func noteCard(text string) fyne.CanvasObject {
	return xwidget.NewCard(xwidget.NewText(xwidget.Muted, text))
}

func emptyCard(title, sentence string, action fyne.CanvasObject) fyne.CanvasObject {
	return xwidget.NewCard(xwidget.NewEmptyState(look.IconWelcome, title, sentence, action))
}

func titled(title, detail string) *fyne.Container {
	return xwidget.VBox(2, xwidget.NewText(xwidget.Strong, title), xwidget.NewText(xwidget.Muted, detail))
}

func dotted(parts ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(parts), func(s string) bool { return s == "" }), " · ")
}

func people(n int) string { return plural.Count(n, "person", "people") }

// landing is empty for a colleague who already lives here.
func (p *page) landing(at core.Instant) string {
	switch {
	case at.IsZero():
		return ""
	case core.LandedBy(at).Time().Before(p.desk.Now()):
		return "Arrived " + at.Date().Long()
	}
	return "Arrives " + core.LandingInFull(at)
}

const howTurnsWork = "If a volunteer declines or does not answer in time, Settle automatically asks the next one."

// Help implements [ui.Helper].
func (*page) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "Waiting for help", Body: "People are listed until a volunteer accepts, their step is done or they no longer " +
			"need the help. Select a person to find a volunteer. If a mentor or coach has no contact recorded after 4 weeks, " +
			"Settle asks whether they have met."},
		{Heading: "Support page", Body: "Any international colleague can ask for a mentor, coach or buddy from your trust’s support " +
			"page. Select “Save support page”, and put it on your intranet. Their emails go to your team’s mailbox. " +
			"On the Requests page, select “Import replies” to add them."},
		{Heading: "How volunteers are suggested", Body: "Settle suggests volunteers who are available and have time to " +
			"help another person. It only matches by language or experience of moving to the UK if the person has asked " +
			"for this. It never suggests the person’s own manager, supervisor or recruitment lead."},
		{Heading: "Matching a cohort", Body: "Settle matches as many people as it can and shares the work between " +
			"volunteers. If there are not enough volunteers, the people who arrive first get them. " +
			"People on the same flight share a car if there are enough seats. " +
			"Select a row to change which volunteer is asked for that person."},
		{Heading: "Asking volunteers one at a time", Body: howTurnsWork + " A volunteer can still accept after their " +
			"deadline if nobody else has accepted. No volunteer is asked more than 3 times in 14 days."},
		{Heading: "Answers given by phone", Body: "On the Requests page, you can record an answer for a volunteer from your " +
			"own organisation. Other volunteers answer in Settle, or ask their own recruitment lead to record their answer."},
		{Heading: "Confidential support", Body: "Settle does not match people with counsellors or places of worship. " +
			"These are listed in the Directory, so that people can contact them directly."},
	}
}
