package today

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
)

// Summary is a person's tasks on one screen.
type Summary struct {
	First  []marketplace.Task // the first few tasks for today, each person once
	Urgent int                // the number of tasks for today, including First
	Lines  []Line             // one for each kind that has tasks outside First, and for each request to a lead in person

	Arriving, ArrivingShown int  // the people who land today or tonight, and how many of them are in First
	OlderNews               bool // some bookings are only searched for news when every task is listed

	// ArrivingSoon counts the people who land within 7 days: at every trust for a coordinator, whose tasks can be about
	// any of them. RoomsToBook counts what a search for [NightsCounted] finds, up to [MostRoomsCounted].
	ArrivingSoon, RoomsToBook int

	Coming      []Coming // the next guests and help, including any that are in First
	ComingLater int      // how many more there are

	FirstSteps   []marketplace.Task // for a new system or member
	RecoveryFile string             // the path for [StepRecovery]
}

// Line represents all tasks of one kind.
type Line struct {
	Kind   marketplace.TaskKind
	Count  int
	Title  string            // "22 people need a bed"
	Button string            // opens the list
	Only   *marketplace.Task // the task itself, if there is only one and it is about someone new or their driver
	People int               // for calls and requests: the hosts or volunteers whom the Requests page lists
}

// MostRoomsCounted limits [Summary.RoomsToBook].
const MostRoomsCounted = 500

// NightsCounted returns the usual stay, starting in a week. Few hosts take a guest without notice.
func NightsCounted(today marketplace.Date) marketplace.Range {
	const week = 7
	return marketplace.Range{From: today + week, To: today + week + marketplace.UsualNights}
}

// IsLanding reports whether a task only announces that someone lands today.
func IsLanding(kind marketplace.TaskKind) bool { return kind == taskLanding }

// firstShown is how many of today's tasks fit on a small screen.
const firstShown = 4

// rankTasks marks the tasks for today and puts them first.
func (r *reader) rankTasks(tasks []task) {
	// Anything due before noon on the next weekday cannot be left until then.
	next := r.today + 1
	for next.Time().Weekday() == time.Saturday || next.Time().Weekday() == time.Sunday {
		next++
	}
	soon := marketplace.Span{From: startOf(marketplace.NightOf(r.now)), Until: startOf(next) + 12*hour + 1}
	landing, awaited := map[marketplace.ID]bool{}, r.awaitedRequests(soon)
	for _, l := range r.rows.Landings {
		landing[l.Arrival] = true
	}
	for i := range tasks {
		t, u := &tasks[i], kinds[tasks[i].kind].urgency
		switch timed := u == deadline || u == setback; {
		case t.first:
			u = danger
		case t.urgent, timed && landing[t.arrival]:
			u = tonight
		case t.bedless && t.due.Date() < r.today-settledDays:
			u = noBedLong
		case t.bedless && t.due < r.now:
			u = noBedNow
		case t.bedless && t.due.Date() < r.today+escalationDays: // hosts need days to answer
			u = noBedSoon
		case t.kind == taskNoNextHome && t.due <= r.now:
			u = noBedLong
		case t.kind == taskNoNextHome:
			u = dueToday
		case t.asksForAnswer() && awaited[t.about]: // one line counts these, and opens the Requests page
		case timed && (soon.Has(t.due) || t.anyTime && soon.Has(startOf(t.due.Date()))):
			u = dueToday
		}
		t.rank, t.urgent, t.landing = int(u), u <= warning, landing[t.arrival]
	}
	slices.SortStableFunc(tasks, compareTasks)
}

// afterBeds sorts a missing bed before other tasks that are as urgent.
func (t *task) afterBeds() int {
	if t.bedless {
		return 0
	}
	return 1
}

func compareTasks(x, y task) int {
	if c := cmp.Or(x.rank-y.rank, x.afterBeds()-y.afterBeds(), cmp.Compare(x.due, y.due)); c != 0 {
		return c
	}
	return cmp.Or(cmp.Compare(x.kind, y.kind), bytes.Compare(x.about[:], y.about[:]))
}

