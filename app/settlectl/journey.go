package main

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/internal/feature/resident"
	"settle.example/settle/internal/feature/waiting"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

// gapsCmd lists what is missing for whom.
type gapsCmd struct {
	Within string `placeholder:"21d" help:"Show people who are landing within this number of days or weeks, such as 21d or 6w. The list always includes anyone whose arrangements need to be replaced or changed."`
	Org    string `xor:"scope" placeholder:"ODS" help:"Only show arrivals at this organisation."`

	AllTrusts bool `xor:"scope" help:"For coordinators: show arrivals at every trust. Default: only the people you support."`
}

type gapOut struct {
	Arrival string             `json:"arrival"`
	Name    string             `json:"name"`
	Lands   string             `json:"lands"`
	Missing []marketplace.Want `json:"missing"`
	Act     string             `json:"act"`
	Line    string             `json:"line"`
	Late    []string           `json:"late_steps"`
	NoTime  bool               `json:"time_not_known,omitempty"`

	Colleague bool `json:"colleague,omitempty"` // so Lands is when they were added
}

func (c *gapsCmd) filter(e *env) (f marketplace.GapFilter, err error) {
	if c.Within != "" {
		number, weeks := strings.CutSuffix(strings.TrimSuffix(c.Within, "d"), "w")
		if f.Within, err = strconv.Atoi(number); err != nil || f.Within < 1 || f.Within > 9999 {
			return f, marketplace.Errorf(marketplace.Invalid, "Enter a number of days or weeks after --within, such as 21d or 6w.")
		}
		if weeks {
			f.Within *= 7
		}
	}
	org, err := e.organisation(c.Org)
	f.Org = string(org)
	return f, err
}

func (c *gapsCmd) read(e *env, s *sqlite.Store, me marketplace.Me, f marketplace.GapFilter) (gaps marketplace.GapList, _ error) {
	coordinates := me.Roles.Has(marketplace.RoleCoordinator)
	if !c.AllTrusts {
		if coordinates && f.Org == "" && !e.json {
			e.say("This list covers the people you support. To see every trust, add --all-trusts.")
		}
		return s.Gaps(e.ctx, f)
	}
	if !coordinates {
		return gaps, marketplace.Errorf(marketplace.Invalid, "Only coordinators can use --all-trusts. Leave it out to see the people you support.")
	}
	people, err := s.Overview(e.ctx, today.OverviewFilter{GapFilter: f, Lacking: true, EveryOrg: true})
	for _, p := range people {
		gaps.Rows = append(gaps.Rows, p.GapRow)
	}
	return gaps, err
}

// Run lists it.
func (c *gapsCmd) Run(e *env) error {
	f, err := c.filter(e)
	if err != nil {
		return err
	}
	collectLessOften()
	return e.with(func(s *sqlite.Store, me marketplace.Me) error {
		e.sayWhichArrivals(me)
		gaps, err := c.read(e, s, me, f)
		if err != nil {
			return err
		}
		if len(gaps.Rows) == 0 { // which must not be a false all-clear
			wishes, err := s.WaitingForHelp(e.ctx, waiting.Filter{Org: f.Org, Recent: f.Org == "" && !c.AllTrusts})
			if err != nil {
				return err
			}
			e.warn(wishes.Doubt())
		}
		out := []gapOut{}
		var rows [][]string
		for _, r := range gaps.Rows {
			act := cmp.Or(commandLine(r.Act.Do), words("journey", short(r.Arrival)))
			out = append(out, gapOut{
				idText(r.Arrival), r.Name, landing(r.Lands), list(r.Missing()), r.Act.Label, act, list(r.Late), marketplace.MayLackTime(r.Lands),
				r.Colleague,
			})
			rows = append(rows, []string{short(r.Arrival), r.When(marketplace.InstantOf(e.time())), r.Name, r.Summary(), act})
		}
		return e.answer(out, func(p *paper) {
			if p.f("%s.\n", gaps.Headline()); len(rows) > 0 {
				table(p, "ARRIVAL|ARRIVES|NAME|STILL NEEDED|SUGGESTED ACTION", rows)
				return
			}
			for _, r := range gaps.Next {
				p.f("%s arrives on %s.\n", line(r.Name), marketplace.LandingWords(r.Lands, "2 January 2006"))
			}
			if len(gaps.Next) > 0 {
				p.f("This list does not check packs. To see who is ready to travel, run %s.\n", words("arrivals"))
			}
		})
	})
}

