package bookcall_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// lateOffice is on the 11th day of a stay that has not been booked.
func lateOffice(t *testing.T) *office {
	o := newOffice(t)
	o.Now = o.Now.AddDate(0, 0, 20)
	o.desk.Time = o.Now
	return o
}

func (o *office) bookThisStay() {
	verbs := o.dialog().Verbs
	expect.Equal(o.T, verbs[len(verbs)-1].Text, "Book this stay")
	verbs[len(verbs)-1].Do()
}

func TestAStayThatHasBegunNeedsNoCall(t *testing.T) {
	o := lateOffice(t)
	o.open()
	o.wants("moved in on 11 March 2027", "£360.00")
	o.bookThisStay()
	expect.Equal(t, o.state(o.booking), core.StateArrived)
	expect.Equal(t, o.callAbout(o.booking) == nil, true)
	expect.Len(t, o.desk.Asked, 0)
}

func TestAStayInARoomThatIsNotOfferedIsAskedAbout(t *testing.T) {
	o := lateOffice(t)
	o.Do(o.helen, rooms.SetListingState{Room: o.room, To: core.RoomPaused})
	o.open()
	o.bookThisStay()
	expect.Contains(t, o.desk.Asked[0].Body, "Ancy Cherian really lives there now")
	o.hasNoBookings()

	o.desk.SayYes = true
	o.bookThisStay()
	expect.Equal(t, o.state(o.booking), core.StateArrived)
}

func TestACallAboutAGuestWhoHasLandedOffersHerWholeStay(t *testing.T) {
	o := lateOffice(t)
	o.stay.Dates.From = core.DateOf(o.Now)
	o.open()
	o.wants("If they already live in this room")
	o.press("They have already moved in")
	o.wants("moved in on 11 March 2027")
	o.bookThisStay()
	expect.Equal(t, o.state(o.booking), core.StateArrived)
}
