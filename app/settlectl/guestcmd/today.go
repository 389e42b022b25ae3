package guestcmd

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/arrivals/travel"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

// TodayCmd lists the user's tasks.
type TodayCmd struct {
	All      bool             `xor:"list" help:"List every task. Default: a summary, or the first 50 tasks with --json."`
	Urgent   bool             `xor:"list" help:"List everything that needs doing today. Each person appears once."`
	Arriving bool             `xor:"list" help:"List everyone who is arriving today or tonight."`
	Unheard  bool             `xor:"list" help:"List the guests whom nobody has heard from, over 2 weeks after they were due."`
	Kind     core.TaskKind    `xor:"list" placeholder:"KIND" help:"List all tasks of one type, such as place_arrival."`
	Org      cli.Organisation `xor:"list" placeholder:"TRUST" help:"For coordinators: list the routine tasks that the summary leaves to this trust's leads."`
	Skip     core.TaskKind    `xor:"list" placeholder:"STEP" help:"Hide one of the “Get started” steps, such as view_rent_cap, or the newer_rents task. You can also hide review_rents or review_law for this tax year. They are only hidden on this computer."`
	Read     string           `placeholder:"ID" help:"Mark a task about a change of access or contact details as read. It is only removed on this computer."`
}

// taskOut is one thing that needs the user.
type taskOut struct {
	Kind    string       `json:"kind"`
	About   string       `json:"about,omitempty"`
	Due     string       `json:"due,omitempty"`
	Overdue bool         `json:"overdue"`
	Title   string       `json:"title"`
	Detail  string       `json:"detail,omitempty"`
	Also    string       `json:"also,omitempty"` // what else is missing
	Ways    []cli.WayOut `json:"ways,omitempty"` // the commands that resolve it
	Why     string       `json:"why,omitempty"`

	Quiet command.Quiet `json:"quiet,omitempty"` // why it is left out of the summary
}

// kindOut is a line of the summary.
type kindOut struct {
	Kind  core.TaskKind `json:"kind"`
	Count int           `json:"count"`
	Title string        `json:"title"`
}

type todayOut struct {
	Tasks       []taskOut `json:"tasks"`
	Total       int       `json:"total_tasks"`
	Coming      int       `json:"arriving_in_7_days"`
	Here        int       `json:"staying_now"`
	Free        int       `json:"free_tonight"`
	Nights      int       `json:"nights_this_month"`
	Journeys    []taskOut `json:"journeys"`
	Urgent      []taskOut `json:"urgent"`
	TotalUrgent int       `json:"total_urgent"`
	Kinds       []kindOut `json:"kinds"`
	FirstSteps  []taskOut `json:"first_steps"`

	Plans   []comingOut `json:"coming"`
	Unheard *kindOut    `json:"unheard,omitempty"` // Kinds counts these too
}

const (
	defaultTasks = 50 // in JSON
	fewTasks     = 10 // are printed in full, as a summary would be no shorter
)

// firstStepLines has the command for each first step.
var firstStepLines = map[core.TaskKind]string{
	today.StepRecovery: cli.MoveRecoveryLine,
	today.StepCap:      cli.ShellLine("cap show"),
	today.StepInvite:   cli.CommandLine(members.InvitePerson{}),
	today.StepRooms:    cli.ShellLine("import rooms FILE"),
	today.StepBook:     cli.ShellLine("place --dry-run"),
	today.StepArrivals: cli.ShellLine("import arrivals FILE"),
	today.StepListRoom: cli.ShellLine("listing offer --help"),
	today.StepClaim:    cli.ShellLine("listing claim --help"),
	today.StepOffer:    cli.ShellLine("offering --help"),
	today.StepScheme:   cli.ShellLine("words out_of_hours --set TEXT"),
	today.StepStays:    cli.ShellLine("import tracker FILE"),
	today.StepBackup:   cli.ShellLine("backup --folder FOLDER"),
	today.StepFolder:   cli.ShellLine("folder use PATH"),
	today.StepAlwaysOn: cli.ShellLine("node --help"),
	today.StepGuardian: cli.ShellLine("guardian --help"),
}

