package core

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// Lapses returns the deadline by which somebody must act or the booking expires; zero where there is none.
func (b *Booking) Lapses() Instant {
	switch {
	case b.State == StateRequested && !b.Answered():
		return b.Facts.Deadline
	case b.State == StateAccepted:
		return b.ConfirmBy
	}
	return 0
}

// Clashed reports whether the host's side agreed, but the keeper then found the nights taken. Its state is declined,
// although nobody refused the guest.
func (b *Booking) Clashed() bool {
	return b.State == StateDeclined && b.Reason == ReasonDatesNoLongerFree && !b.Consent.IsZero()
}

// ArrivalOverdue reports whether the booking is confirmed and its first night has passed, but no arrival is recorded.
// The guest may be living there, although none of the nights count yet.
func (b *Booking) ArrivalOverdue(today Date) bool {
	return b.State == StateConfirmed && b.ArrivedOn.IsZero() && b.Dates.From < today
}

// Ending returns the step that ended the booking. It may be zero.
func (b *Booking) Ending() Step {
	for _, step := range b.Trail {
		if step.Ref == b.ending {
			return step
		}
	}
	return Step{}
}

// StateAt returns the change's state at a time. An unanswered change lapses at its deadline.
func (c *BookingChange) StateAt(now Instant) ChangeState {
	if c.State == ChangeOpen && now > c.Facts.Deadline {
		return ChangeLapsed
	}
	return c.State
}

// OpenChange returns the proposed change that waits for an answer now, the newest first.
func (b *Booking) OpenChange(now Instant) (*BookingChange, bool) {
	for i := len(b.Changes) - 1; i >= 0; i-- {
		if c := &b.Changes[i]; c.StateAt(now) == ChangeOpen && b.CanTake(c) {
			return c, true
		}
	}
	return nil, false
}

// CanTake reports whether a change could still take effect. Once a booking has ended, only the rent of its nights can.
func (b *Booking) CanTake(c *BookingChange) bool {
	return b.State.Open() || !c.RentFrom.IsZero() && b.Stay(nil).Nights() > 0
}

// ended reports whether the booking no longer needs its nights, and from which date; zero means all of them. It returns
// false while an acceptance waits for missing entries, because the state is then unknown.
func (b *Booking) ended() (from Date, ok bool) {
	if b.Waits {
		return 0, false
	}
	switch m := b.Marked(); m.State {
	case StateRequested, StateWithdrawn, StateDeclined, StateExpired, StateCancelled, StateNoShow:
		return 0, true
	case StateEndedEarly, StateMoved:
		return m.Left, true
	case StateDraft, StateAccepted, StateConfirmed, StateArrived, StateCompleted, StateConflict:
	}
	return 0, false
}

// BookingAction is something that can be done with a booking now.
type BookingAction string

// The actions.
const (
	ActSend     BookingAction = "send" // a draft
	ActWithdraw BookingAction = "withdraw"
	ActAccept   BookingAction = "accept"
	ActDecline  BookingAction = "decline"
	ActConfirm  BookingAction = "confirm"
	ActRelease  BookingAction = "release"
	ActCancel   BookingAction = "cancel"
	ActArrived  BookingAction = "arrived"
	ActLeft     BookingAction = "left"
	ActNoShow   BookingAction = "no_show"
	ActMove     BookingAction = "move"
	ActPropose  BookingAction = "propose_change"
	ActAgree    BookingAction = "agree_change"
	ActRefuse   BookingAction = "refuse_change"
	ActRTR      BookingAction = "right_to_rent"

	ActUndoArrived BookingAction = "undo_arrived"
	ActUndoLeft    BookingAction = "undo_left" // also a move
	ActUndoNoShow  BookingAction = "undo_no_show"
)

// WholeStay adds the nights since an earlier arrival. A calendar cannot hold nights that were past when it was asked.
func WholeStay(booked Range, arrived Date) Range {
	return Range{min(booked.From, cmp.Or(arrived, booked.From)), booked.To}
}

// WholeStay returns the booked nights, and any that the guest stayed before them.
func (b *Booking) WholeStay() Range { return WholeStay(b.Dates, b.ArrivedOn) }

