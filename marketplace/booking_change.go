package marketplace

import (
	"cmp"
	"encoding/binary"
	"slices"
	"strings"

	"settle.example/settle/internal/fit"
)

// ProposeChange proposes other dates or another rent to the other side. The booking is unchanged until they agree.
type ProposeChange struct {
	Booking ID
	Side    Side  // SideNone means the actor's side
	Dates   Range // zero keeps the agreed dates
	Week    Pence // zero keeps the agreed rent

	OwnRoom bool // accept the change too, because the room belongs to the guests' trust
}

// Decide implements [Command].
func (c ProposeChange) Decide(v View) ([]Draft, error) {
	r, b, err := onSide(v, c.Booking, c.Side)
	if err != nil {
		return nil, err
	}
	if c.OwnRoom {
		return c.andAccept(v, r, b)
	}
	now := InstantOf(v.Now())
	if c.Side == SideNone {
		c.Side = r.SideOf(v.System(), b, v.Actor(), now.Date())
	}
	if c.Side == SideHost {
		if err := refuseAnswerFor(v, r.Facts.Host); err != nil {
			return nil, err
		}
	}
	dates, week := b.Agreed()
	if c.Dates == (Range{}) {
		c.Dates = dates
	}
	if c.Dates.From == wholeStay(b.Dates, b.ArrivedOn).From { // the first night as it is shown
		c.Dates.From = b.Dates.From
	}
	if c.Week == 0 {
		c.Week = week
	}
	if err := c.check(v, r, b, now); err != nil {
		return nil, err
	}
	for _, added := range c.Dates.Without(b.Dates) {
		if err := r.refuseUntold(v, added, nil); err != nil {
			return nil, err
		}
	}
	switch {
	case b.Corrected.plainWeek == 0:
	case c.Week == week:
		c.Week = b.unchangedWeek()
	case c.Dates == dates:
		return r.repricing(v, b, c.Side, c.Week, now.Date())
	default:
		return nil, Errorf(Invalid, "This booking’s rent has been corrected, so change the dates and the rent separately.").On("rent")
	}
	deadline := usualDeadline(now)
	if c.Dates.From > now.Date() {
		deadline = answerBy(now, min(c.Dates.From, max(b.Dates.From, now.Date()+1)))
	}
	return []Draft{{Subject: r.ID, Fact: &ChangeProposed{Booking: b.ID, Side: c.Side, Dates: c.Dates, Week: c.Week, Deadline: deadline}}}, nil
}

func (c ProposeChange) check(v View, r *Room, b *Booking, now Instant) error {
	state := b.StateAt(now)
	if state != StateAccepted && state != StateConfirmed && state != StateArrived {
		if c.Week != b.Week && !b.ArrivedOn.IsZero() {
			correct := CorrectBooking{Booking: b.ID, Week: c.Week}
			return b.stateError(now).Instead(v, Way{Label: "Correct this booking", Say: "If the rent was wrong, correct the booking.", Do: correct})
		}
		if state == StateRequested && !b.answered() {
			return c.refuseRequest(v, b)
		}
		if state == StateCompleted && c.Dates.To > b.Dates.To {
			return b.stateError(now).Instead(v, Way{Label: "Undo departure", Say: "If the guest has not left, undo their departure first.", Do: UndoDeparture{Booking: b.ID}})
		}
		return b.refuse(v, r)
	}
	if open, ok := b.OpenChange(now); ok {
		return open.refuseAnother()
	}
	if err := checkDates(c.Dates); err != nil {
		return err
	}
	_, had := r.capOf(c.Week)
	// The first night has passed, but there is no arrival to record yet.
	isStillToCome := b.ArrivalOverdue(now.Date()) && c.Dates.From == b.Dates.From && b.FirstNight(v).AtDoor > now.Date() && c.Dates.To > now.Date()
	switch {
	case c.Dates == b.Dates && c.Week == b.Week:
		return Errorf(Invalid, "The booking already has these dates and this rent. Enter different dates or a different rent.").On("dates")
	case state == StateArrived && c.Dates.From != b.Dates.From:
		return Errorf(Refused, "The guest has arrived, so you cannot change the first night (%s). You can change the leaving date.", b.WholeStay().From.Long()).On("dates")
	case state == StateArrived && c.Dates.To <= max(b.ArrivedOn, now.Date()-1):
		return Errorf(Refused, "The leaving date is in the past. If the guest has already left, record their departure instead.").On("dates").
			Offering(v, Way{Label: "Record departure", Do: MarkLeft{Booking: b.ID, On: c.Dates.To}})
	case b.ArrivalOverdue(now.Date()) && !isStillToCome && c.Dates != b.Dates && c.Dates.From == b.Dates.From:
		return Errorf(Invalid, "The guest’s arrival on %s has not been recorded. If they moved in, record their arrival first. "+
			"If not, change the first night to today or a later date.", b.Dates.From.Long()).On("dates").Offering(v, b.arrivalWay(v))
	case state != StateArrived && !isStillToCome && c.Dates != b.Dates && c.Dates.From < now.Date():
		return Errorf(Invalid, "The first night (%s) is in the past. Choose today or a later date.", c.Dates.From.Long()).On("dates")
	case c.Week <= 0, c.Week > b.Week && !had:
		if _, err := v.System().checkRent(c.Week, &r.Facts, now.Date()); CodeOf(err) == OverCap {
			return err
		}
		return Errorf(Refused, "You can only increase the rent to an amount that has been shown on the room’s listing. "+
			"The host needs to change the rent on the listing to %s first.", c.Week.Week()).On("rent")
	}
	return r.checkNewDates(v, b, c.Dates)
}