// Run prints the summary or a list.
func (c *TodayCmd) Run(e *cli.Env) error {
	if err := cmp.Or(checkKind("--kind", c.Kind, today.Kinds()), checkKind("--skip", c.Skip, append(today.FirstSteps(), today.Dismissible()...))); err != nil {
		return err
	}
	cli.CollectLessOften()
	q := today.Query{Summary: true, Journeys: true, Kind: c.Kind, Urgent: c.Urgent, Arriving: c.Arriving, Unheard: c.Unheard, Limit: defaultTasks}
	if c.All || c.Urgent || c.Arriving || c.Unheard || c.Kind != "" || c.Org != "" {
		q.Every, q.Limit, q.Trust = true, math.MaxInt, string(c.Org)
	}
	q.Brief = c.Org != "" || !q.Every && !e.JSON
	q.Current = q.Brief
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		if c.Org != "" && !me.Roles.Has(core.RoleCoordinator) {
			return core.Errorf(core.Invalid, "Only coordinators can use --org. To list your tasks, use --all.")
		}
		if c.Skip != "" {
			if err := s.SetSetting(e.Ctx, today.DismissSetting(c.Skip, core.DateOf(e.Time())), "skipped"); err != nil {
				return err
			}
		}
		if c.Read != "" {
			if err := markAccessChangeRead(e, s, c.Read); err != nil {
				return err
			}
		}
		a, err := s.Agenda(e.Ctx, q)
		if err != nil {
			return err
		}
		if err := travel.AddTo(e.Ctx, s, a.First, e.Time()); err != nil {
			return err
		}
		if err := travel.AddTo(e.Ctx, s, a.Tasks, e.Time()); err != nil {
			return err
		}
		return e.Answer(agendaOut(&a), func(p *cli.Paper) {
			if !q.Every {
				showSummary(p, &a)
				return
			}
			p.Printf("%s.\n", cmp.Or(a.Title, today.KindOf(c.Kind).Headline(a.TotalTasks)))
			showAgendaTasks(p, a.Sites, a.Tasks)
			if rest := comingBeyond(&a, a.Tasks); c.All && len(rest) > 0 {
				p.Printf("\nComing up:\n")
				showComing(p, rest, 0)
			}
		})
	})
}

func checkKind(flag string, kind core.TaskKind, known []core.TaskKind) error {
	if kind == "" || slices.Contains(known, kind) {
		return nil
	}
	names := make([]string, len(known))
	for i, k := range known {
		names[i] = string(k)
	}
	return core.Errorf(core.Invalid, "%s must be one of these: %s.", flag, strings.Join(names, ", "))
}

func agendaOut(a *today.Agenda) todayOut {
	out := todayOut{
		Tasks: tasksOut(a.Tasks), Total: a.TotalTasks, Journeys: tasksOut(a.Journeys),
		Coming: a.ArrivingIn7, Here: a.StayingNow, Free: a.FreeTonight, Nights: a.NightsMonth,
		Urgent: tasksOut(a.First), TotalUrgent: a.Urgent, Kinds: []kindOut{}, FirstSteps: tasksOut(a.FirstSteps),
		Plans: comingsOut(a.Coming),
	}
	for _, l := range a.Lines {
		if l.Unheard {
			out.Unheard = &kindOut{l.Kind, l.Count, l.Title}
		}
		// A lead's own requests have separate lines, but scripts get each kind once.
		if i := slices.IndexFunc(out.Kinds, func(k kindOut) bool { return k.Kind == l.Kind }); i >= 0 {
			n := out.Kinds[i].Count + l.Count
			out.Kinds[i] = kindOut{l.Kind, n, today.KindOf(l.Kind).Headline(n)}
		} else {
			out.Kinds = append(out.Kinds, kindOut{l.Kind, l.Count, l.Title})
		}
	}
	for i, t := range a.FirstSteps {
		out.FirstSteps[i].Ways = []cli.WayOut{{Label: today.KindOf(t.Kind).Button, Line: firstStepLines[t.Kind]}}
	}
	return out
}

