package volunteers

// Findings is a set of codes for what can count against a volunteer for a guest. [Helping.Check] decides which apply.
// They are never stored, so their values can change.
type Findings uint32

// The codes. The later one is, the nearer the volunteer came to being suitable.
const (
	Stopped    Findings = 1 << iota
	Left                // and no longer uses Settle
	NotOffered          // paused, closed, or another type of help
	WrongAirport
	TooFar
	WrongDay
	OutsideDates
	TooFewSeats
	Barred   // they lack an approval that is required
	OwnTeam  // the guest's manager, supervisor or lead
	Avoided  // as for a room
	Unsuited // a match with this guest was cancelled as unsuitable
	Tried    // they have been asked for this before
	Away
	Busy
	AskedEnough // lately

	// None is what First returns if there are no findings.
	None
)

// Groups of codes.
const (
	Clearance = Stopped | Barred
	// Terms depend only on what the volunteer has offered.
	Terms = Left | NotOffered | WrongAirport | WrongDay | OutsideDates | TooFewSeats | Away
	// Refuse means that nobody can ask the volunteer. With any other code, Settle does not suggest them but a lead can ask.
	Refuse = Clearance | Terms&^TooFewSeats | Busy
	// OfTheDay depend on when and where the help begins.
	OfTheDay = WrongAirport | WrongDay | OutsideDates | Away
	// Rechecking is asked of all open help, so a new code applies by default. A stop, a clash and a larger family have
	// their own tasks.
	Rechecking = (None - 1) &^ (Stopped | Busy | TooFewSeats)
)

// If returns the codes if the condition is true, and otherwise none.
func (f Findings) If(condition bool) Findings {
	if condition {
		return f
	}
	return 0
}

// First returns the code to mention first.
func (f Findings) First() Findings {
	f |= None
	return f & -f
}
