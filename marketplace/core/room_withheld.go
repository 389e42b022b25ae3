package core

// RoomWithheld is a lead's record that a host, who manages her own listing, wants no guests. It only takes nights away,
// and she can give them back. It is attached to the room, and only the keeper's answer decides who has a bed.
type RoomWithheld struct {
	Room   ID      `cbor:"1,keyasint"`
	Nights []Range `cbor:"2,keyasint,omitempty"` // without any, the listing is paused
	Undone bool    `cbor:"3,keyasint,omitzero"`
}

// Record implements [Attached].
func (f *RoomWithheld) Record() ID { return f.Room }

// Kind implements [Fact].
func (RoomWithheld) Kind() string { return "room.withheld" }

// Version implements [Fact].
func (RoomWithheld) Version() uint { return 1 }

// Withholding is a [RoomWithheld] that is in effect.
type Withholding struct {
	Ref    Ref
	By     ID
	At     Instant
	Nights []Range
}

func (f *roomFold) withhold(e *Entry, actor Actor, fact *RoomWithheld) (Outcome, string) {
	r, isPause := f.room, len(fact.Nights) == 0
	switch {
	case !r.MayAnswer(f.sys, actor, e.Date()):
		return Void, "not_allowed"
	case !isPause && !validRanges(fact.Nights):
		return Void, "invalid"
	case isPause && fact.Undone:
		return r.resumeForHost()
	case isPause && r.State != RoomLive:
		return Void, "over"
	}

	nights := JoinRanges(fact.Nights)
	if isPause {
		r.State, r.pausedForHost = RoomPaused, true
	} else if !f.occ.answered[e.Ref] {
		r.Asks = append(r.Asks, Ask{Ref: e.Ref, Ranges: nights, Open: fact.Undone})
		f.awaitKeeper(nights, fact.Undone)
	}
	if !fact.Undone {
		r.Withheld = append(r.Withheld, Withholding{Ref: e.Ref, By: actor.Person, At: e.Clock.Instant(), Nights: nights})
	}
	return Applied, ""
}

// awaitKeeper shows the nights as blocked at once, because the keeper may be the host's own computer, which is off.
func (f *roomFold) awaitKeeper(nights []Range, isUndone bool) {
	if isUndone {
		f.withheld = SubtractRanges(f.withheld, nights)
	} else {
		f.withheld = JoinRanges(append(f.withheld, nights...))
	}
}

// resumeForHost only undoes a lead's pause, and never the host's own.
func (r *Room) resumeForHost() (Outcome, string) {
	if !r.IsPausedForHost() || !r.Facts.Ready() {
		return Void, "over"
	}
	r.State, r.pausedForHost = RoomLive, false
	return Applied, ""
}

// IsPausedForHost reports whether a lead has paused the listing, and nobody has changed its status since.
func (r *Room) IsPausedForHost() bool { return r.State == RoomPaused && r.pausedForHost }
