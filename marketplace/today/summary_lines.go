package today

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// This file decides which tasks a summary names, and which it only counts.

// mostNamed is how many of one kind are written out for people. More share a line.
const mostNamed = 3

// pile is the tasks that would share a line.
type pile struct {
	kind    core.TaskKind
	unheard bool
}

func (t *task) pile() pile { return pile{t.kind, t.unheard} }

// sizePiles counts the tasks that are not named already. Those that have the same person count once.
func sizePiles(tasks []task, isNamed func(*task) bool) map[pile]int {
	type member struct {
		pile
		person core.ID
	}
	sizes, seen := map[pile]int{}, map[member]bool{}
	for i := range tasks {
		t := &tasks[i]
		if m := (member{t.pile(), t.person}); !seen[m] && !isNamed(t) {
			sizes[m.pile] += max(t.count, 1)
			seen[m] = !t.person.IsZero()
		}
	}
	return sizes
}

// chooseFirst adds any small piles to the first of today's tasks. A coordinator's page needs that space for the trusts.
func (r *reader) chooseFirst(urgent []task) []task {
	first := firstOf(urgent)
	onlyCoordinates := r.me.Roles.Has(core.RoleCoordinator) && !r.me.Roles.Has(core.RoleLead)
	if !r.brief || onlyCoordinates {
		return first
	}
	sizes := sizePiles(urgent, func(t *task) bool { return t.isAmong(first) })
	return slices.DeleteFunc(slices.Clone(urgent), func(t task) bool { return sizes[t.pile()] > mostNamed && !t.isAmong(first) })
}

// chooseOwnLines returns a test for the tasks outside first that get a line each. Scripts get one for each kind.
func (r *reader) chooseOwnLines(first []task) func(*task) bool {
	// A lead's other requests are counted as "4 hosts have not answered yet", which would hide their own.
	leads := r.me.Roles.Has(core.RoleLead | core.RoleCoordinator)
	namesGuests := r.brief && r.countGuestsToPhone(first) <= firstShown
	standsOut := func(t *task) bool { return t.unlisted || leads && t.own || namesGuests && t.phonesGuest() }
	sizes := sizePiles(r.tasks, func(t *task) bool { return standsOut(t) || t.isAmong(first) })
	return func(t *task) bool {
		isFew := r.brief && sizes[t.pile()] <= mostNamed
		return (isFew || standsOut(t)) && !t.isAmong(first)
	}
}

// tally describes a pile.
type tally struct {
	total, shown int   // without those that have their own lines, and how many of them are in Summary.First
	own          int   // how many have their own lines
	last         *task // of those that nothing names

	pressing, urgent, bedless bool
}

// listLines returns [Summary.Lines], with missing beds before anything but safety and emergencies.
func (r *reader) listLines(first, urgent []task) (lines []Line) {
	hasOwnLine, piles := r.chooseOwnLines(first), map[pile]tally{}
	var leading []*task // the first task of each line
	for i := range r.tasks {
		t := &r.tasks[i]
		if isComing(t.kind) { // Summary.Coming has it
			continue
		}
		p, own := piles[t.pile()], hasOwnLine(t)
		if own || p.total == 0 {
			leading = append(leading, t)
		}
		switch {
		case own:
			p.own++
		case t.isAmong(first):
			p.shown++
		default:
			p.last = t
			p.pressing = p.pressing || !r.canWait(t)
			p.urgent = p.urgent || t.urgent && t.isAmong(urgent)
		}
		if !own {
			p.total += max(t.count, 1)
			p.bedless = p.bedless || t.bedless
		}
		piles[t.pile()] = p
	}
	place := func(t *task) int {
		if t.followsBeds() && !piles[t.pile()].bedless {
			return 1
		}
		return 0
	}
	slices.SortStableFunc(leading, func(x, y *task) int { return place(x) - place(y) })
	for _, t := range leading {
		if hasOwnLine(t) {
			lines = append(lines, r.lineOf(t, tally{total: 1, last: t, pressing: !r.canWait(t), urgent: t.isAmong(urgent), bedless: t.bedless}))
		} else if p := piles[t.pile()]; p.total > p.shown {
			lines = append(lines, r.sharedLine(t, p))
		}
	}
	return lines
}

// lineOf returns the line that starts with a task.
func (r *reader) lineOf(t *task, p tally) Line {
	k := kinds[t.kind]
	line := Line{
		Kind: t.kind, Count: p.total, Title: k.Headline(p.total), Button: cmp.Or(k.listButton, "View list"),
		NoBed: p.bedless, Urgent: p.urgent, Later: !p.pressing, Unheard: t.unheard,
		Routine: !p.bedless && !t.unheard && t.rank > int(tonight) && isRoutine(t.kind),
	}
	if p.total == p.shown+1 {
		line.Only = &r.wordTasks([]task{*p.last})[0]
	}
	return line
}

// sharedLine counts what the list that it opens has.
func (r *reader) sharedLine(t *task, p tally) Line {
	line := r.lineOf(t, p)
	if people := r.countContacts(t.kind); people > mostNamed || people > 0 && !r.brief {
		line.People = people
	} else {
		line.Count += p.own
		line.Title = kinds[t.kind].Headline(line.Count)
	}
	switch {
	case t.unheard:
		line.Title = unheardHeadline(line.Count)
	case t.kind == arrivals.TaskJourneySteps:
		line.Title = kinds[t.kind].Headline(peopleWithSteps(r.tasks, false))
	case t.kind == command.TaskRightToRent:
		line.Title = r.rightToRentHeadline(r.tasks, p.total)
	case t.kind == command.TaskPlaceArrival:
		placing := r.placing()
		line.Title = placing.Title
		if placing.Before.IsZero() {
			line.Button = "View list"
		}
	}
	if p.shown > 0 && (r.brief || t.kind == command.TaskPlaceArrival) {
		line.sayNamed(p.shown)
	}
	return line
}
