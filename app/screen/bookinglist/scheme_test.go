package bookinglist_test

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/bookinglist"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

var (
	usual      = ui.To(ui.PageBookings)
	asList     = usual.Set("view", "list")
	asTimeline = usual.Set("view", "timeline")
)

// show opens the page on someone's computer. Nothing that is done there may fail.
func show(t *testing.T, s *smallscheme.Scheme, on *storetest.Computer, r ui.Route) (*uitest.Desk, ui.Screen) {
	t.Helper()
	d := s.Desk(on)
	screen := bookinglist.New(d, on.Store, r)
	d.Put(screen)
	t.Cleanup(func() { expect.Len(t, d.Failed, 0) })
	return d, screen
}

func find[W fyne.CanvasObject](t *testing.T, d *uitest.Desk) W {
	t.Helper()
	all := uitest.All[W](d.Page())
	if len(all) == 0 {
		t.Fatalf("there is no %T", *new(W))
	}
	return all[0]
}

func titled(title string) func(*rooms.ListRoom) {
	return func(c *rooms.ListRoom) { c.Words.Title = title }
}

func costing(week core.Pence) func(*rooms.ListRoom) { return func(c *rooms.ListRoom) { c.Week = week } }

// nurse lands in so many days, and needs 28 nights.
func nurse(s *smallscheme.Scheme, name, org string, inDays core.Date) arrivals.RecordArrival {
	return arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: org, Group: "nurse", At: core.LandingOn(s.Today() + inDays), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: name, Family: "Example"},
	}
}

func nightsFrom(s *smallscheme.Scheme, inDays, nights core.Date) core.Range {
	return core.Range{From: s.Today() + inDays, To: s.Today() + inDays + nights}
}

// accept records that the host of a requested room has agreed.
func accept(s *smallscheme.Scheme, room, booking core.ID) core.ID {
	s.T.Helper()
	c := bookings.AcceptBooking{Booking: booking}
	if s.AnswersFor(room) == s.Founder {
		c.Via = core.ViaPhone
	}
	s.Do(s.AnswersFor(room), c)
	return booking
}

// doubleBook lets a week pass. The lead confirms her guest's room in time, but her computer is offline, so the nights go
// to a guest of another trust.
func doubleBook(s *smallscheme.Scheme, lead *storetest.Computer, room core.ID, name string, inDays core.Date) core.ID {
	s.T.Helper()
	hers := s.As(lead)
	booking := accept(s, room, hers.Request(room, hers.Guest(name, int(inDays)), inDays))
	everyone := s.Online
	s.Online = slices.DeleteFunc(slices.Clone(everyone), func(c *storetest.Computer) bool { return c == lead })
	s.Do(lead, bookings.ConfirmBooking{Booking: booking})
	s.Now = s.Now.AddDate(0, 0, 7)
	s.Do(s.AnswersFor(room), bookings.ReleaseBooking{Booking: booking})
	s.Book(room, s.Do(s.Founder, nurse(s, "Rival", "RTP", inDays-7)).Subjects[0], inDays-7)
	s.Online = everyone
	s.Share()
	return booking
}

// market has bookings in most states on 4 February 2027. Its lead is not a coordinator.
type market struct {
	*smallscheme.Scheme
	lead  *storetest.Computer
	rooms map[string]core.ID // by the first word of the title
	grace core.ID            // the open booking that starts first
}