func showSummary(p *cli.Paper, a *today.Agenda) {
	gap := ""
	heading := func(title string, rows int) {
		if rows > 0 {
			p.Printf("%s%s:\n", gap, title)
			gap = "\n"
		}
	}
	if a.TotalTasks+a.Urgent+len(a.FirstSteps)+len(a.Coming) == 0 {
		p.Printf("You have no tasks today.\n")
	}
	heading("Today", len(a.First))
	for _, t := range a.First {
		if i := slices.IndexFunc(a.Coming, func(c today.Coming) bool { return c.Is(t) }); i >= 0 {
			showComing(p, a.Coming[i:i+1], 0)
		} else {
			showAgendaTasks(p, a.Sites, []command.Task{t})
		}
	}
	if a.Arriving > a.ArrivingShown {
		p.Printf("%s: %s\n", today.ArrivingHeadline(a.Arriving), cli.ShellLine("today --arriving"))
	}
	if a.Urgent > len(a.First) {
		p.Printf("View all of today’s tasks (%d): %s\n", a.Urgent, cli.ShellLine("today --urgent"))
	}
	heading("Your tasks", len(a.Lines))
	for _, l := range a.Lines {
		showKind(p, a, l)
	}
	rest := comingBeyond(a, a.First)
	heading("Coming up", len(rest))
	showComing(p, rest, a.ComingLater)
	if a.NotYet+a.Old > 0 {
		p.Printf("%sNot shown (%d coming up, %d not recorded): %s\n", gap, a.NotYet, a.Old, cli.ShellLine("today --all"))
	}
	heading("Get started", len(a.FirstSteps))
	for _, t := range a.FirstSteps {
		showTasks(p, []command.Task{t})
		p.Printf("    %s: %s\n", today.KindOf(t.Kind).Button, cli.OneLine(firstStepLines[t.Kind]))
		p.Printf("    Skip: %s\n", cli.ShellLine("today --skip", string(t.Kind)))
	}
	heading("Other leads’ work", len(a.Trusts))
	for _, t := range a.Trusts {
		p.Printf("%s\n    %s\n", cli.OneLine(t.Name), t.Detail)
		if t.Tasks > 0 {
			p.Printf("    View tasks: %s\n", cli.ShellLine("today --org", t.Org))
		}
		if t.Steps {
			p.Printf("    View arrivals: %s\n", cli.ShellLine("gaps --org", t.Org))
		}
	}
	heading("Arrivals’ progress (for details, run settlectl gaps)", len(a.Journeys))
	showTasks(p, a.Journeys)
}

// showKind prints a line of the summary, or the tasks behind it if there are few.
func showKind(p *cli.Paper, a *today.Agenda, l today.Line) {
	tasks := slices.DeleteFunc(slices.Clone(a.Tasks), func(t command.Task) bool {
		return t.Kind != l.Kind || slices.ContainsFunc(a.Lines, func(other today.Line) bool {
			return other.Only != nil && other.Kind == t.Kind && other.Only.About == t.About && other.Only.Due == t.Due
		})
	})
	switch {
	case l.Only != nil:
		showAgendaTasks(p, a.Sites, []command.Task{*l.Only})
	case l.Unheard:
		p.Printf("%s: %s\n", l.Title, cli.ShellLine("today --unheard"))
	case a.TotalTasks <= fewTasks && len(tasks) == l.Count:
		showAgendaTasks(p, a.Sites, slices.DeleteFunc(tasks, func(t command.Task) bool {
			return slices.ContainsFunc(a.First, func(shown command.Task) bool {
				return shown.Kind == t.Kind && shown.About == t.About && shown.Due == t.Due && !t.About.IsZero()
			})
		}))
	default:
		p.Printf("%s: %s\n", l.Title, cli.ShellLine("today --kind", string(l.Kind)))
	}
}

