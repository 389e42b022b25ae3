package arrivals

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// stepsToPlan returns the template's steps or, for a brief journey, those that can matter today.
func (p *planner) stepsToPlan() []*JourneyStep {
	template := p.in.Template
	var usual [128]bool // so that a list of thousands allocates nothing here
	wanted := slices.Grow(usual[:0], len(template))[:len(template)]
	for i := range template {
		if p.in.Brief && !p.mattersToday(&template[i]) {
			continue
		}
		// A step that counts from another needs that one too.
		for next := i; next >= 0 && !wanted[next]; next = template.anchorOf(next) {
			wanted[next] = true
		}
	}
	steps := make([]*JourneyStep, 0, len(template)/4)
	for i := range template {
		if wanted[i] {
			steps = append(steps, &template[i])
		}
	}
	return steps
}

// anchorOf returns the position of the step that step i counts from, or -1.
func (t Template) anchorOf(i int) int {
	if slices.Contains(StepAnchors, t[i].From) {
		return -1
	}
	return t.Index(t[i].From)
}

// mattersToday is false for a step that cannot be chased or counted today. It must agree with schedule.
func (p *planner) mattersToday(s *JourneyStep) bool {
	switch {
	case s.Off, p.in.OnlyStarted && !p.HasStarted(s.Key):
		return false
	case len(p.ticks[s.Key]) > 0, s.Key == "buddy_contact" && len(p.pairings) > 0:
		return true
	case s.From == fromStayEnd:
		return !p.StayEnds.IsZero()
	case !s.Floor && !p.HasStarted(s.Key):
		return false
	case s.Key == "checkin_28" && p.Short && p.landing <= p.Today: // earlier steps wait for this call
		return true
	case s.Key == firstCall && p.canPhoneNow():
		return true
	case stepWants[s.Key] != "": // missed as soon as the landing is near
		return true
	case s.From == fromLanding && p.landing+core.Date(s.Days) > p.Today: // the usual cases, made quick
		return false
	case s.From == core.DayStart && cmp.Or(p.start(), p.landing+assumedStart)+core.Date(s.Days) > p.Today:
		return false
	case s.From == fromChildren:
		return cmp.Or(p.Days[core.DayChildren], p.landing)+core.Date(s.Days) <= p.Today
	case !slices.Contains(StepAnchors, s.From):
		return true
	}
	due, _ := p.due(&PlannedStep{JourneyStep: *s}, 0)
	mayNeedConfirming := p.unconfirmed && slices.Contains(comesWithBed, s.Key) // see [Journey.AwaitsConfirmation]
	isDue := !due.IsZero() && due <= p.Today
	return isDue && (mayNeedConfirming || p.isRecent(s.Key, due))
}

// needsSealedFacts reports whether a step depends on the route, the needs or being a refugee. It must agree with applies.
func (p *planner) needsSealedFacts(s *JourneyStep) bool {
	switch s.If {
	case "route=international", "children come", "drives":
		return true
	case "lands from abroad":
		if p.facts.Airport == "" {
			return true
		}
	}
	return s.Private || s.From == fromChildren ||
		slices.ContainsFunc(s.Groups, func(g string) bool { return g == core.GroupRefugee || g == core.GroupOther || g == "msw" })
}

// RemindedDays returns the days on which a landing, or the end of a stay, can give a reminder today in a journey that
// nobody has begun. A guest's calls can be due after them too. sets is every statement of [core.JourneySet].
func RemindedDays(sets []command.Statement, today core.Date) core.Range {
	var before, after int
	reach := func(from string, days int) {
		if !slices.Contains(StepAnchors, from) { // a chain of steps can be any length
			before, after = int(core.MaxDate-today), guests.JourneyLasts
		}
		before, after = max(before, -days), max(after, days)
	}
	for _, s := range builtinSteps() {
		if s.Floor || s.From == fromStayEnd {
			reach(s.From, s.Days)
		}
	}
	for _, statement := range sets {
		if set, ok := statement.Fact.(*core.JourneySet); ok {
			for _, rule := range set.Steps {
				reach(rule.From, rule.Days)
			}
		}
	}
	return core.Range{From: today - core.Date(after) - assumedStart - lookBack, To: today + core.Date(before) + 1}
}
