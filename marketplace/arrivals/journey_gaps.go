package arrivals

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// After how many days others hear of something.
const (
	leadHears        = 3  // of a late step; at once within nearLanding days of the landing
	coordinatorHears = 10 // of a late step, as a count
	nearLanding      = 7
	buddyAsked       = 7  // whether they were in touch
	silentDays       = 10 // the pastoral person, that nobody was
)

// Want names something that a newcomer lacks.
type Want string

// The wants. WantTidying and WantSteps are things to see to, with nothing missing.
const (
	WantBed      Want = "bed"
	WantPickup   Want = "pickup"
	WantLead     Want = "lead"
	WantPastoral Want = "pastoral"
	WantBuddy    Want = "buddy"
	WantNextHome Want = "next_home"
	WantContact  Want = "contact"
	WantTidying  Want = "tidying" // a bed to confirm, a bed or a driver too many
	WantSteps    Want = "steps"   // late ones
	WantHelp     Want = "help"    // from any volunteer but a driver or buddy
)

var (
	wantOrder = []Want{WantBed, wantHost, WantTidying, WantPickup, WantContact, WantLead, WantPastoral, WantBuddy, wantVolunteer, WantNextHome, WantSteps, WantHelp}
	wantWords = map[Want]string{WantTidying: "to put right", WantPastoral: "pastoral support", WantNextHome: "next home", WantSteps: "late steps"}
	wantNeeds = map[Want]string{
		WantBed: "a bed", WantPickup: "a pickup", WantContact: "someone to get in touch", WantLead: "a lead",
		WantPastoral: "pastoral support", WantBuddy: "a buddy", WantNextHome: "their next home", WantHelp: "other help",
	}
	wantHas = map[Want]string{WantTidying: "plans to check", WantSteps: "late steps"}
)

// Lack is one want, with its words and the act that helps.
type Lack struct {
	Want  Want
	Label string       // "no bed"
	Way   command.Way  // without a command where somebody else has to answer
	Gap   *command.Gap // of bed or pickup; its ways come instead of Way
	By    core.Date    // the day on which it is needed

	Reported bool // by the newcomer: see [Journey.Reported]

	requested bool // a host or volunteer is being asked
}

// These are only used in [GapList.TallyWords].
const wantHost, wantVolunteer Want = "host", "volunteer"

// countedAs sorts a lack as the grid's columns do.
func (l Lack) countedAs() Want {
	switch {
	case l.requested && l.Want == WantBed:
		return wantHost
	case l.requested:
		return wantVolunteer
	case l.Want == WantBed && l.Gap != nil && ProvidedFor(*l.Gap).State == ProvisionToCheck:
		return WantTidying
	}
	return l.Want
}

// Title returns the label as a heading.
func (l Lack) Title() string { return plural.Capital(l.Label) }

// GapFilter chooses whose gaps are listed.
type GapFilter struct {
	// Within is how many days ahead landings count. Zero is BedAhead, and later landings where a step is late or, up to
	// PlannedAhead, a bed is waiting to be confirmed. A broken plan always counts.
	Within int
	Org    string
}

// GapRow is what one newcomer lacks.
type GapRow struct {
	Arrival core.ID
	Name    string
	Org     string
	Lands   core.Instant
	Lacks   []Lack
	Late    []string    // keys of steps
	Act     command.Way // the one that helps most
	InUK    bool        // see [core.Arrival.InUK]

	Colleague bool // so Lands is when they were added
}

// Missing returns the row's wants for which something is missing, each once.
func (r *GapRow) Missing() (all []Want) {
	for _, l := range r.Lacks {
		if l.Want != WantTidying && l.Want != WantSteps && !slices.Contains(all, l.Want) {
			all = append(all, l.Want)
		}
	}
	return all
}

// Summary returns the row's lacks in a line.
func (r *GapRow) Summary() string {
	labels := make([]string, len(r.Lacks))
	for i, l := range r.Lacks {
		labels[i] = l.Label
	}
	return plural.Capital(strings.Join(labels, " · "))
}

