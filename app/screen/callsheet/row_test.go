package callsheet_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// laptop is the page's part of a window of this width.
func laptop(width float32) fyne.Size { return fyne.NewSize(width-220, 768) }

func TestARowHasTheDateAndPlaceOfItsEarliestOpenRequest(t *testing.T) {
	o := newOffice(t)
	o.emails("Emeka Nwosu")
	emeka := o.member("Emeka Nwosu")
	buddies := o.Offer(emeka, core.OfferBuddy, func(c *volunteers.MakeOffer) { c.Facts.Capacity = 2 })
	ifeoma := o.Guest("Ifeoma", 1)
	buddy := o.Match(buddies, ifeoma)
	o.Match(o.Offer(emeka, core.OfferPickup), ifeoma)
	o.tellEveryone()
	o.Now = o.Now.AddDate(0, 0, 2) // so the pickup is past
	o.Do(o.lead, volunteers.NoteWishToMove{Pairing: buddy})
	o.request("Ann Lee")
	o.Ask(buddies, o.guest(1))

	o.show(page.Set("status", "waiting"))
	o.desk.Window().Resize(laptop(1024))
	expect.Equal(t, o.rows(), []string{"Emeka Nwosu: Requested", "Ann Lee: Has not been emailed"})
	expect.Contains(t, uitest.Painted(o.grid()), "Tomorrow")
	rest := uitest.Said(o.desk.Page())
	for _, next := range []string{"Buddy for Guest 2", "Buddy for Ifeoma", "Ifeoma Example wants to move"} {
		expect.Contains(t, rest, next)
		_, rest, _ = strings.Cut(rest, next)
	}
}

func TestSomeoneWhoHasJustDeclinedDoesNotLookAccepted(t *testing.T) {
	o := newOffice(t)
	abigail := o.member("Abigail Nkosi")
	o.Match(o.Offer(abigail, core.OfferMentor), o.guest(30))
	for _, decline := range []func() command.Command{
		func() command.Command {
			return volunteers.AnswerPairing{Pairing: o.Ask(o.Offer(abigail, core.OfferPickup), o.guest(30))}
		},
		func() command.Command { return bookings.DeclineBooking{Booking: o.request("Abigail Nkosi")} },
	} {
		o.Do(o.lead, decline())
		o.show(page)
		o.wants("Declined")
		o.Now = o.Now.AddDate(0, 0, 2)
		o.show(page)
		o.lacks("Declined")
	}
}

func TestAWaitingAnswerIsNamedAndItsUndoIsClearOfMessages(t *testing.T) {
	o := newOffice(t)
	o.request("Ann Lee")
	o.show(page)
	o.desk.Window().Resize(laptop(1024))
	for key, want := range map[string]string{"a": "Accepted", "d": "Declined", "n": "No answer", "m": "Contacted"} {
		o.keys(key)
		expect.Equal(t, o.rows(), []string{"Ann Lee: " + want + " (saving)"})
		undo := uitest.Button(o.desk.Page(), "Undo")
		right := fyne.CurrentApp().Driver().AbsolutePositionForObject(undo).X + undo.Size().Width
		expect.Equal(t, undo.Size().Width > 0 && right < laptop(1024).Width/3, true, "messages appear at the right")
		o.keys("u")
	}
}

func TestARowShowsACallAboutItsOtherRequests(t *testing.T) {
	o := newOffice(t)
	o.leavesEarly("Ann Lee") // which no email may say
	o.emails("Ann Lee")
	o.request("Ann Lee")
	o.show(page.Set("status", "waiting"))
	expect.Equal(t, o.rows(), []string{"Ann Lee: Requested"})
	expect.Equal(t, o.grid().Cells(0)[2].Secondary, "Also needs a call")
	o.press("I have told them this")
	o.wait()
	expect.Equal(t, o.rows(), []string{"Ann Lee: Requested"})
	expect.Equal(t, o.grid().Cells(0)[2].Secondary, "")
}