// Rents says each rent of the stay: "£100.00 a week, then £90.00 a week from 20 April 2026".
func (b *Booking) Rents() string {
	first := b.Dates.From
	if !b.ArrivedOn.IsZero() {
		first = min(first, b.ArrivedOn)
	}
	var rents []string
	from := ""
	for _, r := range b.Earlier {
		if r.Until > first {
			rents = append(rents, r.Week.Week()+from)
			from = " from " + r.Until.Long()
		}
	}
	return strings.Join(append(rents, b.Week.Week()+from), ", then ")
}

// News returns the later of [Booking.LastSurprise] and [Booking.LateWithdrawal].
func (b *Booking) News() (step Step, noted bool) {
	step, noted = b.LastSurprise()
	if late := b.LateWithdrawal(); late.At > step.At {
		return late, false
	}
	return step, noted
}

// LateWithdrawal returns a withdrawal that crossed the confirmation, while the booking is still confirmed.
func (b *Booking) LateWithdrawal() Step {
	if b.State != StateConfirmed {
		return Step{}
	}
	return b.withdrawnLate
}

// LastSurprise returns the last step that the other side did not expect: a note of other nights or other guests, an
// undoing, a correction, or an early end of what was agreed. It is zero where there is none.
func (b *Booking) LastSurprise() (step Step, noted bool) {
	ended := !b.AcceptedAt.IsZero() && slices.Contains([]BookingState{StateCancelled, StateWithdrawn, StateMoved, StateEndedEarly, StateNoShow}, b.State)
	if !ended && b.Noted == nil && b.GuestsChanged.At.IsZero() && b.Undo.Step.At.IsZero() && b.Corrected.step.At.IsZero() {
		return Step{}, false
	}
	for _, s := range slices.Backward(b.Trail) {
		noted := strings.HasPrefix(s.What, notedStep) || s == b.GuestsChanged || s == b.Undo.Step || s == b.Corrected.step
		if noted || ended && s.Ref == b.ending {
			return s, noted
		}
	}
	return Step{}, false
}

// AgreedDatesSince reports whether someone has themselves agreed to the present dates, as proposed at or after a time.
func (b *Booking) AgreedDatesSince(person ID, since Instant) bool {
	return slices.ContainsFunc(b.Changes, func(c BookingChange) bool {
		isProposal := func(s Step) bool { return SubjectOf(s.Ref) == c.ID && s.At >= since }
		return c.agreedBy == person && c.Facts.Dates == b.Dates && slices.ContainsFunc(b.Trail, isProposal)
	})
}

// AwaitsCalendar reports whether both sides have agreed a change that the calendar's keeper has yet to make.
func (b *Booking) AwaitsCalendar() bool { return b.awaitedChange() != nil }

// awaitedChange returns the agreed change that the keeper will make last, or nil.
func (b *Booking) awaitedChange() *ChangeProposed {
	for i := range slices.Backward(b.Changes) {
		if b.Changes[i].State == ChangeAgreed {
			return &b.Changes[i].Facts
		}
	}
	return nil
}

// Agreed returns the dates and weekly rent, including a change that is waiting for the calendar. The next change has to
// start from these, or it would undo that one.
func (b *Booking) Agreed() (Range, Pence) {
	change := b.awaitedChange()
	if change == nil {
		return b.Dates, b.Week
	}
	dates := change.Dates
	if b.State == StateArrived { // no proposal can move the first night now
		dates.From = b.Dates.From
	}
	if b.Corrected.PlainWeek != 0 { // a corrected rent overrides the change's
		return dates, b.Week
	}
	return dates, change.Week
}

// AsAgreed returns the booking as it will be once the calendar has made any change that both sides have agreed.
func (b *Booking) AsAgreed() *Booking {
	for _, c := range slices.Backward(b.Changes) {
		if c.State == ChangeAgreed {
			c.Facts.Dates, c.Facts.Week = b.Agreed()
			return b.After(&c, c.AgreedOn)
		}
	}
	return b
}