// When says how near the landing is: "Tomorrow", "In 3 days", "Landed".
func (r *GapRow) When(now core.Instant) string {
	switch days := int(r.Lands.Date() - now.Date()); {
	case r.Colleague:
		return "Colleague"
	case core.LandedBy(r.Lands) < now && r.InUK:
		return "In the UK"
	case core.LandedBy(r.Lands) < now:
		return "Landed"
	case days < 2:
		return []string{"Today", "Tomorrow"}[days]
	default:
		return "In " + plural.Of(days, "day")
	}
}

// SortGaps puts the most pressing first: what is needed soonest, then a bed before the rest. Late steps alone come last.
func SortGaps(rows []GapRow) {
	compare := func(x, y Lack) int {
		return cmp.Or(cmp.Compare(x.By, y.By), slices.Index(wantOrder, x.Want)-slices.Index(wantOrder, y.Want))
	}
	slices.SortStableFunc(rows, func(x, y GapRow) int {
		return cmp.Or(compare(slices.MinFunc(x.Lacks, compare), slices.MinFunc(y.Lacks, compare)), cmp.Compare(x.Lands, y.Lands))
	})
}

// GapList is what the newcomers of the reader lack.
type GapList struct {
	Rows []GapRow
	Next []GapRow // the first few of the others who are still to land; all others for a reader who is no lead
}

// Headline says how many people lack something.
func (g *GapList) Headline() string {
	switch len(g.Rows) {
	case 0:
		return "Nothing is missing"
	case 1:
		return "1 arrival needs something"
	}
	return plural.Of(len(g.Rows), "arrival") + " need something"
}

// Tally counts the people by want: "Bed 3 · pickup 2". Scripts read it, so it cannot be reworded.
func (g *GapList) Tally() string {
	return g.tally(func(l Lack) Want { return l.Want }, func(want Want, n int) string {
		return fmt.Sprintf("%s %d", cmp.Or(wantWords[want], string(want)), n)
	})
}

// TallyWords is [GapList.Tally] as people read it: "3 need a bed · 1 needs a pickup".
func (g *GapList) TallyWords() string {
	return g.tally(Lack.countedAs, func(want Want, n int) string {
		if want == wantHost || want == wantVolunteer {
			return plural.Count(n, "is", "are") + " waiting for a " + string(want)
		}
		if words, ok := wantHas[want]; ok {
			return plural.Count(n, "has", "have") + " " + words
		}
		return plural.Count(n, "needs", "need") + " " + wantNeeds[want]
	})
}

func (g *GapList) tally(as func(Lack) Want, words func(Want, int) string) string {
	var all []string
	for _, want := range wantOrder {
		n := 0
		for i := range g.Rows {
			if slices.ContainsFunc(g.Rows[i].Lacks, func(l Lack) bool { return as(l) == want }) {
				n++
			}
		}
		if n > 0 {
			all = append(all, words(want, n))
		}
	}
	return plural.Capital(strings.Join(all, " · "))
}

