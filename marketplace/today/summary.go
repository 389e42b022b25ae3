package today

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// Summary is a person's tasks on one screen.
type Summary struct {
	First  []command.Task // the first few tasks for today, each person once
	Urgent int            // the number of tasks for today, including First
	Lines  []Line         // for the tasks outside First: one for each kind, or for each task if a brief summary has few

	Arriving, ArrivingShown int  // the people who land today or tonight, and how many of them are in First
	BelowBeds               int  // how many tasks at the end of First go below the lines of people who have no bed
	OlderNews               bool // some bookings are only searched for news when every task is listed

	// ArrivingSoon counts the people who land within 7 days: at every trust for a coordinator, whose tasks can be about
	// any of them. RoomsToBook counts what a search for [NightsCounted] finds, up to [MostRoomsCounted].
	ArrivingSoon, RoomsToBook int

	Coming      []Coming // the next guests and help, including any that are in First
	ComingLater int      // how many more there are

	NotYet, Old int // how many tasks are quiet for each of those reasons

	FirstSteps []command.Task // for a new system or member
}

// Line represents one task, or all tasks of one kind.
type Line struct {
	Kind   core.TaskKind
	Count  int
	Title  string        // "22 people need a bed"
	Button string        // opens the list
	Only   *command.Task // the task itself, if only one is not in First
	People int           // for calls and requests: the hosts or volunteers whom the Requests page lists
	Named  bool          // Title says that some of the tasks are in First
	NoBed  bool          // it counts someone who has no bed

	Urgent  bool // it has a task for today that is not in First
	Routine bool // none of its tasks is a warning, so a busy page may fold it
	Later   bool // all its tasks can wait for a week
	Unheard bool // it opens the list of [Query.Unheard], whose tasks no other line counts
}

func (l *Line) sayNamed(n int) {
	l.Title += " (including " + plural.Number(n) + " named above)"
	l.Named = true
}

// MostRoomsCounted limits [Summary.RoomsToBook].
const MostRoomsCounted = 500

// NightsCounted returns the usual stay, starting in a week. Few hosts take a guest without notice.
func NightsCounted(today core.Date) core.Range {
	const week = 7
	return core.Range{From: today + week, To: today + week + core.UsualNights}
}

// IsLanding reports whether a task only announces that someone lands today.
func IsLanding(kind core.TaskKind) bool { return kind == taskLanding }

// firstShown is how many of today's tasks fit on a small screen.
const firstShown = 4

// safetyKinds go above a missing bed when they are urgent. An arrival's own words may say that they are not safe.
var safetyKinds = []core.TaskKind{taskIncident, taskReviewStop, taskWantsToMove, taskArrivalAsks}

// complaintKinds go above next homes, of which there can be many.
var complaintKinds = []core.TaskKind{TaskUnhappyGuest, TaskUnhappyHost, TaskHostEmail, TaskVolunteerEmail}

// rankTasks gives each task its urgency, and marks those for today.
func (r *reader) rankTasks(tasks []task) {
	// Anything due before noon on the next weekday cannot be left until then.
	next := r.today + 1
	for next.Time().Weekday() == time.Saturday || next.Time().Weekday() == time.Sunday {
		next++
	}
	soon := core.Span{From: startOf(guests.NightOf(r.now)), Until: startOf(next) + 12*hour + 1}
	landing, awaited := map[core.ID]bool{}, r.awaitedRequests(soon)
	for _, l := range r.rows.Landings {
		landing[l.Arrival] = true
	}
	for i := range tasks {
		t, u := &tasks[i], kinds[tasks[i].kind].urgency
		switch timed := u == deadline || u == setback; {
		case t.first:
			u = danger
		case t.urgent && slices.Contains(safetyKinds, t.kind):
			u = atRisk
		case t.bedless && (t.urgent || landing[t.arrival]):
			u = noBedTonight
		case t.bedless && t.due.Date() < r.today-settledDays:
			u = noBedLong
		case t.bedless && t.due < r.now:
			u = noBedNow
		case t.bedless && t.due.Date() < r.today+escalationDays: // hosts need days to answer
			u = noBedSoon
		case t.urgent, timed && landing[t.arrival]:
			u = tonight
		case slices.Contains(complaintKinds, t.kind), t.mayHaveLeft:
			u = complaint
		case r.isBackupUrgent(t.kind):
			u = warning
		case t.kind == taskMoveGuest && t.due.Date() >= r.today+escalationDays:
			u = laterMove
		case t.group.callsToday:
			u = dueToday
		case t.step != nil && t.call != nil:
			u = r.urgencyOfCall(t)
		case t.kind == taskNoNextHome && r.isOld(t.due.Date()):
			u = followUp
		case t.kind == taskNoNextHome && t.due <= r.now:
			u = noHome
		case t.kind == taskNoNextHome && t.due.Date() < r.today+escalationDays:
			u = dueToday
		case t.asksForAnswer() && awaited[t.about]: // one line counts these, and opens the Requests page
		case timed && (soon.Has(t.due) || t.anyTime && soon.Has(startOf(t.due.Date()))), !t.owed.IsZero() && t.owed < soon.Until:
			u = dueToday
		}
		t.rank, t.urgent, t.landing = int(u), u <= warning, landing[t.arrival]
		t.found = i
	}
}

// afterBeds sorts a missing bed before other tasks that are as urgent.
func (t *task) afterBeds() int {
	if t.bedless {
		return 0
	}
	return 1
}