// ShowsHostTerms reports whether an entry is the host's agreement to this booking's terms, or their own record of its nights.
func (b *Booking) ShowsHostTerms(e *Entry, byHost bool) bool {
	wasAskedOfHost := func(id ID) bool {
		return slices.ContainsFunc(b.Changes, func(c BookingChange) bool { return c.ID == id && c.Facts.Side == SideGuest })
	}
	switch f := e.Fact.(type) {
	case *ChangeAnswered:
		return f.Agree && wasAskedOfHost(f.Change)
	case *RepricingAnswered:
		return f.Agree && wasAskedOfHost(f.Change)
	case *StayCorrected:
		return f.Booking == b.ID && (byHost || f.Agreed)
	case *BookingArrivedOn:
		return f.Booking == b.ID && byHost
	case *BookingLeftOn:
		return f.Booking == b.ID && byHost
	case *StayNoted:
		return f.Booking == b.ID && byHost
	case *StayUndone:
		return f.Booking == b.ID && byHost
	case *GuestLeft:
		return f.Booking == b.ID && byHost
	}
	return false
}

// WasAlreadyAgreed reports whether an entry is a lead's word that the host had agreed to a change before Settle priced it.
// That covers the nights and the rent, but not who pays. Such an answer is saved together with its proposal.
func (b *Booking) WasAlreadyAgreed(e *Entry) bool {
	var change ID
	switch f := e.Fact.(type) {
	case *StayCorrected:
		return f.Agreed
	case *ChangeAnswered:
		change = f.Change
	case *RepricingAnswered:
		change = f.Change
	}
	previous := Ref{Device: e.Ref.Device, Seq: e.Ref.Seq - 1}
	return change == SubjectOf(previous) && slices.ContainsFunc(b.Trail, func(s Step) bool { return s.Ref == previous && s.At == e.Clock.Instant() })
}

// UnchangedWeek returns the rent for a [ChangeProposed] that must leave the agreed rent as it is.
func (b *Booking) UnchangedWeek() Pence {
	if change := b.awaitedChange(); change != nil {
		return change.Week
	}
	return cmp.Or(b.Corrected.PlainWeek, b.Week)
}

// UnansweredExtension returns the leaving date of the latest proposal, if it was for a longer stay and this computer has
// no answer. The other side may have accepted it offline.
func (b *Booking) UnansweredExtension() Date {
	if n := len(b.Changes); n > 0 && b.Changes[n-1].State == ChangeOpen && b.Changes[n-1].Facts.Dates.To > b.Dates.To {
		return b.Changes[n-1].Facts.Dates.To
	}
	return 0
}

// EarlyArrivalDays is how many days before the first night the action "arrived" is offered.
const EarlyArrivalDays = 14

// Actions returns what one side may do with the booking now, the most likely first.
func (b *Booking) Actions(now Instant, side Side) []BookingAction {
	var can []BookingAction
	offer := func(ok bool, a ...BookingAction) {
		if ok {
			can = append(can, a...)
		}
	}
	state, today := b.StateAt(now), now.Date()
	host, guest := side == SideHost, side == SideGuest
	switch state {
	case StateDraft:
		offer(guest, ActSend, ActWithdraw)
	case StateRequested:
		offer(host && !b.Answered(), ActAccept, ActDecline)
		offer(guest, ActWithdraw)
	case StateAccepted:
		offer(guest, ActConfirm, ActCancel)
		offer(host, ActCancel)
	case StateExpired:
		offer(host && b.State == StateAccepted && b.Held.Nights() > 0, ActRelease)
	case StateConfirmed:
		offer(today >= b.Dates.From, ActArrived, ActNoShow)
		offer(today < b.Dates.From && today >= b.Dates.From-EarlyArrivalDays, ActArrived)
		offer(host || guest, ActCancel)
		offer(guest, ActMove)
	case StateArrived:
		offer(true, ActLeft)
		offer(guest, ActMove)
	case StateConflict:
		offer(host || guest, ActCancel)
		offer(guest, ActMove)
	case StateCompleted, StateWithdrawn, StateDeclined, StateCancelled, StateNoShow, StateEndedEarly, StateMoved:
	}
	if state == StateAccepted || state == StateConfirmed || state == StateArrived {
		can = append(can, b.changeActions(now, side)...)
		offer(state != StateAccepted, ActRTR)
	} else if c, open := b.OpenChange(now); open && !c.RentFrom.IsZero() {
		can = append(can, b.changeActions(now, side)...)
	}
	offer(state == StateArrived, ActArrived) // to correct the date
	offer(state == StateCompleted || state == StateEndedEarly, ActArrived, ActLeft)
	if state == StateExpired || state == StateNoShow || state == StateCancelled { // the guest may have come anyway
		offer(today > b.Dates.From, ActArrived)
		offer(!b.ArrivedOn.IsZero(), ActLeft)
	}
	if !host && !guest {
		return nil
	}
	return append(can, b.undoActions(now, side)...)
}

