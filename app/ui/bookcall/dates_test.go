package bookcall_test

import (
	"bytes"
	"fmt"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

const rentStarts = "Rent starts on the night your guest comes"

// bookedOffice has a stay from 11 March to 8 April, for which the host has been told that the trust pays £360.
func bookedOffice(t *testing.T) *office {
	o := newOffice(t)
	o.Do(o.helen, payment.SetDefault{Org: "RA2", From: core.DateOf(o.Now), Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 28}})
	o.open()
	o.wants(payment.NightsStayed)
	o.press(bookcall.SaidYes)
	o.press(bookcall.Told)
	return o
}

func (o *office) delay(days int) {
	guest, err := o.helen.ArrivalDetail(o.T.Context(), o.stay.Arrival)
	expect.NoError(o.T, err)
	seen := guest.Seen()
	seen.Facts.At += core.Instant(days * 24 * 3600)
	o.Do(o.helen, arrivals.ChangeArrival{Arrival: o.stay.Arrival, Facts: seen.Facts, Personal: &seen.Personal})
}

func (o *office) openDates() (opened bool) {
	opened, o.desk.Time = true, o.Now
	bookcall.Dates(o.helen.Store)(o.desk, o.booking, func() { opened = false })
	return opened
}

func (o *office) choose(position int) {
	for range position {
		uitest.All[*xwidget.RadioGroup](o.dialog().Content)[0].TypedKey(&fyne.KeyEvent{Name: fyne.KeyDown})
	}
}

func (o *office) detail(booking core.ID) *bookings.BookingDetail {
	d, err := o.helen.BookingDetail(o.T.Context(), booking)
	expect.NoError(o.T, err)
	return &d
}

// exported returns the nights that March's export would pay for, and any doubt about them.
func (o *office) exported() (nights int, doubt string) {
	o.Now = core.NewDate(2027, 4, 2).Time()
	month, err := payment.ReadMonth(o.T.Context(), o.helen, "RA2", core.NewDate(2027, 3, 1), core.DateOf(o.Now))
	expect.NoError(o.T, err)
	known, err := o.helen.KnownStays(o.T.Context(), []core.ID{o.booking})
	expect.NoError(o.T, err)
	_, doubt = probable.Begun(known[o.booking], o.detail(o.booking))
	return int(month.Days.To - month.Additions[0].FirstNight), doubt
}

func TestALateFlightIsOneCallAndTheExportPaysWhatWasSaid(t *testing.T) {
	for position, want := range []struct {
		said          string
		nights, inAll int
	}{{"£360 for 28 nights from 18 March", 14, 28}, {"£270 for 21 nights from 18 March", 14, 21}, {"£360 for 28 nights from 11 March", 21, 28}} {
		o := bookedOffice(t)
		o.delay(7)
		expect.Equal(t, o.callAbout(o.booking).NeedsNewDates(), true)
		o.openDates()
		o.choose(position)
		o.wants("Phone Margaret Okafor", "Thursday 18 March", want.said)
		o.press("They said yes")
		expect.Equal(t, o.callAbout(o.booking) == nil, true, want)
		expect.Equal(t, o.openDates(), false, want)
		expect.Equal(t, o.detail(o.booking).Dates.Nights(), want.inAll)
		nights, doubt := o.exported()
		expect.Equal(t, nights, want.nights)
		expect.Equal(t, doubt, "")
	}
}

func TestWithoutTheCallAHostHearsTheLandingButNoTotal(t *testing.T) {
	o := bookedOffice(t)
	o.delay(7)
	o.openDates()
	o.press(bookcall.NoAnswer)
	n, now := o.callAbout(o.booking), core.InstantOf(o.Now)
	expect.Equal(t, n.Tries.Count, 1)
	for _, words := range []string{n.Draft(now).Body, n.Summary() + n.ToPassOn(), uitest.Said(bookcall.Script(n.Script(now)))} {
		expect.Contains(t, words, rentStarts)
		expect.Contains(t, words, "18 March")
		expect.Lacks(t, words, "£")
		expect.Lacks(t, words, "11 March")
	}
	nights, _ := o.exported()
	expect.Equal(t, nights, 14)
}

func TestANoChangesNothingAndOffersWhatIsLeft(t *testing.T) {
	o := bookedOffice(t)
	o.delay(7)
	o.openDates()
	for _, refused := range []string{"Move the whole stay", "Start later", "Keep these dates"} {
		o.wants(refused)
		o.press(bookcall.SaidNo)
		uitest.Lacks(t, o.dialog().Content, refused)
	}
	o.wants(rentStarts, "Find another room")
	expect.Equal(t, o.detail(o.booking).Dates, o.stay.Dates)
	expect.Equal(t, o.callAbout(o.booking) == nil, true)
	_, doubt := o.exported()
	expect.Contains(t, doubt, "reminder")
}

