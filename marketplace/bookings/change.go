package bookings

import (
	"encoding/binary"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// ProposeChange proposes other dates or another rent to the other side. The booking is unchanged until they agree.
type ProposeChange struct {
	Booking core.ID
	Side    core.Side  // SideNone means the actor's side
	Dates   core.Range // zero keeps the agreed dates
	Week    core.Pence // zero keeps the agreed rent

	OwnRoom bool // accept the change too, because the room belongs to the guests' trust
}

// Decide implements [command.Command].
func (c ProposeChange) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := OnSide(v, c.Booking, c.Side)
	if err != nil {
		return nil, err
	}
	if c.OwnRoom {
		return c.andAccept(v, r, b)
	}
	now := core.InstantOf(v.Now())
	if c.Side == core.SideNone {
		c.Side = r.SideOf(v.System(), b, v.Actor(), now.Date())
	}
	if c.Side == core.SideHost {
		if err := members.RefuseAnswerFor(v, r.Facts.Host); err != nil {
			return nil, err
		}
	}
	dates, week := b.Agreed()
	if c.Dates == (core.Range{}) {
		c.Dates = dates
	}
	if c.Dates.From == core.WholeStay(b.Dates, b.ArrivedOn).From { // the first night as it is shown
		c.Dates.From = b.Dates.From
	}
	if c.Week == 0 {
		c.Week = week
	}
	if err := c.check(v, r, b, now); err != nil {
		return nil, err
	}
	for _, added := range c.Dates.Without(b.Dates) {
		if err := refuseUntold(v, r, added, nil); err != nil {
			return nil, err
		}
	}
	switch {
	case !b.HasCorrectedRent():
	case c.Week == week:
		c.Week = b.UnchangedWeek()
	case c.Dates == dates:
		return repricing(v, r, b, c.Side, c.Week, now.Date())
	default:
		return nil, core.Errorf(core.Invalid, "This booking’s rent has been corrected, so change the dates and the rent separately.").On("rent")
	}
	deadline := command.UsualDeadline(now)
	if c.Dates.From > now.Date() {
		deadline = command.AnswerBy(now, min(c.Dates.From, max(b.Dates.From, now.Date()+1)))
	}
	return []core.Draft{{Subject: r.ID, Fact: &core.ChangeProposed{Booking: b.ID, Side: c.Side, Dates: c.Dates, Week: c.Week, Deadline: deadline}}}, nil
}

func (c ProposeChange) check(v command.View, r *core.Room, b *core.Booking, now core.Instant) error {
	state := b.StateAt(now)
	if state != core.StateAccepted && state != core.StateConfirmed && state != core.StateArrived {
		if c.Week != b.Week && !b.ArrivedOn.IsZero() {
			correct := CorrectBooking{Booking: b.ID, Week: c.Week}
			return command.SuggestInstead(v, stateError(b, now), command.Way{Label: "Correct this booking", Say: "If the rent was wrong, correct the booking.", Do: correct})
		}
		if state == core.StateRequested && !b.Answered() {
			return c.refuseRequest(v, b)
		}
		if state == core.StateCompleted && c.Dates.To > b.Dates.To {
			return command.SuggestInstead(v, stateError(b, now), command.Way{Label: "Undo departure", Say: "If the guest has not left, undo their departure first.", Do: UndoDeparture{Booking: b.ID}})
		}
		return refuseInState(v, b, r)
	}
	if open, ok := b.OpenChange(now); ok {
		return refuseAnother(open)
	}
	if err := rooms.CheckDates(c.Dates); err != nil {
		return err
	}
	_, had := r.CapOf(c.Week)
	// The first night has passed, but there is no arrival to record yet.
	isStillToCome := b.ArrivalOverdue(now.Date()) && c.Dates.From == b.Dates.From && FirstNightOf(v, b).AtDoor > now.Date() && c.Dates.To > now.Date()
	switch {
	case c.Dates == b.Dates && c.Week == b.Week:
		return core.Errorf(core.Invalid, "The booking already has these dates and this rent. Enter different dates or a different rent.").On("dates")
	case state == core.StateArrived && c.Dates.From != b.Dates.From:
		return core.Errorf(core.Refused, "The guest has arrived, so you cannot change the first night (%s). You can change the leaving date.", b.WholeStay().From.Long()).On("dates")
	case state == core.StateArrived && c.Dates.To <= max(b.ArrivedOn, now.Date()-1):
		return command.AttachWay(v, core.Errorf(core.Refused, "The leaving date is in the past. If the guest has already left, record their departure instead.").On("dates"), command.Way{Label: "Record departure", Do: MarkLeft{Booking: b.ID, On: c.Dates.To}})
	case b.ArrivalOverdue(now.Date()) && !isStillToCome && c.Dates != b.Dates && c.Dates.From == b.Dates.From:
		return command.AttachWay(v, core.Errorf(core.Invalid, "The guest’s arrival on %s has not been recorded. If they moved in, record their arrival first. "+
			"If not, change the first night to today or a later date.", b.Dates.From.Long()).On("dates"), arrivalWay(v, b))
	case state != core.StateArrived && !isStillToCome && c.Dates != b.Dates && c.Dates.From < now.Date():
		return core.Errorf(core.Invalid, "The first night (%s) is in the past. Choose today or a later date.", c.Dates.From.Long()).On("dates")
	case c.Week <= 0, c.Week > b.Week && !had:
		if _, err := rooms.CheckRent(v.System(), c.Week, &r.Facts, now.Date()); core.CodeOf(err) == core.OverCap {
			return err
		}
		return core.Errorf(core.Refused, "You can only increase the rent to an amount that has been shown on the room’s listing. "+
			"The host needs to change the rent on the listing to %s first.", c.Week.Week()).On("rent")
	}
	return checkNewDates(v, r, b, c.Dates)
}

