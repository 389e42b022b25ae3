package today

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

const (
	stepWelcome   = "welcome_call"
	stepBuddy     = "buddy_named"
	stepNextHome  = "next_home"
	stepGuarantor = "guarantor"
)

// callDue returns the latest call among some steps that is not old, or nil.
func (r *reader) callDue(j *arrivals.Journey, steps []*arrivals.PlannedStep) *catchup.Call {
	s := catchup.Latest(steps)
	if s != nil && r.quietOfStep(j, s) != "" {
		s = r.awaitedCall(j)
	}
	if s == nil || !slices.Contains(steps, s) {
		return nil
	}
	return catchup.Of(j, s.Key, r.me.Person)
}

// stepFor returns the step whose task offers a call. While nobody has heard from the guest, that is the first call's.
func (r *reader) stepFor(call *catchup.Call) string {
	if first := r.awaitedCall(call.Journey); first != nil && slices.Contains(r.stepsDue(call.Journey), first) {
		return catchup.First
	}
	return call.Step
}

// stepGroup is the same for steps that go quiet together, and so can share a task.
type stepGroup struct {
	quiet                  command.Quiet
	isCall, inCall, isWish bool
	awaitsRoom, callsToday bool
}

func (r *reader) groupOf(j *arrivals.Journey, s *arrivals.PlannedStep, call *catchup.Call) stepGroup {
	return stepGroup{
		quiet:      r.quietOfStep(j, s),
		isCall:     call != nil && catchup.IsCall(s.Key) && s.Key == r.stepFor(call),
		inCall:     call != nil && asksAbout(call, s),
		isWish:     isCountedWish(j, s),
		awaitsRoom: r.packAwaitsRoom(j, s),
		callsToday: s.Due == r.today && (s.IsCheckIn() || s.Key == stepWelcome),
	}
}

// addSteps gives each group of a person's steps one task.
func (r *reader) addSteps(j *arrivals.Journey, steps []*arrivals.PlannedStep, call *catchup.Call) {
	for further := false; len(steps) > 0; further = true {
		s := r.stepToName(j, steps)
		group, before := r.groupOf(j, s, call), len(steps)
		checksIn := false
		steps = slices.DeleteFunc(steps, func(other *arrivals.PlannedStep) bool {
			shares := other == s || r.groupOf(j, other, call) == group
			checksIn = checksIn || shares && other.IsCheckIn()
			return shares
		})
		more := before - len(steps) - 1
		t := task{
			kind: arrivals.TaskJourneySteps, about: j.Arrival, arrival: j.Arrival, person: j.Arrival, due: startOf(s.Due+1) - 60,
			urgent: r.isLastMinute(j, s), step: s, group: group, further: further,
		}
		if group.isCall {
			t.call, t.unheard = call, r.isLongUnheard(j, s)
		}
		r.add(t, func() text { return r.stepText(j, s, more, checksIn) })
	}
}

// stepToName prefers a pack, then another step, whose details have changed. Then comes an unsent pack, then a required step, then the oldest.
func (r *reader) stepToName(j *arrivals.Journey, steps []*arrivals.PlannedStep) *arrivals.PlannedStep {
	place := func(s *arrivals.PlannedStep) int {
		isPack, hasChanged := s.Key == core.StepPack, s.Changed != ""
		return slices.Index([]bool{r.isLastMinute(j, s), hasChanged && isPack, hasChanged, isPack, s.Floor, true}, true)
	}
	return slices.MinFunc(steps, func(x, y *arrivals.PlannedStep) int { return place(x) - place(y) })
}

func (r *reader) isLastMinute(j *arrivals.Journey, s *arrivals.PlannedStep) bool {
	return s.Key == core.StepPack && (s.Changed != "" || !j.HostedUntil.IsZero()) && r.fliesSoon(j)
}

var callTitles = map[string]string{
	catchup.First:     "Check that %s has arrived safely",
	catchup.FourWeeks: "Catch up with %s after 4 weeks",
	catchup.SixMonths: "Catch up with %s after 6 months",
}

