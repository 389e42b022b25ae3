package callsheet_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/bookcall"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/callsheet"
	"settle.example/settle/app/ui/home"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/smallscheme"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
)

// laptop is the page's part of a window of this width.
func laptop(width float32) fyne.Size { return fyne.NewSize(width-220, 768) }

func TestARowHasTheDateAndPlaceOfItsEarliestOpenRequest(t *testing.T) {
	o := newOffice(t)
	o.request(1, "Ann Lee", 72)
	a := o.request(2, "Emeka Nwosu", 24)
	a.Room, a.Help, a.Node.Active, a.Contact.EmailIn.Seq = m.ID{}, m.OfferBuddy, true, 1
	o.pairings = []m.PairingRow{
		{Pairing: m.ID{7}, VolunteerID: a.Person, Guest: "Ifeoma", Kind: m.OfferBuddy, State: m.PairingAccepted},
		{Pairing: m.ID{8}, VolunteerID: a.Person, Guest: "Jun", Kind: m.OfferPickup, State: m.PairingAccepted, At: o.now - 3*86400},
	}
	o.pairings[0].WantsToMove = o.now.Date()
	o.show(page.Set("status", "waiting"))
	o.Window().Resize(laptop(1024))
	expect.Equal(t, o.rows(), []string{"Emeka Nwosu: Requested", "Ann Lee: Has not been emailed"})
	expect.Contains(t, uitest.Painted(o.grid()), "Tomorrow")
	rest := uitest.Said(o.Page())
	for _, next := range []string{"Buddy for Guest 2", "Buddy for Ifeoma", "Ifeoma wants to move"} {
		expect.Contains(t, rest, next)
		_, rest, _ = strings.Cut(rest, next)
	}
}

func TestSomeoneWhoHasJustDeclinedDoesNotLookAccepted(t *testing.T) {
	o := newOffice(t)
	person := o.world.Join("Abigail Nkosi", "RA2", m.RoleVolunteer|m.RoleHost)
	offer, room, arrival := person.Offer(), person.Room(), o.Arrival()
	pairing, booking := o.Device.Ask(offer, arrival), o.Request(room, arrival, o.world.Stay(35, 28))
	o.world.Later()
	person.Do(m.AnswerPairing{Pairing: pairing})
	person.Do(m.DeclineBooking{Booking: booking})
	id := o.world.Offer(offer).Facts.Volunteer
	o.pairings = []m.PairingRow{{Pairing: m.ID{7}, VolunteerID: id, Volunteer: "Abigail Nkosi", Kind: m.OfferMentor, State: m.PairingAccepted}}
	for _, decline := range []func(){
		func() {
			o.declinedHelp = []m.PairingRow{{Pairing: pairing, Offer: offer, VolunteerID: id, Volunteer: "Abigail Nkosi"}}
		},
		func() { o.declinedHelp, o.declinedRooms = nil, []m.BookingRow{{Booking: booking, Room: room}} },
	} {
		decline()
		for days, want := range []bool{true, false} {
			o.Time = o.world.Now().AddDate(0, 0, 2*days)
			o.show(page)
			expect.Equal(t, strings.Contains(uitest.Said(o.Page()), "Declined"), want)
		}
	}
}

func TestAWaitingAnswerIsNamedAndItsUndoIsClearOfMessages(t *testing.T) {
	for key, want := range map[string]string{"a": "Accepted", "d": "Declined", "n": "No answer", "m": "Contacted"} {
		o := newOffice(t)
		o.request(1, "Ann Lee", 10)
		o.show(page)
		o.Window().Resize(laptop(1024))
		o.keys(key)
		expect.Equal(t, o.rows(), []string{"Ann Lee: " + want + " (saving)"})
		undo := uitest.Find(o.Page(), func(b *xwidget.Button) bool { return b.Text == "Undo" })
		right := fyne.CurrentApp().Driver().AbsolutePositionForObject(undo).X + undo.Size().Width
		expect.Equal(t, undo.Size().Width > 0 && right < laptop(1024).Width/3, true, "messages appear at the right")
	}
}

func TestARowShowsACallAboutItsOtherRequests(t *testing.T) {
	o := newOffice(t)
	emailed := o.request(1, "Ann Lee", 24)
	emailed.Node.Active, emailed.Contact.EmailIn.Seq = true, 1
	o.show(page)
	expect.Equal(t, o.grid().Cells(0)[2].Secondary, "")
	o.request(1, "Ann Lee", 72)
	o.reload()
	expect.Equal(t, o.rows(), []string{"Ann Lee: Requested"})
	expect.Equal(t, o.grid().Cells(0)[2].Secondary, "Also needs a call")
}