// changeActions returns what one side may do about a change of dates or rent.
func (b *Booking) changeActions(now Instant, side Side) []BookingAction {
	c, open := b.OpenChange(now)
	switch {
	case !open:
		return []BookingAction{ActPropose}
	case c.Facts.Side == side:
		return []BookingAction{ActRefuse} // withdraws the proposal
	}
	return []BookingAction{ActAgree, ActRefuse}
}

// A booking that was called off is reinstated as a new one, because an older keeper releases a cancelled booking's nights.

// IsCalledOff reports whether the booking was cancelled, withdrawn or declined.
func (b *Booking) IsCalledOff() bool {
	return b.State.In(StateCancelled, StateWithdrawn, StateDeclined)
}

// After returns the booking's dates and rents as they will be if a change is agreed today.
func (b *Booking) After(c *BookingChange, today Date) *Booking {
	next := *b
	next.Dates = c.Facts.Dates
	if c.Facts.Week != b.Week || !c.RentFrom.IsZero() {
		rents := rentHistory{b.Earlier, b.Week}.with(c.Facts.Week, cmp.Or(c.RentFrom, today), b.Cap)
		next.Earlier, next.Week = rents.earlier, rents.week
	}
	return &next
}

// PendingDates returns what was agreed for the booking and is not in the calendar. It is zero if there is nothing.
func (b *Booking) PendingDates() PendingDates {
	if since := cmp.Or(b.ConsentAt, b.claimedAt); b.State == StateRequested && !since.IsZero() {
		return PendingDates{Dates: b.Dates, Since: since}
	}
	if !b.Promised() {
		return PendingDates{}
	}
	for _, c := range b.Changes {
		if c.State == ChangeAgreed {
			return PendingDates{Dates: c.Facts.Dates, Since: c.agreedAt}
		}
	}
	return b.notChanged
}

// Unreleased returns the nights that the booking has given up, and that the calendar still holds. They may be zero.
func (b *Booking) Unreleased() Range {
	if _, due := b.ReleaseDue(); !due {
		return Range{}
	}
	from, _ := b.ended()
	return Range{max(from, b.Held.From), b.Held.To}
}

// LandsLate allows a day, because a room is often booked from the night before.
func LandsLate(firstNight Date, lands Instant) bool { return lands.Date() > firstNight+1 }

// OutdatedChange returns a lead's open proposal of a first night that does not fit the landing, or nil.
func (b *Booking) OutdatedChange(lands, now Instant) *BookingChange {
	c, isOpen := b.OpenChange(now)
	if !isOpen || lands.IsZero() || c.Facts.Side != SideGuest || c.Facts.Dates.From == b.Dates.From {
		return nil
	}
	if from := c.Facts.Dates.From; !LandsLate(from, lands) && lands.Date() >= from {
		return nil
	}
	return c
}

// ListingThen returns the room's size, features and bathroom as they were when a lead last chose it.
func (b *Booking) ListingThen() *RoomFacts {
	return &RoomFacts{Guests: b.Fit.guests, Features: b.Fit.Features, Bathroom: b.Fit.bathroom}
}

// NamesIn returns the entry that holds the guests' details for the host.
func (b *Booking) NamesIn() Ref { return cmp.Or(b.Brief.entry, b.Began) }