func TestASecondFlightWithdrawsTheFirstProposal(t *testing.T) {
	for again, want := range map[int]string{4: "Can Ancy come 7 days later", -3: ""} {
		o := bookedOffice(t)
		o.delay(3)
		o.Do(o.helen, bookings.CorrectBooking{Booking: o.booking, Dates: core.Range{From: o.stay.Dates.From + 3, To: o.stay.Dates.To + 3}})
		expect.Equal(t, o.openDates(), false)
		o.delay(again)
		o.desk.SayYes = true
		expect.Equal(t, o.openDates(), want != "")
		expect.Equal(t, o.detail(o.booking).HasChange, false)
		o.wants(want)
	}
}

func TestTheCallOnlyOffersFreeDates(t *testing.T) {
	o := bookedOffice(t)
	next := core.Range{From: o.stay.Dates.To, To: o.stay.Dates.To + 28}
	guest := o.Do(o.helen, arrivals.RecordArrival{
		Facts: core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.LandingOn(next.From), Nights: 28}, Personal: core.Personal{Given: "Fay", Family: "Example"},
	}).Began
	o.Do(o.helen, bookings.BookByPhone{Request: &bookings.RequestBooking{Room: o.room, Arrivals: guest, Dates: next}})
	o.delay(7)
	o.openDates()
	o.wants("Start later", "Keep these dates")
	uitest.Lacks(t, o.dialog().Content, "Move the whole stay")
}

func TestAnEarlierLandingSaysToAskTheGuestAboutHerShare(t *testing.T) {
	o := bookedOffice(t)
	o.delay(-7)
	o.openDates()
	o.wants("Start sooner", "Can Ancy come 7 days sooner, and leave as booked?", "rises from £0 to £90. Ask them first", "amend your agreement")
	o.press(bookcall.EmailInstead)
	o.wants("Email Margaret")
	expect.Equal(t, o.detail(o.booking).HasChange, true)
	expect.Equal(t, o.detail(o.booking).Dates, o.stay.Dates)
}

func TestALateFlightOpensNoCallToAStoppedHost(t *testing.T) {
	o := bookedOffice(t)
	o.Do(o.helen, safety.StopPlacements{Subject: o.room})
	o.delay(7)
	expect.Equal(t, o.openDates(), false)
}

func TestAFirstWorkingDayIsNoLanding(t *testing.T) {
	for days, want := range map[core.Date]string{7: "", 8: "Their first working day is not until 19 March 2027."} {
		o := bookedOffice(t)
		o.delay(3)
		o.Do(o.helen, arrivals.SetFirstWorkingDay{Arrival: o.stay.Arrival, FirstDay: o.stay.Dates.From + 3, InUK: true})
		o.Do(o.helen, arrivals.SetFirstWorkingDay{Arrival: o.stay.Arrival, FirstDay: o.stay.Dates.From + days})
		expect.Equal(t, o.callAbout(o.booking) == nil, true)
		nights, doubt := o.exported()
		expect.Equal(t, nights, 21)
		expect.Equal(t, doubt, want)
	}
}

func TestAHostWhoHasAlreadyAgreedStillHearsWhoPays(t *testing.T) {
	o := bookedOffice(t)
	o.Do(o.helen, bookings.CorrectBooking{Booking: o.booking, Dates: core.Range{To: o.stay.Dates.To + 7}, Agreed: true})
	expect.Contains(t, o.callAbout(o.booking).ToPassOn(), "The guest pays you £90")
	expect.Contains(t, o.callAbout(o.booking).ToPassOn(), payment.AmendAgreement)
	bookcall.RecordTerms(o.desk, o.helen, o.booking, 0, func() {})
	expect.Equal(t, o.callAbout(o.booking) == nil, true)
}

// holdNextRoom has Nora accept a move on the stay's eighth day.
func (o *office) holdNextRoom() core.ID {
	o.Now = o.Now.AddDate(0, 0, 17)
	request := o.request()
	request.Room, request.Instead = o.addRoom(o.helen, o.addMember("Nora Field", "RA2")), o.booking
	request.Dates.From = core.DateOf(o.Now)
	return o.Do(o.helen, bookings.BookByPhone{Request: request}).Began[0]
}