// journeyCmd shows and ticks the steps of an arrival.
type journeyCmd struct {
	Show       journeyShowCmd `cmd:"" default:"withargs" help:"Show an arrival's steps. This is the default."`
	Done       doneCmd        `cmd:"" help:"Mark a step as done."`
	NotNeeded  notNeededCmd   `cmd:"" help:"Mark a step as not needed."`
	Plan       planCmd        `cmd:"" help:"Set the planned date for a step. You can also set these dates: start (first working day), registration (professional registration), children (when their children arrive), heard (when you last heard from them) or away (the date they are away until)."`
	Undo       untickCmd      `cmd:"" help:"Mark a step as not done."`
	NoAnswer   noAnswerCmd    `cmd:"" help:"Record that you phoned an arrival to check in, and nobody answered."`
	FollowedUp followedUpCmd  `cmd:"" help:"Mark an email from an arrival as followed up, so that it is no longer a task."`
	Home       nextHomeCmd    `cmd:"" help:"Show or record where someone will live next, and who their guarantor is."`
	Letter     agentLetterCmd `cmd:"" help:"Save a letter for a letting agent or bank, for you to sign."`
	Stage      stageCmd       `cmd:"" help:"Show or record how far someone has got towards professional registration."`
	Guarantees guaranteesCmd  `cmd:"" help:"List the people for whom your trust is, or has been asked to be, a guarantor."`
	Template   templateCmd    `cmd:"" help:"Show the steps that a trust uses, or edit them in a spreadsheet."`
}

// arrivalArg is the arrival that a command is about.
type arrivalArg struct {
	Arrival string `arg:"" help:"The ID of the arrival. You can enter just the first 6 characters."`
}

// journeyEdit turns flags into commands.
type journeyEdit func(*sqlite.Store, *marketplace.Journey) ([]marketplace.Command, error)

// withJourneys edits the journeys of some arrivals in one act, then shows the first as it stands.
func (e *env) withJourneys(arrivals []string, edit journeyEdit, show func(*marketplace.Journey) error) error {
	return e.with(func(s *sqlite.Store, _ marketplace.Me) error {
		var batch marketplace.Batch
		var first marketplace.ID
		for _, arrival := range arrivals {
			id, err := e.arrival(s, arrival)
			if err != nil {
				return err
			}
			j, err := s.Journey(e.ctx, id)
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
			if _, err := e.do(s, batch); err != nil {
				return err
			}
		}
		j, err := s.Journey(e.ctx, first)
		if err != nil {
			return err
		}
		return show(&j)
	})
}

type journeyShowCmd struct{ arrivalArg }

type journeyOut struct {
	Arrival string                      `json:"arrival"`
	Steps   []journeyStepOut            `json:"steps"`
	Days    map[string]marketplace.Date `json:"days"`
	Stopped bool                        `json:"stopped,omitempty"`
	triesOut

	Left    marketplace.Date `json:"left_on,omitzero"`
	LeftWhy string           `json:"left_why,omitempty"`
}

type journeyStepOut struct {
	Step    string                 `json:"step"`
	Title   string                 `json:"title"`
	Phase   marketplace.Phase      `json:"phase"`
	Due     *marketplace.Date      `json:"due"`
	State   marketplace.StepStatus `json:"state"`
	Who     string                 `json:"who"`
	Floor   bool                   `json:"floor"`
	About   bool                   `json:"about,omitempty"`
	Private bool                   `json:"private,omitempty"`
	On      marketplace.Date       `json:"on,omitzero"`
	By      string                 `json:"by,omitempty"`
	Changed string                 `json:"changed,omitempty"`

	Optional bool `json:"optional,omitempty"`
}

// Run shows them.
func (c *journeyShowCmd) Run(e *env) error {
	return e.withJourneys([]string{c.Arrival}, nil, func(j *marketplace.Journey) error { return e.showJourney(j, "") })
}

