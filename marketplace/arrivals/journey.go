package arrivals

import (
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// The words that a [JourneyStep] may use.
var (
	Phases         = []core.Phase{"before", "first week", "first months", "to six months"}
	StepOwners     = []string{"lead", "pastoral", "manager", "hr", "educator", "arrival", "host", "volunteer"}
	StepAnchors    = []string{fromLanding, core.DayStart, core.DayRegistration, fromStayEnd, fromChildren}
	StepConditions = []string{
		"lands from abroad", "route=international", "wants a buddy", "has a buddy", "lodges in a home", "clinical work", "not registered yet",
		"children come", "family comes later", "rents on their own", "drives", "they ask",
	}
)

const (
	fromLanding  = "arrival"
	fromStayEnd  = "stay ends"
	fromChildren = "children arrive"
)

// JourneyDays lists them.
var JourneyDays = []string{core.DayStart, core.DayRegistration, core.DayChildren, core.DayHeard, core.DayAway}

// DayLabel names one of [JourneyDays].
func DayLabel(key string) string {
	return map[string]string{
		core.DayStart: "First working day", core.DayRegistration: "Registration", core.DayChildren: "Children arrive", core.DayHeard: "Date of last contact", core.DayAway: "Away until",
	}[key]
}

// JourneyStep is a step of a template.
type JourneyStep struct {
	Key     string
	Title   string
	Phase   core.Phase
	Who     string   // one of StepOwners
	Groups  []string // staff groups; none is all
	If      string   // one of StepConditions; empty is always
	From    string   // one of StepAnchors, or another step's key
	Days    int      // from then until it is due
	Floor   bool     // every trust keeps it
	Off     bool     // left out of plans
	Private bool     // its ticks are sealed
	Helper  string   // the kind of offer that helps with it
	Why     string

	Optional bool // not on the short list that the system chose: see [ChooseSteps]
}

// Check reports the first thing that is wrong with the step.
func (s JourneyStep) Check() error {
	switch {
	case !core.StepKeyForm.MatchString(s.Key) || slices.Contains(JourneyDays, s.Key):
		return core.Errorf(core.Invalid, "%q cannot be used as a step’s key. Choose another key, using only lower-case letters, "+
			"numbers and underscores (_).", core.Excerpt(s.Key)).On("key")
	case !slices.Contains(Phases, s.Phase):
		return core.Errorf(core.Invalid, "%q is not a valid phase. Use “before”, “first week”, “first months” or “to six months”.", core.Excerpt(string(s.Phase))).On("phase")
	case !slices.Contains(StepOwners, s.Who):
		return core.Errorf(core.Invalid, "Choose who is responsible for the step: %s.", strings.Join(StepOwners, ", ")).On("who")
	case s.If != "" && !slices.Contains(StepConditions, s.If):
		return core.Errorf(core.Invalid, "%q is not a valid condition. Leave it empty, or use one of these: %s.", core.Excerpt(s.If), strings.Join(StepConditions, ", ")).On("if")
	case s.From == s.Key || !slices.Contains(StepAnchors, s.From) && !core.StepKeyForm.MatchString(s.From):
		return core.Errorf(core.Invalid, "Base the due date on another step, or on one of these: %s.", strings.Join(StepAnchors, ", ")).On("from")
	case s.Days < -guests.JourneyLasts || s.Days > guests.JourneyLasts:
		return core.Errorf(core.Invalid, "A step must be due no more than %d days before or after the date it is based on.", guests.JourneyLasts).On("days")
	}
	_, err := command.TidyRequired("step", s.Title, core.MaxLine)
	return err
}

// StepStatus is the state of a step in one person's plan.
type StepStatus string

// The statuses.
const (
	StatusOpen      StepStatus = "open"
	StatusLate      StepStatus = "late"
	StatusDone      StepStatus = "done"
	StatusNotNeeded StepStatus = "not_needed"
)

// PlannedStep is a step of one person's plan.
type PlannedStep struct {
	JourneyStep
	Status  StepStatus
	Due     core.Date // zero while its anchor is unknown
	About   bool      // Due depends on an assumed first working day
	Planned bool      // somebody chose Due
	Waits   string    // without Due, for what: "after registration"
	Known   bool      // Settle ticked it
	On      core.Date // of a person's tick
	By      core.ID
	ByName  string
	Changed string    // what is different since it was passed on: "lands on 3 March 2027, not 1 March 2027"
	Turn    core.ID   // who is responsible; zero is any lead
	Chased  core.Date // the day from which reminders count; zero where there are none

	Untracked bool // optional and not taken up for this person, so it is not counted and has no reminders

	BeforeSettle bool // it was due before [Journey.Inherited], so no rate counts it
	NotRecorded  bool // and it is open, but nobody has said that it is still to do, so it has no reminders
	Confirmed    bool // or a lead has said that it was done then, on a day that is not known
}

// Answered reports whether the step is done or not needed.
func (s *PlannedStep) Answered() bool { return s.Status == StatusDone || s.Status == StatusNotNeeded }

// Pressing reports whether the step has reminders, and is late or has changed since it was done.
func (s *PlannedStep) Pressing() bool {
	return !s.Chased.IsZero() && (s.Status == StatusLate || s.Changed != "")
}

// Note describes the step's status: "11 days late", "Due 9 December 2026".
func (s *PlannedStep) Note(today core.Date) string {
	note, about := "Done", ""
	if s.About {
		about = "about "
	}
	switch {
	case s.Status == StatusNotNeeded:
		note = "Not needed"
	case s.Confirmed:
		return "Done before Settle"
	case s.Status == StatusDone:
	case s.Untracked:
		return "Optional"
	case s.NotRecorded:
		return "Not recorded (before Settle)"
	case s.Changed != "":
		return "Send an update: " + s.Changed
	case s.Due.IsZero():
		return plural.Capital(s.Waits)
	case s.Due < today && s.Chased.IsZero():
		return "Was due " + about + s.Due.Long()
	case s.Status == StatusLate:
		return plural.Capital(about + plural.Of(int(today-max(s.Due, s.Chased)), "day") + " late")
	case s.Due < today: // the arrival was entered today
		return "Due now"
	case s.Planned:
		return "Planned for " + s.Due.Long()
	case s.Chased == today && s.Due > today: // the first call, once they have moved in
		return "Due now"
	default:
		return "Due " + about + s.Due.Long()
	}
	if s.Known {
		return note
	}
	return strings.TrimSuffix(note+", "+s.On.Long()+", "+s.ByName, ", ")
}

// TeamLabel is [core.TeamMember.Label], but agrees with a step that was marked as done without giving a name.
func (j *Journey) TeamLabel(role core.TeamRole) string {
	for key, named := range stepRoles {
		if tick, _ := j.ticked(key, ""); named == role && !j.Team[role].Named && tick.State == ProvisionDone {
			return "Marked as named, but no name is recorded"
		}
	}
	return j.Team[role].Label()
}

// HelpKinds is the help that a newcomer can ask for.
var HelpKinds = []string{
	"pickup", "sim", "bank", "ni", "gp", "transport", "tour", "dialect", "school", "family", "worship", "mentor", "coach",
	"shopping", "keys", "kit", "exam", "housing",
}

// Journey is one person's plan on a day. See [JourneyOf].
type Journey struct {
	Arrival    core.ID
	Org        string
	Lands      core.Instant
	Today      core.Date
	Steps      []PlannedStep // by phase, then by due day
	Team       [core.TeamRoles]core.TeamMember
	Answers    guests.Answers
	Days       map[string]core.Date // by JourneyDays
	Home       core.NextHome
	StayEnds   core.Date // zero without a bed
	Contact    Contact
	Providers  Providers
	Tries      Tries            // to phone them
	Messages   []ArrivalMessage // that they sent by email, as far as the reader can open them
	Short      bool             // see [Template.IsShort]
	Begun      bool             // somebody has written something of it
	Stopped    bool             // the arrival is closed, or long ago
	MayTick    bool             // the reader is a lead of theirs, a coordinator or the pastoral person
	Leads      bool             // and not the pastoral person alone
	StayUpdate string           // what the guest has yet to hear about her dates, rent or payer
	NewBill    bool             // her share, or its first night, is not what her last pack said
	PassOn     bool             // the reader can open what the present leads cannot: see PassOnJourney
	// Confidant means that the reader is a lead at their trust or the pastoral person, and so may see personal answers.
	Confidant bool
	// NotShared is who appointed themselves and cannot read earlier confidences: see [ShareConfidences].
	NotShared []core.TeamMember

	// MustMoveOn means that their stay is about to end, or has ended, with no next home recorded.
	MustMoveOn  bool
	Stage       RegistrationStage
	Left        core.Date // see [core.Arrival.LeftOn]
	LeftBecause LeavingReason
	LeftWhy     string
	OwnHome     bool // see [core.Arrival.HasOwnHome]
	InUK        bool // see [core.Arrival.InUK]
	MovedIn     bool // their arrival is recorded, so they are no longer travelling

	Help      []WantedHelp // as far as the reader can open their wishes, even if the journey has stopped
	Colleague bool         // see [RecordColleague]

	Inherited   core.Date // see [InheritedOn]
	unconfirmed bool      // no lead has said what was done before then

	Closed      bool      // their record is
	Erased      bool      // their details are
	Followed    bool      // their stay did not end before [JourneyInput.Upgraded]
	HostedUntil core.Date // the end of their last stay that was confirmed in Settle or arranged outside it; zero unless Followed
	Heard       core.Date // the last call with them, or email from them, since they landed; zero if there is none
	Called      core.Date // the same, for calls alone

	AnswersFrom  core.Instant // earlier answers about a stay are from before the landing, or before a call was undone
	LeftToOthers bool         // the reader has hosted them, and another lead can phone them
	MayCover     bool         // the reader is a lead at their trust, who neither hosts them nor is kept from them

	plan       GuestPlan
	callsAgain bool       // see [planner.isForEarlierLanding]
	packEdited bool       // see [planner.editsSince]
	renamed    core.Clock // see [planner.noteName]
	told       core.Told
	guests.BedNeed
	asked     []core.Range // nights for which a host has yet to answer
	reachable [core.TeamRoles]core.ID
	beds      []JourneyBed
	pairings  []JourneyPairing
}

// Step finds a step of the plan. It is nil where the step does not apply.
func (j *Journey) Step(key string) *PlannedStep {
	for i := range j.Steps {
		if j.Steps[i].Key == key {
			return &j.Steps[i]
		}
	}
	return nil
}

// Plan returns the guest's beds and help.
func (j *Journey) Plan() *GuestPlan { return &j.plan }

// Beds returns the bookings that provide or provided a bed, in the order of their nights. The caller must not change them.
func (j *Journey) Beds() []JourneyBed { return j.beds }

// Pairings returns the help that is requested, agreed or finished. The caller must not change it.
func (j *Journey) Pairings() []JourneyPairing { return j.pairings }

// CountsOn reports whether a booking or pairing is part of the plan and still holds.
func (j *Journey) CountsOn(id core.ID) bool {
	return slices.ContainsFunc(j.beds, func(b JourneyBed) bool { return b.Booking == id }) ||
		slices.ContainsFunc(j.pairings, func(h JourneyPairing) bool { return h.Pairing == id })
}

// Progress is the steps of a phase, counted.
type Progress struct {
	All, Done, NotNeeded, Late int
	NotRecorded                int // from before Settle; All leaves these out
}

// Progress counts the steps of a phase.
func (j *Journey) Progress(phase core.Phase) (p Progress) {
	for i := range j.Steps {
		switch s := &j.Steps[i]; {
		case s.Phase != phase || s.Untracked:
			continue
		case s.NotRecorded:
			p.NotRecorded++
			continue
		case s.Status == StatusDone:
			p.Done++
		case s.Status == StatusNotNeeded:
			p.NotNeeded++
		case s.Status == StatusLate:
			p.Late++
		}
		p.All++
	}
	return p
}

// Pressing returns the phase of the open step that is due first.
func (j *Journey) Pressing() core.Phase {
	phase, first := Phases[0], core.MaxDate
	for i := range j.Steps {
		if s := &j.Steps[i]; !s.Answered() && !s.Untracked && (!s.Chased.IsZero() || s.Due >= j.Today) && s.Due < first {
			phase, first = s.Phase, s.Due
		}
	}
	return phase
}
