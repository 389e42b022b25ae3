package core

import "slices"

// Booking is one booking of a room.
type Booking struct {
	ID          ID
	Began       Ref // the entry that began it; its private part holds the names
	Facts       BookingFacts
	State       BookingState // as the entries say; see StateAt for what lapsed
	By          Side         // who ended it
	Reason      Reason
	Dates       Range // as agreed now
	Week        Pence // as agreed now
	Area        string
	Included    Included // in the rent, when the room was asked for
	Cap         Ref      // the cap policy version under which that rent was set
	Held        Range    // the nights that the keeper blocks for it; zero when none
	RequestedAt Instant
	AcceptedAt  Instant
	AcceptedBy  ID
	Via         Via
	Accepted    Ref // the keeper's entry; it or Consent holds the sealed address
	WayIn       Ref // holds the sealed address if neither of them does, or if it has changed
	WayInAt     Instant
	Consent     Ref // the host's, where another device keeps the calendar, or the version of their rules
	ConsentBy   ID  // the person who recorded it
	ConsentAt   Instant
	RecordedBy  ID      // who recorded the consent: the host, or a lead for them
	Claim       Ref     // an earlier keeper's acceptance that the keeper has yet to answer
	ConfirmBy   Instant // deadline for the confirmation
	ConfirmedAt Instant
	EndedAt     Instant
	ArrivedOn   Date // as noted, else as marked
	LeftOn      Date
	MovedTo     ID
	Changes     []BookingChange
	Noted       *StayNotes // what was noted of the stay later; nil where nothing was
	RightToRent []RightToRentSeen
	Checks      []RentCheck // those that cover the host
	AdultsSaid  int         // see Adults
	Trail       []Step

	Earlier []EarlierRent // the rents before Week, oldest first
	Late    []LateNights  // nights that were recorded after they had passed
	known   Range         // the stay as recorded so far

	Brief           Briefing
	ending          Ref  // the entry that ended it
	AcceptanceWaits bool // the keeper's acceptance holds nights but depends on missing entries

	claimedAt  Instant      // of Claim
	notChanged PendingDates // the last change, if its nights were taken

	GuestsLeft    []GuestLeft // who has been taken off a shared booking; see Guests
	GuestsChanged Step        // the last change to that
	Fit           RoomFit     // the listing when a lead last chose it

	Undo          stayUndo
	reports       stayReports
	first         firstWords
	withdrawnLate Step // a withdrawal that was written before its computer had heard of the confirmation

	RentChangedAt Instant     `json:"-"`
	Corrected     Corrections `json:"-"`

	Dues []Due `json:"-" state:"-"` // no fold sets this: see [Booking.WithDues]
}

// Due is what one guest's record says about when they come.
type Due struct {
	Guest   ID
	At      Instant
	Kept    bool // a lead has kept the booked dates for this landing
	ForWork bool // they are in the UK, and At is only their first working day
}

// Step is one step of a booking's history: who did what, when.
type Step struct {
	Ref  Ref
	At   Instant
	By   ID // the person
	What string

	DecidedBy ID `json:"-"` // whose answer the keeper carried out, if any
}

// BookingFacts is what a lead asks a host for. Names and a note are sealed to the host and the guest's leads. Bookings
// belong to their room's aggregate; a booking's id is SubjectOf the entry that began it.
type BookingFacts struct {
	People   []ID     `cbor:"1,keyasint"` // arrivals; the first is the one who leads the party
	Groups   []string `cbor:"2,keyasint"` // staff group of each
	GuestOrg string   `cbor:"3,keyasint"`
	Site     string   `cbor:"4,keyasint,omitempty"` // where they will work
	Dates    Range    `cbor:"5,keyasint"`
	Week     Pence    `cbor:"6,keyasint"` // the rent as listed
	Deadline Instant  `cbor:"7,keyasint"` // for the host's answer
	Lead     ID       `cbor:"8,keyasint"` // the person who asks
}

// BookingDrafted prepares a request that is not sent yet.
type BookingDrafted struct {
	Facts BookingFacts `cbor:"1,keyasint"`
}

// BookingRequested sends the draft named in Booking. If that is zero, it creates a new booking.
type BookingRequested struct {
	Booking ID           `cbor:"1,keyasint,omitzero"`
	Facts   BookingFacts `cbor:"2,keyasint"`
}

// BookingWithdrawn withdraws a request or draft.
type BookingWithdrawn struct {
	Booking ID `cbor:"1,keyasint"`
}