// showJourney prints all steps as JSON. As text it prints only the named one, if any.
func (e *env) showJourney(j *marketplace.Journey, key string) error {
	out := journeyOut{idText(j.Arrival), []journeyStepOut{}, j.Days, j.Stopped, triesOf(j.Tries), j.Left, j.LeftWhy}
	var rows [][]string
	for _, s := range j.Steps {
		step := journeyStepOut{s.Key, s.Title, s.Phase, &s.Due, s.Status, s.Who, s.Floor, s.About, s.Private, s.On, s.ByName, s.Changed, s.Untracked}
		if s.Due.IsZero() {
			step.Due = nil
		}
		if out.Steps = append(out.Steps, step); key == "" && !s.Untracked || key == s.Key {
			rows = append(rows, []string{s.Phase.Label(), s.Key, yes(s.Floor), s.Who, s.Note(j.Today), s.Title})
		}
	}
	return e.answer(out, func(p *paper) {
		if !j.Left.IsZero() {
			p.f("%s\n", line(j.LeavingWords()))
		}
		if j.Stopped {
			p.f("This person's support has ended, so you will not get any more reminders about their steps.\n")
		}
		if j.Tries.Count > 0 {
			p.f("Phone calls: %s\n", j.Tries.Words(j.Today))
		}
		for _, day := range marketplace.JourneyDays {
			if key == day || key == "" && !j.Days[day].IsZero() {
				p.f("%s: %s\n", marketplace.DayLabel(day), j.Days[day].Long())
			}
		}
		if len(rows) > 0 {
			table(p, "Phase|Step|Required|Who|Status|Title", rows)
		}
	})
}

type tickArgs struct {
	Arrival string `arg:"" help:"The ID of the arrival. You can enter just the first 6 characters. Separate several IDs with commas."`
	Step    string `arg:"" help:"The step's name, as shown by settlectl journey."`
	On      string `placeholder:"DATE" help:"The date. Required for journey plan. Otherwise, the default is today."`
}

type (
	doneCmd      struct{ tickArgs }
	notNeededCmd struct{ tickArgs }
	planCmd      struct{ tickArgs }
	untickCmd    struct{ tickArgs }
)

func (c *doneCmd) Run(e *env) error      { return c.tick(e, marketplace.StepDone) }
func (c *notNeededCmd) Run(e *env) error { return c.tick(e, marketplace.StepNotNeeded) }
func (c *planCmd) Run(e *env) error      { return c.tick(e, marketplace.StepPlanned) }
func (c *untickCmd) Run(e *env) error    { return c.tick(e, marketplace.StepOpen) }

// day reads --on. For what has happened, a day without a year is the last such day.
func (c *tickArgs) day(e *env, state marketplace.StepState) (marketplace.Date, error) {
	if c.On == "" {
		return 0, nil
	}
	day, err := e.date(c.On)
	if err == nil && state != marketplace.StepPlanned && day > marketplace.DateOf(e.time()) {
		return (&env{now: e.time().AddDate(-1, 0, 0)}).date(c.On)
	}
	return day, err
}

func (c *tickArgs) tick(e *env, state marketplace.StepState) error {
	on, err := c.day(e, state)
	if err != nil {
		return usageError{err}
	}
	return e.withJourneys(strings.Split(c.Arrival, ","), func(store *sqlite.Store, j *marketplace.Journey) ([]marketplace.Command, error) {
		switch s := j.Step(c.Step); {
		case !j.MayTick: // the command says who may
		case s == nil && !slices.Contains(marketplace.JourneyDays, c.Step):
			return nil, marketplace.Errorf(marketplace.Invalid, "This arrival has no step called %q. To see their steps, run: %s", clip(c.Step), words("journey", short(j.Arrival)))
		case s != nil && s.Known && s.Status == marketplace.StatusDone:
			e.say("You cannot change this step, because Settle marked it as done automatically.")
			return nil, nil
		case s != nil && state == marketplace.StepDone && s.Status == marketplace.StatusDone && s.Changed == "" && on > s.On:
			e.say("This step was already marked as done on an earlier date, and Settle has kept that date. "+
				"To change the date, first run: %s", words("journey undo", short(j.Arrival), c.Step))
		}
		if c.Step == marketplace.DayStart && (state == marketplace.StepDone || state == marketplace.StepPlanned && !on.IsZero()) {
			return []marketplace.Command{resident.Start{Arrival: j.Arrival, FirstDay: cmp.Or(on, j.Today)}}, nil
		}
		tick := j.Tick(c.Step, state, on)
		if c.Step == marketplace.StepPack && state == marketplace.StepDone && j.Leads {
			p, err := pack.Read(e.ctx, store, j.Arrival, e.time())
			if err != nil {
				return nil, err
			}
			tick.Again = p.MarkSent().Again
		}
		return []marketplace.Command{tick}, nil
	}, func(j *marketplace.Journey) error { return e.showJourney(j, c.Step) })
}

