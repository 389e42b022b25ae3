package cards

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// Section is a person's hosting or their volunteering.
type Section interface {
	// Read runs in the background, and returns what adds the cards on the UI goroutine.
	Read(ctx context.Context, me command.Me) (add func(*Page), err error)
	ui.Helper
}

// Page gathers the cards of what a person does as a host or volunteer. My rooms and My volunteering each show one
// [Section]. Anyone who is not a lead has both on Home, with their other tasks.
type Page struct {
	Agenda today.Agenda // empty except on Home
	Reload func()

	// The main column, from top to bottom. Soon is today or tomorrow, and People need no action.
	Warnings, Urgent, Soon, Requests, Tasks, People, Rest []fyne.CanvasObject
	// The column at the side.
	Offers, Folds []fyne.CanvasObject

	approval *safety.Approval
	covered  []command.Task
}

// IsHome reports whether someone's hosting and volunteering are on their Home page.
func IsHome(me command.Me) bool {
	return !me.Roles.Has(core.RoleLead | core.RoleCoordinator)
}

// Back returns the way to a person's own cards: the given one for a lead, and Home for anyone else.
func Back(me command.Me, label string, to ui.Route) (string, ui.Route) {
	if IsHome(me) {
		return "Back to Home", ui.To(ui.PageHome)
	}
	return label, to
}

// Plan stands for every kind of task that only repeats a [today.Coming].
const Plan core.TaskKind = "plan"

// Cover records that a card says all that a task would, so that Home leaves the task out.
func (p *Page) Cover(kind core.TaskKind, about core.ID) {
	p.covered = append(p.covered, command.Task{Kind: kind, About: about})
}

// Covers reports whether a card stands for a task.
func (p *Page) Covers(t command.Task) bool {
	if slices.ContainsFunc(p.Agenda.Coming, func(c today.Coming) bool { return c.Is(t) }) {
		t.Kind = Plan
	}
	return slices.Contains(p.covered, command.Task{Kind: t.Kind, About: t.About})
}

// HasTask reports whether the page has a task of one of these kinds about a record.
func (p *Page) HasTask(about core.ID, kinds ...core.TaskKind) bool {
	return slices.ContainsFunc(kinds, func(k core.TaskKind) bool { return slices.Contains(p.Agenda.Counted[k], about) })
}

// AcceptKind makes accepting the first request the page's main action.
func (p *Page) AcceptKind() xwidget.ButtonKind {
	if len(p.Requests) == 0 {
		return xwidget.Primary
	}
	return xwidget.Secondary
}

// SetApproval keeps the first approval, because a host's includes their checks as a volunteer.
func (p *Page) SetApproval(a safety.Approval) { p.approval = cmp.Or(p.approval, &a) }

// IsIdle reports whether there is nothing to do and nobody to look after.
func (p *Page) IsIdle() bool { return len(p.current()) == 0 }

func (p *Page) current() []fyne.CanvasObject {
	return slices.Concat(p.Warnings, p.Urgent, p.Soon, p.Requests, p.Tasks, p.People)
}

// Content lays the cards out.
func (p *Page) Content() fyne.CanvasObject {
	main, folds := slices.Concat(p.current(), p.Rest), p.Folds
	switch {
	case p.approval == nil:
	case p.approval.State == safety.Approved:
		folds = slices.Insert(folds, 0, forms.Progress(*p.approval))
	default:
		main = slices.Insert(main, len(p.Warnings)+len(p.Urgent), forms.Progress(*p.approval))
	}
	var side []fyne.CanvasObject
	for _, card := range slices.Concat(p.Offers, []fyne.CanvasObject{parts.Card(folds...)}) {
		if card != nil {
			side = append(side, xwidget.VBox(0, card)) // so that it keeps its own height
		}
	}
	// They go side by side when they have the page's whole width.
	grid := xwidget.Columns(offersAcross, offerLeast, look.PageGap, side...)
	if len(main) == 0 {
		return xwidget.FormColumn(float32(len(side))*offerMost, grid)
	}
	return parts.Page(main, []fyne.CanvasObject{grid})
}

const offersAcross, offerLeast, offerMost = 3, 280, 380

// Facts turns a plan's lines into labelled facts.
func Facts(lines ...coming.Line) (facts []parts.Fact) {
	for _, l := range lines {
		facts = append(facts, parts.Fact{Label: l.Label, Value: l.Value})
	}
	return facts
}

// Warning shows some sentences in one banner. It is nil if there are none.
func Warning(sentences ...string) fyne.CanvasObject {
	text := strings.Join(sentences, " ")
	if text == "" {
		return nil
	}
	return xwidget.NewBanner(xwidget.BannerWarning, "", text)
}

// Text is nil if there is nothing to say.
func Text(style xwidget.TextStyle, text string) fyne.CanvasObject {
	if text == "" {
		return nil
	}
	return xwidget.NewText(style, text)
}

// Day leaves out the year of a date within 6 months of now.
func Day(now time.Time, d core.Date) string {
	const halfYear = 182
	if away := d - core.DateOf(now); max(away, -away) > halfYear {
		return d.Long()
	}
	return d.DayAndMonth()
}