// refuseRequest says how each side can get other terms for a request that has no answer yet.
func (c ProposeChange) refuseRequest(v View, b *Booking) error {
	e := Errorf(Refused, "You cannot change a request before it is accepted.")
	if c.Side == SideHost {
		return e.Instead(v, Way{Open: true, Say: "You can send the lead a message with the dates that suit you, then decline. " +
			"They can then send a new request."})
	}
	return e.Instead(v, Way{
		Label: "Withdraw request", Say: "Withdraw the request and send a new one, or wait for the host to accept.", Do: WithdrawBooking{Booking: b.ID},
	})
}

func (c *BookingChange) refuseAnother() error {
	return Errorf(Refused, "There is already a proposed change for the dates %s. It expires on %s. "+
		"Answer or withdraw that change first.", c.Facts.Dates, c.Facts.Deadline)
}

// checkNewDates lets a stay with a stopped or unapproved host be shortened, but not extended.
func (r *Room) checkNewDates(v View, b *Booking, dates Range) error {
	asked := fit.Shortening | fit.Extending.If(len(dates.Without(b.Dates)) > 0)
	return r.placing(b, dates).refuse(v, asked&^fit.Barred.If(b.State == StateAccepted)) // confirming checks that
}

// ExtensionWarning says if new dates add nights that the home's safety checks do not cover. It is only a warning,
// because the guest may have nowhere else to go.
func (d *BookingDetail) ExtensionWarning(dates Range, today Date) string {
	if d.CheckedUntil.IsZero() || dates.To <= max(d.Dates.To, d.CheckedUntil+1) {
		return ""
	}
	const check = "This home’s gas check or electrician’s report "
	if today > d.CheckedUntil {
		return check + "expired on " + d.CheckedUntil.Long() + ". It needs to be renewed before the stay is extended."
	}
	return check + "expires on " + d.CheckedUntil.Long() + ". It will need to be renewed during the stay."
}

// AnswerChange agrees to or refuses a proposed change. The proposing side can withdraw it by refusing. The keeper then
// applies an agreed change.
type AnswerChange struct {
	Booking ID
	Change  ID // zero is the one that is open
	Agree   bool
	ForHost bool // a lead is recording the host's own refusal, so the host need not be told of it
}

// HostRefusalKey identifies the record that a host refused a change through a lead. The answer itself looks the same as
// a withdrawal by that lead.
func HostRefusalKey(booking, change ID) NoticeKey {
	return NoticeKey{Kind: "change_refused", About: booking, Cause: int64(binary.BigEndian.Uint32(change[:]))}
}

