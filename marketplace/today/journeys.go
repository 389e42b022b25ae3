package today

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
)

// fewJourneys is how many people with steps due get a task each. The rest share one, unless every task is wanted.
const fewJourneys = 3

// findJourneyTasks finds the steps that are the reader's turn, and people who have not been heard from. The steps of a
// journey that no one has started are only counted: an import or an upgrade must not flood Home.
func (r *reader) findJourneyTasks() {
	var due []task
	for _, j := range r.rows.Journeys {
		if !j.InCare {
			continue
		}
		standsIn := r.responsibleFor(j.Org)
		var steps []*marketplace.PlannedStep
		if j.Begun {
			steps = r.addStayUpdate(j.Journey, j.DueFor(r.me.Person, standsIn))
		}
		isTurnOf := func(owner string) bool {
			turn := j.TurnOf(owner)
			return turn == r.me.Person || turn.IsZero() && standsIn
		}
		if standsIn && j.LacksAirport() && j.Lands.Date() < r.today+escalationDays {
			r.addMissingAirport(j.Journey)
		}
		if j.MustMoveOn && (isTurnOf("lead") || isTurnOf("pastoral")) {
			steps = r.addStayEnding(j.Journey, steps)
		}
		if isTurnOf("pastoral") && r.findSilence(j.Journey, steps) && j.Short {
			continue // one call covers both
		}
		if len(steps) == 0 {
			continue
		}
		if t := r.stepsTask(j.Journey, steps); t.urgent {
			r.tasks = append(r.tasks, t)
		} else {
			due = append(due, t)
		}
	}
	if more := len(due) - fewJourneys; more > 1 && !r.every && len(r.rows.OtherLeads) == 0 {
		slices.SortStableFunc(due, func(x, y task) int { return cmp.Compare(x.due, y.due) })
		next := due[fewJourneys]
		r.addWorded(task{kind: next.kind, arrival: next.arrival, due: next.due + 1, count: more}, text{
			title: fmt.Sprintf("%s more people have steps due", plural.Number(more)), detail: "Open the full list to see them all.",
		})
		due = due[:fewJourneys]
	}
	r.tasks = append(r.tasks, due...)
}

// addMissingAirport waits until the person's other gaps are closed, so that they have one task at a time.
func (r *reader) addMissingAirport(j *marketplace.Journey) {
	if slices.ContainsFunc(r.tasks, func(t task) bool { return t.about == j.Arrival && t.kind == marketplace.TaskPlaceArrival }) {
		return
	}
	r.add(task{kind: marketplace.TaskMeetArrival, about: j.Arrival, arrival: j.Arrival, due: marketplace.LandedBy(j.Lands)}, func() text {
		return text{
			title:  fmt.Sprintf("Does %s need a pickup on %s?", r.ArrivalName(j.Arrival), j.Lands.Date().Long()),
			detail: "No airport is recorded. Enter their flight, or mark their travel as arranged.",
			ways: []marketplace.Way{
				{Label: "View arrival", Do: marketplace.ChangeArrival{Arrival: j.Arrival}, Open: true},
				{Label: "Mark as arranged", Do: marketplace.Arrange{Arrival: j.Arrival, Gap: marketplace.GapPickup}},
			},
		}
	})
}

const taskSendUpdate marketplace.TaskKind = "send_update"

// addStayUpdate keeps a guest's new dates or rent from being counted among routine steps. It returns the other steps.
func (r *reader) addStayUpdate(j *marketplace.Journey, due []*marketplace.PlannedStep) []*marketplace.PlannedStep {
	pack := j.Step(marketplace.StepPack)
	if j.StayUpdate == "" || !slices.Contains(due, pack) {
		return due
	}
	r.add(task{kind: taskSendUpdate, about: j.Arrival, arrival: j.Arrival, urgent: r.mayBeTravelling(j)}, func() text {
		return text{
			title: "Tell " + r.ArrivalName(j.Arrival) + " about a change to their stay", detail: pack.Note(j.Today) + ".",
			ways: []marketplace.Way{j.WayTo(pack.Key), marketplace.SeeJourney(j.Arrival)},
		}
	})
	return slices.DeleteFunc(due, func(s *marketplace.PlannedStep) bool { return s == pack })
}

const taskNoNextHome marketplace.TaskKind = "no_next_home"

// addStayEnding gives a stay that ends with no next home its own task. It returns the steps that still need one. On the
// short list, one call covers them all.
func (r *reader) addStayEnding(j *marketplace.Journey, due []*marketplace.PlannedStep) []*marketplace.PlannedStep {
	due = slices.DeleteFunc(due, func(s *marketplace.PlannedStep) bool { return s.Key == "next_home" })
	also := ""
	if j.Short {
		also, due = alsoDue(len(due)), nil
	}
	r.add(task{kind: taskNoNextHome, about: j.Arrival, arrival: j.Arrival, due: startOf(j.StayEnds)}, func() text {
		return text{
			title:  fmt.Sprintf("%s has no home recorded from %s", r.ArrivalName(j.Arrival), j.StayEnds.Long()),
			detail: "Check that they have somewhere to live, or extend their stay.", also: also,
			ways: []marketplace.Way{j.WayTo("next_home"), marketplace.SeeJourney(j.Arrival)},
		}
	})
	return due
}

