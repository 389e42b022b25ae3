package callsheet_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestConfirmingSaysWhatToAskTheHostWithoutAnotherTick(t *testing.T) {
	o := newOffice(t)
	ada := o.Guest("Ada", 30)
	o.ChangeGuest(ada, func(f *core.ArrivalFacts) { f.Needs = core.NeedHalalKitchen })
	o.Do(o.Founder, accept(o.Request(o.Room(o.member("Hana Host")), ada, 30)))
	o.show(page)
	o.press("Confirm 1 booking")
	uitest.Wants(t, o.desk.LastDialog().Content, "For Ada Example", "Ask the host first about: halal kitchen.")
	expect.Len(t, uitest.All[*xwidget.CheckBox](o.desk.LastDialog().Content), 0)
}

func TestTheCountOfBookingsAgreesAndAWarningIsConfirmedHere(t *testing.T) {
	o := newOffice(t)
	wendy, ivy, guest := o.accepted("Wendy Women", forWomen), o.accepted("Ivy Host"), o.guest(30)
	nights := core.Range{From: o.Today() + 30, To: o.Today() + 58}
	o.Do(o.lead, bookings.CallHosts{Arrivals: []core.ID{guest}, Nights: nights, Rooms: []core.ID{o.Room(o.member("Hana Host"))}})
	hana := o.Arrival(guest).Bookings[0].Booking // from a cohort, so that both lists have it
	o.Do(o.Founder, accept(hana))

	o.show(ui.HostsAnswers().Set("text", "wendy"))
	o.wants("Check first", "women")
	o.press("Confirm 2 bookings")
	uitest.Wants(t, o.desk.LastDialog().Content, "Guest 3 Example with Hana Host", "This home is for women only")
	uitest.Answer(t, o.desk, "Confirm")
	expect.Equal(t, o.states(wendy, hana, ivy), "accepted confirmed confirmed")
	o.keys("c")
	expect.Contains(t, o.desk.Asked[0].Body, "women")
	expect.Equal(t, o.states(wendy), "confirmed")
}

func TestABookingToCheckNeedsItsOwnTickAndThePacksComeNext(t *testing.T) {
	o := newOffice(t)
	bookings := []core.ID{o.accepted("Wendy Women", forWomen), o.accepted("Hana Host"), o.accepted("Ivy Host")}
	o.show(page)
	o.press("Confirm 2 bookings")
	uitest.All[*xwidget.CheckBox](o.desk.LastDialog().Content)[0].Tapped(nil)
	uitest.Wants(t, o.desk.LastDialog().Content, "You are confirming 3 bookings.")
	uitest.Answer(t, o.desk, "Confirm")
	expect.Equal(t, o.states(bookings...), "confirmed confirmed confirmed")
	o.press("Create packs")
	for _, id := range bookings {
		expect.Contains(t, o.desk.Routes[0].Get("arrivals"), o.Booking(id).Arrival.String())
	}
}

func TestTwoHostsForOneGuestAreNeverConfirmedTogether(t *testing.T) {
	o := newOffice(t)
	o.accepted("Ivy Host")
	guest := o.guest(30)
	both := []core.ID{o.Request(o.Room(o.member("Tia Host")), guest, 30), o.Request(o.Room(o.member("Una Host")), guest, 30)}
	for _, booking := range both {
		o.Do(o.Founder, accept(booking))
	}
	o.show(page)
	o.press("Confirm 1 booking")
	expect.Len(t, uitest.All[*xwidget.CheckBox](o.desk.LastDialog().Content), 0)
}
