// Package catchup decides what to ask a guest in the first call after landing, the 4-week call and the 6-month call.
// Home's task, its line for settlectl and the window's form all come from one [Call].
package catchup

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace"
)

// The steps that are calls.
const (
	First     = "checkin_1"
	FourWeeks = "checkin_28"
	SixMonths = "checkin_182"
)

var calls = []string{First, FourWeeks, SixMonths}

// IsCall reports whether a step is one of the calls.
func IsCall(step string) bool { return slices.Contains(calls, step) }

// StepQuestion is how the later calls ask about a step. It is empty if they do not.
func StepQuestion(step string) string {
	switch step {
	case "induction":
		return "Have they had their trust induction?"
	case "guardian_met":
		return "Have they met the Freedom to Speak Up guardian?"
	}
	return ""
}

// Latest returns the last call among some steps, or nil. It asks whatever an earlier call would have asked.
func Latest(steps []*marketplace.PlannedStep) *marketplace.PlannedStep {
	for _, key := range slices.Backward(calls) {
		if i := slices.IndexFunc(steps, func(s *marketplace.PlannedStep) bool { return s.Key == key }); i >= 0 {
			return steps[i]
		}
	}
	return nil
}

// Next returns the step that a call would record now. If no call is due, it records contact.
func Next(j *marketplace.Journey) string {
	if s := Latest(j.Late(0)); s != nil {
		return s.Key
	}
	return marketplace.DayHeard
}

// Call is what is still open for a guest, and that the caller may record.
type Call struct {
	Journey *marketplace.Journey
	Step    string

	Stay          marketplace.JourneyBed // the latest to begin, if any
	FirstNight    marketplace.Date       // the recorded one, or else the probable one
	MovingIn      bool
	RightToRent   bool
	Leaving       bool
	Pickup, Buddy marketplace.JourneyPairing // zero if not asked about
	Steps         []string
	NextHome      bool

	// [Call.Complete] fills these in.
	Feelings  bool  // the 3 questions about the stay
	OwnGuest  bool  // the caller is the host, so someone else has to ask them
	Unchecked []int // the adults with no right to rent check
}

// Of reads only the journey, so that Home can ask it about everyone.
func Of(j *marketplace.Journey, step string, caller marketplace.ID) *Call {
	c := &Call{Journey: j, Step: step}
	if j.Leads {
		c.findStay()
		c.findHelp()
	}
	if step == First { // one that is made late may be the only call before the stay ends
		c.NextHome = j.MustMoveOn && j.Today > j.Lands.Date()+week
		return c
	}
	for i := range j.Steps {
		s := &j.Steps[i]
		isDue := !s.Chased.IsZero() && s.Chased <= j.Today
		if isDue && StepQuestion(s.Key) != "" && (j.Leads || s.Turn == caller) {
			c.Steps = append(c.Steps, s.Key)
		}
		if isDue && s.Key == "next_home" {
			c.NextHome = true
		}
	}
	c.NextHome = c.NextHome || j.MustMoveOn
	return c
}

func (c *Call) findStay() {
	today, landed := c.Journey.Today, marketplace.NightOf(c.Journey.Lands)
	for _, b := range c.Journey.Beds() {
		isDue := b.State == marketplace.StateConfirmed && b.Dates.From <= today
		endedBeforeLanding := b.Dates.To <= landed
		mayLiveThere := c.Stay.State == marketplace.StateArrived ||
			c.Stay.State == marketplace.StateConfirmed && max(landed, c.Stay.Dates.From) < b.Dates.From
		// Until a move is recorded, "not safe" must stop the host whose home they are in, not their way out.
		mayStayOn := c.Stay.Dates.To >= today || c.Stay.Stopped && c.Stay.State == marketplace.StateArrived
		awaitsMove := mayLiveThere && mayStayOn && c.Stay.Room != b.Room
		if isDue && !endedBeforeLanding && !awaitsMove || !b.ArrivedOn.IsZero() {
			c.Stay = b
		}
	}
	c.FirstNight = cmp.Or(c.Stay.ArrivedOn, marketplace.ProbableFirstNight(c.Stay.Dates, c.Journey.Lands))
	if !c.Stay.State.In(marketplace.StateConfirmed, marketplace.StateArrived) {
		return
	}
	staysOn := slices.ContainsFunc(c.Journey.Beds(), func(next marketplace.JourneyBed) bool {
		return next.Room == c.Stay.Room && next.Dates.From == c.Stay.Dates.To
	})
	c.MovingIn = c.Stay.ArrivedOn.IsZero()
	c.RightToRent = c.Stay.InHome && !c.Stay.RightToRent
	// A host who is stopped must not hear of a departure too soon, and one guest cannot answer for a shared room.
	c.Leaving = c.Stay.Dates.To <= today && !staysOn && !c.Stay.Stopped && !c.Stay.Shared
}

func (c *Call) findHelp() {
	j := c.Journey
	for _, p := range j.Pairings() {
		switch {
		case p.State != marketplace.PairingAccepted || p.Stopped:
		case p.Kind == marketplace.OfferPickup:
			c.Pickup = p
		case p.Pairing == j.Contact.Pairing && c.Step != First && c.buddyIsUnheard(p):
			c.Buddy = p
		}
	}
}

// week is how long an answer stays fresh enough not to be asked for again.
const week = 7

// buddyIsUnheard asks after the buddy's 12 weeks only if nobody has ever recorded anything.
func (c *Call) buddyIsUnheard(p marketplace.JourneyPairing) bool {
	j := c.Journey
	return p.Logged.IsZero() || j.Today <= j.Contact.Until && p.Logged+week <= j.Today
}

// Answers reports whether the call asks what a task about a booking or match asks.
func (c *Call) Answers(kind marketplace.TaskKind, about marketplace.ID) bool {
	switch kind {
	case marketplace.TaskMarkArrived:
		return c.MovingIn && about == c.Stay.Booking
	case marketplace.TaskMarkLeft:
		return c.Leaving && about == c.Stay.Booking
	case marketplace.TaskRightToRent:
		return c.RightToRent && about == c.Stay.Booking
	case marketplace.TaskFinishPairing:
		return about == c.Pickup.Pairing
	}
	return false
}
