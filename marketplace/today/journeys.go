package today

import (
	"fmt"
	"maps"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// journeyOf returns a journey that is under way, or nil.
func (r *reader) journeyOf(arrival core.ID) *arrivals.Journey {
	if r.journeys == nil {
		r.journeys = make(map[core.ID]*arrivals.Journey, len(r.rows.Journeys))
		for _, j := range slices.Concat(r.rows.Journeys, r.rows.ClosedGuests) {
			r.journeys[j.Arrival] = j.Journey
		}
	}
	return r.journeys[arrival]
}

// findJourneyTasks finds the steps that are the reader's turn, and people who have not been heard from. Steps that have
// not started are only counted: an import or an upgrade must not flood Home.
func (r *reader) findJourneyTasks() {
	for _, j := range r.rows.ClosedGuests {
		steps := r.stepsDue(j.Journey)
		r.addSteps(j.Journey, steps, r.callDue(j.Journey, steps))
	}
	for _, j := range r.rows.Journeys {
		if !j.InCare {
			continue
		}
		standsIn := r.responsibleFor(j.Org)
		steps := r.addStayUpdate(j.Journey, r.stepsDue(j.Journey))
		isTurnOf := func(owner string) bool {
			turn := j.TurnOf(owner)
			return turn == r.me.Person || turn.IsZero() && standsIn
		}
		if standsIn && j.LacksAirport() && j.Lands.Date() < r.today+escalationDays {
			r.addMissingAirport(j.Journey)
		}
		call := r.callDue(j.Journey, steps)
		laterCall := call
		if call != nil && call.Step == catchup.First && !call.NextHome {
			laterCall = nil
		}
		if j.MustMoveOn && (isTurnOf("lead") || isTurnOf("pastoral")) {
			r.addStayEnding(j.Journey, laterCall)
			steps = slices.DeleteFunc(steps, func(s *arrivals.PlannedStep) bool {
				return s.Key == stepNextHome || s.Key == stepGuarantor && j.Short
			})
		}
		if isTurnOf("pastoral") {
			r.findSilence(j.Journey, laterCall)
		}
		r.addSteps(j.Journey, steps, call)
		r.findUnaskedStays(j.Journey)
	}
}

func (r *reader) stepsDue(j *arrivals.Journey) []*arrivals.PlannedStep {
	if !j.HasStarted(catchup.First) { // then nothing has
		return nil
	}
	steps := slices.DeleteFunc(j.DueFor(r.me.Person, r.responsibleFor(j.Org)), func(s *arrivals.PlannedStep) bool { return !j.HasStarted(s.Key) })
	if call := r.awaitedCall(j); call != nil && !slices.Contains(steps, call) && r.backsUp(j, call) {
		steps = append(steps, call)
	}
	for _, key := range []string{core.StepPack, catchup.First} {
		if s := j.Step(key); s != nil && r.needsCover(j, s) && !slices.Contains(steps, s) {
			steps = append(steps, s)
		}
	}
	return slices.DeleteFunc(steps, func(s *arrivals.PlannedStep) bool { return j.LeftToOthers && s.IsCheckIn() })
}

// addMissingAirport waits until the person's other gaps are closed, so that they have one task at a time.
func (r *reader) addMissingAirport(j *arrivals.Journey) {
	if slices.ContainsFunc(r.tasks, func(t task) bool { return t.about == j.Arrival && t.kind == command.TaskPlaceArrival }) {
		return
	}
	r.add(task{kind: command.TaskMeetArrival, about: j.Arrival, arrival: j.Arrival, due: core.LandedBy(j.Lands)}, func() text {
		return text{
			title:  fmt.Sprintf("Does %s need a pickup on %s?", r.ArrivalName(j.Arrival), j.Lands.Date().Long()),
			detail: "No airport is recorded. Enter their flight, or mark their travel as arranged.",
			ways: []command.Way{
				{Label: "View arrival", Do: arrivals.ChangeArrival{Arrival: j.Arrival}, Open: true},
				{Label: "Mark as arranged", Do: arrivals.Arrange{Arrival: j.Arrival, Gap: core.GapPickup}},
			},
		}
	})
}

const taskSendUpdate core.TaskKind = "send_update"

// addStayUpdate keeps a guest's new dates or rent from being counted among routine steps. It returns the other steps.
func (r *reader) addStayUpdate(j *arrivals.Journey, due []*arrivals.PlannedStep) []*arrivals.PlannedStep {
	if j.StayUpdate == "" {
		return due
	}
	pack := j.Step(core.StepPack)
	if !slices.Contains(due, pack) {
		return due
	}
	r.add(task{kind: taskSendUpdate, about: j.Arrival, arrival: j.Arrival, urgent: r.fliesSoon(j)}, func() text {
		return text{
			title:  "Tell " + r.ArrivalName(j.Arrival) + " about a change to their stay",
			detail: sentences(r.whoseGuest(j), pack.Note(j.Today)+"."+r.guestShare(j)),
			ways:   []command.Way{j.WayTo(pack.Key), arrivals.SeeJourney(j.Arrival)},
		}
	})
	return slices.DeleteFunc(due, func(s *arrivals.PlannedStep) bool { return s == pack })
}

const taskNoNextHome core.TaskKind = "no_next_home"

// addStayEnding gives a stay that ends with no next home its own task, which offers any call that is due.
func (r *reader) addStayEnding(j *arrivals.Journey, call *catchup.Call) {
	r.add(task{kind: taskNoNextHome, about: j.Arrival, arrival: j.Arrival, due: startOf(j.StayEnds), call: call}, func() text {
		advice, known := "Check that they have somewhere to live, or extend their stay.", ""
		if slices.ContainsFunc(j.Beds(), func(b arrivals.JourneyBed) bool { return b.Stopped }) {
			advice = "Check that they have somewhere to live. They cannot stay longer in their room."
		}
		if j.Home.State == core.HomeLooking {
			known = "They were still looking when last asked."
		}
		if j.Home.Guarantor == core.GuarantorRefused {
			known = "Their guarantor has refused."
		}
		return text{
			title:  fmt.Sprintf("%s has no home recorded from %s", r.ArrivalName(j.Arrival), j.StayEnds.Long()),
			detail: sentences(advice, known, j.Tries.Words(j.Today)),
			ways:   []command.Way{j.WayTo(stepNextHome), arrivals.SeeJourney(j.Arrival)},
		}
	})
}

// silenceIsExpected reports whether a buddy has no computer on which to record contact, and nobody has tried in vain.
func (r *reader) silenceIsExpected(j *arrivals.Journey) bool {
	missed := func(p arrivals.JourneyPairing) bool { return p.Pairing == j.Contact.Pairing && p.Tried > 0 }
	return !j.Contact.Buddy.IsZero() && !r.sys.Reachable(j.Contact.Buddy) && j.Tries.Count == 0 && !slices.ContainsFunc(j.Pairings(), missed)
}

// findSilence finds someone whom nobody has heard from. Its task offers any call that is due.
func (r *reader) findSilence(j *arrivals.Journey, call *catchup.Call) {
	if !j.Contact.Silent(j.Today) || r.silenceIsExpected(j) { // wording the lacks of everyone else is slow
		return
	}
	lacks := j.StayLacks()
	i := slices.IndexFunc(lacks, func(l arrivals.Lack) bool { return l.Want == arrivals.WantContact })
	if i < 0 {
		return
	}
	r.add(task{kind: arrivals.TaskNoContact, about: j.Arrival, arrival: j.Arrival, call: call}, func() text {
		t := text{
			title:  fmt.Sprintf("Nobody has heard from %s since %s", r.ArrivalName(j.Arrival), j.Contact.Since.Long()),
			detail: sentences("Phone them or check with their buddy.", j.Tries.Words(j.Today)),
			ways:   []command.Way{lacks[i].Way, arrivals.SeeJourney(j.Arrival), j.NoAnswerWays()[0]},
		}
		if j.Contact.Buddy.IsZero() {
			t.detail = sentences("Phone them. They no longer have a buddy.", j.Tries.Words(j.Today))
		}
		return t
	})
}

func (r *reader) mayBeTravelling(j *arrivals.Journey) bool {
	return !j.MovedIn && r.today <= j.Lands.Date() && j.Lands.Date() <= r.today+2
}

// fliesSoon is true from the last working day before a flight, which may leave on the day before it lands.
func (r *reader) fliesSoon(j *arrivals.Journey) bool {
	lastChance := j.Lands.Date() - 2
	for !lastChance.IsWorkingDay() {
		lastChance--
	}
	return !j.MovedIn && lastChance <= r.today && r.today <= j.Lands.Date()
}

// countJourneys says how many people lack something and, for a coordinator, how many steps are very late in each trust.
func (r *reader) countJourneys(gaps *arrivals.GapList) (all []command.Task) {
	if len(gaps.Rows) > 0 && !r.brief {
		detail := gaps.TallyWords() + ". These numbers only include what is due now."
		all = append(all, command.Task{Kind: arrivals.TaskSeeGaps, Title: gaps.Headline(), Detail: detail})
	} else if people := len(gaps.Rows) + len(gaps.Next); people > 0 && len(r.affairs.Orgs) == 0 { // a pastoral person has no other link to them
		title := "You are supporting " + plural.Count(people, "person", "people")
		all = append(all, command.Task{Kind: arrivals.TaskSeeGaps, Title: title, Detail: gaps.Headline() + "."})
	}
	if !r.me.Roles.Has(core.RoleCoordinator) {
		return all
	}
	steps := r.lateSteps(func(j *arrivals.Journey) string { return j.Org })
	for _, org := range slices.Sorted(maps.Keys(steps)) {
		all = append(all, command.Task{Kind: arrivals.TaskLateSteps, Title: r.OrgName(org), Detail: steps[org]})
	}
	return all
}

// lateSteps says how many steps are very late or were waived, for each trust that has any.
func (r *reader) lateSteps(trustOf func(*arrivals.Journey) string) map[string]string {
	late, waived, words := map[string]int{}, map[string]int{}, map[string]string{}
	for _, j := range r.rows.Journeys {
		if l, w := j.Overdue(); l+w > 0 {
			org := trustOf(j.Journey)
			late[org] += l
			waived[org] += w
		}
	}
	for org := range late {
		if late[org] > 0 {
			words[org] = plural.Count(late[org], "step is", "steps are") + " 10 or more days late."
		}
		if waived[org] > 0 {
			words[org] = sentences(words[org], plural.Count(waived[org], "required step was", "required steps were")+" marked as not needed.")
		}
	}
	return words
}