// BookingDeclined records that the host declined.
type BookingDeclined struct {
	Booking ID     `cbor:"1,keyasint"`
	Reason  Reason `cbor:"2,keyasint,omitzero"`
}

// BookingConsented is the host's consent when another device keeps the calendar. The keeper follows it with
// KeeperAccepted. Address and contacts are sealed to the guest's leads.
type BookingConsented struct {
	Booking ID  `cbor:"1,keyasint"`
	Via     Via `cbor:"2,keyasint,omitzero"`
}

// KeeperAccepted holds a booking's nights and names the host's consent. It repeats the dates, so that the keeper's log
// alone shows which nights are taken. If the keeper is the host's device, the address and contacts are sealed here to
// the guest's leads; they are shown once the booking is confirmed.
type KeeperAccepted struct {
	Booking  ID      `cbor:"1,keyasint"`
	By       ID      `cbor:"2,keyasint"` // the person whose consent it is
	Via      Via     `cbor:"3,keyasint,omitzero"`
	Consent  Ref     `cbor:"4,keyasint,omitzero"` // the BookingConsented or RoomRules behind it; zero if the author acts for the host
	Deadline Instant `cbor:"5,keyasint"`          // for the lead's confirmation
	Dates    Range   `cbor:"6,keyasint"`          // as requested
}

// KeeperReleased frees a booking's nights from a date on; with From zero, all of them.
type KeeperReleased struct {
	Booking ID     `cbor:"1,keyasint"`
	From    Date   `cbor:"2,keyasint,omitzero"`
	Reason  Reason `cbor:"3,keyasint,omitzero"`
}

// BookingConfirmed is the lead's confirmation, after which the address is shown.
type BookingConfirmed struct {
	Booking ID `cbor:"1,keyasint"`
}

// BookingCancelled ends a booking before the arrival. Notice is the days left before the first night. With Unconfirmed
// the host gives up an acceptance that was not confirmed in time; it has no effect on one that was.
type BookingCancelled struct {
	Booking ID     `cbor:"1,keyasint"`
	Side    Side   `cbor:"2,keyasint"`
	Reason  Reason `cbor:"3,keyasint,omitzero"`
	Notice  int    `cbor:"4,keyasint,omitzero"`

	Unconfirmed bool `cbor:"5,keyasint,omitzero"`
}

// BookingArrivedOn says that the guest came.
type BookingArrivedOn struct {
	Booking ID   `cbor:"1,keyasint"`
	On      Date `cbor:"2,keyasint"`
}

// BookingLeftOn says that the guest left: at the end of the booking or early.
type BookingLeftOn struct {
	Booking ID     `cbor:"1,keyasint"`
	On      Date   `cbor:"2,keyasint"`
	Reason  Reason `cbor:"3,keyasint,omitzero"`
}

// BookingNoShowed says that the guest did not come.
type BookingNoShowed struct {
	Booking ID `cbor:"1,keyasint"`
}

// BookingMovedTo says that the guest went on to another booking on a date.
type BookingMovedTo struct {
	Booking ID   `cbor:"1,keyasint"`
	To      ID   `cbor:"2,keyasint"`
	On      Date `cbor:"3,keyasint"`
}

// ChangeProposed proposes other dates or another rent. It does not affect the booking's state. The change's id is
// SubjectOf this entry.
type ChangeProposed struct {
	Booking  ID      `cbor:"1,keyasint"`
	Side     Side    `cbor:"2,keyasint"`
	Dates    Range   `cbor:"3,keyasint"`
	Week     Pence   `cbor:"4,keyasint"`
	Deadline Instant `cbor:"5,keyasint"`
}

// ChangeAnswered is the other side's answer. An agreed change takes effect with the keeper's KeeperChanged.
type ChangeAnswered struct {
	Change ID   `cbor:"1,keyasint"`
	Agree  bool `cbor:"2,keyasint,omitzero"`
}

// KeeperChanged moves a booking's nights to those of an agreed change. Like KeeperAccepted it names them itself.
type KeeperChanged struct {
	Change  ID    `cbor:"1,keyasint"`
	Booking ID    `cbor:"2,keyasint"`
	Dates   Range `cbor:"3,keyasint"`

	// Restores gives back the nights that the booking gave up for a request to add a guest. Change is then that request.
	Restores bool `cbor:"4,keyasint,omitzero"`
}

