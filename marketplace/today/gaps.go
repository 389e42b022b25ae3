package today

import (
	"fmt"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// escalationDays is how many days before a night without a bed coordinators see it too. The leads may be away.
const escalationDays = 7

var gapKinds = map[core.GapKind]core.TaskKind{
	core.GapBed:          command.TaskPlaceArrival,
	core.GapAstray:       command.TaskPlaceArrival,
	core.GapPickup:       command.TaskMeetArrival,
	core.GapDouble:       command.TaskTwoBeds,
	core.GapClosed:       command.TaskGiveBack,
	core.GapTwoDrivers:   command.TaskGiveBack,
	core.GapCountedTwice: command.TaskCorrectStay,
	core.GapMisfit:       taskCheckPlan,
}

// plan is an arrival's gaps that concern the reader, the worst first.
type plan struct {
	Landing
	org  string
	gaps []command.Gap
}

func (r *reader) plansWithGaps() (all []plan) {
	for i := range r.rows.Gaps {
		g := &r.rows.Gaps[i]
		if !r.concernsReader(g) {
			continue
		}
		if len(all) == 0 || all[len(all)-1].Arrival != g.Arrival {
			all = append(all, plan{Landing: g.Landing, org: g.Org, gaps: make([]command.Gap, 0, 2)}) // a bed and a pickup
		}
		last := &all[len(all)-1]
		last.gaps = append(last.gaps, g.Gap)
	}
	// A pickup or a few nights that were never arranged come after anything that has gone wrong.
	severity := func(g command.Gap) int {
		if g.Cause == command.CauseNone && isMissing(g.Kind) && !g.All {
			return len(gapKinds) + int(g.Kind)
		}
		if g.Cause == command.CauseUnapproved && !g.OfPickup() { // it has the task for a lost bed
			return int(core.GapBed)
		}
		return int(g.Kind)
	}
	for _, p := range all {
		slices.SortStableFunc(p.gaps, func(x, y command.Gap) int { return severity(x) - severity(y) })
	}
	return all
}

// isMissing tells a missing bed or pickup from one that is not needed.
func isMissing(kind core.GapKind) bool {
	return kind == core.GapBed || kind == core.GapPickup
}

func (r *reader) concernsReader(g *Gap) bool {
	broken := g.Cause != command.CauseNone
	switch {
	case g.Cause == command.CauseConflict: // the booking has its own task, but not at a trust that she has since moved to
		return r.responsibleFor(g.Org) && g.AgreedBy != "" && !r.responsibleFor(g.AgreedBy)
	case r.isLeftToCall(g):
		return false
	case r.responsibleFor(g.Org), !isMissing(g.Kind) && r.responsibleFor(g.AgreedBy):
		return true
	}
	soon := r.today + escalationDays
	return r.me.Roles.Has(core.RoleCoordinator) &&
		(g.Kind == core.GapBed && g.Nights.From < soon || broken && core.LandedBy(g.At) > r.now && g.At < startOf(soon))
}

// withTasks leaves out a bed or pickup that is lost to a stop or an objection, because that has the task.
func withTasks(gaps []command.Gap) []command.Gap {
	return slices.DeleteFunc(slices.Clone(gaps), func(g command.Gap) bool { return g.Cause == command.CauseUnavailable })
}

// findGapTasks gives each arrival one task, about their worst gap. A call to their driver is a task of its own.
func (r *reader) findGapTasks() {
	for _, p := range r.plansWithGaps() {
		p.gaps = withTasks(p.gaps)
		if i := slices.IndexFunc(p.gaps, func(g command.Gap) bool { return !g.Expected.IsZero() }); i >= 0 && r.addDriversCall(p.Landing, p.gaps[i]) {
			p.gaps = slices.Delete(p.gaps, i, i+1)
		}
		if len(p.gaps) == 0 {
			continue
		}
		g := p.gaps[0]
		t := task{kind: gapKinds[g.Kind], about: p.Arrival, arrival: p.Arrival, due: core.LandedBy(p.At), anyTime: core.MayLackTime(p.At)}
		if g.Kind == core.GapBed && !g.All {
			t.due = startOf(g.Nights.From)
		}
		// Someone who has lost tonight's bed stays urgent. Someone who landed weeks ago and never had one is probably
		// housed outside Settle, and must not hide tonight's arrivals.
		t.urgent = isLost(&g) && g.Nights.From <= r.today || p.At.Date() <= r.today+1 && slices.ContainsFunc(p.gaps, misleadsDriver)
		t.bedless = g.Kind == core.GapBed && g.Nights.From <= max(r.today, p.At.Date())
		t.bed = arrivals.ProvisionAsked
		if rest, open := g.Unrequested(r.rows.Requested[p.Arrival], r.today); open {
			t.bed = arrivals.ProvidedFor(rest).State
		}
		r.add(t, func() text { return r.gapText(p.Arrival, p.gaps) })
	}
}

// addDriversCall asks for a call to a taxi firm or colleague before the earlier of the old and new landings. It reports
// whether there is anyone to phone.
func (r *reader) addDriversCall(l Landing, g command.Gap) bool {
	if a := r.ArrivalRow(l.Arrival); a.Personal.MakesOwnWay() {
		return false
	}
	by := g.TellDriverBy(l.At, r.now)
	r.add(task{
		kind: command.TaskMeetArrival, about: l.Arrival, arrival: l.Arrival, apart: true,
		due: core.LandedBy(by), anyTime: core.MayLackTime(by), urgent: by.Date() <= r.today+1,
	}, func() text { return r.gapText(l.Arrival, []command.Gap{g}) })
	return true
}

func misleadsDriver(g command.Gap) bool {
	return g.Kind == core.GapPickup && g.Cause == command.CauseMoved
}

// ArrivalTasks returns a task for each gap, for the arrival's own page.
func ArrivalTasks(src Source, arrival core.ID, gaps []command.Gap) []command.Task {
	r := newReader(src, nil)
	gaps = withTasks(gaps)
	for i, g := range gaps {
		r.addWorded(task{kind: gapKinds[g.Kind], about: arrival}, r.gapText(arrival, gaps[i:i+1]))
	}
	return r.wordTasks(r.tasks)
}

func (r *reader) findUnledOrgs() {
	for _, u := range r.rows.Unled {
		invite := members.InvitePerson{Org: u.Org, Roles: core.RoleLead}
		r.addWorded(task{kind: command.TaskNameLead, due: u.First}, text{
			title: fmt.Sprintf("%s has no recruitment lead and is expecting %s", r.OrgName(u.Org), plural.Count(u.Arrivals, "person", "people")),
			detail: "Invite a recruitment lead, or give the role to someone who works there. " +
				"Until then, you are responsible for these arrivals.",
			ways: []command.Way{{Label: "Invite a lead", Do: invite, Open: true}},
		})
	}
}