func TestALeadWithoutTheNumberCannotEndTheCallByASlip(t *testing.T) {
	o := tomsOffice(t)
	o.Join("Megan Price", "RXX", core.RoleLead)
	o.elsewhere("Rita Royal")
	o.Request(o.Room(o.member("Rita Royal")), o.guest(2), 2)
	o.show(page)
	o.wants("Ask Megan Price or Maya Okafor to phone them", "I have spoken to them myself")
	o.keys("mn")
	expect.Equal(t, o.rows(), []string{"Rita Royal: Requested"})
	o.press("I have spoken to them myself")
	o.wants("Rita Royal has been contacted.")
}

func TestALeadIsToldThatARequestIsForThem(t *testing.T) {
	o := tomsOffice(t)
	own := o.As(o.Founder).Request(o.Room(o.lead.Person), o.guest(30), 30)
	o.show(page)
	expect.Equal(t, o.rows(), []string{"Tom Price: Needs your answer"})
	o.wants("This request is for you.")
	o.request("Ann Lee")
	o.show(page.Set("status", "waiting"))
	expect.Equal(t, o.rows(), []string{"Ann Lee: Has not been emailed"})
	o.show(page)
	o.press("Accept")
	o.wants("You have accepted.")
	o.wait()
	expect.Equal(t, o.states(own), "accepted", o.desk.Failed)
}

func TestAConfirmedBookingStaysListedUntilItHasAnAddress(t *testing.T) {
	o := newOffice(t)
	for title, address := range map[string]string{"Attic": "", "Annexe": "2 Mill Lane, Guildford GU2 7XX"} { // only an import can lack one
		facts := core.RoomFacts{HostOrg: "RA2", Outcode: "GU2", Area: "Guildford", Guests: 1, Import: core.ImportKey(core.AggregateRoom, "RA2", title)}
		room := imports.ImportRoom{Facts: facts, Words: rooms.RoomWords{Title: title}, Week: 90_00, Owner: o.member("Host of " + title), Address: address}
		o.Do(o.Founder, room)
		imported, err := o.lead.Rooms(t.Context(), rooms.RoomFilter{Text: title})
		expect.NoError(t, err)
		booking := o.Request(imported[0].Room, o.guest(30), 30)
		o.Do(o.Founder, accept(booking))
		o.Do(o.lead, bookings.ConfirmBooking{Booking: booking})
	}
	o.tellEveryone()
	o.show(page)
	expect.Equal(t, o.rows(), []string{"Host of Attic: Address is missing"})
	o.wants("This room has no address", "Enter address")
}

func TestAMovedPickupIsDueAtTheEarlierTimeAndHasTheDriversNumber(t *testing.T) {
	for days, want := range map[core.Instant][2]string{-2: {"2 Feb", "2 February"}, 2: {"4 Feb", "6 February"}} {
		o := newOffice(t)
		o.emails("Joel Joyce")
		guest := o.guest(30)
		o.Match(o.Offer(o.member("Joel Joyce"), core.OfferPickup), guest)
		o.tellEveryone()
		o.ChangeGuest(guest, func(f *core.ArrivalFacts) { f.At, f.Airport = f.At+days*24*3600, "LGW" })
		o.show(page)
		expect.Equal(t, o.grid().Cells(0)[3].Text, want[0])
		o.wants("07700 900111", "Flight change", "The flight now lands on "+want[1]+" 2027, 16:00 at LGW")
	}
}

