package today

import (
	"cmp"
	"maps"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// Trust is a coordinator's one line for the routine work of a trust's leads.
type Trust struct {
	Org, Name, Detail string
	Tasks             int  // [Query.Trust] lists them
	Steps             bool // Detail also counts steps or next homes
}

// routineKinds can be left to a trust's leads. A kind that is about safety or the law must not be added.
var routineKinds = []core.TaskKind{
	command.TaskPlaceArrival, bookings.TaskSeeCall, command.TaskMeetArrival, command.TaskGiveBack, taskCheckPlan,
	command.TaskAnswerRequest, command.TaskConfirmBooking, command.TaskAnswerChange, command.TaskReleaseNights,
	command.TaskMarkArrived, command.TaskMarkLeft, arrivals.TaskJourneySteps, taskTelephone, taskExpired,
	command.TaskAnswerPairing, command.TaskFinishPairing, taskFindVolunteer, taskTwoVolunteers, taskSeeReplacement, taskHelpExpired,
	command.TaskCompleteRoom, command.TaskReconfirm, command.TaskReprice, waiting.TaskTellOuting, taskSendUpdate,
}

// leaveToLeads removes other leads' routine work from a coordinator's ranked tasks, and returns it by trust. Today's
// tasks stay, because the leads may be away.
func (r *reader) leaveToLeads() map[string][]task {
	if len(r.rows.OtherLeads) == 0 {
		return nil
	}
	left, records := map[string][]task{}, r.oversee()
	r.tasks = slices.DeleteFunc(r.tasks, func(t task) bool {
		about, guest := records[t.about], records[t.arrival]
		if t.urgent || about.keep || guest.keep || !slices.Contains(routineKinds, t.kind) {
			return false
		}
		org := r.otherLeadsTrust(cmp.Or(about.org, guest.org), guest.lead)
		if org != "" {
			left[org] = append(left[org], t)
		}
		return org != ""
	})
	return left
}

// otherLeadsTrust returns a trust's current code, or "" if work there with this named lead, if any, is the reader's.
func (r *reader) otherLeadsTrust(org string, lead core.ID) string {
	org = r.sys.OrgOn(org, r.today)
	others := r.rows.OtherLeads[org]
	if len(others) == 0 || lead == r.me.Person || r.sys.IsLeadAt(r.me, org, r.today) && !slices.Contains(others, lead) {
		return ""
	}
	return org
}

// overseen says whose work a guest, agreement or room is.
type overseen struct {
	org  string
	lead core.ID
	keep bool // it is the reader's own, or it concerns safety or a bed in the next week
}

func (r *reader) oversee() map[core.ID]overseen {
	all, me, soon := map[core.ID]overseen{}, r.me.Person, r.today+escalationDays
	note := func(id core.ID, org string, keep bool) {
		known := all[id]
		all[id] = overseen{cmp.Or(known.org, org), known.lead, known.keep || keep}
	}
	for _, j := range r.rows.Journeys {
		all[j.Arrival] = overseen{j.Org, j.TurnOf("lead"), j.TurnOf("pastoral") == me}
	}
	for _, g := range r.rows.Gaps {
		unsafe := g.Cause == command.CauseUnavailable || g.Kind == core.GapMisfit && g.Cause != command.CauseLeaving
		landing := g.At.Date() >= r.today && g.At.Date() < soon
		note(g.Arrival, g.Org, unsafe || landing || g.Kind == core.GapBed && g.Nights.From < soon)
	}
	for _, b := range r.rows.Bookings {
		org := b.HostOrg
		if r.responsibleFor(b.GuestOrg) {
			org = b.GuestOrg
		}
		unsettled := b.State.In(core.StateRequested, core.StateAccepted) || len(b.Changes) > 0
		note(b.ID, org, b.Host == me || unsettled && b.Dates.From < soon)
	}
	for _, p := range r.rows.Pairings {
		if volunteer := r.sys.Persons[p.Volunteer]; volunteer != nil {
			note(p.ID, volunteer.Org, p.Volunteer == me)
		}
	}
	for _, n := range r.rows.CallSheet { // only a coordinator tells someone who is stopped that their agreement has ended
		note(n.ID, n.GuestOrg, n.Lead == me || n.LeftEarly || n.Stage == notice.Cancelled || n.Stage == notice.Withdrawn && n.Cause == 0)
	}
	for _, l := range r.rows.Listings {
		for _, room := range l.Managed {
			note(room.ID, room.HostOrg, false)
		}
	}
	return all
}

// trustLines counts the tasks that were left to each trust's leads, and their very late steps.
func (r *reader) trustLines() (all []Trust) {
	if len(r.rows.OtherLeads) == 0 {
		return nil
	}
	steps := r.lateSteps(func(j *arrivals.Journey) string { return r.otherLeadsTrust(j.Org, j.TurnOf("lead")) })
	homeless := map[string]int{}
	for _, j := range r.rows.Journeys {
		isListed := func(t task) bool { return t.kind == taskNoNextHome && t.about == j.Arrival }
		if j.MustMoveOn && j.StayEnds < r.today+escalationDays && !slices.ContainsFunc(r.tasks, isListed) {
			homeless[r.sys.OrgOn(j.Org, r.today)]++
		}
	}
	for _, org := range slices.Sorted(maps.Keys(r.rows.OtherLeads)) {
		line := Trust{Org: org, Name: r.OrgName(org), Detail: steps[org], Tasks: len(r.left[org]), Steps: steps[org] != ""}
		if line.Tasks > 0 {
			line.Detail = sentences(plural.Count(line.Tasks, "routine task is", "routine tasks are")+" waiting for a lead.", line.Detail)
		}
		if n := homeless[org]; n > 0 { // only the guest's own team has that task
			line.Detail, line.Steps = sentences(kinds[taskNoNextHome].Headline(n)+".", line.Detail), true
		}
		if line.Detail != "" {
			all = append(all, line)
		}
	}
	return all
}