type nextHomeCmd struct {
	arrivalArg
	State     *string          `enum:"not_planned,looking,found,not_needed" help:"Their progress in finding a home: ${enum}."`
	From      marketplace.Date `placeholder:"DATE" help:"The first night in their next home."`
	Guarantor *string          `enum:"not_asked,asked,agreed,refused,not_needed" help:"The status of their request for a guarantor: ${enum}."`
	Org       *string          `placeholder:"ODS" help:"The organisation that has been asked to be the guarantor."`
	Own       bool             `help:"Record that they have their own home, so they need no further bed. Their support continues."`
}

// Run notes what is given, and shows it.
func (c *nextHomeCmd) Run(e *env) error {
	return e.withJourneys([]string{c.Arrival}, func(_ *sqlite.Store, j *marketplace.Journey) ([]marketplace.Command, error) {
		h := j.Home
		if h.From = cmp.Or(c.From, h.From); c.State != nil {
			h.State = enumByName(*c.State, marketplace.HomeNotNeeded)
		}
		if c.Guarantor != nil {
			h.Guarantor = enumByName(*c.Guarantor, marketplace.GuarantorNotNeeded)
		}
		if c.Org != nil {
			org, err := e.organisation(*c.Org)
			if err != nil {
				return nil, err
			}
			h.Org, h.Guarantor = string(org), cmp.Or(h.Guarantor, marketplace.GuarantorAsked)
		}
		switch {
		case c.Own && h != j.Home:
			return nil, usageError{errors.New("--own cannot be used with other options")}
		case c.Own:
			return []marketplace.Command{marketplace.RecordOwnHome{Arrival: j.Arrival}}, nil
		case h == j.Home && c.State == nil:
			return nil, nil
		}
		return []marketplace.Command{marketplace.PlanNextHome{Arrival: j.Arrival, Home: h}}, nil
	}, func(j *marketplace.Journey) error {
		h := j.Home
		return e.answer(struct {
			Arrival   string           `json:"arrival"`
			StayEnds  marketplace.Date `json:"stay_ends,omitzero"`
			State     string           `json:"state"`
			From      marketplace.Date `json:"from,omitzero"`
			Guarantor string           `json:"guarantor"`
			Org       string           `json:"org,omitempty"`
		}{idText(j.Arrival), j.StayEnds, h.State.String(), h.From, h.Guarantor.String(), h.Org}, func(p *paper) {
			var ends, from string
			if !j.StayEnds.IsZero() && h.State != marketplace.HomeNotNeeded {
				ends = j.StayEnds.Long()
			}
			if !h.From.IsZero() {
				from = h.From.Long()
			}
			lines(p, "Stay ends", ends, "Next home", h.State.Label(), "From", from, "Guarantor", h.Guarantor.Label(), "Organisation", h.Org)
		})
	})
}

type stageCmd struct {
	arrivalArg
	Set *string `enum:"not_recorded,english,exams,applied,registered" help:"The stage that they have reached: ${enum}."`
}

// Run records the stage if one is given, and shows it.
func (c *stageCmd) Run(e *env) error {
	return e.withJourneys([]string{c.Arrival}, func(_ *sqlite.Store, j *marketplace.Journey) ([]marketplace.Command, error) {
		switch {
		case !j.Confidant:
			return nil, marketplace.Errorf(marketplace.NotAllowed, "Only their trust’s leads and their pastoral contact can see this.")
		case c.Set == nil:
			return nil, nil
		}
		return []marketplace.Command{j.SetStage(enumByName(*c.Set, marketplace.StageRegistered))}, nil
	}, func(j *marketplace.Journey) error {
		return e.answer(struct {
			Stage string `json:"stage"`
		}{j.Stage.String()}, func(p *paper) { lines(p, "Stage of registration", j.Stage.Label()) })
	})
}

