package notice

import "settle.example/settle/marketplace/core"

// Each state of a booking, change or match has a [Verdict] for its host or volunteer: something that they must hear, or
// a silence with a reason.

// NewsKind is what someone is told.
type NewsKind uint8

// The kinds.
const (
	NewsQuestion NewsKind = iota + 1
	NewsUpdates           // only later changes, because the state is their own answer
	NewsConfirmation
	NewsCancellation // of what they agreed to
	NewsWithdrawal   // of a question
	NewsChangeMade
	NewsChangeOff // and the booking stands
	NewsEarlyEnd  // see [bookings.EarlyDeparture]
)

// EndingCause explains an ending that nobody chose. Versions before 0.8.0 told nobody of these.
type EndingCause uint8

// The causes.
const (
	CauseExpired EndingCause = iota + 1
	CauseNoShow
	CauseNightsTaken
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
	Kind    NewsKind
	Cause   EndingCause
	Silence Silence
}

// IsEnding reports whether a plan or request is off.
func (v Verdict) IsEnding() bool { return v.Kind == NewsCancellation || v.Kind == NewsWithdrawal }

// verdictPair has a state's verdict for someone who was only asked, and for someone who had agreed to it or proposed it.
type verdictPair [2]Verdict

var verdicts = map[any]verdictPair{
	core.StateDraft:      {{Silence: NeverKnew}, {Silence: NeverKnew}},
	core.StateRequested:  {{Kind: NewsQuestion}, {Silence: TheirOwn}},
	core.StateAccepted:   {{Kind: NewsUpdates}, {Kind: NewsUpdates}},
	core.StateConfirmed:  {{Kind: NewsConfirmation}, {Kind: NewsConfirmation}},
	core.StateArrived:    {{Silence: TheySawIt}, {Silence: TheySawIt}},
	core.StateCompleted:  {{Silence: TheySawIt}, {Silence: TheySawIt}},
	core.StateWithdrawn:  {{Kind: NewsWithdrawal}, {Kind: NewsCancellation}},
	core.StateDeclined:   {{Silence: TheirOwn}, {Kind: NewsCancellation}},
	core.StateExpired:    {{Kind: NewsWithdrawal, Cause: CauseExpired}, {Kind: NewsCancellation, Cause: CauseExpired}},
	core.StateCancelled:  {{Silence: NeverKnew}, {Kind: NewsCancellation}},
	core.StateNoShow:     {{Silence: NeverKnew}, {Kind: NewsCancellation, Cause: CauseNoShow}},
	core.StateEndedEarly: {{Kind: NewsEarlyEnd}, {Kind: NewsEarlyEnd}},
	core.StateMoved:      {{Kind: NewsEarlyEnd}, {Kind: NewsEarlyEnd}},
	core.StateConflict:   {{Silence: Undecided}, {Silence: Undecided}},

	core.ChangeOpen:     {{Kind: NewsQuestion}, {Silence: TheirOwn}},
	core.ChangeAgreed:   {{Silence: Undecided}, {Silence: Undecided}},
	core.ChangeInEffect: {{Silence: TheirOwn}, {Kind: NewsChangeMade}},
	core.ChangeRefused:  {{Kind: NewsChangeOff}, {Kind: NewsChangeOff}},
	core.ChangeLapsed:   {{Kind: NewsChangeOff, Cause: CauseExpired}, {Kind: NewsChangeOff, Cause: CauseExpired}},
	core.ChangeNotFree:  {{Kind: NewsChangeOff, Cause: CauseNightsTaken}, {Kind: NewsChangeOff, Cause: CauseNightsTaken}},

	core.PairingAsked:     {{Kind: NewsQuestion}, {Silence: TheirOwn}},
	core.PairingAccepted:  {{Kind: NewsConfirmation}, {Kind: NewsConfirmation}},
	core.PairingDeclined:  {{Silence: TheirOwn}, {Kind: NewsCancellation}},
	core.PairingWithdrawn: {{Kind: NewsWithdrawal}, {Kind: NewsCancellation}},
	core.PairingExpired:   {{Kind: NewsWithdrawal, Cause: CauseExpired}, {Kind: NewsCancellation, Cause: CauseExpired}},
	core.PairingDone:      {{Silence: TheySawIt}, {Silence: TheySawIt}},
	core.PairingNotDone:   {{Silence: TheySawIt}, {Silence: TheySawIt}},
	core.PairingEnded:     {{Silence: AlreadyOver}, {Kind: NewsCancellation}},
}

// Circumstances are what matters besides the state.
type Circumstances struct {
	Agreed     bool // they said yes and have not taken it back, or the change is their own proposal
	ByThem     bool // they ended it themselves
	GuestCame  bool // whatever the state says
	AskedAgain bool
}

// VerdictOf returns the verdict for a state, which must allow for any deadline that has passed.
func VerdictOf[S core.BookingState | core.ChangeState | core.PairingState](state S, f Circumstances) Verdict {
	v := verdicts[state][0]
	if f.Agreed {
		v = verdicts[state][1]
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

// ClosedChange is a proposed change that is no longer open.
type ClosedChange struct {
	Verdict
	Circumstances
	ID core.ID
	At core.Instant // when it was answered or expired
}
