package bookcall_test

import (
	"bytes"
	"fmt"
	"testing"

	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
)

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