// teamCmd shows and names who answers for an arrival.
type teamCmd struct {
	arrivalArg
	Lead            *string `placeholder:"PERSON" help:"The name or ID of the recruitment lead. To remove the person in this or any other role, leave the option empty, such as --lead \"\"."`
	Pastoral        *string `placeholder:"PERSON" help:"The name or ID of the person giving pastoral support."`
	Manager         *string `placeholder:"TEXT" help:"The manager's name and contact details."`
	Supervisor      *string `placeholder:"TEXT" help:"The supervisor's name and contact details."`
	PastoralOutside *string `placeholder:"TEXT" help:"The name of the person giving pastoral support, if they do not use Settle."`
	LeadContact     *string `placeholder:"TEXT" help:"How the new colleague can contact their lead."`
	PastoralContact *string `placeholder:"TEXT" help:"How the new colleague can contact the person giving pastoral support."`
	PassOn          bool    `help:"Let the leads at the person's new trust see their answers and private steps. Ask the person for permission first."`
	ShareWith       string  `placeholder:"PERSON" help:"Share earlier private answers and steps with a lead or pastoral contact who appointed themselves. Enter their name or ID."`
}

// Run names who is given, and shows the team.
func (c *teamCmd) Run(e *env) error {
	return e.withJourneys([]string{c.Arrival}, func(s *sqlite.Store, j *marketplace.Journey) (all []marketplace.Command, err error) {
		for role, given := range []struct{ person, name, contact *string }{
			{c.Lead, nil, c.LeadContact}, {c.Pastoral, c.PastoralOutside, c.PastoralContact}, {name: c.Manager}, {name: c.Supervisor},
		} {
			was, next := j.Team[role], marketplace.NameTeam{Arrival: j.Arrival, Role: marketplace.TeamRole(role)}
			switch {
			case given.person != nil:
				if next.Person, err = e.colleague(s, *given.person); err != nil {
					return nil, err
				}
			case given.name != nil:
				next.Name = *given.name
			case given.contact != nil:
				next.Person, next.Name = was.Person, was.Name
			default:
				continue
			}
			if given.contact != nil {
				next.Contact = *given.contact
			} else if next.Person == was.Person && (!was.Person.IsZero() || next.Name == was.Name) {
				next.Contact = was.Contact
			}
			all = append(all, next)
		}
		if c.PassOn {
			all = append(all, marketplace.PassOnJourney{Arrival: j.Arrival})
		}
		if c.ShareWith != "" {
			with, err := e.colleague(s, c.ShareWith)
			return append(all, marketplace.ShareConfidences{Arrival: j.Arrival, With: with}), err
		}
		return all, nil
	}, e.showTeam)
}

// colleague finds a member by name or id; nobody for an empty text.
func (e *env) colleague(s *sqlite.Store, typed string) (id marketplace.ID, err error) {
	members, err := s.Members(e.ctx)
	members = slices.DeleteFunc(members, func(m marketplace.MemberRow) bool { return !strings.EqualFold(m.Name, strings.TrimSpace(typed)) })
	switch {
	case err != nil || typed == "":
		return id, err
	case len(members) == 1:
		return members[0].Person.ID, nil
	case strings.Trim(strings.ToLower(typed), "0123456789abcdef") != "":
		return id, marketplace.Errorf(marketplace.Invalid, "Settle found %d members called %q. "+
			"Enter a full name or an ID from settlectl members.", len(members), clip(typed))
	}
	return e.person(s, typed)
}

