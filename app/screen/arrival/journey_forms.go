package arrival

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
)

// begin opens the form that the route's choice "do" names, once.
func (s *screen) begin() {
	do := s.route.Get("do")
	if do == "" {
		return
	}
	s.route = s.route.Set("do", "")
	s.desk.Replace(s.route)
	s.openForm(do)
}

func (s *screen) openForm(do string) {
	if s.mayArrange() {
		s.openTravelForm(do)
	}
	if s.journey.MayTick {
		s.openJourneyForm(do)
	}
}

func (s *screen) openTravelForm(do string) {
	switch do {
	case "pickup":
		s.askPickup()
	case "driver-phone":
		s.askPickupPhone()
	case "driver":
		s.openDriver()
	case "buddy":
		s.openBuddy()
	case "stay":
		s.changePresentStay()
	case "date", "time", "workplace", "start", "taxi-phone", "email":
		s.editAt(do)
	case core.ReasonArrivalCancelled.String():
		s.closeArrival()
	case core.ReasonArrivalDelayed.String():
		s.askToClose(core.ReasonArrivalDelayed)
	}
}

func (s *screen) openJourneyForm(do string) {
	switch do {
	case "answers":
		s.askQuestions()
	case "home":
		s.askHome()
	}
	for i := range s.journey.Team {
		if role := core.TeamRole(i); role.String() == do {
			s.askTeam(role)
		}
	}
}

// choices is the values of an enumeration up to last, each under its number.
func choices[T interface {
	~uint8
	Label() string
}](last T) (all []xwidget.Option) {
	for v := range last + 1 {
		all = append(all, xwidget.Option{Value: strconv.Itoa(int(v)), Label: v.Label()})
	}
	return all
}

func radios(options []xwidget.Option, selected int) *xwidget.RadioGroup {
	g := xwidget.NewRadioGroup(options, nil)
	g.Selected = selected
	return g
}

// dateField asks for a day that may be left out. read sets the field's error.
func (s *screen) dateField(label, hint string, day core.Date) (field *xwidget.Field, read func() core.Date) {
	input := xwidget.NewDateField(nil)
	input.Now = s.desk.Now
	input.SetValue(ui.DayOf(day))
	field = xwidget.NewField(label, hint, input)
	return field, func() core.Date {
		day, err := input.Value()
		field.Check(err)
		return ui.DateOf(day)
	}
}

func textOf(text string) *xwidget.TextField {
	f := xwidget.NewTextField("")
	f.SetText(text)
	return f
}

// peer is somebody of the same trust who lands within a fortnight of this arrival.
type peer struct {
	name    string
	journey arrivals.Journey
}

// askStep says more of a step than "done today", also for peers who have it open.
func (s *screen) askStep(step arrivals.PlannedStep) {
	j := s.journey
	ui.LoadOrFail(s.desk, &s.asking, func(ctx context.Context) (peers []peer, err error) {
		rows, err := s.data.Arrivals(ctx, guests.ArrivalFilter{Org: j.Org, From: j.Lands.Date() - 14, To: j.Lands.Date() + 15})
		for _, r := range rows {
			other, err := s.data.Journey(ctx, r.Arrival)
			if err != nil {
				return nil, err
			}
			if theirs := other.Step(step.Key); r.Arrival != j.Arrival && other.MayTick && theirs != nil && !theirs.Answered() {
				peers = append(peers, peer{r.Name, other})
			}
		}
		return peers, err
	}, func(peers []peer) {
		s.stepForm(&j, step, peers).Show(s.desk)
	})
}

func (s *screen) stepForm(j *arrivals.Journey, step arrivals.PlannedStep, peers []peer) ui.ActForm {
	state := radios([]xwidget.Option{ // in the order of StepState
		{Value: "open", Label: "To do"}, {Value: "done", Label: "Done"}, {Value: "not_needed", Label: "Not needed"}, {Value: "planned", Label: "Planned for another day"},
	}, int(core.StepDone))
	if step.Answered() {
		state.Selected = int(core.StepOpen)
	}
	on, day := s.dateField("Date", "Leave this blank to use today’s date", 0)
	fields := []*xwidget.Field{xwidget.NewField("Status", "", state), on}
	var options []xwidget.Option
	for _, p := range peers {
		options = append(options, xwidget.Option{Value: p.journey.Arrival.String(), Label: p.name})
	}
	also := xwidget.NewCheckGroup(options, true, nil)
	if len(peers) > 0 {
		fields = append(fields, xwidget.NewField("Make the same change for these people", "", also))
	}
	return ui.ActForm{Title: step.Title, Body: step.Why, Verb: "Save", Toast: "Saved.", Fields: fields, Command: func() command.Command {
		to, on := core.StepState(state.Selected), day()
		all := command.Batch{Commands: []command.Command{j.Tick(step.Key, to, on)}}
		for _, p := range peers {
			if slices.Contains(also.Values(), p.journey.Arrival.String()) {
				all.Commands = append(all.Commands, p.journey.Tick(step.Key, to, on))
			}
		}
		return all
	}}
}

var roleHints = [...]string{
	"The recruitment lead is the new colleague’s main contact. They are responsible for most of the steps before arrival.",
	"If possible, choose someone other than the recruitment lead. " +
		"If they use Settle, they will see the new colleague’s name, contact details, answers and private steps. " +
		"They can also mark steps as done.",
	"Enter the name of their line manager. You will need to mark steps as done on the manager’s behalf.",
	"For a doctor, enter the name of their educational or clinical supervisor.",
}

func sharesWord(a, b string) bool {
	return slices.ContainsFunc(strings.Fields(a), func(word string) bool { return slices.Contains(strings.Fields(b), word) })
}