func TestAMoveSavesNoEarlierNightAndItsHostStillHearsTheConfirmation(t *testing.T) {
	o := bookedOffice(t)
	next := o.holdNextRoom()
	o.Do(o.helen, bookings.MarkArrived{Booking: o.booking, On: o.stay.Dates.From})
	o.Do(o.helen, bookings.MoveBooking{Booking: o.booking, To: next, On: core.DateOf(o.Now) - 2, Finish: true})
	expect.Equal(t, o.detail(next).ArrivedOn, core.DateOf(o.Now))
	n := o.callAbout(next)
	for _, want := range []string{"It is confirmed", "Ancy Cherian", "bank details", "£270"} {
		expect.Contains(t, n.ToPassOn(), want)
	}
	o.Do(o.helen, n.Told(core.InstantOf(o.Now)))
	expect.Equal(t, o.callAbout(next) == nil, true)
}

func TestNotYetNeverCancelsTheOldBooking(t *testing.T) {
	o := bookedOffice(t)
	notYet := bookings.ConfirmBooking{Booking: o.holdNextRoom(), KeepOthers: true}
	o.Do(o.helen, rooms.SetListingState{Room: o.room, To: core.RoomSuspended, Reason: core.ReasonHomeRepairs})
	questions, err := probable.Questions(t.Context(), o.helen, notYet)
	expect.NoError(t, err)
	expect.Equal(t, questions[0].Words(), "Did Ancy Cherian move in with Margaret Okafor?")
	plan, err := probable.PlanAnswers(notYet, []probable.Answer{{Question: questions[0], No: true}})
	expect.NoError(t, err)
	o.Do(o.helen, command.Batch{Commands: plan.Last})
	expect.Equal(t, o.state(o.booking), core.StateConfirmed)

	o.Do(o.helen, safety.StopPlacements{Subject: o.room})
	questions, err = probable.Questions(t.Context(), o.helen, notYet)
	expect.NoError(t, err)
	expect.Len(t, questions, 0)
}

func TestALateGuestHearsThatHerBillHasFallen(t *testing.T) {
	for paidNights, wantsUpdate := range map[int]bool{24: true, 28: false} {
		o := bookedOffice(t)
		o.Do(o.helen, payment.Set{Booking: o.booking, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: paidNights}})
		journey := func() *arrivals.Journey {
			j, err := o.helen.Journey(t.Context(), o.stay.Arrival)
			expect.NoError(t, err)
			return &j
		}
		o.Do(o.helen, journey().Tick(core.StepPack, core.StepDone, 0))
		o.Now = core.LandingOn(o.stay.Dates.From + 7).Time()
		expect.Equal(t, journey().StayUpdate, "")
		o.Do(o.helen, bookings.MarkArrived{Booking: o.booking, On: o.stay.Dates.From + 6})
		expect.Equal(t, journey().StayUpdate != "", wantsUpdate)
		o.Do(o.helen, journey().Tick(core.StepPack, core.StepDone, 0))
		expect.Equal(t, journey().StayUpdate, "")
	}
}

// extension adds 2 weeks, which are past the nights that the trust pays for.
func (o *office) extension() bookings.CorrectBooking {
	return bookings.CorrectBooking{Booking: o.booking, Dates: core.Range{To: o.stay.Dates.To + 14}, Agreed: true}
}

func (o *office) whoPays(booking core.ID) payment.Stay {
	pay, err := o.helen.WhoPays(o.T.Context(), booking)
	expect.NoError(o.T, err)
	return pay
}

func (o *office) previewExtension() phonecall.CorrectionPreview {
	p, err := phonecall.PreviewAssumingArrival(o.T.Context(), o.helen.Store, o.extension(), o.whoPays(o.booking))
	expect.NoError(o.T, err)
	return p
}

func (o *office) keepDates() {
	o.openDates()
	o.choose(2)
	o.press("They said yes")
}