func (e *env) showTeam(j *marketplace.Journey) error {
	type member struct {
		Person  string `json:"person,omitempty"`
		Name    string `json:"name"`
		Contact string `json:"contact,omitempty"`
		Gone    bool   `json:"gone,omitempty"`
	}
	out := map[string]any{"arrival": idText(j.Arrival)}
	var pairs []string
	for i, m := range j.Team {
		role := marketplace.TeamRole(i)
		if out[role.String()] = nil; m.Named {
			out[role.String()] = member{idText(m.Person), m.Name, m.Contact, m.Gone}
		}
		pairs = append(pairs, role.Label(), j.TeamLabel(role))
	}
	var notShared []member
	for _, m := range j.NotShared {
		notShared = append(notShared, member{Person: idText(m.Person), Name: m.Name})
		out["not_shared_with"] = notShared
	}
	if err := e.warnNotShared(j); err != nil {
		return err
	}
	return e.answer(out, func(p *paper) { lines(p, pairs...) })
}

// answersCmd shows and notes the questionnaire.
type answersCmd struct {
	arrivalArg
	Buddy      *string `enum:"yes,no" placeholder:"yes|no" help:"Whether they want a buddy."`
	Contact    *string `placeholder:"HOW" help:"How and when they like to be contacted."`
	HelpWith   *string `placeholder:"KIND,…" help:"The types of help they want: ${helps}. You can also use --help KIND,… for this."`
	MatchBy    *string `placeholder:"language,abroad" help:"What they would like to have in common with a volunteer. Enter language (speaks the same language), abroad (has also moved to the UK) or both, separated by a comma."`
	Motives    *string `placeholder:"TEXT" help:"Their reasons for coming to the UK."`
	Worries    *string `placeholder:"TEXT" help:"Anything they are worried about."`
	Companions *string `placeholder:"TEXT" help:"Who is coming with them, now or later."`
}

// helpWanted rewrites "answers … --help KINDS" to --help-with. The parser keeps --help for itself.
func helpWanted(args []string) []string {
	args = slices.Clone(args)
	for i := slices.Index(args, "answers"); i >= 0 && i < len(args); i++ {
		if strings.HasPrefix(args[i], "--help=") || args[i] == "--help" && i+1 < len(args) && !strings.HasPrefix(args[i+1], "-") {
			args[i] = strings.Replace(args[i], "--help", "--help-with", 1)
		}
	}
	return args
}

// Run notes what is given, and shows all answers.
func (c *answersCmd) Run(e *env) error {
	return e.withJourneys([]string{c.Arrival}, func(_ *sqlite.Store, j *marketplace.Journey) ([]marketplace.Command, error) {
		record := marketplace.RecordAnswers{Arrival: j.Arrival, Texts: map[marketplace.Field]string{}}
		for field, text := range map[marketplace.Field]*string{
			marketplace.FieldContactBy: c.Contact, marketplace.FieldHelp: c.HelpWith, marketplace.FieldMotives: c.Motives,
			marketplace.FieldWorries: c.Worries, marketplace.FieldCompanions: c.Companions, marketplace.FieldMatchBy: c.MatchBy,
		} {
			if text != nil {
				record.Texts[field] = *text
			}
		}
		if c.Buddy != nil {
			record.Buddy = enumByName(*c.Buddy, marketplace.WishNo)
		} else if len(record.Texts) == 0 {
			return nil, nil
		}
		return []marketplace.Command{record}, nil
	}, func(j *marketplace.Journey) error {
		if !j.MayTick {
			e.say("You can only see whether they want a buddy. Only leads at %s and the person giving pastoral support can "+
				"see the other answers.", j.Org)
		} else if !j.Confidant {
			e.say("Some answers are private: their worries, their reasons for coming and who is coming with them. "+
				"Only leads at %s and the person giving pastoral support can see these.", j.Org)
		}
		if err := e.warnNotShared(j); err != nil {
			return err
		}
		a := j.Answers
		out := map[string]any{"arrival": idText(j.Arrival), "buddy": a.Buddy.String(), "help": list(a.Help())}
		for name, field := range map[string]marketplace.Field{
			"contact": marketplace.FieldContactBy, "motives": marketplace.FieldMotives, "worries": marketplace.FieldWorries, "companions": marketplace.FieldCompanions,
			"match_by": marketplace.FieldMatchBy,
		} {
			out[name] = a.Texts[field]
		}
		return e.answer(out, func(p *paper) { lines(p, a.Pairs()...) })
	})
}
