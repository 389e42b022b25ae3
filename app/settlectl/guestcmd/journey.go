package guestcmd

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/sqlite"
)

// JourneyCmd shows and ticks the steps of an arrival.
type JourneyCmd struct {
	Show       journeyShowCmd      `cmd:"" default:"withargs" help:"Show an arrival's steps. This is the default."`
	Done       journeyDoneCmd      `cmd:"" help:"Mark a step as done."`
	NotNeeded  journeyNotNeededCmd `cmd:"" help:"Mark a step as not needed."`
	Plan       journeyPlanCmd      `cmd:"" help:"Set the planned date for a step. You can also set these dates: start (first working day), registration (professional registration), children (when their children arrive), heard (when you last heard from them) or away (the date they are away until)."`
	Undo       journeyUntickCmd    `cmd:"" help:"Mark a step as not done."`
	NoAnswer   noAnswerCmd         `cmd:"" help:"Record that you phoned an arrival to check in, and nobody answered."`
	FollowedUp followedUpCmd       `cmd:"" help:"Mark an email from an arrival as followed up, so that it is no longer a task."`
	Home       nextHomeCmd         `cmd:"" help:"Show or record where someone will live next, and who their guarantor is."`
	Letter     agentLetterCmd      `cmd:"" help:"Save a letter for a letting agent or bank, for you to sign."`
	Stage      stageCmd            `cmd:"" help:"Show or record how far someone has got towards professional registration."`
	Guarantees guaranteesCmd       `cmd:"" help:"List the people for whom your trust is, or has been asked to be, a guarantor."`
	Template   journeyTemplateCmd  `cmd:"" help:"Show the steps that a trust uses, or edit them in a spreadsheet."`

	BeforeSettle beforeSettleCmd `cmd:"" help:"List the guests who arrived before you had Settle, or confirm what was done for them."`
}

// arrivalArg is the arrival that a command is about.
type arrivalArg struct {
	Arrival string `arg:"" help:"The ID of the arrival. You can enter just the first 6 characters."`
}

// journeyEdit turns flags into commands.
type journeyEdit func(*sqlite.Store, *arrivals.Journey) ([]command.Command, error)

// withJourneys edits the journeys of some arrivals in one act, then shows the first as it stands.
func withJourneys(e *cli.Env, arrivals []string, edit journeyEdit, show func(*arrivals.Journey) error) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		var batch command.Batch
		var first core.ID
		for _, arrival := range arrivals {
			id, err := e.Arrival(s, arrival)
			if err != nil {
				return err
			}
			j, err := s.Journey(e.Ctx, id)
			if err != nil {
				return err
			}
			if edit == nil {
				return show(&j)
			}
			commands, err := edit(s, &j)
			if err != nil {
				return err
			}
			first, batch.Commands = cmp.Or(first, id), append(batch.Commands, commands...)
		}
		if len(batch.Commands) > 0 {
			if _, err := e.Do(s, batch); err != nil {
				return err
			}
		}
		j, err := s.Journey(e.Ctx, first)
		if err != nil {
			return err
		}
		return show(&j)
	})
}

type journeyShowCmd struct{ arrivalArg }

type journeyOut struct {
	Arrival string               `json:"arrival"`
	Steps   []journeyStepOut     `json:"steps"`
	Days    map[string]core.Date `json:"days"`
	Stopped bool                 `json:"stopped,omitempty"`
	cli.TriesOut

	Left    core.Date `json:"left_on,omitzero"`
	LeftWhy string    `json:"left_why,omitempty"`

	LeftBecause arrivals.LeavingReason `json:"left_because,omitempty"`
}

type journeyStepOut struct {
	Step    string              `json:"step"`
	Title   string              `json:"title"`
	Phase   core.Phase          `json:"phase"`
	Due     *core.Date          `json:"due"`
	State   arrivals.StepStatus `json:"state"`
	Who     string              `json:"who"`
	Floor   bool                `json:"floor"`
	About   bool                `json:"about,omitempty"`
	Private bool                `json:"private,omitempty"`
	On      core.Date           `json:"on,omitzero"`
	By      string              `json:"by,omitempty"`
	Changed string              `json:"changed,omitempty"`

	Optional     bool `json:"optional,omitempty"`
	BeforeSettle bool `json:"before_settle,omitempty"`
}

// Run shows them.
func (c *journeyShowCmd) Run(e *cli.Env) error {
	return withJourneys(e, []string{c.Arrival}, nil, func(j *arrivals.Journey) error { return showJourney(e, j, "") })
}