// RightToRentSeen records that somebody saw a right to rent check, and when. Never a document, a share code or a
// result other than seen.
type RightToRentSeen struct {
	Booking ID   `cbor:"1,keyasint"`
	On      Date `cbor:"2,keyasint"`
	By      ID   `cbor:"3,keyasint"`
}

func (BookingDrafted) Kind() string   { return "booking.drafted" }
func (BookingRequested) Kind() string { return "booking.requested" }
func (BookingWithdrawn) Kind() string { return "booking.withdrawn" }
func (BookingDeclined) Kind() string  { return "booking.declined" }
func (BookingConsented) Kind() string { return "booking.consented" }
func (KeeperAccepted) Kind() string   { return "keeper.accepted" }
func (KeeperReleased) Kind() string   { return "keeper.released" }
func (BookingConfirmed) Kind() string { return "booking.confirmed" }
func (BookingCancelled) Kind() string { return "booking.cancelled" }
func (BookingArrivedOn) Kind() string { return "booking.arrived" }
func (BookingLeftOn) Kind() string    { return "booking.left" }
func (BookingNoShowed) Kind() string  { return "booking.no_show" }
func (BookingMovedTo) Kind() string   { return "booking.moved" }
func (ChangeProposed) Kind() string   { return "change.proposed" }
func (ChangeAnswered) Kind() string   { return "change.answered" }
func (KeeperChanged) Kind() string    { return "keeper.changed" }
func (RightToRentSeen) Kind() string  { return "booking.right_to_rent_seen" }

func (BookingDrafted) Version() uint   { return 1 }
func (BookingRequested) Version() uint { return 1 }
func (BookingWithdrawn) Version() uint { return 1 }
func (BookingDeclined) Version() uint  { return 1 }
func (BookingConsented) Version() uint { return 1 }
func (KeeperAccepted) Version() uint   { return 1 }
func (KeeperReleased) Version() uint   { return 1 }
func (BookingConfirmed) Version() uint { return 1 }
func (BookingCancelled) Version() uint { return 1 }
func (BookingArrivedOn) Version() uint { return 1 }
func (BookingLeftOn) Version() uint    { return 1 }
func (BookingNoShowed) Version() uint  { return 1 }
func (BookingMovedTo) Version() uint   { return 1 }
func (ChangeProposed) Version() uint   { return 1 }
func (ChangeAnswered) Version() uint   { return 1 }
func (KeeperChanged) Version() uint    { return 1 }
func (RightToRentSeen) Version() uint  { return 1 }

// StateAt returns the booking's state at a time. An unanswered request and an unconfirmed acceptance expire at their
// deadlines. A timely consent, or an earlier keeper's acceptance, keeps a request open until the keeper answers it.
func (b *Booking) StateAt(now Instant) BookingState {
	switch {
	case b.State == StateRequested && !b.Answered() && now > b.Facts.Deadline:
		return StateExpired
	case b.State == StateAccepted && now > b.ConfirmBy:
		return StateExpired
	}
	return b.State
}

// Answered reports whether the host's side has agreed, and only the keeper's entry or its dependencies are missing.
func (b *Booking) Answered() bool {
	return !b.Consent.IsZero() || !b.Claim.IsZero() || b.AcceptanceWaits
}

// Promised reports whether the booking is accepted, confirmed or arrived.
func (b *Booking) Promised() bool {
	state := b.Marked().State
	return state == StateAccepted || state == StateConfirmed || state == StateArrived
}

// Covers reports whether the nights held are those that the booking still needs.
func (b *Booking) Covers() bool {
	return b.Held.Nights() > 0 && b.Held.From <= b.Dates.From && b.Held.To >= b.Dates.To
}

// In reports whether the state is one of these.
func (s BookingState) In(states ...BookingState) bool { return slices.Contains(states, s) }

// ChangeState is the state of a proposed change. Lapsed is derived when read.
type ChangeState uint8

// The states of a change.
const (
	ChangeOpen ChangeState = iota
	ChangeAgreed
	ChangeRefused
	ChangeLapsed
	ChangeInEffect
	ChangeNotFree // agreed, but the keeper found the nights taken
)

// BookingChange is a proposed change of dates or rent.
type BookingChange struct {
	ID    ID
	Facts ChangeProposed
	By    ID // the person who proposed it
	State ChangeState

	AgreedOn Date // its rent holds from this night on
	agreedBy ID
	agreedAt Instant

	RentFrom Date `json:"-"` // as in [BookingRepriced]; zero for an ordinary change
}

