package today

import (
	"fmt"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
)

// escalationDays is how many days before a night without a bed coordinators see it too. The leads may be away.
const escalationDays = 7

var gapKinds = map[marketplace.GapKind]marketplace.TaskKind{
	marketplace.GapBed:          marketplace.TaskPlaceArrival,
	marketplace.GapAstray:       marketplace.TaskPlaceArrival,
	marketplace.GapPickup:       marketplace.TaskMeetArrival,
	marketplace.GapDouble:       marketplace.TaskTwoBeds,
	marketplace.GapClosed:       marketplace.TaskGiveBack,
	marketplace.GapTwoDrivers:   marketplace.TaskGiveBack,
	marketplace.GapCountedTwice: marketplace.TaskCorrectStay,
	marketplace.GapMisfit:       taskCheckPlan,
}

// plan is an arrival's gaps that concern the reader, the worst first.
type plan struct {
	taskrows.Landing
	org  string
	gaps []marketplace.Gap
}

func (r *reader) plansWithGaps() (all []plan) {
	for i := range r.rows.Gaps {
		g := &r.rows.Gaps[i]
		if !r.concernsReader(g) {
			continue
		}
		if len(all) == 0 || all[len(all)-1].Arrival != g.Arrival {
			all = append(all, plan{Landing: g.Landing, org: g.Org, gaps: make([]marketplace.Gap, 0, 2)}) // a bed and a pickup
		}
		last := &all[len(all)-1]
		last.gaps = append(last.gaps, g.Gap)
	}
	// A pickup or a few nights that were never arranged come after anything that has gone wrong.
	severity := func(g marketplace.Gap) int {
		if g.Cause == marketplace.CauseNone && isMissing(g.Kind) && !g.All {
			return len(gapKinds) + int(g.Kind)
		}
		if g.Cause == marketplace.CauseUnapproved && !g.OfPickup() { // it has the task for a lost bed
			return int(marketplace.GapBed)
		}
		return int(g.Kind)
	}
	for _, p := range all {
		slices.SortStableFunc(p.gaps, func(x, y marketplace.Gap) int { return severity(x) - severity(y) })
	}
	return all
}

// isMissing tells a missing bed or pickup from one that is not needed.
func isMissing(kind marketplace.GapKind) bool {
	return kind == marketplace.GapBed || kind == marketplace.GapPickup
}

func (r *reader) concernsReader(g *taskrows.Gap) bool {
	broken := g.Cause != marketplace.CauseNone
	switch {
	case g.Cause == marketplace.CauseConflict: // the booking has its own task, but not at a trust that she has since moved to
		return r.responsibleFor(g.Org) && g.AgreedBy != "" && !r.responsibleFor(g.AgreedBy)
	case r.isLeftToCall(g):
		return false
	case isSameBed(r.rows.Safety.Privacy, g.Gap):
		return false
	case r.responsibleFor(g.Org), !isMissing(g.Kind) && r.responsibleFor(g.AgreedBy):
		return true
	}
	soon := r.today + escalationDays
	return r.me.Roles.Has(marketplace.RoleCoordinator) &&
		(g.Kind == marketplace.GapBed && g.Nights.From < soon || broken && marketplace.LandedBy(g.At) > r.now && g.At < startOf(soon))
}

// withTasks leaves out a bed or pickup that is lost to a stop or an objection, because that has the task.
func withTasks(gaps []marketplace.Gap) []marketplace.Gap {
	return slices.DeleteFunc(slices.Clone(gaps), func(g marketplace.Gap) bool { return g.Cause == marketplace.CauseUnavailable })
}

// findGapTasks gives each arrival one task, about their worst gap. A call to their driver is a task of its own.
func (r *reader) findGapTasks() {
	for _, p := range r.plansWithGaps() {
		p.gaps = withTasks(p.gaps)
		if i := slices.IndexFunc(p.gaps, func(g marketplace.Gap) bool { return !g.Expected.IsZero() }); i >= 0 && r.addDriversCall(p.Landing, p.gaps[i]) {
			p.gaps = slices.Delete(p.gaps, i, i+1)
		}
		if len(p.gaps) == 0 {
			continue
		}
		g := p.gaps[0]
		t := task{kind: gapKinds[g.Kind], about: p.Arrival, arrival: p.Arrival, due: marketplace.LandedBy(p.At), anyTime: marketplace.MayLackTime(p.At)}
		if g.Kind == marketplace.GapBed && !g.All {
			t.due = startOf(g.Nights.From)
		}
		// Someone who has lost tonight's bed stays urgent. Someone who landed weeks ago and never had one is probably
		// housed outside Settle, and must not hide tonight's arrivals.
		t.urgent = isLost(&g) && g.Nights.From <= r.today || p.At.Date() <= r.today+1 && slices.ContainsFunc(p.gaps, misleadsDriver)
		t.bedless = g.Kind == marketplace.GapBed && g.Nights.From <= max(r.today, p.At.Date())
		t.bed = marketplace.ProvisionAsked
		if rest, open := g.Unrequested(r.rows.Requested[p.Arrival], r.today); open {
			t.bed = rest.Provided().State
		}
		r.add(t, func() text { return r.gapText(p.Arrival, p.gaps) })
	}
}

// addDriversCall asks for a call to a taxi firm or colleague before the earlier of the old and new landings. It reports
// whether there is anyone to phone.
func (r *reader) addDriversCall(l taskrows.Landing, g marketplace.Gap) bool {
	if a := r.ArrivalRow(l.Arrival); a.Personal.MakesOwnWay() {
		return false
	}
	by := g.TellDriverBy(l.At, r.now)
	r.add(task{
		kind: marketplace.TaskMeetArrival, about: l.Arrival, arrival: l.Arrival, apart: true,
		due: marketplace.LandedBy(by), anyTime: marketplace.MayLackTime(by), urgent: by.Date() <= r.today+1,
	}, func() text { return r.gapText(l.Arrival, []marketplace.Gap{g}) })
	return true
}

func misleadsDriver(g marketplace.Gap) bool {
	return g.Kind == marketplace.GapPickup && g.Cause == marketplace.CauseMoved
}

// ArrivalTasks returns a task for each gap, for the arrival's own page.
func ArrivalTasks(src Source, arrival marketplace.ID, gaps []marketplace.Gap) []marketplace.Task {
	r := newReader(src, nil)
	gaps = withTasks(gaps)
	for i, g := range gaps {
		r.addWorded(task{kind: gapKinds[g.Kind], about: arrival}, r.gapText(arrival, gaps[i:i+1]))
	}
	return r.wordTasks(r.tasks)
}

func (r *reader) findUnledOrgs() {
	for _, u := range r.rows.Unled {
		invite := marketplace.InvitePerson{Org: u.Org, Roles: marketplace.RoleLead}
		r.addWorded(task{kind: marketplace.TaskNameLead, due: u.First}, text{
			title: fmt.Sprintf("%s has no recruitment lead and is expecting %s", r.OrgName(u.Org), plural.Count(u.Arrivals, "person", "people")),
			detail: "Invite a recruitment lead, or give the role to someone who works there. " +
				"Until then, you are responsible for these arrivals.",
			ways: []marketplace.Way{{Label: "Invite a lead", Do: invite, Open: true}},
		})
	}
}