// urgentTasks returns the tasks for today with each person once. Only tonight's problems come before the people who
// land today.
func (r *reader) urgentTasks() (all []task) {
	listed, hasGap := map[marketplace.ID]bool{}, map[marketplace.ID]bool{}
	bedless := map[marketplace.ID]*task{}
	for i := range r.tasks {
		if t := &r.tasks[i]; t.urgent && t.bedless && bedless[t.arrival] == nil {
			bedless[t.arrival] = t
		}
	}
	var ready, later []task
	for _, t := range r.tasks {
		// A task that was due sooner, such as finding a buddy, gives its place to a missing bed.
		if bed := bedless[t.arrival]; bed != nil && t.urgent && t.rank > int(emergency) && t.kind != taskWantsToMove {
			t = *bed
		}
		if !t.urgent || listed[t.arrival] {
			continue
		}
		listed[t.arrival] = !t.arrival.IsZero()
		if t.landing || t.rank <= int(noBedNow) {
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

func (r *reader) summarise() Summary {
	urgent := r.urgentTasks()
	first := urgent[:min(len(urgent), firstShown)]
	s := Summary{
		First: r.wordTasks(first), Urgent: len(urgent), FirstSteps: r.firstSteps(), RecoveryFile: r.rows.Setup.RecoveryFile,
		Arriving: len(r.rows.Landings), OlderNews: r.olderNews,
	}
	s.Coming, s.ComingLater = r.listComing()
	shown, total, named := map[marketplace.TaskKind]int{}, map[marketplace.TaskKind]int{}, map[marketplace.ID]bool{}
	for _, t := range first {
		shown[t.kind]++
		if t.landing {
			s.ArrivingShown++
		}
		named[t.arrival] = !t.arrival.IsZero()
	}
	// A lead's other requests are counted as "3 hosts have not answered yet", which would hide their own.
	leads := r.me.Roles.Has(marketplace.RoleLead | marketplace.RoleCoordinator)
	needsOwnLine := func(t task) bool {
		return leads && t.own && !slices.ContainsFunc(first, func(f task) bool { return f.own && f.about == t.about })
	}
	var leading []task // the first of each kind
	for _, t := range r.tasks {
		if needsOwnLine(t) {
			leading = append(leading, t)
			continue
		}
		if total[t.kind] == 0 {
			leading = append(leading, t)
		}
		total[t.kind] += max(t.count, 1)
	}
	// Only safety and emergencies go above the people who need a bed.
	if i := slices.IndexFunc(leading, func(t task) bool { return t.bedless }); i > 0 {
		beds, top := leading[i], slices.IndexFunc(leading, func(t task) bool { return t.bedless || t.rank > int(emergency) })
		leading = slices.Insert(slices.Delete(leading, i, i+1), top, beds)
	}
	for i, t := range leading {
		n, k := total[t.kind], kinds[t.kind]
		if needsOwnLine(t) {
			s.Lines = append(s.Lines, Line{Kind: t.kind, Count: 1, Title: k.Headline(1), Only: &r.wordTasks(leading[i : i+1])[0]})
			continue
		}
		if n == shown[t.kind] || isComing(t.kind) {
			continue
		}
		line := Line{Kind: t.kind, Count: n, Title: k.Headline(n), Button: cmp.Or(k.listButton, "View list"), People: r.countContacts(t.kind)}
		if t.kind == marketplace.TaskPlaceArrival {
			placing := r.placing()
			if line.Title = placing.Title; placing.Before.IsZero() {
				line.Button = "View list"
			}
			if shown[t.kind] > 0 {
				line.Title += " (including " + plural.Number(shown[t.kind]) + " named above)"
			}
		}
		if t.kind == marketplace.TaskRightToRent {
			line.Title = r.rightToRentHeadline(r.tasks, n)
		}
		if n == 1 && (!named[t.arrival] || r.warnsOfDriver(t)) {
			line.Only, named[t.arrival] = &r.wordTasks(leading[i : i+1])[0], !t.arrival.IsZero()
		}
		s.Lines = append(s.Lines, line)
	}
	return s
}