// changeOf locates a proposed change by its booking and index.
type changeOf struct {
	booking *Booking
	index   int
}

func (c changeOf) change() *BookingChange { return &c.booking.Changes[c.index] }

// proposeChange adds a proposed change to an active booking. A higher rent must be one that the room has been listed
// at, because those were checked against the cap.
func (f *roomFold) proposeChange(e *Entry, b *Booking, a Actor, fact *ChangeProposed) string {
	at := e.Clock.Instant()
	state := b.StateAt(at)
	switch {
	case fact.Side != SideHost && fact.Side != SideGuest, !fact.Dates.Valid(), !fact.Deadline.Valid(), fact.Week <= 0:
		return "invalid"
	case state != StateAccepted && state != StateConfirmed && state != StateArrived:
		return "over"
	case state == StateArrived && (fact.Dates.From != b.Dates.From || fact.Dates.To <= b.ArrivedOn):
		return "invalid"
	case fact.Dates == b.Dates && fact.Week == b.Week:
		return "same"
	case len(b.Changes) >= maxChanges:
		return "full"
	}
	if _, had := f.room.CapOf(fact.Week); fact.Week > b.Week && !had {
		return "price"
	}
	id := SubjectOf(e.Ref)
	f.changes[id] = changeOf{b, len(b.Changes)}
	b.Changes = append(b.Changes, BookingChange{ID: id, Facts: *fact, By: a.Person})
	b.step(e, a.Person, "proposed "+b.describeChange(fact))
	return ""
}

// describeChange describes the values that a change would alter.
func (b *Booking) describeChange(fact *ChangeProposed) string {
	switch {
	case fact.Week == b.Week:
		return fact.Dates.String()
	case fact.Dates == b.Dates:
		return fact.Week.Week()
	}
	return fact.Dates.String() + " at " + fact.Week.Week()
}

// answerChange applies the other side's answer, or the proposer's withdrawal. A change that the keeper has applied
// stays agreed even if the answer's author is revoked later.
func (f *roomFold) answerChange(e *Entry, fact *ChangeAnswered) (Outcome, string) {
	found, ok := f.changes[fact.Change]
	if !ok {
		return Waiting, "change"
	}
	b, c := found.booking, found.change()
	actor, outcome, why := f.author(e)
	if outcome != Applied {
		if why != "revoked" || !fact.Agree || !f.occ.moved[c.ID] {
			return outcome, why
		}
		actor = f.sys.formerActor(e.Ref)
	}
	host, guest := f.room.Sides(f.sys, b, actor, e.Clock.Instant().Date())
	if other := c.Facts.Side == SideHost && guest || c.Facts.Side == SideGuest && host; !other && (fact.Agree || !host && !guest) {
		return Void, "not_allowed"
	}
	switch {
	case c.State != ChangeOpen:
		return Void, "answered"
	case e.Clock.Instant() > c.Facts.Deadline:
		return Void, "late"
	}
	if c.State = ChangeRefused; fact.Agree {
		c.State, c.AgreedOn, c.agreedBy = ChangeAgreed, e.Date(), actor.Person
		c.agreedAt = e.Clock.Instant()
		b.step(e, actor.Person, "agreed to the change")
	} else {
		b.step(e, actor.Person, "said no to the change")
	}
	return outcome, why
}

// formerActor returns the person and roles behind an entry, ignoring a revocation of its device.
func (s *System) formerActor(ref Ref) Actor {
	a := Actor{Device: ref.Device}
	if d := s.Devices[ref.Device]; d != nil {
		if p := s.Persons[d.Person]; p != nil {
			a.Person = p.ID
			a.Org, a.Roles = p.At(ref)
		}
	}
	return a
}