// Lacks returns all that the newcomer lacks now. gaps is [GapsOf] the arrival; within is that of [GapFilter].
func (j *Journey) Lacks(gaps []command.Gap, now core.Instant, within int) GapRow {
	row := GapRow{Arrival: j.Arrival, Org: j.Org, Lands: j.Lands, InUK: j.InUK, Colleague: j.Colleague, Lacks: j.reportedLacks(now)}
	horizon, landing := j.Today+core.Date(cmp.Or(within, guests.BedAhead)), j.Lands.Date()
	near := landing <= horizon || within == 0 && (len(j.Late(leadHears)) > 0 || landing <= j.Today+PlannedAhead && j.hasBedToConfirm())
	if near {
		horizon = max(horizon, landing)
	}
	for _, g := range gaps {
		if !g.Holds.Has(now) || now >= g.Shows.Until {
			continue
		}
		by := max(cmp.Or(g.Nights.From, landing), j.Today)
		if by > horizon && g.Cause == command.CauseNone && wantOf(g) != WantTidying {
			continue
		}
		g, open := g.Unrequested(j.asked, j.Today)
		l := Lack{Want: wantOf(g), Label: core.LowerFirst(g.Words()), Gap: &g, By: by}
		if !open {
			l.Label, l.Gap, l.requested = l.Label+", waiting for host", nil, true
		}
		repeats := l.Want == WantTidying && slices.ContainsFunc(row.Lacks, func(other Lack) bool { return other.Label == l.Label })
		if !repeats {
			row.Lacks = append(slices.Grow(row.Lacks, max(0, len(gaps)-len(row.Lacks))), l)
		}
	}
	if near && !j.Stopped && slices.ContainsFunc(j.beds, func(b JourneyBed) bool { return !b.Stopped }) && j.told.Bed.IsZero() {
		row.Lacks = append(row.Lacks, Lack{Want: WantTidying, Label: "bed to confirm", Way: j.WayTo("bed_confirmed"), By: max(landing, j.Today)})
	}
	if b := j.awaitsAddress(); near && !j.Stopped && b != nil {
		row.Lacks = append(row.Lacks, Lack{Want: WantTidying, Label: "room has no address", Way: rooms.AddressWay(b.Room), By: max(landing, j.Today)})
	}
	slices.SortStableFunc(row.Lacks, func(x, y Lack) int { return slices.Index(wantOrder, x.Want) - slices.Index(wantOrder, y.Want) })
	if j.Stopped && !j.MustMoveOn {
		return row
	}
	if near {
		if h := j.paired("pickup", core.PairingAsked); h != nil && j.chases("pickup_arranged") {
			row.Lacks = append(row.Lacks, Lack{Want: WantPickup, Label: "pickup " + h.waiting(now), By: landing, requested: true})
		}
		row.Lacks = slices.Concat(row.Lacks, j.peopleLacks(now), j.helpLacks(WantBuddy, now), j.StayLacks(), j.helpLacks(WantHelp, now))
	}
	if len(row.Lacks) > 0 || near && len(j.Late(leadHears)) > 0 {
		j.addSteps(&row)
	}
	return row
}

func wantOf(g command.Gap) Want {
	switch g.Kind {
	case core.GapBed:
		return WantBed
	case core.GapPickup:
		return WantPickup
	}
	return WantTidying
}

// addSteps gives a row the same late steps as the journey shows, and the steps whose details have changed.
func (j *Journey) addSteps(row *GapRow) {
	for i := range j.Steps {
		if j.Steps[i].Status == StatusLate {
			row.Late = append(row.Late, j.Steps[i].Key)
		}
	}
	if changed := slices.DeleteFunc(j.Late(leadHears), func(s *PlannedStep) bool { return s.Changed == "" }); len(changed) > 0 {
		row.Lacks = append(row.Lacks, Lack{Want: WantTidying, Label: plural.Of(len(changed), "update") + " to send", By: core.MaxDate})
	}
	if len(row.Late) > 0 {
		row.Lacks = append(row.Lacks, Lack{Want: WantSteps, Label: plural.Of(len(row.Late), "step") + " late", By: core.MaxDate})
	}
}

// stepWants maps steps to the want that covers them.
var stepWants = map[string]Want{
	"bed_booked": WantBed, "bed_confirmed": WantBed, "pickup_arranged": WantPickup, "named_lead": WantLead, "named_pastoral": WantPastoral,
	"buddy_named": WantBuddy, "next_home": WantNextHome, "guarantor": WantNextHome,
}

func (h *JourneyPairing) waiting(now core.Instant) string {
	if h.Deadline-now > core.MaxCallHours*command.CallHour { // asked in turn, where a late answer counts
		return "requested"
	}
	return "requested, " + plural.Of(int((h.Deadline-now)/3600), "hour") + " left"
}

// chases reports whether a step is open, has reminders and is not postponed.
func (j *Journey) chases(key string) bool {
	s := j.Step(key)
	return s != nil && !s.Chased.IsZero() && (!s.Planned || s.Due <= j.Today)
}

func (j *Journey) peopleNeededBy(now core.Instant) core.Date {
	if core.LandedBy(j.Lands) < now { // after those who are about to land
		return j.Today + nearLanding
	}
	return j.Lands.Date()
}