// hideMove removes every sign that the guest has another room. The steps are folded state, so their words never change.
func (b *Booking) hideMove() {
	if b.State == StateMoved && b.LeftOn.IsZero() {
		b.By = SideGuest
	}
	b.State, b.MovedTo = b.State.ForHost(b.Dates, b.LeftOn), ID{}
	confirmed := !b.ConfirmedAt.IsZero() // until then, a host may hear that another host was quicker
	if confirmed && b.Reason == ReasonAlreadyPlaced {
		b.Reason = ReasonOther
	}
	hide := func(step *Step) {
		switch day, moved := strings.CutPrefix(step.What, "moved the guest to another room on "); {
		case moved && b.ArrivedOn.IsZero():
			step.What = "cancelled"
		case moved:
			step.What = "marked the departure on " + day
		case step.What == "undid the move":
			step.What = "undid the departure"
		case confirmed:
			step.What = strings.TrimSuffix(step.What, becausePlaced)
		}
	}
	for i := range b.Trail {
		hide(&b.Trail[i])
	}
	hide(&b.Undo.Step)
}

var becausePlaced = because(ReasonAlreadyPlaced)

// IsTakenOverBy reports whether a request in the same room continues the booking under another trust.
func (b *Booking) IsTakenOverBy(request *BookingFacts) bool {
	return b.Facts.GuestOrg != request.GuestOrg && slices.Equal(b.Guests(), request.People) && b.Dates.Overlaps(request.Dates)
}

// AdultName returns what an adult is called, given the names of the party.
func (b *Booking) AdultName(adult int, names []string) string {
	if len(names) == len(b.Facts.People) && adult <= len(names) {
		return names[adult-1]
	}
	return "Adult " + strconv.Itoa(adult)
}

// OpenChecks adds the readable sealed fields to the booking's checks.
func (b *Booking) OpenChecks(open func(Ref) (map[Field]string, error)) error {
	b.Checks = slices.Clone(b.Checks)
	for i := range b.Checks {
		fields, err := open(b.Checks[i].Ref)
		if err != nil {
			return err
		}
		b.Checks[i].Permission = fields[FieldPermission]
	}
	return nil
}

// OldestCheck returns the earliest day among the checks that count; zero while an adult has none.
func (b *Booking) OldestCheck() Date {
	oldest := MaxDate
	for i := range b.Adults() {
		if b.HasAdult(i + 1) {
			oldest = min(oldest, b.CheckOf(i+1).On)
		}
	}
	return oldest
}

func (b *Booking) CheckOf(adult int) RentCheck {
	for _, c := range slices.Backward(b.Checks) {
		if c.Adult == adult {
			return c
		}
	}
	return RentCheck{Adult: adult}
}

// ReleaseDue returns the release of nights that the booking no longer needs.
func (b *Booking) ReleaseDue() (Fact, bool) {
	from, ended := b.ended()
	if !ended || b.Held.Nights() <= 0 || from >= b.Held.To {
		return nil, false
	}
	return &KeeperReleased{Booking: b.ID, From: from, Reason: b.Reason.Plain()}, true
}

// SafetyStep returns the last step of the booking's history that gives a safety concern as its reason.
func (b *Booking) SafetyStep() (Step, bool) {
	for _, step := range slices.Backward(b.Trail) {
		if strings.HasSuffix(step.What, becauseUnsafe) {
			return step, true
		}
	}
	return Step{}, false
}

// becauseUnsafe is part of folded state, so it can never be reworded.
var becauseUnsafe = because(ReasonSafety)

// requestRespected is for how many days a request without an answer keeps proposals for others out of its room.
const requestRespected = 7

// AwaitsAnswer reports whether a request is still likely to be accepted.
func (b *Booking) AwaitsAnswer(now Instant) bool {
	return b.StateAt(now) == StateRequested && (b.Answered() || now.Date() <= b.RequestedAt.Date()+requestRespected)
}

// Claimed returns the nights that the booking holds or is likely to get.
func (b *Booking) Claimed(now Instant) Range {
	if b.AwaitsAnswer(now) || b.UndoWaits(now) {
		return b.Dates
	}
	return b.Held
}

// StaffGroup returns the group under which the booking's nights are reported: that of the first guest who came.
func (b *Booking) StaffGroup() string {
	for i, group := range b.Facts.Groups {
		if i < len(b.Facts.People) && !b.NeverStayed(b.Facts.People[i]) {
			return group
		}
	}
	return cmp.Or(b.Facts.Groups...)
}

func (b *Booking) NeverStayed(arrival ID) bool {
	left := b.Left(arrival)
	return left != nil && left.On.IsZero()
}

