package booking

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// mayRecordHotel is false for guests who share, because each has their own plans.
func (s *screen) mayRecordHotel() bool {
	return s.mayRehouse() && s.b.People == 1 && s.remainingStay().Whole()
}

// recordHotel also ends this booking, if the user can.
func (s *screen) recordHotel() {
	s.closeRooms()
	var old ui.OldStay
	if s.can(core.ActLeft) || s.b.State == core.StateConfirmed && s.can(core.ActCancel) {
		old = s.newOldStay()
	}
	hotel := ui.HotelFor(s.ownGuest(), s.remainingStay().Dates)
	hotel.Place.Payer = s.usualPayer()
	ui.OtherStayForm(s.desk, hotel, old).Show(s.desk)
}

// usualPayer is unset unless this stay follows its trust's default, and that has one payer for every night.
func (s *screen) usualPayer() core.Payer {
	terms := s.b.pay.Terms
	hasLimit := terms.Nights > 0 || !terms.Until.IsZero()
	if s.b.pay.Own || hasLimit {
		return core.PayerUnset
	}
	return terms.Payer
}

// oldStay asks how this booking ends when its guest moves to a hotel.
type oldStay struct {
	*screen
	leaving arrivals.LeavingRoom
	nights  core.Range // in the hotel

	ends, agreed *xwidget.CheckBox
	reason       *xwidget.Select
	why          *xwidget.Field
	outcome      *xwidget.Text
	box          *fyne.Container
}

func (s *screen) newOldStay() *oldStay {
	booking := s.b.Fold // the page may reload while the form is open
	o := &oldStay{screen: s, leaving: arrivals.LeavingRoom{Booking: &booking, Stopped: s.b.Clearance.Stopped}}
	o.ends = xwidget.NewCheckBox("End the booking with "+s.host(), func(bool) { o.Show(o.nights) })
	o.ends.Checked = true
	o.agreed = xwidget.NewCheckBox("The host has already agreed to this", func(bool) { o.Show(o.nights) })
	o.agreed.Checked = s.b.mayAgree && s.changesAlone()

	reasons := leaveReasons
	if booking.ArrivedOn.IsZero() {
		reasons = guestReasons
	}
	o.reason, o.why = reasonField("Why is it ending?", whoSeesReason, reasons)
	s.explainSafety(o.reason, o.why, func() core.Side { return core.SideHost })
	o.outcome = xwidget.NewLiveText(xwidget.Body, "")
	o.box = xwidget.VBox(look.Space16, o.ends, o.outcome, o.why, o.agreed)
	return o
}

// Content implements [ui.OldStay].
func (o *oldStay) Content() fyne.CanvasObject { return o.box }

// Show implements [ui.OldStay].
func (o *oldStay) Show(nights core.Range) {
	o.nights = nights
	ending := o.leaving.Ending(nights, o.today())
	o.ends.Hidden = ending == arrivals.RoomContinues
	if !o.ends.Checked {
		ending = arrivals.RoomContinues
	}

	o.why.Hidden = !o.ends.Checked || !o.leaving.NeedsReason(nights, o.today())
	o.agreed.Hidden = ending != arrivals.RoomShortened || !o.b.mayAgree || o.changesAlone()
	o.outcome.SetContent(o.explain(ending))
	o.box.Refresh()
	ui.RefreshDialog(o.desk)
}

func (o *oldStay) explain(ending arrivals.RoomEnding) string {
	const notWhere = " The host will not see where the guest has gone."
	day := o.nights.From.Long()
	switch {
	case ending == arrivals.RoomLeft:
		return o.withDeposit("The host will see that " + o.guest() + " left on " + day +
			", so only end the booking once they have left safely." + notWhere)
	case ending == arrivals.RoomShortened && o.agreed.Checked:
		return "The booking will end on " + day + "." + notWhere
	case ending == arrivals.RoomShortened:
		return "The host will be asked to end the booking on " + day + "." + notWhere + " If the guest is not safe, report a problem first."
	case ending == arrivals.RoomCancelled:
		return "The booking will be cancelled, and the host will see this. " + o.cancelling(core.SideGuest)
	case o.leaving.Stopped:
		return "The host will not be told. Home will ask you to end the booking once the guest is safe."
	}
	return "The booking and its rent will continue until " + o.b.Dates.To.Long() + "."
}

// With implements [ui.OldStay].
func (o *oldStay) With(bed arrivals.Arrange) command.Command {
	o.Show(bed.Nights)
	if !o.ends.Checked {
		return bed
	}

	leaving := o.leaving
	leaving.Agreed = o.agreed.Checked
	if leaving.NeedsReason(bed.Nights, o.today()) {
		leaving.Reason = reasonIn(o.reason, o.why)
	}
	return leaving.For(bed, o.today())
}