// Decide implements [Command].
func (c AnswerChange) Decide(v View) ([]Draft, error) {
	r, b, err := onSide(v, c.Booking, SideNone)
	if err != nil {
		return nil, err
	}
	now := InstantOf(v.Now())
	change, ok := b.OpenChange(now)
	if !ok || !c.Change.IsZero() && change.ID != c.Change {
		return nil, Errorf(Changed, "This proposed change is no longer waiting for an answer. "+
			"Open the booking to see the latest details.")
	}
	if request := r.RequestBehind(change); request != nil && (c.Agree || request.State == StateRequested) {
		return nil, Errorf(Refused, "This change is part of a request to add a guest. Answer or withdraw that request instead.")
	}
	host, guest := r.Sides(v.System(), b, v.Actor(), now.Date())
	other := change.Facts.Side == SideHost && guest || change.Facts.Side == SideGuest && host
	if c.Agree && !other {
		return nil, Errorf(NotAllowed, "You cannot accept or decline a change that you proposed, or that was proposed on "+
			"your behalf. You can withdraw it instead.")
	}
	if !guest || c.Agree && change.Facts.Side == SideGuest { // this would be the host's answer
		if err := refuseAnswerFor(v, r.Facts.Host); err != nil {
			return nil, err
		}
	}
	var whose []Draft
	speaksForHost := (c.ForHost || !guest) && v.Actor().Person != r.HostPerson() && v.Actor().Roles.Has(leadRoles)
	if speaksForHost && !c.Agree {
		whose = []Draft{{Fact: &NoticeGiven{Key: HostRefusalKey(b.ID, change.ID), Outcome: NoticePhoned}}}
	}
	if !change.RentFrom.IsZero() {
		return append([]Draft{{Fact: &RepricingAnswered{Room: r.ID, Booking: b.ID, Change: change.ID, Agree: c.Agree}}}, whose...), nil
	}
	if c.Agree {
		if change.Facts.Dates.To <= b.ArrivedOn { // the arrival was recorded or corrected after the proposal
			return nil, Errorf(Refused, "The guest arrived on %s, so this change would leave them with no nights. "+
				"Decline it, and propose new dates if you need to.", b.ArrivedOn.Long())
		}
		if err := r.checkNewDates(v, b, change.Facts.Dates); err != nil {
			return nil, err
		}
	}
	return append([]Draft{{Subject: r.ID, Fact: &ChangeAnswered{Change: change.ID, Agree: c.Agree}}}, whose...), nil
}

// wholeStay adds the nights since an earlier arrival. A calendar cannot hold nights that were past when it was asked.
func wholeStay(booked Range, arrived Date) Range {
	return Range{min(booked.From, cmp.Or(arrived, booked.From)), booked.To}
}

// WholeStay returns the dates to show: those booked, and any nights that the guest stayed before them.
func (b BookingRow) WholeStay() Range { return wholeStay(b.Dates, b.ArrivedOn) }

// WholeStay returns the booked nights, and any that the guest stayed before them.
func (b *Booking) WholeStay() Range { return wholeStay(b.Dates, b.ArrivedOn) }

// Total returns the rent of the nights agreed, and of any that the guest stayed before them.
func (b *Booking) Total() Pence { return b.TotalIf(b.Dates, b.Week, 0) }

// TotalIf returns what Total becomes if dates and week are agreed on a day. Nights before that day keep their rent.
func (b *Booking) TotalIf(dates Range, week Pence, on Date) Pence {
	dates = wholeStay(dates, b.ArrivedOn)
	s := Stay{Week: week, Earlier: b.rentsBefore(week, on), Planned: dates}
	rent, _ := s.cost(dates)
	return rent
}

// SleptBy returns the nights slept before a day and all the rent until then, as reports count them.
func (b *Booking) SleptBy(today Date) (nights int, rent Pence) {
	EachStay(&System{}, &Room{Bookings: []*Booking{b}}, today, func(s *Stay) {
		nights += s.Occupied().Nights()
		rent += s.Rent()
	})
	return nights, rent
}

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

// Rent returns the rent so far.
func (s *Stay) Rent() Pence {
	rent, _ := s.cost(s.Paid)
	return rent
}

// Saving returns the nights slept at the area average, less all the rent.
func (s *Stay) Saving() Pence {
	rent, average := s.cost(s.Paid)
	return average - rent
}