func TestIfTheCallIsIgnoredEverySumCountsFromTheLanding(t *testing.T) {
	const trustPays, guestPays = "£360 for 28 nights from 18 March", "£90 for 7 nights from 15 April"
	o := bookedOffice(t)
	o.delay(7)
	preview := o.previewExtension()
	expect.Contains(t, preview.AskGuestFirst(), "from £0 to £90")
	expect.Contains(t, payment.InSentences(preview.NewShares()...), guestPays)
	o.Do(o.helen, o.extension())

	n, now := o.callAbout(o.booking), core.InstantOf(o.Now)
	toHost := n.Draft(now).Body
	for _, want := range []string{trustPays, guestPays, rentStarts, "Booked from: Thursday 11 March"} {
		expect.Contains(t, toHost, want)
	}
	for _, byPhone := range []string{uitest.Said(bookcall.Script(n.Script(now))), n.ToPassOn()} {
		expect.Contains(t, byPhone, "for 7 nights")
		expect.Lacks(t, byPhone, "£180")
	}

	guide, err := pack.Read(t.Context(), o.helen.Store, o.stay.Arrival, o.Now)
	expect.NoError(t, err)
	var toGuest bytes.Buffer
	expect.NoError(t, guide.WriteHTML(&toGuest))
	expect.Contains(t, toGuest.String(), "£90")
	expect.Lacks(t, toGuest.String(), "£180")

	o.Now = core.LandingOn(o.stay.Dates.From + 8).Time()
	o.Do(o.helen, bookings.MarkArrived{Booking: o.booking, On: o.stay.Dates.From + 7})
	paid := payment.InSentences(o.whoPays(o.booking).Rows(payment.ToHost).Payers()...)
	expect.Contains(t, paid, trustPays)
	expect.Contains(t, paid, guestPays)
}

func TestKeptDatesCanBeExtendedBeforeTheGuestLands(t *testing.T) {
	o := bookedOffice(t)
	o.delay(7)
	o.keepDates()
	o.Now = core.LandingOn(o.stay.Dates.From + 3).Time()
	o.Do(o.helen, o.extension())
	booking := o.detail(o.booking)
	expect.Equal(t, booking.Dates, core.Range{From: o.stay.Dates.From, To: o.stay.Dates.To + 14})
	expect.Equal(t, booking.Fold.Held, booking.Dates)
	expect.Equal(t, booking.State, core.StateConfirmed)
}

func TestAnExtensionShowsTheGuestsShareBeforeHerArrivalIsRecorded(t *testing.T) {
	o := bookedOffice(t)
	o.Now = core.LandingOn(o.stay.Dates.From + 8).Time()
	_, err := phonecall.PreviewCorrection(t.Context(), o.helen.Store, o.extension(), o.whoPays(o.booking))
	expect.Contains(t, core.Sentence(err), "record their arrival first")
	notes := fmt.Sprint(o.previewExtension().Notes)
	expect.Contains(t, notes, "rises from £0 to £180")
	expect.Contains(t, notes, "count from 11 March 2027")
	expect.Equal(t, o.detail(o.booking).ArrivedOn.IsZero(), true)
}

func TestAnotherRoomForALateGuestGetsAllHerPaidNights(t *testing.T) {
	const allPaid = "£360 for 28 nights"
	o := bookedOffice(t)
	o.delay(7)
	o.room, o.stay.Instead = o.addRoom(o.helen, o.addMember("Nora Field", "RA2")), o.booking
	o.stay.Dates = core.Range{From: o.stay.Dates.From + 7, To: o.stay.Dates.To + 7}
	o.open()
	o.wants(allPaid, "Select “View tasks”")
	uitest.Lacks(t, o.dialog().Content, "Guest pays")
	o.press(bookcall.SaidYesHold)
	trust, guest := o.whoPays(o.booking).Parts()
	expect.Equal(t, []core.Pence{trust.Rent, guest.Rent}, []core.Pence{360_00, 0})
}

func TestSharersPacksCountFromTheLandingOnlyIfBothAreLate(t *testing.T) {
	const mayChange, bookedShare, shareFromLanding = "These dates may change", "£180", "£135"
	o := newOffice(t)
	o.sleeps = 2
	o.room = o.addRoom(o.helen, o.addMember("Nora Field", "RA2"))
	o.Do(o.helen, payment.SetDefault{Org: "RA2", From: core.DateOf(o.Now), Terms: core.PaymentTerms{Payer: core.PayerGuest}})
	request := o.request()
	request.Arrivals = append(request.Arrivals, o.addGuest("Bincy", "Thomas"))
	o.Do(o.helen, bookings.BookByPhone{Request: request})
	emailTo := func(guest core.ID) string {
		p, err := pack.Read(t.Context(), o.helen.Store, guest, o.Now)
		expect.NoError(t, err)
		_, text := p.Mailto()
		return text
	}

	o.delay(7)
	for _, guest := range request.Arrivals {
		expect.Contains(t, emailTo(guest), bookedShare)
		expect.Lacks(t, emailTo(guest), mayChange)
	}
	o.stay.Arrival = request.Arrivals[1]
	o.delay(7)
	for _, guest := range request.Arrivals {
		expect.Contains(t, emailTo(guest), shareFromLanding)
		expect.Contains(t, emailTo(guest), mayChange)
	}
}