// HasAdult reports whether an adult, counted from 1, is still on the booking.
func (b *Booking) HasAdult(adult int) bool {
	return adult > len(b.Facts.People) || b.Left(b.Facts.People[adult-1]) == nil
}

// IsJoinedBy reports whether a request in the same room is for the booking's guests and someone else.
func (b *Booking) IsJoinedBy(request *BookingFacts) bool {
	if len(request.People) < 2 || b.Facts.GuestOrg != request.GuestOrg || request.Dates.From < b.Dates.From || request.Dates.From > b.Dates.To {
		return false
	}
	guests := b.Guests()
	return len(request.People) > len(guests) &&
		!slices.ContainsFunc(guests, func(id ID) bool { return !slices.Contains(request.People, id) })
}

func (b *Booking) CanBeJoinedBy(request *BookingFacts) bool {
	return b.State.In(StateConfirmed, StateArrived) && b.Dates.To == request.Dates.To && b.IsJoinedBy(request)
}

// Unheld returns the nights on which the guest is noted to be in the room although the calendar does not hold them.
// Nobody else is offered these.
func (b *Booking) Unheld() []Range {
	if b.Noted == nil {
		return nil
	}
	return SubtractRanges(b.Noted.Nights, JoinRanges([]Range{b.Held}))
}

// WithDues returns a copy that knows when its guests come. A fold must never hold that, because a new flight changes no room.
func (b *Booking) WithDues(guests []Due) *Booking {
	known := *b
	known.Dues = guests
	return &known
}

func (r StayReport) DiffersFrom(on Date) bool { return !r.By.IsZero() && r.On != on }

// undoPatience is how long an undoing waits for the keeper. By then the guest's lead has made other plans.
const undoPatience = Instant(14 * 24 * 60 * 60)

// UndoWaits reports whether a [StayUndone] is still waiting for the keeper to hold its nights again.
func (b *Booking) UndoWaits(now Instant) bool {
	return !b.Undo.Ask.IsZero() && now <= b.Undo.Step.At+undoPatience
}

// Reopening returns the released nights that an undoing has asked the keeper to hold again, and when it stops waiting.
// Both are zero if there is no such undoing.
func (b *Booking) Reopening() (nights Range, until Instant) {
	nights = Range{cmp.Or(b.LeftOn, b.Dates.From), b.Dates.To}
	if b.Undo.Ask.IsZero() || nights.Nights() <= 0 {
		return Range{}, 0
	}
	return nights, b.Undo.Step.At + undoPatience
}

// undoActions returns what one side may undo.
func (b *Booking) undoActions(now Instant, side Side) []BookingAction {
	switch {
	case b.State == StateArrived:
		return []BookingAction{ActUndoArrived}
	case !b.Reopens(b.State) || b.UndoWaits(now) || b.Undo.ByLead && side != SideGuest:
		return nil
	case b.State == StateNoShow:
		return []BookingAction{ActUndoNoShow}
	}
	return []BookingAction{ActUndoLeft}
}

// NotReopened says why an undone departure or no-show has not reopened the booking. It is empty if there is none.
func (b *Booking) NotReopened(now Instant) string {
	switch {
	case b.Undo.Refused:
		return "The booking could not be reopened because some of its nights were blocked or booked for someone else. " +
			"If the guest still needs a bed, they need another room."
	case b.UndoWaits(now):
		return "The booking will reopen when the computer that manages this room’s calendar connects. " +
			"Until then, the nights are not held."
	case !b.Undo.Ask.IsZero():
		return "The booking was not reopened because the computer that manages this room’s calendar did not answer " +
			"within 14 days. Try again, or request the room again."
	}
	return ""
}

// EndedIn returns the entry that ended the booking, which holds a private reason. It is zero for an open booking.
func (b *Booking) EndedIn() Ref { return b.ending }

// ArrivalWasUndone reports whether an arrival was recorded and then taken back, even if it has been recorded again.
func (b *Booking) ArrivalWasUndone() bool { return !b.Undo.came.IsZero() }

// EndWasUndone reports whether a departure, move or no-show was recorded and then taken back.
func (b *Booking) EndWasUndone() bool { return !b.Undo.Step.At.IsZero() && !b.ArrivalWasUndone() }