func (j *Journey) peopleLacks(now core.Instant) (all []Lack) {
	for _, x := range [][2]string{{"named_lead", "no lead"}, {"named_pastoral", "no pastoral support"}} {
		if left := j.Begun && !j.Colleague && j.Team[stepRoles[x[0]]].Gone; !left && !j.chases(x[0]) {
			continue
		}
		all = append(all, Lack{Want: stepWants[x[0]], Label: x[1], Way: j.WayTo(x[0]), By: j.peopleNeededBy(now)})
	}
	return all
}

func (j *Journey) helpLacks(want Want, now core.Instant) (all []Lack) {
	for _, h := range j.AwaitedHelp() {
		if (h.Kind == core.OfferBuddy) == (want == WantBuddy) {
			all = append(all, j.helpLack(h, want, now))
		}
	}
	return all
}

func (j *Journey) helpLack(h WantedHelp, want Want, now core.Instant) Lack {
	l, who := Lack{Want: want, By: max(j.peopleNeededBy(now), h.Due)}, "volunteer ("+h.Label()+")"
	if h.Kind == core.OfferBuddy || h.Kind == core.OfferMentor || h.Kind == core.OfferCoach {
		who = core.LowerFirst(h.Label())
	}
	switch h.State {
	case HelpRequested:
		i := slices.IndexFunc(j.pairings, func(x JourneyPairing) bool { return x.Pairing == h.Pairing })
		l.Label, l.requested = who+" "+j.pairings[i].waiting(now), true
	case HelpSilent:
		l.Label, l.Way = "no contact with "+who, command.Way{Label: "Record contact", Do: volunteers.LogContact{Pairing: h.Pairing}, Open: true}
	default:
		l.Label, l.Way = "no "+who, command.Way{Label: "Ask a volunteer", Do: volunteers.AskVolunteer{Arrival: j.Arrival, Wanted: h.Kind}, Open: true}
	}
	if !j.Leads {
		l.Way = command.Way{}
	}
	return l
}

// StayLacks returns what somebody lacks who has landed: a next home, and contact.
func (j *Journey) StayLacks() (all []Lack) {
	due := j.MustMoveOn || j.chases("next_home") && j.Step("next_home").Due <= j.Today
	home := Lack{Want: WantNextHome, Way: j.WayTo("next_home"), By: max(j.StayEnds, j.Today)}
	switch ends := "after " + j.StayEnds.DayAndMonth(); {
	case due && j.Home.State == core.HomeFound:
		between := core.Range{From: max(j.StayEnds, j.Today), To: j.Home.From}
		home.Label = "no bed for " + plural.Of(between.Nights(), "night") + " before moving to their next home"
		if j.Leads {
			home.Way = bookings.FindRoomWay("Find a room", []core.ID{j.Arrival}, between)
		}
	case due && j.Home.State == core.HomeLooking:
		home.Label = "still looking for a home " + ends
	case due:
		home.Label = "no home arranged " + ends
	case j.chases("guarantor") && j.Home.Guarantor == core.GuarantorRefused:
		home.Label = "guarantor refused"
	}
	if home.Label != "" {
		all = append(all, home)
	}
	if s := j.Step("buddy_contact"); j.Contact.Silent(j.Today) && !j.Stopped && !j.Colleague && (s == nil || !s.Answered()) {
		all = append(all, Lack{
			Want: WantContact, Label: "no contact for " + plural.Of(int(j.Today-j.Contact.Since), "day"), By: j.Today + nearLanding,
			Way: command.Way{Label: "Record contact", Do: j.Tick(core.DayHeard, core.StepDone, 0)},
		})
	}
	return all
}

// Late returns the steps whose reminders began at least some days ago. Near the landing a lead hears on the first late day.
func (j *Journey) Late(days core.Date) (all []*PlannedStep) {
	apart := j.Lands.Date() - j.Today
	atOnce := days == leadHears && max(apart, -apart) <= nearLanding
	for i := range j.Steps {
		if s := &j.Steps[i]; !s.Chased.IsZero() && (s.Chased+days <= j.Today || atOnce && s.Chased < j.Today) {
			all = append(all, s)
		}
	}
	return all
}