// refuseRequest says how each side can get other terms for a request that has no answer yet.
func (c ProposeChange) refuseRequest(v command.View, b *core.Booking) error {
	e := core.Errorf(core.Refused, "You cannot change a request before it is accepted.")
	if c.Side == core.SideHost {
		return command.SuggestInstead(v, e, command.Way{Open: true, Say: "You can send the lead a message with the dates that suit you, then decline. " +
			"They can then send a new request."})
	}
	return command.SuggestInstead(v, e, command.Way{
		Label: "Withdraw request", Say: "Withdraw the request and send a new one, or wait for the host to accept.", Do: WithdrawBooking{Booking: b.ID},
	})
}

func refuseAnother(c *core.BookingChange) error {
	return core.Errorf(core.Refused, "There is already a proposed change for the dates %s. It expires on %s. "+
		"Answer or withdraw that change first.", c.Facts.Dates, c.Facts.Deadline)
}

// checkNewDates lets a stay with a stopped or unapproved host be shortened, but not extended.
func checkNewDates(v command.View, r *core.Room, b *core.Booking, dates core.Range) error {
	asked := rooms.WhenShortening | rooms.WhenExtending.If(len(dates.Without(b.Dates)) > 0)
	return Placing(r, b, dates).refuse(v, asked&^rooms.Barred.If(b.State == core.StateAccepted)) // confirming checks that
}

// ExtensionWarning says if new dates add nights that the home's safety checks do not cover. It is only a warning,
// because the guest may have nowhere else to go.
func (d *BookingDetail) ExtensionWarning(dates core.Range, today core.Date) string {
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
	Booking core.ID
	Change  core.ID // zero is the one that is open
	Agree   bool
	ForHost bool // a lead is recording the host's own refusal, so the host need not be told of it
}

// HostRefusalKey identifies the record that a host refused a change through a lead. The answer itself looks the same as
// a withdrawal by that lead.
func HostRefusalKey(booking, change core.ID) core.NoticeKey {
	return core.NoticeKey{Kind: "change_refused", About: booking, Cause: int64(binary.BigEndian.Uint32(change[:]))}
}

// Decide implements [command.Command].
func (c AnswerChange) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := OnSide(v, c.Booking, core.SideNone)
	if err != nil {
		return nil, err
	}
	now := core.InstantOf(v.Now())
	change, ok := b.OpenChange(now)
	if !ok || !c.Change.IsZero() && change.ID != c.Change {
		return nil, core.Errorf(core.Changed, "This proposed change is no longer waiting for an answer. "+
			"Open the booking to see the latest details.")
	}
	if request := r.RequestBehind(change); request != nil && (c.Agree || request.State == core.StateRequested) {
		return nil, core.Errorf(core.Refused, "This change is part of a request to add a guest. Answer or withdraw that request instead.")
	}
	host, guest := r.Sides(v.System(), b, v.Actor(), now.Date())
	other := change.Facts.Side == core.SideHost && guest || change.Facts.Side == core.SideGuest && host
	if c.Agree && !other {
		return nil, core.Errorf(core.NotAllowed, "You cannot accept or decline a change that you proposed, or that was proposed on "+
			"your behalf. You can withdraw it instead.")
	}
	if !guest || c.Agree && change.Facts.Side == core.SideGuest { // this would be the host's answer
		if err := members.RefuseAnswerFor(v, r.Facts.Host); err != nil {
			return nil, err
		}
	}
	var whose []core.Draft
	speaksForHost := (c.ForHost || !guest) && v.Actor().Person != r.HostPerson() && v.Actor().Roles.Has(members.LeadRoles)
	if speaksForHost && !c.Agree {
		whose = []core.Draft{{Fact: &core.NoticeGiven{Key: HostRefusalKey(b.ID, change.ID), Outcome: core.NoticePhoned}}}
	}
	if !change.RentFrom.IsZero() {
		return append([]core.Draft{{Fact: &core.RepricingAnswered{Room: r.ID, Booking: b.ID, Change: change.ID, Agree: c.Agree}}}, whose...), nil
	}
	if c.Agree {
		if change.Facts.Dates.To <= b.ArrivedOn { // the arrival was recorded or corrected after the proposal
			return nil, core.Errorf(core.Refused, "The guest arrived on %s, so this change would leave them with no nights. "+
				"Decline it, and propose new dates if you need to.", b.ArrivedOn.Long())
		}
		if err := checkNewDates(v, r, b, change.Facts.Dates); err != nil {
			return nil, err
		}
	}
	return append([]core.Draft{{Subject: r.ID, Fact: &core.ChangeAnswered{Change: change.ID, Agree: c.Agree}}}, whose...), nil
}

// Undo implements [command.Undoable].
func (c ProposeChange) Undo(r command.Receipt) (command.Command, bool) {
	if c.OwnRoom {
		return nil, false
	}
	return AnswerChange{Booking: c.Booking, Change: r.Began[0]}, true
}