// applyChange moves a booking's nights to those of an agreed change. The calendar always follows the keeper. The agreed
// dates move only if both sides agreed; a booking whose nights are then not held becomes a conflict. If the new nights
// are taken, the entry is applied as the keeper's refusal.
func (f *roomFold) applyChange(e *Entry, fact *KeeperChanged) (Outcome, string) {
	if !f.occ.counts(e.Ref) {
		return f.keeperVerdict(e)
	}
	if b, held := f.bookings[fact.Booking], f.occ.after[e.Ref]; b != nil && held.Nights() > 0 {
		b.Held = held
		defer b.markConflict(e)
	}
	if fact.Restores {
		return f.restoreNights(e, fact)
	}
	if b := f.bookings[fact.Booking]; b != nil && !b.Undo.Ask.IsZero() && (b.Undo.Ask == fact.Change || b.Covers()) {
		if f.answerUndo(e, b); f.changes[fact.Change].booking == nil {
			return Applied, ""
		}
	}
	found, ok := f.changes[fact.Change]
	if !ok {
		return Waiting, "change"
	}
	b, c := found.booking, found.change()
	switch {
	case c.State != ChangeAgreed:
		return Void, "not_agreed"
	case b.ID != fact.Booking || c.Facts.Dates != fact.Dates:
		return Void, "other_dates"
	case b.Held != fact.Dates:
		c.State = ChangeNotFree
		b.notChanged = PendingDates{Dates: fact.Dates, Since: e.Clock.Instant(), Refused: true}
		b.step(e, f.writer(e), "could not change the booking: the nights are taken")
		return Applied, ""
	}
	c.State, b.notChanged = ChangeInEffect, PendingDates{}
	if c.Facts.Week != b.Week {
		b.RentChangedAt = e.Clock.Instant()
		f.followRent(b, c)
	}
	b.Dates, b.Earlier = fact.Dates, b.RentsBefore(c.Facts.Week, c.AgreedOn)
	if came := b.Stay(f.notes[b.ID]).From; !came.IsZero() && came < b.Dates.From { // the guest came while the change waited
		f.recordNote(e, b, &StayNoted{Came: came})
	}
	f.dateNights(e, b)
	if policy, had := f.room.CapOf(c.Facts.Week); had && c.Facts.Week != b.Week {
		b.Cap = policy
	}
	b.Week = c.Facts.Week
	b.step(e, f.writer(e), "changed the booking to "+b.Dates.String()+" at "+f.rentsOf(b).week.Week())
	b.Trail[len(b.Trail)-1].DecidedBy = c.agreedBy
	return Applied, ""
}

// restoreNights returns a booking to the dates that both sides had agreed before it made way for a request.
func (f *roomFold) restoreNights(e *Entry, fact *KeeperChanged) (Outcome, string) {
	b, request := f.bookings[fact.Booking], f.bookings[fact.Change]
	if b == nil || request == nil {
		return Waiting, "booking"
	}
	c := b.ChangeFor(request)
	if c == nil || b.Held != fact.Dates || fact.Dates != (Range{b.Dates.From, request.Facts.Dates.To}) {
		return Void, "other_dates"
	}
	if b.State == StateConflict { // the keeper shortened it before hearing that the request was withdrawn
		b.State, b.EndedAt = StateConfirmed, 0
		if !b.ArrivedOn.IsZero() {
			b.State = StateArrived
		}
	}
	c.State, b.Dates = ChangeRefused, fact.Dates
	f.dateNights(e, b)
	b.step(e, f.writer(e), "changed the booking back to "+b.Dates.String())
	return Applied, ""
}

// ChangeFor returns the change that ends the booking when a request to add a guest begins, or nil.
func (b *Booking) ChangeFor(request *Booking) *BookingChange {
	for i := range b.Changes {
		if b.Changes[i].MakesWayFor(request) {
			return &b.Changes[i]
		}
	}
	return nil
}

// MakesWayFor reports whether the change was written straight after a request to share, and ends the stay as that begins.
func (c *BookingChange) MakesWayFor(request *Booking) bool {
	return len(request.Facts.People) > 1 && c.Facts.Deadline == request.Facts.Deadline && c.Facts.Dates.To == request.Facts.Dates.From &&
		c.ID == SubjectOf(Ref{Device: request.Began.Device, Seq: request.Began.Seq + 1})
}

// EarlierRent is a rent that applied until another was agreed.
type EarlierRent struct {
	Until   Date // the first night at the next rent
	Week    Pence
	Cap     Ref   // the cap policy version under which it was set
	AvgWeek Pence // in a [nights.Stay], the area average of that version
}

// RentsBefore returns the booking's earlier rents once week is agreed on a day.
func (b *Booking) RentsBefore(week Pence, on Date) []EarlierRent {
	if n := len(b.Earlier); week == b.Week || n > 0 && b.Earlier[n-1].Until >= on {
		return b.Earlier
	}
	return append(slices.Clip(b.Earlier), EarlierRent{Until: on, Week: b.Week, Cap: b.Cap})
}

// notedStep is the prefix of the history text for a [StayNoted].
const notedStep = "noted that the guest "

// arrivalStep is the prefix for a [BookingArrivedOn].
const arrivalStep = "marked the arrival on "