// askTeam names somebody for a role.
func (s *screen) askTeam(role core.TeamRole) {
	was := s.journey.Team[role]
	if was.Gone {
		was = core.TeamMember{}
	}
	org, arrival := s.journey.Org, s.journey.Arrival
	read := func(ctx context.Context) ([]xwidget.Option, error) {
		return forms.ReadTeamOptions(ctx, s.data, s.desk.Reference(), role, org, arrival)
	}
	ui.LoadOrFail(s.desk, &s.asking, read, func(colleagues []xwidget.Option) {
		outside, contact := textOf(was.Name), textOf(was.Contact)
		options := append([]xwidget.Option{{Label: "None"}}, colleagues...)
		who := xwidget.NewSelect("Select a colleague", options, func(xwidget.Option) {
			outside.SetText("")
			contact.SetText("")
		})
		if !was.Person.IsZero() {
			who.SetValue(was.Person.String())
			outside.SetText("")
		}
		outside.OnChanged = func(name string) { // a new person must not inherit the number, but a corrected name keeps it
			isCorrected := was.Person.IsZero() && sharesWord(name, was.Name)
			if !isCorrected && contact.Text() == was.Contact {
				contact.SetText("")
			}
		}
		var fields []*xwidget.Field
		switch role {
		case core.TeamLead:
			fields = append(fields, xwidget.NewField("Colleague who uses Settle", "", who))
		case core.TeamPastoral:
			fields = append(fields, xwidget.NewField("Colleague who uses Settle", "", who), xwidget.NewField("Or enter the name of someone who does not use Settle", "The lead will need "+
				"to mark steps as done on this person’s behalf", outside))
		default:
			fields = append(fields, xwidget.NewField("Name", "", outside))
		}
		ui.ActForm{
			Title: role.Label() + " for " + name(s.detail), Body: roleHints[role], Verb: "Save", Toast: "Saved.",
			Fields: append(fields, xwidget.NewField("Phone or email", "These contact details will appear in the arrival pack", contact)),
			Command: func() command.Command {
				c := arrivals.NameTeam{Arrival: s.journey.Arrival, Role: role, Name: outside.Text(), Contact: members.BareEmail(contact.Text())}
				if c.Name == "" {
					c.Person, _ = core.ParseID(who.Value()) // zero for nobody
				}
				return c
			},
		}.Show(s.desk)
	})
}

// askDays sets the days that steps count from.
func (s *screen) askDays() {
	j := s.journey
	form := ui.ActForm{Title: "Key dates", Body: "The first 3 dates are used to work out when steps are due. " +
		"All dates except the first working day are encrypted.", Verb: "Save", Toast: "Saved."}
	var reads []func() core.Date
	for _, key := range arrivals.JourneyDays {
		field, read := s.dateField(arrivals.DayLabel(key), "", j.Days[key])
		form.Fields, reads = append(form.Fields, field), append(reads, read)
	}
	form.Command = func() command.Command {
		var all command.Batch
		for i, key := range arrivals.JourneyDays {
			switch day := reads[i](); day {
			case j.Days[key]:
			case 0:
				all.Commands = append(all.Commands, j.Tick(key, core.StepOpen, 0))
			default:
				if key == core.DayStart {
					all.Commands = append(all.Commands, arrivals.SetFirstWorkingDay{Arrival: j.Arrival, FirstDay: day})
					continue
				}
				all.Commands = append(all.Commands, j.Tick(key, core.StepPlanned, day))
			}
		}
		return all
	}
	form.Show(s.desk)
}

// askHome notes the next home and its guarantor.
func (s *screen) askHome() {
	ui.LoadOrFail(s.desk, &s.asking, s.data.Organisations, func(orgs []members.OrgRow) {
		h, options := s.journey.Home, []xwidget.Option{{Label: "A private individual or company"}}
		for _, o := range orgs {
			options = append(options, xwidget.Option{Value: o.Code, Label: o.NameText})
		}
		state, guarantor := xwidget.NewSelect("", choices(core.HomeNotNeeded), nil), xwidget.NewSelect("", choices(core.GuarantorNotNeeded), nil)
		state.Selected, guarantor.Selected = int(h.State), int(h.Guarantor)
		org := xwidget.NewSelect(options[0].Label, options, nil)
		org.SetValue(h.Org)
		from, day := s.dateField("Moving date", "", h.From)
		ui.ActForm{
			Title: "Next home for " + name(s.detail), Verb: "Save", Toast: "Saved.",
			Body: "People who are new to the UK often need a guarantor to rent a home. " +
				"If they have another stay booked in Settle, that stay counts as their next home.",
			Fields: []*xwidget.Field{xwidget.NewField("Status", "", state), from, xwidget.NewField("Guarantor", "", guarantor), xwidget.NewField("Who is the guarantor?", "", org)},
			Command: func() command.Command {
				return arrivals.PlanNextHome{Arrival: s.journey.Arrival, Home: core.NextHome{
					State: core.HomeState(state.Selected), From: day(), Guarantor: core.Guarantor(guarantor.Selected), Org: org.Value(),
				}}
			},
		}.Show(s.desk)
	})
}

func (s *screen) askStage() {
	stage := xwidget.NewSelect("", choices(arrivals.StageRegistered), nil)
	stage.Selected = int(s.journey.Stage)
	ui.ActForm{
		Title: "Registration for " + name(s.detail), Verb: "Save", Toast: "Saved.",
		Body:    "Only the trust’s leads and the person giving pastoral support can see this.",
		Fields:  []*xwidget.Field{xwidget.NewField("Stage", "", stage)},
		Command: func() command.Command { return s.journey.SetStage(arrivals.RegistrationStage(stage.Selected)) },
	}.Show(s.desk)
}