func newMarket(t *testing.T) *market {
	t.Helper()
	s := smallscheme.New(t)
	w := &market{Scheme: s, lead: s.Join("Jane Mercer", "RA2", core.RoleLead), rooms: map[string]core.ID{}}
	for title, host := range map[string]string{
		"Double room by the common": "Amara Obi", "Family house": "Bola Ade", "Garden room": "Cleo Marsh", "Single room": "Dan Reed",
	} {
		w.rooms[strings.Fields(title)[0]] = s.Room(s.Member(host), titled(title))
	}
	w.rooms["Loft"] = s.Room(s.Member("Eve Stone"), titled("Loft room"), costing(11500))
	w.rooms["Twin"] = s.Room(s.Member("Fay Wood"), titled("Twin room"), func(c *rooms.ListRoom) { c.Facts.Guests = 2 })
	elsewhere := core.PersonOf(s.Do(s.Founder, imports.ImportPerson{Name: "Gil Park", Org: "RTP", Roles: members.ImportedRoles}).Refs[0])
	w.rooms["Quiet"] = s.Room(elsewhere, titled("Quiet room"))
	w.addPast()
	w.addFuture()
	return w
}

func (w *market) book(name, room string, inDays core.Date) core.ID {
	hers := w.As(w.lead)
	return hers.Book(w.rooms[room], hers.Guest(name, int(inDays)), inDays)
}

func (w *market) request(name, room string, inDays core.Date) core.ID {
	hers := w.As(w.lead)
	return hers.Request(w.rooms[room], hers.Guest(name, int(inDays)), inDays)
}

// addPast lets 30 days pass. Grace and her friend are at another trust, and nobody has recorded that they left.
func (w *market) addPast() {
	w.T.Helper()
	start := w.Today()
	friends := w.Do(w.Founder, command.Batch{Commands: []command.Command{nurse(w.Scheme, "Grace", "RTP", 1), nurse(w.Scheme, "Hope", "RTP", 1)}}).Began
	w.grace = w.Do(w.Founder, bookings.RequestBooking{Room: w.rooms["Twin"], Arrivals: friends, Dates: nightsFrom(w.Scheme, 1, 28)}).Began[0]
	w.Do(w.Founder, bookings.ConfirmBooking{Booking: accept(w.Scheme, w.rooms["Twin"], w.grace)})
	tendai, daniel, anjali := w.book("Tendai", "Single", 2), w.book("Daniel", "Double", 2), w.book("Anjali", "Garden", 20)
	w.book("Kofi", "Loft", 28)
	w.Now = w.Now.AddDate(0, 0, 23)
	doubleBook(w.Scheme, w.lead, w.rooms["Quiet"], "Maria", 31)
	for _, c := range []command.Command{
		bookings.MarkArrived{Booking: w.grace, On: start + 1},
		bookings.MarkArrived{Booking: anjali, On: start + 20},
		bookings.MarkArrived{Booking: tendai, On: start + 2},
		bookings.MarkLeft{Booking: tendai, On: start + 30},
		bookings.MarkArrived{Booking: daniel, On: start + 4},
		bookings.MarkLeft{Booking: daniel, On: start + 17},
	} {
		w.Do(w.Founder, c)
	}
}

func (w *market) addFuture() {
	w.T.Helper()
	w.book("Reena", "Double", 1)
	w.Do(w.lead, bookings.ProposeChange{Booking: w.book("Samuel", "Family", 17), Side: core.SideGuest, Dates: nightsFrom(w.Scheme, 18, 28)})
	w.Do(w.Founder, bookings.DeclineBooking{Booking: w.request("Aisha", "Single", 3), Reason: core.ReasonOther})
	accept(w.Scheme, w.rooms["Garden"], w.request("Blessing", "Garden", 19))
	accept(w.Scheme, w.rooms["Single"], w.request("Precious", "Single", 35))
	w.request("Ngozi", "Twin", 16)
	w.request("Joy", "Loft", 27)
	arjun := w.As(w.lead).Guest("Arjun", 60)
	w.Do(w.lead, bookings.DraftBooking{Room: w.rooms["Family"], Arrivals: []core.ID{arjun}, Dates: nightsFrom(w.Scheme, 60, 28)})
}

// open shows the page to the lead.
func (w *market) open(t *testing.T, r ui.Route) (*uitest.Desk, ui.Screen) {
	t.Helper()
	return show(t, w.Scheme, w.lead, r)
}