func TestARequestGivesItsTermsOnceInRows(t *testing.T) {
	o := newOffice(t)
	booking := o.request("Hana Host")
	o.Do(o.lead, payment.Set{Booking: booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	o.show(page)
	o.wants("Arrives", "4 February 2027", "4 March 2027", "£110 a week", "Trust pays\n£440 for 28 nights")
	o.lacks("Request:")
	expect.Equal(t, strings.Count(uitest.Painted(o.desk.Page()), "£440"), 1)
	o.press("View person")
	expect.Equal(t, o.desk.Routes, []ui.Route{ui.ToID(ui.PagePeople, o.member("Hana Host"))})

	o.ChangeGuest(o.Booking(booking).Arrival, func(f *core.ArrivalFacts) { f.At, f.Airport = f.At+4*3600, "LGW" })
	o.reload()
	o.wants("now lands on", "Trust pays")
}

func TestEachTabCountsItsRowsAndASearchLooksOnAllOfThem(t *testing.T) {
	o := newOffice(t)
	o.Request(o.Room(o.member("Ann Lee")), o.guest(0), 0)
	o.request("Ann Lee")
	o.accepted("Wendy Women", forWomen)
	o.accepted("Ivy Host")
	o.emails("Nora Field")
	o.request("Nora Field")
	o.Do(o.lead, bookings.DeclineBooking{Booking: o.searchForRoom(o.Guest("Benedict", 30))})
	o.show(page)
	expect.Equal(t, o.grid().Cells(0), []xwidget.Cell{
		{Text: "Ann Lee", Bold: true, Secondary: "Host"},
		{Text: "Guest 1 Example", Secondary: "and 1 more"},
		{Text: "Has not been emailed"},
		xwidget.TagCell(look.Warning, "Today"),
	})
	tabs := uitest.All[*xwidget.Tabs](o.desk.Page())[0]
	expect.Len(t, tabs.Options, 3)
	for i, want := range []int{4, 1} {
		tabs.OnChosen(tabs.Options[i].Value)
		expect.Len(t, o.rows(), want)
		expect.Contains(t, tabs.Options[i].Label, fmt.Sprintf("(%d)", want))
	}
	uitest.All[*xwidget.TextField](o.desk.Page())[0].OnChanged("benedict")
	expect.Equal(t, o.rows(), []string{"Nobody yet: Needs a room"})

	for status, want := range map[string]int{"contact": 1, "confirm": 2, "nobody": 1, "asked": 1, "phone": 1, "arranged": 0, "news": 0} {
		o.show(page.Set("status", status))
		expect.Len(t, o.rows(), want, status)
		expect.Len(t, uitest.All[*xwidget.Tabs](o.desk.Page())[0].Options, 3)
	}
}

func TestAnOutingIsOneQuestion(t *testing.T) {
	o := newOffice(t)
	tour, at := o.Offer(o.member("Ann Lee"), core.OfferTour, func(c *volunteers.MakeOffer) { c.Facts.Capacity = 3 }), core.InstantOf(o.Now.AddDate(0, 0, 9))
	var guests []core.ID
	for i := range 3 {
		guests = append(guests, o.guest(1))
		o.Do(o.lead, volunteers.AskVolunteer{Offer: tour, Arrival: guests[i], At: at})
	}
	o.show(page)
	o.press("Show each guest")
	o.wants("for Guest 3", "Yes to all")

	o.show(page)
	o.wants("for 3 guests", "Guest 1 Example, Guest 2 Example and Guest 3 Example")
	o.lacks("for Guest 3")
	o.press("They said yes")
	o.wait()
	for _, guest := range guests {
		expect.Equal(t, o.pairings(guest)[0].State, core.PairingAccepted)
	}
}

func TestHelpNamesTheEmailButton(t *testing.T) {
	o := newOffice(t)
	o.show(page)
	expect.Contains(t, fmt.Sprint(o.screen.(ui.Helper).Help()), "W: "+strings.ToLower(bookcall.EmailInstead))
}

func TestARowShowsTheLastCallUntilSomeoneAnswers(t *testing.T) {
	o := newOffice(t)
	o.request("Imran Shah")
	for _, clock := range []string{"11:01", "12:01"} {
		o.Now = o.Now.Add(time.Hour)
		o.show(page)
		o.keys("ns")
		expect.Equal(t, o.grid().Cells(0)[2].Secondary, "No answer at "+clock)
	}
	o.Now = o.Now.AddDate(0, 0, 1)
	o.show(page)
	expect.Equal(t, o.grid().Cells(0)[2].Secondary, "No answer on 5 January at 12:01")
	o.keys("ms")
	expect.Equal(t, o.grid().Cells(0)[2].Secondary, "")
}
