// Package news decides what each state of a booking, change or match means for its host or volunteer: something that
// they must hear, or a silence with a reason. Package notice words the news, and finds whether they have had it.
package news

import m "settle.example/settle/marketplace"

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
	m.StateDraft:      {{Silence: NeverKnew}, {Silence: NeverKnew}},
	m.StateRequested:  {{Kind: Question}, {Silence: TheirOwn}},
	m.StateAccepted:   {{Kind: Updates}, {Kind: Updates}},
	m.StateConfirmed:  {{Kind: Confirmation}, {Kind: Confirmation}},
	m.StateArrived:    {{Silence: TheySawIt}, {Silence: TheySawIt}},
	m.StateCompleted:  {{Silence: TheySawIt}, {Silence: TheySawIt}},
	m.StateWithdrawn:  {{Kind: Withdrawal}, {Kind: Cancellation}},
	m.StateDeclined:   {{Silence: TheirOwn}, {Kind: Cancellation}},
	m.StateExpired:    {{Kind: Withdrawal, Cause: Expired}, {Kind: Cancellation, Cause: Expired}},
	m.StateCancelled:  {{Silence: NeverKnew}, {Kind: Cancellation}},
	m.StateNoShow:     {{Silence: NeverKnew}, {Kind: Cancellation, Cause: NoShow}},
	m.StateEndedEarly: {{Kind: EarlyEnd}, {Kind: EarlyEnd}},
	m.StateMoved:      {{Kind: EarlyEnd}, {Kind: EarlyEnd}},
	m.StateConflict:   {{Silence: Undecided}, {Silence: Undecided}},

	m.ChangeOpen:     {{Kind: Question}, {Silence: TheirOwn}},
	m.ChangeAgreed:   {{Silence: Undecided}, {Silence: Undecided}},
	m.ChangeInEffect: {{Silence: TheirOwn}, {Kind: ChangeMade}},
	m.ChangeRefused:  {{Kind: ChangeOff}, {Kind: ChangeOff}},
	m.ChangeLapsed:   {{Kind: ChangeOff, Cause: Expired}, {Kind: ChangeOff, Cause: Expired}},
	m.ChangeNotFree:  {{Kind: ChangeOff, Cause: NightsTaken}, {Kind: ChangeOff, Cause: NightsTaken}},

	m.PairingAsked:     {{Kind: Question}, {Silence: TheirOwn}},
	m.PairingAccepted:  {{Kind: Confirmation}, {Kind: Confirmation}},
	m.PairingDeclined:  {{Silence: TheirOwn}, {Kind: Cancellation}},
	m.PairingWithdrawn: {{Kind: Withdrawal}, {Kind: Cancellation}},
	m.PairingExpired:   {{Kind: Withdrawal, Cause: Expired}, {Kind: Cancellation, Cause: Expired}},
	m.PairingDone:      {{Silence: TheySawIt}, {Silence: TheySawIt}},
	m.PairingNotDone:   {{Silence: TheySawIt}, {Silence: TheySawIt}},
	m.PairingEnded:     {{Silence: AlreadyOver}, {Kind: Cancellation}},
}

// Facts are what matters besides the state.
type Facts struct {
	Agreed     bool // they said yes and have not taken it back, or the change is their own proposal
	ByThem     bool // they ended it themselves
	GuestCame  bool // whatever the state says
	AskedAgain bool
}

// Of returns the verdict for a state, which must allow for any deadline that has passed.
func Of[S m.BookingState | m.ChangeState | m.PairingState](state S, f Facts) Verdict {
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

// Change is a proposed change that is no longer open.
type Change struct {
	Verdict
	Facts
	ID m.ID
	At m.Instant // when it was answered or expired
}
