package core

import "slices"

// Bounds on calls.
const (
	MaxCallList  = 8
	MaxCallHours = 72
	maxCalls     = 16 // of one arrival
	maxCallAsks  = 64
)

// ArrivalCall lists rooms whose hosts are asked in turn. It replaces the list of an open call for any of the same nights.
// The requests are ordinary bookings, so a host needs no version that knows calls.
type ArrivalCall struct {
	Arrival  ID     `cbor:"1,keyasint"`
	Help     string `cbor:"2,keyasint,omitempty"` // empty for a bed, else a kind of offer: see package volunteers
	List     []ID   `cbor:"3,keyasint"`
	Hours    int    `cbor:"4,keyasint"` // of working days, for each turn
	Nights   Range  `cbor:"5,keyasint,omitzero"`
	Stay     Range  `cbor:"6,keyasint,omitzero"`  // the arrival's when the call began; Nights follows it
	With     []ID   `cbor:"7,keyasint,omitempty"` // arrivals who share the room
	WithinKM int    `cbor:"8,keyasint,omitzero"`  // the lead's limits; zero is none
	MaxWeek  Pence  `cbor:"9,keyasint,omitzero"`
}

// TurnEvent is what happened in a call.
type TurnEvent uint8

// The events. Those after TurnEnded say why the call itself withdrew a request.
const (
	TurnAsked TurnEvent = iota + 1
	TurnEnded           // nobody else is asked
	TurnTaken           // the room is no longer available
	TurnMoved           // other nights are needed
	TurnSpare           // not needed, or asked twice
)

// CallTurn notes a step of a call. It separates the call's requests and withdrawals from those made by hand.
type CallTurn struct {
	Arrival ID        `cbor:"1,keyasint"`
	Call    Ref       `cbor:"2,keyasint"`
	Event   TurnEvent `cbor:"3,keyasint"`
	Request ID        `cbor:"4,keyasint,omitzero"`
}

// Record implements [Attached].
func (f *ArrivalCall) Record() ID { return f.Arrival }

// Record implements [Attached].
func (f *CallTurn) Record() ID { return f.Arrival }

// Kind implements [Fact].
func (ArrivalCall) Kind() string { return "arrival.call" }

// Kind implements [Fact].
func (CallTurn) Kind() string { return "arrival.turn" }

// Version implements [Fact].
func (ArrivalCall) Version() uint { return 1 }

// Version implements [Fact].
func (CallTurn) Version() uint { return 1 }

// Call is the fold of a call and its turns.
type Call struct {
	Facts    ArrivalCall
	Ref      Ref
	Replaces []Ref
	Asks     []CallAsk
	Ended    bool
	At       Instant // of its last entry
	Began    Instant
}

// CallAsk is a request of a call, and the last event about it.
type CallAsk struct {
	Request ID
	Event   TurnEvent
}

// Valid requires a list, hours for each turn and dates. Limits on distance and rent may be zero.
func (f *ArrivalCall) Valid() bool {
	return len(f.List) > 0 && len(f.List) <= MaxCallList && f.Hours > 0 && f.Hours <= MaxCallHours && f.Nights.Valid() && f.Stay.Valid() &&
		len(f.With) < MaxPeople && f.WithinKM >= 0 && f.MaxWeek >= 0
}

func (a *Arrival) openCall(e *Entry, fact *ArrivalCall) (Outcome, string) {
	if fact.Help != "" {
		return a.openHelpCall(e, fact)
	}
	if !fact.Valid() {
		return Void, "invalid"
	}
	a.Calls = withCall(a.Calls, e, fact, func(old *Call) bool { return old.Facts.Follow(fact.Stay).Overlaps(fact.Nights) })
	return Applied, ""
}

// withCall adds a call, which takes over the requests of the open calls that it replaces.
func withCall(calls []Call, e *Entry, fact *ArrivalCall, replaces func(*Call) bool) []Call {
	c := Call{Facts: *fact, Ref: e.Ref, At: e.Clock.Instant(), Began: e.Clock.Instant()}
	calls = slices.DeleteFunc(calls, func(old Call) bool {
		if old.Ended || !replaces(&old) {
			return false
		}
		c.Replaces = newest(slices.Concat(c.Replaces, old.Replaces, []Ref{old.Ref}), maxCalls)
		c.Asks = newest(append(c.Asks, old.Asks...), maxCallAsks)
		return true
	})
	return newest(append(calls, c), maxCalls)
}

func (a *Arrival) takeTurn(e *Entry, fact *CallTurn) (Outcome, string) {
	calls, named := a.Calls, func(c Call) bool { return c.Ref == fact.Call || slices.Contains(c.Replaces, fact.Call) }
	if slices.ContainsFunc(a.HelpCalls, named) {
		calls = a.HelpCalls
	}
	i := slices.IndexFunc(calls, named)
	if i < 0 {
		return Applied, "" // its call is late, long over, or of a kind that this version ignores
	}
	c := &calls[i]
	c.At = e.Clock.Instant()
	switch known := slices.IndexFunc(c.Asks, func(x CallAsk) bool { return x.Request == fact.Request }); {
	case fact.Event == TurnEnded:
		c.Ended = c.Ended || c.Ref == fact.Call
	case known >= 0:
		c.Asks[known].Event = fact.Event
	case fact.Event == TurnAsked:
		c.Asks = newest(append(c.Asks, CallAsk{fact.Request, TurnAsked}), maxCallAsks)
	}
	return Applied, ""
}

// Follow returns the call's nights for the stay as it is now. The day of a move between two rooms stays, and so do
// the further nights of somebody who shares the room.
func (f *ArrivalCall) Follow(stay Range) Range {
	if stay == f.Stay {
		return f.Nights
	}
	if f.Nights.From > f.Stay.From {
		stay.From = max(stay.From, f.Nights.From)
	} else if f.Nights.From < f.Stay.From {
		stay.From = min(stay.From, f.Nights.From)
	}
	if f.Nights.To < f.Stay.To {
		stay.To = min(stay.To, f.Nights.To)
	} else if f.Nights.To > f.Stay.To {
		stay.To = max(stay.To, f.Nights.To)
	}
	return stay
}

func (a *Arrival) openHelpCall(e *Entry, fact *ArrivalCall) (Outcome, string) {
	if _, err := ParseOfferKind(fact.Help); err != nil {
		return Applied, "" // a kind of a later version
	}
	if len(fact.List) == 0 || len(fact.List) > MaxCallList || fact.Hours <= 0 || fact.Hours > MaxCallHours || len(fact.With) > 1 {
		return Void, "invalid"
	}
	a.HelpCalls = withCall(a.HelpCalls, e, fact, func(old *Call) bool { return old.Facts.Help == fact.Help })
	return Applied, ""
}
