package people_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestWhoIsOfferedACopyOfAMembersData(t *testing.T) {
	s := smallscheme.New(t)
	host := s.Join("Amara Obi", "RA2", core.RoleHost)
	for label, on := range map[string]*storetest.Computer{"Save a copy of their data": s.Founder, "Save a copy of my data": host} {
		d, sheet := openSheet(s, on, host.Person)
		press(t, sheet, label)
		expect.Equal(t, d.Offered, []string{"Your data in Settle.html"})
	}
	uitest.Lacks(t, sheetOf(s, s.Join("Owen Price", "RA2", core.RoleRegistrar), host.Person), "Save a copy")
}

func TestDetailsAreErased(t *testing.T) {
	s := smallscheme.New(t)
	amara := s.Member("Amara Obi")
	booking := s.Book(s.Room(amara), s.Guest("Grace", 35), 35)
	d, sheet := openSheet(s, s.Founder, amara)
	press(t, sheet, "Erase personal details")
	question := d.LastDialog().Content
	uitest.Wants(t, question, "You cannot undo this", "These details will be erased from each computer", "These details will be kept",
		"Amara Obi’s name, address, phone number and email address", "hidden until its deletion date")
	submit(d)
	uitest.Wants(t, question, "You cannot erase these details yet")
	s.Do(s.Founder, bookings.CancelBooking{Booking: booking, Side: core.SideGuest})
	submit(d)
	expect.Equal(t, names(t, d), []string{"Maya Okafor (you)"})

	press(t, sheetNamed(t, d, "Maya Okafor (you)"), "Erase personal details")
	expect.Equal(t, d.LastDialog().Title, "Erase your personal details?")
	expect.Equal(t, d.LastDialog().Verbs[1].Text, "Erase my details")
}