func TestALeadWithoutTheNumberCannotEndTheCallByASlip(t *testing.T) {
	o := newOffice(t)
	a := o.request(1, "Rita Royal", 24)
	a.Phone, a.MayAnswer, a.OrgName = "", false, "Royal Surrey"
	o.show(page)
	o.wants("Ask the leads at Royal Surrey to phone them", "I have spoken to them myself")
	o.keys("mn")
	expect.Equal(t, o.rows(), []string{"Rita Royal: Has not been emailed"})
	o.press("I have spoken to them myself")
	expect.Contains(t, uitest.Said(o.Page()), "Rita Royal has been contacted.")
}

func TestALeadIsToldThatARequestIsForThem(t *testing.T) {
	o := newOffice(t)
	o.Desk.Person.Person = o.request(1, "Tom Price", 24).Person
	o.show(page)
	expect.Equal(t, o.rows(), []string{"Tom Price: Needs your answer"})
	o.wants("This request is for you.")
	o.request(2, "Ann Lee", 72)
	o.show(page.Set("status", "waiting"))
	expect.Equal(t, o.rows(), []string{"Ann Lee: Has not been emailed"})
	o.show(page)
	o.press("Accept")
	expect.Contains(t, uitest.Said(o.Page()), "You have accepted.")
}

func TestAConfirmedBookingStaysListedUntilItHasAnAddress(t *testing.T) {
	o := newOffice(t)
	for title, importKey := range map[string][16]byte{"Attic": {1}, "Annexe": {}} { // only an import can lack one
		host := o.world.Join("Host of "+title, "RA2", m.RoleHost|m.RoleLead)
		room, dates := host.Room(func(c *m.ListRoom) { c.Words.Title, c.Facts.Import = title, importKey }), o.world.Stay(35, 28)
		booking := o.Booked(host, room, o.Arrival(), dates)
		o.confirmed = append(o.confirmed, m.BookingRow{Booking: booking, Room: room, Dates: dates, State: m.StateConfirmed, Side: m.SideGuest})
	}
	o.show(page)
	expect.Equal(t, o.rows(), []string{"The host of “Attic”: Address is missing"})
	o.wants("This room has no address", "Enter address")
}

func TestAMovedPickupIsDueAtTheEarlierTimeAndHasTheDriversNumber(t *testing.T) {
	for _, days := range []m.Instant{-2, 2} {
		o := newOffice(t)
		a := o.request(1, "Joel Joyce", 24)
		a.Room, a.Help, a.Stage, a.Node.Active, a.Contact.EmailIn.Seq = m.ID{}, m.OfferPickup, notice.Confirmed, true, 1
		a.Meeting, a.WasAirport, a.Airport, a.Moved = o.now+30*86400, "LHR", "LGW", o.now
		a.WasLanding, a.Lands = a.Meeting, a.Meeting+days*86400
		o.pairings = []m.PairingRow{{
			Pairing: a.ID, VolunteerID: a.Person, Kind: a.Help, State: m.PairingAccepted, At: a.Meeting, Lands: a.Lands, Airport: a.Airport,
		}}
		o.show(page)
		expect.Equal(t, o.grid().Cells(0)[3].Text, min(a.Meeting, a.Lands).Date().Time().Format("2 Jan"))
		o.wants("07700 900123", "Flight change", "The flight now lands on "+m.LandingInFull(a.Lands)+" at LGW")
	}
}

func TestARequestGivesItsTermsOnceInRows(t *testing.T) {
	o := newOffice(t)
	a := o.request(1, "Hana Host", 5)
	booking := m.BookingDetail{BookingRow: m.BookingRow{Dates: a.Dates, Week: 120_00}, Fold: m.Booking{Dates: a.Dates, Week: 120_00}}
	a.Stay, a.Pays = new(payment.Of(m.PaymentFacts{}, &booking, nil)), "The same in a sentence."
	o.show(ui.To(ui.PageCallSheet))
	o.wants("Arrives", a.Dates.From.Long(), a.Dates.To.Long(), "£120 a week", "Who pays")
	uitest.Lacks(t, o.Page(), "Request:", a.Pays)
	o.press("View person")
	expect.Equal(t, o.Routes[len(o.Routes)-1], ui.ToID(ui.PagePeople, a.Person))

	a.Lands, a.Moved = m.InstantOf(a.Dates.From.Time())+3600, o.now
	a.Airport = "LGW"
	o.reload()
	o.wants("now lands on", "Who pays")
}

