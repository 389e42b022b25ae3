package today

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/volunteers"
)

const (
	taskGuestDue     core.TaskKind = "guest_due"
	taskHelpDue      core.TaskKind = "help_due"
	taskGuestChanged core.TaskKind = "guest_plans_changed"
	taskHelpChanged  core.TaskKind = "help_plans_changed"
)

// Coming is a guest, or one-off help, that the reader has agreed to. It is also a task while it is close or has just
// changed.
type Coming struct {
	command.Task
	Close   bool // today or tomorrow
	Changes []string
	Lines   []coming.Line
}

// Is reports whether a task is this plan.
func (c *Coming) Is(t command.Task) bool { return isComing(t.Kind) && t.About == c.About }

// comingShown is how many plans a summary shows, apart from those that are tasks.
const comingShown = 3

func isComing(k core.TaskKind) bool {
	return k == taskGuestDue || k == taskHelpDue || k == taskGuestChanged || k == taskHelpChanged
}

// awaitsStillGo reports whether a driver has yet to say if they can meet a flight that has moved.
func (r *reader) awaitsStillGo(p *coming.Plan) bool {
	isAgreedPickup := p.Help == core.OfferPickup && p.State == coming.Confirmed
	return isAgreedPickup && !p.InDoubt() && !p.Guests[0].Moved.IsZero() && p.Starts() > r.now
}

// taskOfPlan also reports whether the plan counts as a task.
func (r *reader) taskOfPlan(p *coming.Plan) (t task, counts bool) {
	due, changed := taskGuestDue, taskGuestChanged
	if !p.IsStay() {
		due, changed = taskHelpDue, taskHelpChanged
	}
	// It names no arrival, so that another task about the same guest cannot hide it.
	t = task{kind: due, about: p.ID, due: p.Starts(), urgent: p.IsClose(r.now)}
	if p.Help == core.OfferBuddy { // nobody expects them at the airport
		return t, false
	}
	if !t.urgent && (p.JustChanged(r.now) || r.awaitsStillGo(p)) {
		t.kind, t.urgent = changed, r.awaitsStillGo(p)
	}
	return t, t.urgent || t.kind == changed
}

func (r *reader) findComing() {
	for i := range r.rows.Plans {
		if t, counts := r.taskOfPlan(&r.rows.Plans[i]); counts && !r.rows.Plans[i].IsUnderWay(r.now) {
			r.add(t, func() text {
				c := r.wordPlan(r.rows.Plans[i], t)
				return text{title: c.Title, detail: c.Detail, ways: c.Ways()}
			})
		}
	}
}

// leadOfHelp names the recruitment lead of the reader's own one-off help, with their number, and says if a family is coming.
func (r *reader) leadOfHelp(pairing core.ID) string {
	p := r.OwnHelp(pairing)
	if p.ID.IsZero() {
		return ""
	}
	seats := ""
	if len(p.Guests) > 0 && p.Guests[0].People > 1 {
		seats = fmt.Sprintf("%d people are travelling, so check that you have enough seats.", p.Guests[0].People)
	}
	return sentences(seats, inSentences(p.LeadLine()))
}

// stillToCome reports whether a delayed guest has yet to arrive, so that nobody is asked whether they did.
func (r *reader) stillToCome(id core.ID) bool {
	return slices.ContainsFunc(r.rows.Plans, func(p coming.Plan) bool { return p.ID == id && p.Starts() > r.now })
}

// whileUnderWay returns the facts of help that has only just begun, because the volunteer may still be at the airport.
func (r *reader) whileUnderWay(id core.ID) string {
	isTheirs := func(g coming.Guest) bool { return g.Pairing == id }
	if i := slices.IndexFunc(r.rows.Plans, func(p coming.Plan) bool { return p.ID == id || slices.ContainsFunc(p.Guests, isTheirs) }); i >= 0 {
		return inSentences(r.wordPlan(r.rows.Plans[i], task{}).Lines...)
	}
	return ""
}

func inSentences(lines ...coming.Line) string {
	var all []string
	for _, l := range lines {
		all = append(all, l.Label+": "+strings.TrimSuffix(l.Value, ".")+".")
	}
	return sentences(all...)
}

// listComing returns the next plans, and how many more there are. Help that is under way has a task instead, which
// asks what happened.
func (r *reader) listComing() (all []Coming, later int) {
	for _, p := range r.rows.Plans {
		switch t, counts := r.taskOfPlan(&p); {
		case p.IsUnderWay(r.now):
		case counts || len(all) < comingShown || r.every:
			all = append(all, r.wordPlan(p, t))
		default:
			later++
		}
	}
	return all, later
}

func (r *reader) wordPlan(p coming.Plan, t task) Coming {
	p.Guests = slices.Clone(p.Guests)
	r.DescribePlan(&p)
	c := Coming{Task: command.Task{Kind: t.kind, About: p.ID, Due: t.due}, Close: p.IsClose(r.now), Changes: p.Changes(), Lines: p.Lines()}
	first := p.FirstToCome()
	names, when, verb := first.Names(), p.When(r.today), "is"
	if len(first.Guests) > 1 {
		verb = "are"
	}
	switch {
	case p.InDoubt():
		c.Title = fmt.Sprintf("The plans for %s have changed", names)
	case p.Help == core.OfferBuddy:
		c.Title = fmt.Sprintf("You are a buddy for %s, who arrives %s", names, when)
	case !p.IsStay():
		c.Title = fmt.Sprintf("You are due to %s %s", helpPhrase(p.Help, names), when)
	case p.State == coming.Accepted:
		c.Title = fmt.Sprintf("%s may arrive %s", names, when)
		c.Lines = slices.Insert(c.Lines, 0, coming.Line{Label: "Status", Value: "waiting for the lead to confirm the booking"})
	default:
		c.Title = fmt.Sprintf("%s %s coming to stay %s", names, verb, when)
	}
	if r.awaitsStillGo(&p) {
		g := p.Guests[0]
		c.MendedBy([]command.Way{{Label: "I can still go", Do: volunteers.StillGo{Pairing: p.ID, Lands: g.Lands, Airport: g.Airport}}})
	}
	c.Detail = sentences(strings.Join(c.Changes, " "), inSentences(c.Lines...))
	return c
}
