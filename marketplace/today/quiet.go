package today

import (
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// This file alone decides which tasks are quiet. It names those that can be, so any other kind is always shown.

const (
	oldDays       = 14 // after which routine work that is late goes quiet
	lookingDays   = 5  // before a stay ends, from which someone who is still looking for a home is shown again
	packDays      = 7  // before a landing, from which an update to the pack no longer waits for a new room
	worryingTries = 2  // unanswered calls
)

// lastingSteps never become old, because someone's visa, journey or only contact depends on them.
var lastingSteps = []string{"osce_sat", "osce_passed", "right_to_work", core.StepPack, "named_lead", "named_pastoral"}

func (r *reader) isOld(day core.Date) bool { return day+oldDays < r.today }

// quietOfRecord is for a task that asks what happened to a booking. Hosts always see their own.
func (r *reader) quietOfRecord(t *task, b *Booking) command.Quiet {
	if b.Host == r.me.Person {
		return ""
	}
	j := r.journeyOf(b.Arrival)
	isCheck := t.kind == command.TaskRightToRent
	switch {
	case isCheck && b.ArrivedOn.IsZero() && t.due.Date() > r.today && (j == nil || j.Lands.Date() > r.today && !j.InUK):
		return command.QuietNotYet
	case j != nil && j.Tries.Count >= worryingTries:
	case isCheck && r.isOld(b.Dates.To), !isCheck && r.isOld(t.due.Date()) && r.doubtAbout(b) == "":
		return command.QuietOld
	}
	return ""
}

// quietOfStep is for one step, so that an old step cannot hide a new one in the same task.
func (r *reader) quietOfStep(j *arrivals.Journey, s *arrivals.PlannedStep) command.Quiet {
	isWish := s.Key == stepBuddy || s.Helper != "" && slices.Contains(j.Answers.Help(), s.Helper)
	isAboutHome := s.Key == stepNextHome || s.Key == stepGuarantor
	switch {
	case s.Changed != "", isWish, slices.Contains(lastingSteps, s.Key):
	case s.IsCheckIn() && j.Tries.Count >= worryingTries, s.Key == catchup.First && r.awaitedCall(j) != nil:
	case isAboutHome && j.Home.Guarantor == core.GuarantorRefused:
	case s.Key == stepNextHome && r.isStillLooking(j), r.waitsForCall(j, s):
		return command.QuietNotYet
	case r.isOld(s.Chased) && r.isOld(lastAsked(j, s)):
		return command.QuietOld
	}
	return ""
}

// lastAsked counts a step's age from the call that left it open, because it is then known not to have happened.
func lastAsked(j *arrivals.Journey, s *arrivals.PlannedStep) core.Date {
	asked := s.Chased
	if catchup.StepQuestion(s.Key) == "" {
		return asked
	}
	for _, key := range []string{catchup.FourWeeks, catchup.SixMonths} {
		if call := j.Step(key); call != nil {
			asked = max(asked, call.On)
		}
	}
	return asked
}

// waitsForCall reports whether the reader will be asked about a step in a 4-week call that is still to come.
func (r *reader) waitsForCall(j *arrivals.Journey, s *arrivals.PlannedStep) bool {
	if !j.Short || s.Planned || catchup.StepQuestion(s.Key) == "" {
		return false
	}
	call := j.Step(catchup.FourWeeks)
	return call != nil && call.Chased > r.today && call.Turn == s.Turn
}

func (r *reader) isStillLooking(j *arrivals.Journey) bool {
	return j.Home.State == core.HomeLooking && r.today < j.StayEnds-lookingDays
}

// quietOfNextHome keeps anyone who is known to have no home. After a while, silence only means that nobody recorded one.
func (r *reader) quietOfNextHome(j *arrivals.Journey) command.Quiet {
	isUnhoused := j.Home.State == core.HomeLooking || j.Home.State == core.HomeFound
	switch {
	case j.Home.Guarantor == core.GuarantorRefused, j.Tries.Count >= worryingTries:
	case r.isStillLooking(j):
		return command.QuietNotYet
	case !isUnhoused && r.isOld(j.StayEnds):
		return command.QuietOld
	}
	return ""
}

// quietOf gives a task's own reason, whatever other tasks there are.
func (r *reader) quietOf(t *task) command.Quiet {
	switch t.kind {
	case command.TaskMarkArrived, command.TaskMarkLeft, command.TaskRightToRent:
		return r.quietOfRecord(t, t.booking)
	case arrivals.TaskJourneySteps:
		return t.group.quiet
	case taskTelephone:
		if t.leftToOthers {
			return command.QuietNotYet
		}
	case taskNoNextHome:
		return r.quietOfNextHome(r.journeyOf(t.arrival))
	case command.TaskFinishPairing:
		isOwn := func(p Pairing) bool { return p.ID == t.about && p.Volunteer == r.me.Person }
		if r.isOld(t.due.Date()) && !slices.ContainsFunc(r.rows.Pairings, isOwn) {
			return command.QuietOld
		}
	}
	return ""
}

// covers is the reader's tasks that can answer others. None of them is old or waiting.
type covers struct {
	phone   map[core.ID]*task // by the request that it asks about
	catchUp map[core.ID]*task // by guest
	nights  map[core.ID]*task // by the booking whose nights are in doubt
	newRoom map[core.ID]*task // by the guest who needs it
	waiting *task
}

// coverOf returns the task that answers t, or nil.
func (r *reader) coverOf(t *task, all *covers) *task {
	if t.asksForAnswer() || t.kind == command.TaskAnswerChange {
		if phone := all.phone[t.about]; phone != nil && phone.asks == t.kind && !t.own {
			return phone
		}
		return nil
	}
	if t.group.isWish {
		return all.waiting
	}
	if t.group.awaitsRoom {
		return all.newRoom[t.arrival]
	}
	if t.kind == command.TaskMarkArrived && all.nights[t.about] != nil {
		return all.nights[t.about]
	}
	cover := all.catchUp[t.arrival]
	switch {
	case cover == nil || cover == t:
	case t.call != nil && t.step != nil && t.step.Key == catchup.First: // no other task may take its place
	case t.kind == command.TaskRightToRent && t.booking.Dates.To > r.today: // the host could be fined
	case t.step != nil && asksAbout(cover.call, t.step), cover.call.Answers(t.kind, t.about):
		return cover
	}
	return nil
}

// packAwaitsRoom spares a guest whose room is not available 2 updates, of which the first would have no address.
func (r *reader) packAwaitsRoom(j *arrivals.Journey, s *arrivals.PlannedStep) bool {
	isUpdate := s.Key == core.StepPack && s.Changed != ""
	if !isUpdate || j.Lands.Date() <= r.today+packDays {
		return false
	}
	return slices.ContainsFunc(r.rows.Safety.Displaced, func(x safety.Displaced) bool { return x.Booking != nil && x.Guests[0] == j.Arrival })
}

func asksAbout(call *catchup.Call, s *arrivals.PlannedStep) bool {
	return s.Key == call.Step || slices.Contains(call.Steps, s.Key) || s.Key == stepNextHome && call.NextHome
}

// quieten marks the quiet tasks. It runs once the tasks are ranked and are certainly the reader's,
// so that nothing is covered by a task that they cannot see.
func (r *reader) quieten() {
	type byID = map[core.ID]*task
	all := covers{phone: byID{}, catchUp: byID{}, nights: byID{}, newRoom: byID{}}
	for i := range r.tasks {
		t := &r.tasks[i]
		t.quiet = r.quietOf(t)
		switch {
		case t.quiet != "":
		case t.asks != "":
			all.phone[t.about] = t
		case t.kind == taskDisputed:
			all.nights[t.about] = t
		case t.rehousing:
			all.newRoom[t.arrival] = t
		case t.kind == taskWaitingForHelp:
			all.waiting = t
		case t.call != nil && (all.catchUp[t.arrival] == nil || t.step == nil): // bad news is the better reason to phone
			all.catchUp[t.arrival] = t
		}
	}
	for i := range r.tasks {
		t := &r.tasks[i]
		cover := r.coverOf(t, &all)
		if cover == nil {
			continue
		}
		if t.quiet == "" {
			cover.rank = min(cover.rank, t.rank)
			cover.urgent = cover.urgent || t.urgent
		}
		t.quiet = command.QuietCovered
		cover.covering = true
	}
}

func countQuiet(tasks []task, reason command.Quiet) (n int) {
	for i := range tasks {
		if tasks[i].quiet == reason {
			n++
		}
	}
	return n
}