func TestEachTabCountsItsRowsAndASearchLooksOnAllOfThem(t *testing.T) {
	o := newOffice(t)
	o.accepting()
	o.request(1, "Ann Lee", 1)
	o.request(1, "Ann Lee", 72)
	emailed := o.request(2, "Nora Field", 72)
	emailed.Node.Active, emailed.Contact.EmailIn.Seq = true, 1
	o.calls = []m.CallRow{{State: m.CallRanOut, Arrival: m.ID{7}, Name: "Ben", Nights: o.world.Stay(3, 28)}}
	o.show(page)
	expect.Equal(t, o.grid().Cells(0), []xwidget.Cell{
		{Text: "Ann Lee", Bold: true, Secondary: "Host"},
		{Text: "Guest 1", Secondary: "and 1 more"},
		{Text: "Has not been emailed"},
		xwidget.TagCell(look.Warning, "Today"),
	})
	tabs := uitest.All[*xwidget.Tabs](o.Page())[0]
	expect.Len(t, tabs.Options, 3)
	for i, want := range []int{5, 1} {
		tabs.OnChosen(tabs.Options[i].Value)
		expect.Len(t, o.rows(), want)
		expect.Contains(t, tabs.Options[i].Label, fmt.Sprintf("(%d)", want))
	}
	uitest.All[*xwidget.TextField](o.Page())[0].OnChanged("ben")
	expect.Equal(t, o.rows(), []string{"Nobody yet: Needs a room"})

	for status, want := range map[string]int{"contact": 1, "confirm": 3, "nobody": 1, "asked": 1, "phone": 1, "arranged": 0, "news": 0} {
		o.show(page.Set("status", status))
		expect.Len(t, o.rows(), want)
		expect.Len(t, uitest.All[*xwidget.Tabs](o.Page())[0].Options, 3)
	}
}

func TestAnOutingIsOneQuestion(t *testing.T) {
	o := newOffice(t)
	for range 3 {
		a := o.request(1, "Ann Lee", 24)
		a.Room, a.Help, a.Offer, a.Meeting = m.ID{}, m.OfferTour, m.ID{5}, o.now+9*86400
	}
	o.show(page)
	o.wants("for 3 guests", "Guest 1, Guest 2 and Guest 3")
	uitest.Lacks(t, o.Page(), "for Guest 3")
	o.press("They said yes")
	o.wait()
	expect.Len(t, o.Done, 3)

	o.show(page)
	o.press("Show each guest")
	o.wants("for Guest 3", "Yes to all")
}

func TestHelpNamesTheEmailButton(t *testing.T) {
	o := newOffice(t)
	o.show(page)
	help := o.screen.(interface{ Help() []ui.HelpSection }).Help()
	expect.Contains(t, fmt.Sprint(help), "W: "+strings.ToLower(bookcall.EmailInstead))
}

func TestARowAndItsTaskShowTheLastCallUntilSomeoneAnswers(t *testing.T) {
	s := smallscheme.New(t)
	s.Request(s.Room(s.Member("Imran Shah")), s.Guest("Maria", 20), 20)
	call := func() *notice.Notice {
		sheet, err := s.Founder.Notices(t.Context(), m.ID{})
		expect.NoError(t, err)
		return &sheet[0]
	}
	shown := func() (row, task string) {
		d := s.Desk(s.Founder)
		d.Put(callsheet.New(d, s.Founder.Store))
		if grids := uitest.All[*xwidget.Grid](d.Page()); len(grids) > 0 && grids[0].Len() > 0 {
			row = grids[0].Cells(0)[2].Secondary
		}
		d.Put(home.New(d, s.Founder.Store, ui.To(ui.PageHome)))
		return row, uitest.Said(d.Page())
	}
	for _, clock := range []string{"10:15", "11:15"} {
		s.Now, _ = time.Parse(time.DateTime, "2027-01-05 "+clock+":00")
		s.Do(s.Founder, call().NoAnswer())
		row, task := shown()
		expect.Equal(t, row, "No answer at "+clock)
		expect.Contains(t, task, "No answer at "+clock)
	}
	s.Now = s.Now.AddDate(0, 0, 1)
	row, _ := shown()
	expect.Equal(t, row, "No answer on 5 January at 11:15")
	s.Do(s.Founder, call().Told(m.InstantOf(s.Now)))
	row, task := shown()
	expect.Lacks(t, row+task, "No answer")
}