func alsoDue(steps int) string {
	if steps == 0 {
		return ""
	}
	return plural.Count(steps, "step is", "steps are") + " also due."
}

// findSilence reports whether nobody has heard from someone. On the short list, its task also counts their steps that are due.
func (r *reader) findSilence(j *marketplace.Journey, due []*marketplace.PlannedStep) bool {
	if !j.Contact.Silent(j.Today) { // wording the lacks of everyone else is slow
		return false
	}
	lacks := j.StayLacks()
	i := slices.IndexFunc(lacks, func(l marketplace.Lack) bool { return l.Want == marketplace.WantContact })
	if i < 0 {
		return false
	}
	r.add(task{kind: marketplace.TaskNoContact, about: j.Arrival, arrival: j.Arrival}, func() text {
		t := text{
			title:  fmt.Sprintf("Nobody has heard from %s since %s", r.ArrivalName(j.Arrival), j.Contact.Since.Long()),
			detail: sentences("Phone them or check with their buddy.", j.Tries.Words(j.Today)),
			ways:   []marketplace.Way{lacks[i].Way, marketplace.SeeJourney(j.Arrival), j.NoAnswerWays()[0]},
		}
		if j.Contact.Buddy.IsZero() {
			t.detail = sentences("Phone them. They no longer have a buddy.", j.Tries.Words(j.Today))
		}
		if j.Short {
			t.also = alsoDue(len(due))
		}
		return t
	})
	return true
}

func (r *reader) mayBeTravelling(j *marketplace.Journey) bool {
	return r.today <= j.Lands.Date() && j.Lands.Date() <= r.today+2
}

// stepsTask names one of the steps that are due: one whose details have changed, else a required one, else the oldest.
func (r *reader) stepsTask(j *marketplace.Journey, steps []*marketplace.PlannedStep) task {
	i := slices.IndexFunc(steps, func(s *marketplace.PlannedStep) bool { return s.Changed != "" })
	if i < 0 {
		i = max(0, slices.IndexFunc(steps, func(s *marketplace.PlannedStep) bool { return s.Floor }))
	}
	pack := j.Step(marketplace.StepPack)
	lastMinute := slices.Contains(steps, pack) && pack.Changed != "" && r.mayBeTravelling(j)
	s := steps[i]
	if lastMinute {
		s = pack
	}
	words := func() text {
		t := text{title: r.ArrivalName(j.Arrival) + ": " + s.Title, detail: s.Note(j.Today) + "."}
		if lastMinute {
			t.detail += " Phone them too, because they may be travelling."
		}
		if len(steps) > 1 {
			t.detail += " " + plural.Count(len(steps)-1, "more step is due.", "more steps are due.")
		}
		if way := j.WayTo(s.Key); way.Do != nil {
			t.ways = []marketplace.Way{way, marketplace.SeeJourney(j.Arrival)}
		}
		if s.IsCheckIn() && t.ways != nil {
			t.ways = append(t.ways, j.NoAnswerWays()[0])
		}
		if slices.ContainsFunc(steps, (*marketplace.PlannedStep).IsCheckIn) {
			t.detail = sentences(t.detail, j.Tries.Words(j.Today))
		}
		return t
	}
	return task{kind: marketplace.TaskJourneySteps, about: j.Arrival, arrival: j.Arrival, due: startOf(s.Due+1) - 60, urgent: lastMinute, words: words}
}

// countJourneys says how many people lack something and, for a coordinator, how many steps are very late in each trust.
func (r *reader) countJourneys(gaps *marketplace.GapList) (all []marketplace.Task) {
	if len(gaps.Rows) > 0 && !r.brief {
		detail := gaps.TallyWords() + ". These numbers only include what is due now."
		all = append(all, marketplace.Task{Kind: marketplace.TaskSeeGaps, Title: gaps.Headline(), Detail: detail})
	} else if people := len(gaps.Rows) + len(gaps.Next); people > 0 && len(r.affairs.Orgs) == 0 { // a pastoral person has no other link to them
		title := "You are supporting " + plural.Count(people, "person", "people")
		all = append(all, marketplace.Task{Kind: marketplace.TaskSeeGaps, Title: title, Detail: gaps.Headline() + "."})
	}
	if !r.me.Roles.Has(marketplace.RoleCoordinator) {
		return all
	}
	steps := r.lateSteps(func(j *marketplace.Journey) string { return j.Org })
	for _, org := range slices.Sorted(maps.Keys(steps)) {
		all = append(all, marketplace.Task{Kind: marketplace.TaskLateSteps, Title: r.OrgName(org), Detail: steps[org]})
	}
	return all
}

// lateSteps says how many steps are very late or were waived, for each trust that has any.
func (r *reader) lateSteps(trustOf func(*marketplace.Journey) string) map[string]string {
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