func compareTasks(x, y task) int {
	if (x.quiet == "") != (y.quiet == "") {
		return len(x.quiet) - len(y.quiet) // quiet tasks come last
	}
	if c := cmp.Or(x.rank-y.rank, x.afterBeds()-y.afterBeds(), cmp.Compare(x.due, y.due)); c != 0 {
		return c
	}
	if x.kind != y.kind {
		return cmp.Compare(x.kind, y.kind)
	}
	return cmp.Or(bytes.Compare(x.about[:], y.about[:]), x.found-y.found)
}

// urgentTasks returns the tasks for today with each person once, except that a pack hides no other problem, and a call
// is always listed. Only safety, beds and tonight's problems come before the people who land today.
func (r *reader) urgentTasks() (all []task) {
	listed, hasGap := map[core.ID]bool{}, map[core.ID]bool{}
	hasProblem := map[core.ID]bool{}
	var ready, later []task
	for _, t := range r.tasks {
		if !t.urgent || listed[t.arrival] && !t.apart && !t.isCall() && (hasProblem[t.arrival] || t.step != nil) {
			continue
		}
		listed[t.arrival] = !t.arrival.IsZero()
		hasProblem[t.arrival] = hasProblem[t.arrival] || t.step == nil
		if t.landing || t.rank <= int(tonight) {
			all = append(all, t)
		} else {
			later = append(later, t)
		}
	}
	for i := range r.rows.Gaps {
		hasGap[r.rows.Gaps[i].Arrival] = true
	}
	for _, l := range r.rows.Landings {
		words := func() text { return r.landingText(l.Arrival) }
		switch t := (task{kind: taskLanding, about: l.Arrival, arrival: l.Arrival, landing: true, words: words}); {
		case listed[l.Arrival]:
		case hasGap[l.Arrival]: // such as a pickup that no volunteer offers
			all = append(all, t)
		default:
			ready = append(ready, t)
		}
	}
	return slices.Concat(all, ready, later)
}

// ArrivingHeadline sums up the people who land today or tonight.
func ArrivingHeadline(n int) string {
	return plural.Count(n, "person is arriving", "people are arriving") + " today or tonight"
}

// firstOf chooses the tasks to name. Missing beds that can wait until tomorrow leave up to half of the places for
// tonight's tasks, because a line counts the rest.
func firstOf(urgent []task) (first []task) {
	kept := 0
	for i := range urgent {
		if t := &urgent[i]; t.followsBeds() && (t.landing || t.rank == int(tonight)) {
			kept = min(kept+1, firstShown/2)
		}
	}
	for _, t := range urgent {
		if len(first) == firstShown {
			break
		}
		if !t.bedless || t.rank <= int(noBedNow) || len(first) < firstShown-kept {
			first = append(first, t)
		}
	}
	return first
}

// followsBeds reports whether a task goes below the people who need a bed. Only safety and emergencies go above them.
func (t *task) followsBeds() bool {
	return !t.bedless && (t.kind == taskLanding || t.rank > int(atRisk))
}

// isRoutine reports whether a kind is work that leads can be left to do, a message, or a coordinator's paperwork.
func isRoutine(kind core.TaskKind) bool {
	paperwork := []core.TaskKind{
		taskSeeOfferedRoom, taskApprove, taskRenewApproval, taskRentNotSent, taskRentNotPaid, TaskNewerRents, taskReviewRents,
		taskWaitingForHelp, // the table of trusts counts these people
	}
	return slices.Contains(routineKinds, kind) || kind == taskReadMessage || slices.Contains(paperwork, kind)
}

func (t *task) isAmong(tasks []task) bool {
	return slices.ContainsFunc(tasks, func(other task) bool { return other.kind == t.kind && other.found == t.found && other.about == t.about })
}

// isCall reports whether a task is to phone a guest, host or volunteer.
func (t *task) isCall() bool { return t.call != nil || t.group.callsToday || t.kind == taskTelephone }

// phonesGuest reports whether a task is a conversation that is due. These cannot be done together, so a few are named.
func (t *task) phonesGuest() bool { return t.call != nil && !t.unheard }

func (r *reader) countGuestsToPhone(named []task) (n int) {
	for i := range r.tasks {
		if t := &r.tasks[i]; t.phonesGuest() && !t.isAmong(named) {
			n++
		}
	}
	return n
}

// canWait reports whether a task can be left until next week. Finding a bed takes longer than that.
func (r *reader) canWait(t *task) bool {
	const week = 7
	return t.rank >= int(upkeep) || t.rank == int(tidying) || !t.urgent && !t.bedless && t.due.Date() > r.today+week
}

func (r *reader) summarise() Summary {
	urgent := r.urgentTasks()
	first := r.chooseFirst(urgent)
	s := Summary{
		First: r.wordTasks(first), Urgent: len(urgent), FirstSteps: r.firstSteps(),
		Lines: r.listLines(first, urgent), Arriving: len(r.rows.Landings), OlderNews: r.olderNews,
	}
	s.Coming, s.ComingLater = r.listComing()
	s.NotYet, s.Old = countQuiet(r.quiet, command.QuietNotYet), countQuiet(r.quiet, command.QuietOld)
	for _, t := range first {
		if t.landing {
			s.ArrivingShown++
		}
		if t.followsBeds() {
			s.BelowBeds++
		}
	}
	return s
}