func showTasks(p *cli.Paper, tasks []command.Task) { showAgendaTasks(p, nil, tasks) }

var quietWords = map[command.Quiet]string{
	command.QuietCovered: "Another task covers this.",
	command.QuietNotYet:  "This is coming up. You do not need to do it yet.",
	command.QuietOld:     "This was not recorded at the time.",
}

// showAgendaTasks prints tasks with their commands. A search for a room starts from the arrival's site.
func showAgendaTasks(p *cli.Paper, sites map[core.ID]string, tasks []command.Task) {
	for _, x := range tasks {
		p.Printf("%s\n    %s\n", cli.OneLine(x.Title), cli.OneLine(strings.TrimSpace(x.Detail+" "+x.Also)))
		if x.Quiet != "" {
			p.Printf("    %s\n", quietWords[x.Quiet])
		}
		for _, w := range x.Ways() {
			if c, ok := w.Do.(bookings.RequestBooking); ok && c.Room.IsZero() && c.Booking.IsZero() &&
				c.Instead.IsZero() && sites[x.About] != "" {
				p.Printf("    %s: %s --near %s\n", w.Label, cli.CommandLine(c), cli.OneLine(sites[x.About]))
			} else {
				cli.ShowWays(p, []command.Way{w})
			}
		}
		for _, l := range otherLines(x) {
			p.Printf("    %s\n", l)
		}
		if x.Why != "" {
			p.Printf("    Why: %s\n", cli.OneLine(x.Why))
		}
	}
}

// otherLines returns the commands for a task, apart from its ways.
func otherLines(x command.Task) []string {
	if _, isCall := catchup.In(&x); isCall {
		return []string{"When you record the call, leave out or change any command that is not true."}
	}
	switch topic := today.KindOf(x.Kind).Topic; {
	case len(x.Ways()) == 0 && !x.About.IsZero():
		return answerLines(x)
	case x.Kind == today.TaskBeforeSettle:
		return []string{"List the guests: " + cli.ShellLine("journey before-settle")}
	case topic == today.TopicPayments:
		return []string{"View rent owed: " + cli.ShellLine("owed --months")}
	case topic == today.TopicRents:
		return []string{"Preview the new cap: " + cli.ShellLine("cap set --newer --dry-run"), "Dismiss: " + cli.ShellLine("today --skip", string(x.Kind))}
	case topic == today.TopicApprovals:
		return []string{"View approvals: " + cli.ShellLine("approvals")}
	case topic == today.TopicContact:
		return []string{"View your details: " + cli.ShellLine("member contact")}
	case x.Kind == "move_recovery_file" && len(x.Ways()) == 0:
		return []string{"Move the file: " + cli.MoveRecoveryLine}
	case x.Kind == "back_up_work", x.Kind == "check_backups":
		return []string{"Choose a backup folder: " + cli.ShellLine("backup --folder FOLDER")}
	}
	return nil
}

func tasksOut(tasks []command.Task) []taskOut {
	out := []taskOut{}
	for _, x := range tasks {
		out = append(out, taskOut{
			string(x.Kind), cli.IDText(x.About), cli.InstantText(x.Due), x.Overdue, x.Title, x.Detail, x.Also, cli.WaysOut(scriptWays(x)), x.Why, x.Quiet,
		})
	}
	return out
}

// scriptWays puts a call last. A script may run the first way unread, and a call's commands record more than one thing.
func scriptWays(x command.Task) []command.Way {
	var calls, others []command.Way
	for _, way := range x.Ways() {
		if _, isCall := catchup.RecordedBy(way); isCall {
			calls = append(calls, way)
		} else {
			others = append(others, way)
		}
	}
	if len(calls) > 1 {
		calls = append(calls, namingTheHome(calls[0]))
	}
	return append(others, calls...)
}