func (r *reader) stepText(j *arrivals.Journey, s *arrivals.PlannedStep, more int, checksIn bool) text {
	name := r.ArrivalName(j.Arrival)
	t := text{title: name + ": " + s.Title, detail: s.Note(j.Today) + "."}
	if catchup.IsCall(s.Key) {
		t.title = fmt.Sprintf(callTitles[s.Key], name)
	}
	if r.isLongUnheard(j, s) {
		t.title, t.detail = "Nobody has heard from "+name, "Their arrival date was "+j.Lands.Date().Long()+"."
	}
	if s.Key == catchup.First {
		t.detail = sentences(t.detail, r.whyMissing(j))
	}
	if s.Turn != r.me.Person {
		t.detail = sentences(r.whoseGuest(j), t.detail)
	}
	if r.isLastMinute(j, s) && r.mayBeTravelling(j) {
		t.detail += " Phone them too, because they may be travelling."
	}
	if more > 0 {
		t.detail += " " + plural.Count(more, "more step is due.", "more steps are due.")
	}
	if r.waitsForCall(j, s) {
		t.detail = "You can ask about this in the 4-week call."
	}
	if way := j.WayTo(s.Key); way.Do != nil {
		t.ways = []command.Way{way, arrivals.SeeJourney(j.Arrival)}
	}
	if s.IsCheckIn() && t.ways != nil {
		t.ways = append(t.ways, j.NoAnswerWays()[0])
	}
	if checksIn {
		t.detail = sentences(t.detail, j.Tries.Words(j.Today))
	}
	return t
}

// offerCall puts a call before a task's other ways, which stay for scripts.
func (r *reader) offerCall(t *task, w *text) {
	j := t.call.Journey
	if !j.MayTick {
		return
	}
	_ = t.call.Complete(r.View()) // one unreadable booking must not hide every task, and the form reports the error
	ways, topics := t.call.Ways(r.BookingRow)
	w.ways = append(ways, w.ways...)
	if t.step == nil {
		w.also = "Their catch-up is also due."
	} else if len(topics) > 0 {
		w.also = "Ask about " + plural.And(topics) + "."
	}
	w.also = sentences(w.also, t.call.Advice())
}

// urgencyOfCall puts a call above other steps, because it is how a lead learns that someone is missing.
func (r *reader) urgencyOfCall(t *task) urgency {
	j := t.call.Journey
	justLanded := t.call.Step == catchup.First && !r.isOld(t.step.Due)
	mayBeMissing := t.step == r.awaitedCall(j) && r.hasBadNews(j, t.step)
	if justLanded || mayBeMissing || j.Tries.Count >= worryingTries {
		return dueToday
	}
	if t.unheard { // it is not urgent, but paperwork must not push it off the screen
		return setback
	}
	return followUp
}

func peopleWithSteps(tasks []task, withUnheard bool) int {
	people := map[core.ID]bool{}
	for i := range tasks {
		if t := &tasks[i]; t.step != nil && (withUnheard || !t.unheard) {
			people[t.arrival] = true
		}
	}
	return len(people)
}

// fewJourneys is how many people keep their own tasks for steps in a short list. The rest share one.
const fewJourneys = 3

// shareSteps stops routine steps from filling a list that is cut short.
func shareSteps(tasks []task) []task {
	var people []*task
	for i := range tasks {
		if t := &tasks[i]; t.step != nil && !t.further && t.rank > int(tonight) {
			people = append(people, t)
		}
	}
	more := len(people) - fewJourneys
	if more < 2 {
		return tasks
	}
	slices.SortFunc(people, func(x, y *task) int { return cmp.Or(cmp.Compare(x.due, y.due), x.found-y.found) })
	sharing := make(map[core.ID]bool, more)
	for _, t := range people[fewJourneys:] {
		sharing[t.arrival] = true
	}
	next := people[fewJourneys]
	shared := task{kind: next.kind, arrival: next.arrival, due: next.due + 1, rank: int(routine), quiet: next.quiet}
	shared.words = func() text {
		return text{title: plural.Number(more) + " more people have steps due", detail: "Open the full list to see them all."}
	}
	tasks = slices.DeleteFunc(tasks, func(t task) bool {
		shares := t.step != nil && !t.urgent && sharing[t.arrival]
		if shares && t.quiet == "" {
			shared.quiet = ""
		}
		return shares
	})
	at, _ := slices.BinarySearchFunc(tasks, shared, compareTasks)
	return slices.Insert(tasks, at, shared)
}