// DueFor returns the steps that are a person's turn by today. Bed and pickup have tasks of their own.
func (j *Journey) DueFor(person core.ID, standsIn bool) []*PlannedStep {
	return slices.DeleteFunc(j.Late(0), func(s *PlannedStep) bool {
		return stepGaps[s.Key] != 0 || s.Turn != person && (!s.Turn.IsZero() || !standsIn) || s.Key == "buddy_named" && j.paired("buddy", core.PairingAsked) != nil
	})
}

// Overdue counts for a coordinator the steps that are long late, and those of the floor that somebody called not needed.
func (j *Journey) Overdue() (late, notNeeded int) {
	for i := range j.Steps {
		switch s := &j.Steps[i]; {
		case s.Private:
		case s.Status == StatusLate && s.Chased+coordinatorHears <= j.Today:
			late++
		case s.Status == StatusNotNeeded && s.Floor && !s.Known:
			notNeeded++
		}
	}
	return late, notNeeded
}

// SeeJourney leads to an arrival's steps, one of which the person has yet to choose.
func SeeJourney(arrival core.ID) command.Way {
	return command.Way{Label: "View arrival", Do: TickStep{Arrival: arrival}, Open: true}
}

// WayTo returns the act that gets a step done. It has no command where that is not the reader's to do.
func (j *Journey) WayTo(key string) command.Way {
	role, named := stepRoles[key]
	switch want := stepWants[key]; {
	case !j.MayTick:
		return command.Way{}
	case key == core.StepPack && j.Leads:
		return command.Way{Label: "Create pack", Do: j.Tick(key, core.StepDone, 0), Open: true}
	case key == "questionnaire":
		return command.Way{Label: "Record answers", Do: RecordAnswers{Arrival: j.Arrival}, Open: true}
	case want == WantNextHome:
		return command.Way{Label: "Plan next home", Do: PlanNextHome{Arrival: j.Arrival}, Open: true}
	case want != "" && !j.Leads:
		return command.Way{}
	case named:
		return command.Way{Label: "Choose someone", Do: NameTeam{Arrival: j.Arrival, Role: role}, Open: true}
	case want == WantBed && j.awaitsAddress() != nil:
		return rooms.AddressWay(j.awaitsAddress().Room)
	case want == WantBed && len(j.beds) > 0:
		return command.Way{Label: "Confirm booking", Do: bookings.ConfirmBooking{Booking: j.beds[0].Booking}}
	case want == WantBed:
		return bookings.FindRoomWay("Find a room", []core.ID{j.Arrival}, (&command.Gap{Nights: j.Wanted}).Ahead(j.Today))
	case want == WantBuddy:
		return command.Way{Label: "Ask a volunteer", Do: volunteers.AskVolunteer{Arrival: j.Arrival, Wanted: core.OfferBuddy}, Open: true}
	case want == WantPickup && j.Today <= j.Lands.Date():
		return command.Way{Label: "Ask a volunteer", Do: volunteers.AskVolunteer{Arrival: j.Arrival, Wanted: core.OfferPickup}, Open: true}
	}
	return command.Way{Label: "Mark as done", Do: j.Tick(key, core.StepDone, 0)}
}

// The tasks of journeys.
const (
	TaskJourneySteps core.TaskKind = "journey_steps" // lead or pastoral person: steps are due; names no arrival if it covers several
	TaskNoContact    core.TaskKind = "no_contact"    // the pastoral person: nobody has heard from a newcomer
	TaskKeepInTouch  core.TaskKind = "keep_in_touch" // a buddy: were you in touch, and do you go on
	TaskSeeGaps      core.TaskKind = "see_gaps"      // a count of newcomers who lack something
	TaskLateSteps    core.TaskKind = "late_steps"    // a coordinator: a trust's count
)

// TurnOf returns who is responsible for an owner's steps: the pastoral person for their own and the newcomer's, else
// the named lead. Zero is any lead.
func (j *Journey) TurnOf(owner string) core.ID {
	if owner == "pastoral" || owner == "arrival" {
		return cmp.Or(j.reachable[core.TeamPastoral], j.reachable[core.TeamLead])
	}
	return j.reachable[core.TeamLead]
}