// namingTheHome follows a call's way for each home. A script that runs the last way unread then fails, instead of ending the
// call without the guest's answers or saving them against the wrong host.
func namingTheHome(call command.Way) command.Way {
	tick, _ := catchup.RecordedBy(call)
	answers := safety.Answers{From: core.SideGuest, Guest: tick.Arrival}
	return command.Way{Label: catchup.Label(tick.Step) + " (enter the booking)", Do: command.Batch{Commands: []command.Command{answers, tick}}}
}

// answerLines returns the commands for a task that the window deals with on the record's own page.
func answerLines(x command.Task) []string {
	kind, id := x.Kind, cli.ShortID(x.About)+cli.If(x.Outing && x.Kind != command.TaskSeePairing, " --all")
	switch topic := today.KindOf(kind).Topic; {
	case kind == command.TaskAnswerRequest:
		return []string{"Accept: " + cli.ShellLine("book accept", id), "Decline: " + cli.ShellLine("book decline", id, "--reason REASON")}
	case kind == command.TaskAnswerChange:
		return []string{
			"Accept: " + cli.CommandLine(bookings.AnswerChange{Booking: x.About, Agree: true}),
			"Decline: " + cli.CommandLine(bookings.AnswerChange{Booking: x.About, ForHost: x.ForHost}),
		}
	case kind == command.TaskAnswerPairing:
		return []string{"Accept: " + cli.ShellLine("pair accept", id), "Decline: " + cli.ShellLine("pair decline", id)}
	case kind == command.TaskFinishPairing:
		return []string{"It took place: " + cli.ShellLine("pair done", id), "It did not take place: " + cli.ShellLine("pair not-done", id)}
	case kind == command.TaskConfirmBooking:
		return []string{"Confirm: " + cli.ShellLine("book confirm", id)}
	case topic == today.TopicBooking:
		return []string{"View booking: " + cli.ShellLine("booking", id)}
	case topic == today.TopicIncident:
		return []string{"View incident: " + cli.ShellLine("incident show", id)}
	case topic == today.TopicStops:
		return []string{"View stopped placements: " + cli.ShellLine("placements stopped")}
	case topic == today.TopicApprovals:
		return []string{"Record checks: " + cli.ShellLine("approve", cmp.Or(cli.ShortID(x.Host), id), "--checks CHECKS")}
	case topic == today.TopicRoom, topic == today.TopicListing, topic == today.TopicMyRooms:
		return []string{"View room: " + cli.ShellLine("room", id)}
	case topic == today.TopicArrival:
		return []string{"View arrival: " + cli.ShellLine("journey", id)}
	}
	return []string{"ID: " + id}
}

// markAccessChangeRead ends the task about a change of access whose id was typed.
func markAccessChangeRead(e *cli.Env, s *sqlite.Store, typed string) error {
	var reads []accesslog.MarkRead
	err := s.WithView(e.Ctx, func(v command.View) error {
		alerts, err := accesslog.Alerts(v, members.AffairsOf(v).Orgs)
		for _, a := range alerts {
			reads = append(reads, a.Read)
		}
		if err != nil {
			return err
		}
		news, err := leaver.NewsFor(v)
		for _, n := range news {
			reads = append(reads, accesslog.MarkRead{Changes: []core.Ref{n.Ref}})
		}
		return err
	})
	if err != nil {
		return err
	}
	id, err := cli.Pick("a task to mark as read", typed, func(offset int) ([]core.ID, error) {
		return cli.IDs(reads[min(offset, len(reads)):], nil, accesslog.MarkRead.ID)
	})
	if err != nil {
		return err
	}
	i := slices.IndexFunc(reads, func(c accesslog.MarkRead) bool { return c.ID() == id })
	if i < 0 {
		return core.Errorf(core.NotFound, "You have no task with that ID to mark as read. Run settlectl today to check.")
	}
	_, err = e.Do(s, reads[i])
	return err
}
