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
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// OwnSection is a person's hosting or their volunteering.
type OwnSection interface {
	// Read runs in the background, and returns what adds the cards on the UI goroutine.
	Read(ctx context.Context, me command.Me) (add func(*OwnPage), err error)
	ui.Helper
}

// OwnPage gathers the cards of what a person does as a host or volunteer. My rooms and My volunteering each show one
// [OwnSection]. Anyone who is not a lead has both on Home, with their other tasks.
type OwnPage struct {
	Agenda today.Agenda // empty except on Home
	Reload func()

	// The main column, from top to bottom. Soon is today or tomorrow, and People need no action.
	Warnings, Urgent, Soon, Requests, Tasks, People, Rest []fyne.CanvasObject
	// The column at the side.
	Offers, Folds []fyne.CanvasObject

	approval *safety.Approval
	covered  []command.Task
}

// OwnPageIsHome reports whether someone's hosting and volunteering are on their Home page.
func OwnPageIsHome(me command.Me) bool {
	return !me.Roles.Has(core.RoleLead | core.RoleCoordinator)
}

// BackToOwnPage returns the way to a person's own cards: the given one for a lead, and Home for anyone else.
func BackToOwnPage(me command.Me, label string, to ui.Route) (string, ui.Route) {
	if OwnPageIsHome(me) {
		return "Back to Home", ui.To(ui.PageHome)
	}
	return label, to
}

// PlanTasks stands for every kind of task that only repeats a [today.Coming].
const PlanTasks core.TaskKind = "plan"

// Cover records that a card says all that a task would, so that Home leaves the task out.
func (p *OwnPage) Cover(kind core.TaskKind, about core.ID) {
	p.covered = append(p.covered, command.Task{Kind: kind, About: about})
}

// Covers reports whether a card stands for a task.
func (p *OwnPage) Covers(t command.Task) bool {
	if slices.ContainsFunc(p.Agenda.Coming, func(c today.Coming) bool { return c.Is(t) }) {
		t.Kind = PlanTasks
	}
	return slices.Contains(p.covered, command.Task{Kind: t.Kind, About: t.About})
}

// HasTask reports whether the page has a task of one of these kinds about a record.
func (p *OwnPage) HasTask(about core.ID, kinds ...core.TaskKind) bool {
	return slices.ContainsFunc(kinds, func(k core.TaskKind) bool { return slices.Contains(p.Agenda.Counted[k], about) })
}

// AcceptKind makes accepting the first request the page's main action.
func (p *OwnPage) AcceptKind() xwidget.ButtonKind {
	if len(p.Requests) == 0 {
		return xwidget.Primary
	}
	return xwidget.Secondary
}

// SetApproval keeps the first approval, because a host's includes their checks as a volunteer.
func (p *OwnPage) SetApproval(a safety.Approval) { p.approval = cmp.Or(p.approval, &a) }

// IsIdle reports whether there is nothing to do and nobody to look after.
func (p *OwnPage) IsIdle() bool { return len(p.current()) == 0 }

func (p *OwnPage) current() []fyne.CanvasObject {
	return slices.Concat(p.Warnings, p.Urgent, p.Soon, p.Requests, p.Tasks, p.People)
}

// Content lays the cards out.
func (p *OwnPage) Content() fyne.CanvasObject {
	main, folds := slices.Concat(p.current(), p.Rest), p.Folds
	switch {
	case p.approval == nil:
	case p.approval.State == safety.Approved:
		folds = slices.Insert(folds, 0, forms.ApprovalProgress(*p.approval))
	default:
		main = slices.Insert(main, len(p.Warnings)+len(p.Urgent), forms.ApprovalProgress(*p.approval))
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

// PlanFacts turns a plan's lines into labelled facts.
func PlanFacts(lines ...coming.Line) (facts []parts.Fact) {
	for _, l := range lines {
		facts = append(facts, parts.Fact{Label: l.Label, Value: l.Value})
	}
	return facts
}

// WarningBanner shows some sentences in one banner. It is nil if there are none.
func WarningBanner(sentences ...string) fyne.CanvasObject {
	text := strings.Join(sentences, " ")
	if text == "" {
		return nil
	}
	return xwidget.NewBanner(xwidget.BannerWarning, "", text)
}

// OptionalText is nil if there is nothing to say.
func OptionalText(style xwidget.TextStyle, text string) fyne.CanvasObject {
	if text == "" {
		return nil
	}
	return xwidget.NewText(style, text)
}

// ShortDay leaves out the year of a date within 6 months of now.
func ShortDay(now time.Time, d core.Date) string {
	const halfYear = 182
	if away := d - core.DateOf(now); max(away, -away) > halfYear {
		return d.Long()
	}
	return d.DayAndMonth()
}

// Repayments warns of what a host has to give back, or may have to once finance is told.
func Repayments(desk ui.Desk, rent payment.Amounts) (all []fyne.CanvasObject) {
	rent = rent.Told()
	warn := func(title, text string, causes func(payment.Amount) bool) {
		i := slices.IndexFunc(rent, func(a payment.Amount) bool { return a.Pence < 0 && causes(a) })
		view := xwidget.NewButton(xwidget.Secondary, "View booking", func() { desk.Go(ui.ToID(ui.PageBooking, rent[i].Booking)) })
		all = append(all, xwidget.NewBanner(xwidget.BannerWarning, title, text, view))
	}
	if owed := rent.ToRecover(); owed > 0 {
		warn("You have "+payment.Pounds(owed)+" to repay to the trust",
			"The rent for a stay was reduced after it went to finance. Ask the recruitment lead how to repay it, or tell them if you already have.",
			func(a payment.Amount) bool { return a.State == payment.Sent && a.Recovery })
	}
	if unsent := rent.Total(payment.NotSent); unsent < 0 {
		warn("You may need to repay "+payment.Pounds(-unsent)+" to the trust",
			"Your rent was reduced after it was sent to finance. The trust will deduct this from other rent, or ask you to repay it.",
			func(a payment.Amount) bool { return a.State == payment.NotSent })
	}
	return all
}
