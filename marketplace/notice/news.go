package notice

import "settle.example/settle/marketplace/core"

// Each state of a booking, change or match has a [Verdict] for its host or volunteer: something that they must hear, or
// a silence with a reason.

// Kind is what someone is told.
type Kind uint8

// The kinds.
const (
	Question Kind = iota + 1
	Updates       // only later changes, because the state is their own answer
	Confirmation
	Cancellation // of what they agreed to
	Withdrawal   // of a question
	ChangeMade
	ChangeOff // and the booking stands
	EarlyEnd  // see [Departure]
)

// Cause explains an ending that nobody chose. Versions before 0.8.0 told nobody of these.
type Cause uint8

// The causes.
const (
	Expired Cause = iota + 1
	NoShow
	NightsTaken
)

// Silence is why nothing is said.
type Silence string

// The silences.
const (
	NeverKnew   Silence = "they never knew of it"
	TheirOwn    Silence = "it is their own answer"
	TheySawIt   Silence = "they were there"
	Undecided   Silence = "a lead or the room’s calendar has yet to decide"
	AskedAgain  Silence = "a newer request has the news"
	AlreadyOver Silence = "help is marked as finished once it is over"
)

// Verdict has either a kind or a silence.
type Verdict struct {
	Kind    Kind
	Cause   Cause
	Silence Silence
}

// IsEnding reports whether a plan or request is off.
func (v Verdict) IsEnding() bool { return v.Kind == Cancellation || v.Kind == Withdrawal }

// row has a state's verdict for someone who was only asked, and for someone who had agreed to it or proposed it.
type row [2]Verdict

var table = map[any]row{
	core.StateDraft:      {{Silence: NeverKnew}, {Silence: NeverKnew}},
	core.StateRequested:  {{Kind: Question}, {Silence: TheirOwn}},
	core.StateAccepted:   {{Kind: Updates}, {Kind: Updates}},
	core.StateConfirmed:  {{Kind: Confirmation}, {Kind: Confirmation}},
	core.StateArrived:    {{Silence: TheySawIt}, {Silence: TheySawIt}},
	core.StateCompleted:  {{Silence: TheySawIt}, {Silence: TheySawIt}},
	core.StateWithdrawn:  {{Kind: Withdrawal}, {Kind: Cancellation}},
	core.StateDeclined:   {{Silence: TheirOwn}, {Kind: Cancellation}},
	core.StateExpired:    {{Kind: Withdrawal, Cause: Expired}, {Kind: Cancellation, Cause: Expired}},
	core.StateCancelled:  {{Silence: NeverKnew}, {Kind: Cancellation}},
	core.StateNoShow:     {{Silence: NeverKnew}, {Kind: Cancellation, Cause: NoShow}},
	core.StateEndedEarly: {{Kind: EarlyEnd}, {Kind: EarlyEnd}},
	core.StateMoved:      {{Kind: EarlyEnd}, {Kind: EarlyEnd}},
	core.StateConflict:   {{Silence: Undecided}, {Silence: Undecided}},

	core.ChangeOpen:     {{Kind: Question}, {Silence: TheirOwn}},
	core.ChangeAgreed:   {{Silence: Undecided}, {Silence: Undecided}},
	core.ChangeInEffect: {{Silence: TheirOwn}, {Kind: ChangeMade}},
	core.ChangeRefused:  {{Kind: ChangeOff}, {Kind: ChangeOff}},
	core.ChangeLapsed:   {{Kind: ChangeOff, Cause: Expired}, {Kind: ChangeOff, Cause: Expired}},
	core.ChangeNotFree:  {{Kind: ChangeOff, Cause: NightsTaken}, {Kind: ChangeOff, Cause: NightsTaken}},

	core.PairingAsked:     {{Kind: Question}, {Silence: TheirOwn}},
	core.PairingAccepted:  {{Kind: Confirmation}, {Kind: Confirmation}},
	core.PairingDeclined:  {{Silence: TheirOwn}, {Kind: Cancellation}},
	core.PairingWithdrawn: {{Kind: Withdrawal}, {Kind: Cancellation}},
	core.PairingExpired:   {{Kind: Withdrawal, Cause: Expired}, {Kind: Cancellation, Cause: Expired}},
	core.PairingDone:      {{Silence: TheySawIt}, {Silence: TheySawIt}},
	core.PairingNotDone:   {{Silence: TheySawIt}, {Silence: TheySawIt}},
	core.PairingEnded:     {{Silence: AlreadyOver}, {Kind: Cancellation}},
}

// Facts are what matters besides the state.
type Facts struct {
	Agreed     bool // they said yes and have not taken it back, or the change is their own proposal
	ByThem     bool // they ended it themselves
	GuestCame  bool // whatever the state says
	AskedAgain bool
}

// NewsOf returns the verdict for a state, which must allow for any deadline that has passed.
func NewsOf[S core.BookingState | core.ChangeState | core.PairingState](state S, f Facts) Verdict {
	v := table[state][0]
	if f.Agreed {
		v = table[state][1]
	}
	switch {
	case f.ByThem:
		return Verdict{Silence: TheirOwn}
	case f.AskedAgain:
		return Verdict{Silence: AskedAgain}
	case f.GuestCame && v.Cause != 0:
		return Verdict{Silence: TheySawIt}
	}
	return v
}

// NewsChange is a proposed change that is no longer open.
type NewsChange struct {
	Verdict
	Facts
	ID core.ID
	At core.Instant // when it was answered or expired
}