// cost returns the cost of some nights of the stay, at its rents and at the area average. All amounts for bookings,
// reports and tax years come from here. The nights at one rent are rounded once, so the parts of a stay always add up
// to the penny. An empty night is worth nothing at the average. If the average is unknown, the rent is used.
func (s *Stay) cost(nights Range) (rent, average Pence) {
	from := s.firstNight()
	add := func(week, avgWeek Pence, until Date) {
		paid := rentFrom(from, week, nights.Clip(Range{from, until}))
		rent += paid
		if first := max(from, s.EmptyUntil); avgWeek > 0 {
			s.eachSlept(nights.Clip(Range{first, until}), func(run Range) { average += rentFrom(first, avgWeek, run) })
		} else {
			average += paid
		}
		from = max(from, until)
	}
	for i := range s.Earlier {
		add(s.Earlier[i].Week, s.Earlier[i].AvgWeek, s.Earlier[i].Until)
	}
	add(s.Week, s.AvgWeek, MaxDate)
	return rent, average
}

// rentFrom returns what some nights add to the rent since an earlier night.
func rentFrom(first Date, week Pence, nights Range) Pence {
	if nights.Nights() <= 0 {
		return 0
	}
	return Rent(week, int(nights.To-first)) - Rent(week, int(nights.From-first))
}

// AtRent is consecutive nights at one weekly rent.
type AtRent struct {
	Nights Range
	Week   Pence
	Rent   Pence // differs from [Rent] of these nights by a penny at most, so that the parts of a stay add up
}

// ByRent divides some nights of the stay where the rent changes.
func (s *Stay) ByRent(nights Range) (all []AtRent) {
	s.eachRent(nights, func(r EarlierRent, in Range) {
		all = append(all, AtRent{in, r.Week, s.income(in)})
	})
	return all
}

// Calculation adds to a sum in words how an amount follows from its nights, which may be negative: "14 nights × £70.00 ÷ 7".
func Calculation(sum string, nights int, week, amount Pence) string {
	add := func(negative bool, term string) {
		if negative {
			term = "minus " + term
		} else if sum != "" {
			term = "plus " + term
		}
		sum = strings.TrimSpace(sum + " " + term)
	}
	n := max(nights, -nights)
	rent := Rent(week, n)
	if n > 0 {
		add(nights < 0, count(n, "night")+" × "+week.String()+" ÷ 7")
	}
	if nights < 0 {
		rent = -rent
	}
	if rounding := amount - rent; rounding != 0 {
		add(rounding < 0, max(rounding, -rounding).String()+" rounding")
	}
	return sum
}

// firstNight returns where the stay began before a filter clipped it.
func (s *Stay) firstNight() Date {
	switch {
	case !s.Began.IsZero():
		return s.Began
	case s.Paid.Nights() > 0:
		return s.Paid.From
	}
	return s.Planned.From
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
	if !ended && b.Noted == nil && b.GuestsChanged.At.IsZero() && b.undo.step.At.IsZero() && b.Corrected.step.At.IsZero() {
		return Step{}, false
	}
	for _, s := range slices.Backward(b.Trail) {
		noted := strings.HasPrefix(s.What, notedStep) || s == b.GuestsChanged || s == b.undo.step || s == b.Corrected.step
		if noted || ended && s.Ref == b.ending {
			return s, noted
		}
	}
	return Step{}, false
}

// AlsoNoted returns another guest's booking, and a night counted for it that was also noted for b. It may be nil.
func (r *Room) AlsoNoted(b *Booking) (*Booking, Date) {
	if b.Noted == nil {
		return nil, 0
	}
	for _, other := range r.Bookings {
		for _, taken := range b.Noted.Taken {
			if both := other.stay(nil).Clip(taken); both.Nights() > 0 && !slices.Equal(other.Facts.People, b.Facts.People) {
				return other, both.From
			}
		}
	}
	return nil, 0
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
	if b.Corrected.plainWeek != 0 { // a corrected rent overrides the change's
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

// unchangedWeek returns the rent for a [ChangeProposed] that must leave the agreed rent as it is.
func (b *Booking) unchangedWeek() Pence {
	if change := b.awaitedChange(); change != nil {
		return change.Week
	}
	return cmp.Or(b.Corrected.plainWeek, b.Week)
}

// UnansweredExtension returns the leaving date of the latest proposal, if it was for a longer stay and this computer has
// no answer. The other side may have accepted it offline.
func (b *Booking) UnansweredExtension() Date {
	if n := len(b.Changes); n > 0 && b.Changes[n-1].State == ChangeOpen && b.Changes[n-1].Facts.Dates.To > b.Dates.To {
		return b.Changes[n-1].Facts.Dates.To
	}
	return 0
}
