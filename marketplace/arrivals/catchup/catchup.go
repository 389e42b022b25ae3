// Package catchup decides what to ask a guest in the first call after landing, the 4-week call and the 6-month call.
// Home's task, its line for settlectl and the window's form all come from one [Call].
package catchup

import (
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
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
func Latest(steps []*arrivals.PlannedStep) *arrivals.PlannedStep {
	for _, key := range slices.Backward(calls) {
		if i := slices.IndexFunc(steps, func(s *arrivals.PlannedStep) bool { return s.Key == key }); i >= 0 {
			return steps[i]
		}
	}
	return nil
}

// Next returns the step that a call would record now. If no call is due, it records contact.
func Next(j *arrivals.Journey) string {
	if s := Latest(j.Late(0)); s != nil {
		return s.Key
	}
	return core.DayHeard
}

// Call is what is still open for a guest, and that the caller may record.
type Call struct {
	Journey *arrivals.Journey
	Step    string

	// Homes is set instead of Stay if the guest could be in more than one place. It has the call as it would be in each
	// home, starting with the latest recorded arrival, and then as it would be somewhere else.
	Homes []*Call

	Stay          arrivals.JourneyBed // zero if there is no host to ask about
	FirstNight    core.Date           // the recorded one, or else the probable one
	Planned       bookings.FirstNight
	MovingIn      bool
	RightToRent   bool
	Leaving       bool
	StillThere    bool                    // ask whether they still live there
	TellLead      bool                    // the caller should ask that, but cannot record the answer
	Pickup, Buddy arrivals.JourneyPairing // zero if not asked about
	Steps         []string
	NextHome      bool

	// [Call.Complete] fills these in.
	Feelings  bool  // the 3 questions about the stay
	OwnGuest  bool  // the caller is the host, so someone else has to ask them
	Unchecked []int // the adults with no right to rent check
}

// Of reads only the journey, so that Home can ask it about everyone.
func Of(j *arrivals.Journey, step string, caller core.ID) *Call {
	c := &Call{Journey: j, Step: step}
	c.findSteps(caller)
	if j.Leads {
		c.findHelp()
		c.findHomes(caller)
	} else {
		c.OwnGuest = j.IsHost(caller)
		c.TellLead = !c.OwnGuest && slices.ContainsFunc(j.Stays(), c.mayHaveLeft)
	}
	return c
}

func (c *Call) findSteps(caller core.ID) {
	j := c.Journey
	if c.Step == First { // one that is made late may be the only call before the stay ends
		c.NextHome = j.MustMoveOn && j.Today > j.Lands.Date()+week
		return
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
}

func (c *Call) findHelp() {
	j := c.Journey
	for _, p := range j.Pairings() {
		switch {
		case p.State != core.PairingAccepted || p.Stopped:
		case p.Kind == core.OfferPickup:
			c.Pickup = p
		case p.Pairing == j.Contact.Pairing && c.Step != First && c.buddyIsUnheard(p):
			c.Buddy = p
		}
	}
}

// week is how long an answer stays fresh enough not to be asked for again.
const week = 7

// buddyIsUnheard asks after the buddy's 12 weeks only if nobody has ever recorded anything.
func (c *Call) buddyIsUnheard(p arrivals.JourneyPairing) bool {
	j := c.Journey
	return p.Logged.IsZero() || j.Today <= j.Contact.Until && p.Logged+week <= j.Today
}

// Answers reports whether the call asks what a task about a booking or match asks.
func (c *Call) Answers(kind core.TaskKind, about core.ID) bool {
	switch kind {
	case command.TaskMarkArrived:
		return c.MovingIn && about == c.Stay.Booking
	case command.TaskMarkLeft:
		return c.Leaving && about == c.Stay.Booking
	case command.TaskRightToRent:
		return c.RightToRent && about == c.Stay.Booking
	case command.TaskFinishPairing:
		return about == c.Pickup.Pairing
	}
	return false
}