// showJourney prints all steps as JSON. As text it prints only the named one, if any.
func showJourney(e *cli.Env, j *arrivals.Journey, key string) error {
	out := journeyOut{cli.IDText(j.Arrival), []journeyStepOut{}, j.Days, j.Stopped, cli.TriesOf(j.Tries), j.Left, j.LeftWhy, j.LeftBecause}
	var rows [][]string
	for _, s := range j.Steps {
		step := journeyStepOut{s.Key, s.Title, s.Phase, &s.Due, s.Status, s.Who, s.Floor, s.About, s.Private, s.On, s.ByName, s.Changed, s.Untracked, s.BeforeSettle}
		if s.Due.IsZero() {
			step.Due = nil
		}
		if out.Steps = append(out.Steps, step); key == "" && !s.Untracked || key == s.Key {
			rows = append(rows, []string{s.Phase.Label(), s.Key, cli.YesOrBlank(s.Floor), s.Who, s.Note(j.Today), s.Title})
		}
	}
	return e.Answer(out, func(p *cli.Paper) {
		if !j.Left.IsZero() {
			p.Printf("%s\n", cli.OneLine(j.LeavingWords()))
		}
		if j.Stopped {
			p.Printf("This person's support has ended, so you will not get any more reminders about their steps.\n")
		}
		if j.Tries.Count > 0 {
			p.Printf("Phone calls: %s\n", j.Tries.Words(j.Today))
		}
		for _, day := range arrivals.JourneyDays {
			if key == day || key == "" && !j.Days[day].IsZero() {
				p.Printf("%s: %s\n", arrivals.DayLabel(day), j.Days[day].Long())
			}
		}
		if len(rows) > 0 {
			cli.Table(p, "Phase|Step|Required|Who|Status|Title", rows)
		}
	})
}

type tickArgs struct {
	Arrival string `arg:"" help:"The ID of the arrival. You can enter just the first 6 characters. Separate several IDs with commas."`
	Step    string `arg:"" help:"The step's name, as shown by settlectl journey."`
	On      string `placeholder:"DATE" help:"The date. Required for journey plan. Otherwise, the default is today."`
}

type (
	journeyDoneCmd      struct{ tickArgs }
	journeyNotNeededCmd struct{ tickArgs }
	journeyPlanCmd      struct{ tickArgs }
	journeyUntickCmd    struct{ tickArgs }
)

func (c *journeyDoneCmd) Run(e *cli.Env) error      { return c.tick(e, core.StepDone) }
func (c *journeyNotNeededCmd) Run(e *cli.Env) error { return c.tick(e, core.StepNotNeeded) }
func (c *journeyPlanCmd) Run(e *cli.Env) error      { return c.tick(e, core.StepPlanned) }
func (c *journeyUntickCmd) Run(e *cli.Env) error    { return c.tick(e, core.StepOpen) }

// day reads --on. For what has happened, a day without a year is the last such day.
func (c *tickArgs) day(e *cli.Env, state core.StepState) (core.Date, error) {
	if c.On == "" {
		return 0, nil
	}
	day, err := e.Date(c.On)
	if err == nil && state != core.StepPlanned && day > core.DateOf(e.Time()) {
		return (&cli.Env{Now: e.Time().AddDate(-1, 0, 0)}).Date(c.On)
	}
	return day, err
}

func (c *tickArgs) tick(e *cli.Env, state core.StepState) error {
	on, err := c.day(e, state)
	if err != nil {
		return cli.UsageError{Err: err}
	}
	return withJourneys(e, strings.Split(c.Arrival, ","), func(store *sqlite.Store, j *arrivals.Journey) ([]command.Command, error) {
		switch s := j.Step(c.Step); {
		case !j.MayTick: // the command says who may
		case s == nil && !slices.Contains(arrivals.JourneyDays, c.Step):
			return nil, core.Errorf(core.Invalid, "This arrival has no step called %q. To see their steps, run: %s", cli.Clip(c.Step), cli.ShellLine("journey", cli.ShortID(j.Arrival)))
		case s != nil && s.Known && s.Status == arrivals.StatusDone:
			e.Say("You cannot change this step, because Settle marked it as done automatically.")
			return nil, nil
		case s != nil && s.Confirmed: // it has no date yet
		case s != nil && state == core.StepDone && s.Status == arrivals.StatusDone && s.Changed == "" && on > s.On:
			e.Say("This step was already marked as done on an earlier date, and Settle has kept that date. "+
				"To change the date, first run: %s", cli.ShellLine("journey undo", cli.ShortID(j.Arrival), c.Step))
		}
		if c.Step == core.DayStart && (state == core.StepDone || state == core.StepPlanned && !on.IsZero()) {
			return []command.Command{arrivals.SetFirstWorkingDay{Arrival: j.Arrival, FirstDay: cmp.Or(on, j.Today)}}, nil
		}
		tick := j.Tick(c.Step, state, on)
		if c.Step == core.StepPack && state == core.StepDone && j.Leads {
			p, err := pack.Read(e.Ctx, store, j.Arrival, e.Time())
			if err != nil {
				return nil, err
			}
			tick.Again = p.MarkSent().Again
		}
		return []command.Command{tick}, nil
	}, func(j *arrivals.Journey) error { return showJourney(e, j, c.Step) })
}
