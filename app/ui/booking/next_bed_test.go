package booking_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/booking"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/office"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
)

func openChange(o *office.Office, at *storetest.Computer, id m.ID) {
	o.Sit(at).Put(booking.New(o.Desk, at.Store, ui.ChangeDates(id, m.Range{})))
}

func guestOf(o *office.Office, id m.ID) m.ArrivalDetail {
	guest, err := o.Lead.ArrivalDetail(o.T.Context(), id)
	expect.NoError(o.T, err)
	return guest
}

func leaveEarly(o *office.Office) {
	o.Choose("The guest has left")
	o.Choose(m.ReasonPlansChanged.Label())
	o.Press("Record departure")
}

func TestAnEarlyDepartureAsksWhereTheGuestWent(t *testing.T) {
	for answer, then := range map[string]string{"Their own home": "", "Hotel or family": "Save"} {
		t.Run(answer, func(t *testing.T) {
			o := office.New(t, false)
			guest, id := o.MoveIn("Anju")
			openChange(o, o.Lead, id)
			leaveEarly(o)
			expect.Equal(t, guestOf(o, guest).BedGap.Kind, m.GapBed)
			if o.Press(answer); then != "" {
				o.Press(then)
			}
			expect.Equal(t, guestOf(o, guest).BedGap, m.Gap{})
		})
	}
}

func TestAnEarlierLeavingDateAsksWhereTheGuestIsGoing(t *testing.T) {
	o := office.New(t, false)
	_, id := o.MoveIn("Anju")
	openChange(o, o.Lead, id)
	uitest.All[*xwidget.DateRangeField](o.Dialog().Content)[0].SetValue((o.Today() - 7).Time(), (o.Today() - 1).Time())
	o.Press("Save change")
	expect.Equal(t, o.Dialog().Title, "Where is Anju Santos going?")
	o.Press("Find a room")
	expect.Equal(t, o.Desk.Routes[0].Get("arrive"), o.Today().String())
}

func TestAHostIsNotAskedWhereAGuestWent(t *testing.T) {
	o := office.New(t, true)
	_, id := o.MoveIn("Anju")
	openChange(o, o.Host, id)
	for _, option := range uitest.All[*xwidget.Select](o.Dialog().Content)[0].Options {
		expect.Equal(t, option.Label == "Move to another room" || option.Label == "Move to a hotel or family", false)
	}
	leaveEarly(o)
	expect.Equal(t, o.Booking(id).State, m.StateEndedEarly)
	expect.Equal(t, o.Dialog().Closed, true)
}

func TestAHotelCanBeRecordedForAGuestWhoIsStaying(t *testing.T) {
	o := office.New(t, false)
	guest, id := o.MoveIn("Anju")
	openChange(o, o.Lead, id)
	o.Choose("Move to another room")
	uitest.Button(o.Desk.Sheets[0].Content, "Record a hotel").OnTapped()
	o.Press("Save")
	expect.Equal(t, guestOf(o, guest).Arranged[0].Days, m.Range{From: o.Today(), To: o.Today() + 21})
	expect.Equal(t, o.Booking(id).State, m.StateArrived)
	o.Press("They have left")
	o.Choose(m.ReasonPlansChanged.Label())
	o.Press("Record departure")
	expect.Equal(t, o.Booking(id).State, m.StateEndedEarly)
	expect.Equal(t, o.Dialog().Closed, true) // she has a bed, so there is nothing to ask
}
