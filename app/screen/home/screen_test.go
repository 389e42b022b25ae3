package home_test

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/app/screen/home"
	"settle.example/settle/app/screen/myrooms"
	"settle.example/settle/app/screen/volunteering"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/signup/offering"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

var homePage = ui.To(ui.PageHome)

type noFolder struct {
	*sqlite.Store
	uitest.NoFolder
}

// window is Home on someone's computer.
type window struct {
	*uitest.Desk
	t      *testing.T
	store  noFolder
	screen ui.Screen
}

func open(s *smallscheme.Scheme, on *storetest.Computer) *window {
	s.T.Helper()
	w := &window{Desk: s.Desk(on), t: s.T, store: noFolder{Store: on.Store}}
	w.show(homePage)
	return w
}

// show gives the page a host's and a volunteer's cards, as the program does.
func (w *window) show(r ui.Route) {
	w.screen = home.New(w.Desk, w.store, r, myrooms.Section(w.Desk, w.store), volunteering.Section(w.Desk, w.store))
	w.Put(w.screen)
}

func (w *window) press(label string) {
	w.t.Helper()
	w.wants(label)
	uitest.Press(w.t, w.Desk, label)
}

// leadsTo presses a button, and returns where it goes.
func (w *window) leadsTo(label string) ui.Route {
	w.t.Helper()
	w.Routes = nil
	w.press(label)
	expect.Len(w.t, w.Routes, 1, label)
	return w.Routes[0]
}

func (w *window) wants(texts ...string) {
	w.t.Helper()
	uitest.Wants(w.t, w.Page(), texts...)
}

func (w *window) lacks(texts ...string) {
	w.t.Helper()
	uitest.Lacks(w.t, w.Page(), texts...)
}

// lines returns the page's texts, from top to bottom.
func (w *window) lines() (all []string) {
	for _, text := range uitest.All[*xwidget.Text](w.Page()) {
		all = append(all, text.Content)
	}
	return all
}

// wantsInOrder checks where each text first appears.
func (w *window) wantsInOrder(texts ...string) {
	w.t.Helper()
	said := uitest.Said(w.Page())
	w.wants(texts...)
	if !slices.IsSortedFunc(texts, func(a, b string) int { return strings.Index(said, a) - strings.Index(said, b) }) {
		w.t.Errorf("want %q in that order, got:\n%s", texts, said)
	}
}

func (w *window) isConfidential() bool {
	return w.screen.(interface{ Confidential() bool }).Confidential()
}

// skipFirstSteps hides them on a computer, as its user can.
func skipFirstSteps(t *testing.T, on *storetest.Computer) {
	t.Helper()
	for _, step := range today.FirstSteps() {
		expect.NoError(t, on.SetSetting(t.Context(), today.HideSetting(step), "skipped"))
	}
}

// withLead returns a scheme whose guests are recorded by Tom, a lead who has skipped the first steps.
func withLead(t *testing.T) (*smallscheme.Scheme, *storetest.Computer) {
	t.Helper()
	s := smallscheme.New(t)
	tom := s.Join("Tom Price", "RA2", core.RoleLead)
	skipFirstSteps(t, tom)
	return s.As(tom), tom
}

// guests records so many people, who land in so many days.
func guests(s *smallscheme.Scheme, count, inDays int) (all []core.ID) {
	s.T.Helper()
	for i := range count {
		all = append(all, s.Guest(fmt.Sprintf("Guest %d-%02d", inDays, i+1), inDays))
	}
	return all
}

// offerRoom has Hana join and offer her spare room.
func offerRoom(s *smallscheme.Scheme) {
	s.T.Helper()
	offer := offering.Offer{Street: "1 Mill Lane", Postcode: "GU2 7XX", Area: "Guildford", Week: 100_00, Adults: 2, Phone: new("07700 900123")}
	s.Do(s.Join("Hana Host", "RA2", core.RoleHost), offer)
}

func TestHomeSaysWhatNeedsThePersonAndLeadsThere(t *testing.T) {
	s := smallscheme.New(t)
	booking := s.Request(s.Room(s.Founder.Person), s.Guest("Amara", 30), 30)
	s.Guest("Ikhidie", 10)
	w := open(s, s.Founder)
	uitest.Picture(t, w.Desk, "home")
	w.wants("Good morning, Maya", "Tuesday 5 January 2027", "Ikhidie Example arrives on Friday 15 January and has no bed")
	expect.Equal(t, w.leadsTo("Answer request"), ui.ToID(ui.PageBooking, booking))
}

func TestACalmDayOffersTheNextUsefulThing(t *testing.T) {
	w := open(withLead(t))
	uitest.Picture(t, w.Desk, "home-calm")
	w.wants("You have no tasks today")
	expect.Equal(t, w.leadsTo("View arrivals"), ui.To(ui.PageArrivals))
}

// damaged cannot read the tasks, or a booking, while it has that error.
type damaged struct {
	noFolder
	tasks, booking error
}

func (d *damaged) Home(ctx context.Context, q today.Query) (roster.Home, error) {
	h, err := d.Store.Home(ctx, q)
	return h, cmp.Or(d.tasks, err)
}

func (d *damaged) BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error) {
	b, err := d.Store.BookingDetail(ctx, id)
	return b, cmp.Or(d.booking, err)
}

func TestAFailureIsASentenceWithAWayOn(t *testing.T) {
	s, tom := withLead(t)
	w := open(s, tom)
	s.Guest("Ada", 10)
	store := &damaged{noFolder: w.store, tasks: core.Errorf(core.Damaged, "The database is damaged.")}
	w.Put(home.New(w.Desk, store, homePage))
	w.wants("The database is damaged.")
	store.tasks = nil
	w.press("Try again")
	w.wants("Ada Example arrives on Friday 15 January and has no bed")
}

// doubleBook has Tom confirm Amara's room in time but offline, while the founder gives its nights to Farah.
func doubleBook(s *smallscheme.Scheme, tom *storetest.Computer) (lost core.ID) {
	s.T.Helper()
	room := s.Room(s.Member("Hana Host"))
	lost = s.Request(room, s.Guest("Amara", 30), 30)
	s.Do(s.Founder, bookings.AcceptBooking{Booking: lost, Via: core.ViaPhone})
	s.Online = nil
	s.Do(tom, bookings.ConfirmBooking{Booking: lost})
	s.Now = s.Now.AddDate(0, 0, 7)
	s.Do(s.Founder, bookings.ReleaseBooking{Booking: lost})
	other := s.As(s.Founder)
	other.Book(room, other.Guest("Farah", 23), 23)
	s.Online = []*storetest.Computer{s.Founder, tom}
	s.Share()
	return lost
}

func TestAConflictIsToldWithOtherRoomsToAskFor(t *testing.T) {
	s, tom := withLead(t)
	spare, lost := s.Room(s.Member("Ivy Host")), doubleBook(s, tom)
	w := open(s, tom)
	uitest.Picture(t, w.Desk, "home-conflict")
	w.wants("Tom Price confirmed the booking in time, but the nights had already been given to someone else. Nobody is at fault. " +
		"It happened because 2 computers had not yet shared their changes. " +
		"The room is reserved for Farah Example from Thursday 4 February to Thursday 4 March (28 nights). Request another room for Amara Example. " +
		"This booking will stay open until you cancel it or move the guest to the new room.")
	expect.Equal(t, w.leadsTo("Fix booking"), ui.ToID(ui.PageBooking, lost))

	unreadable := open(s, tom)
	unreadable.Put(home.New(unreadable.Desk, &damaged{noFolder: w.store, booking: core.Errorf(core.NotFound, "Booking not found.")}, homePage))
	unreadable.wants("Find another room")
	unreadable.lacks("Nobody is at fault", "Booking not found.")

	w.press("Request room")
	request := w.Done[0].(bookings.RequestBooking)
	expect.Equal(t, []core.ID{request.Room, request.Instead}, []core.ID{spare, lost})
	expect.Len(t, w.Failed, 0)
}

func TestHomeIsConfidentialWhileItShowsAConcern(t *testing.T) {
	for name, concern := range map[string]func(*smallscheme.Scheme){
		"an incident": func(s *smallscheme.Scheme) {
			s.Do(s.Founder, safety.Report{Person: s.Member("Ivy Host"), Kind: safety.KindSafety, Text: "She shouted."})
		},
		"an unhappy guest": func(s *smallscheme.Scheme) {
			stay := s.MoveIn(s.Room(s.Member("Ivy Host")), s.Guest("Bola", 1))
			s.Do(s.Founder, safety.Answers{Booking: stay, From: core.SideGuest, Safe: core.WishYes, Going: safety.GoingBadly})
		},
		"a lead's own guest": func(s *smallscheme.Scheme) {
			host := s.Join("Lena Lead", "RA2", core.RoleLead|core.RoleHost)
			s.Do(s.Founder, diary.Add{About: host.Person, Text: "Her last guest complained."})
			s.As(host).Book(s.Room(host.Person), s.Guest("Bola", 30), 30)
		},
	} {
		s := smallscheme.New(t)
		s.Request(s.Room(s.Founder.Person), s.Guest("Ada", 30), 30)
		expect.Equal(t, open(s, s.Founder).isConfidential(), false, name)
		concern(s)
		expect.Equal(t, open(s, s.Founder).isConfidential(), true, name)
	}
}

func TestAnUnhappyGuestWhoIsNamedBelowTodayIsConfidential(t *testing.T) {
	s := smallscheme.New(t)
	stay := s.MoveIn(s.Room(s.Member("Ivy Host")), s.Guest("Bola", 1))
	s.Do(s.Founder, safety.Answers{Booking: stay, From: core.SideGuest, Safe: core.WishYes, Going: safety.GoingBadly})
	coordinator := s.Join("Cora Lane", "RA2", core.RoleCoordinator)
	guests(s, 4, 0) // who fill Today
	w := open(s, coordinator)
	w.wantsInOrder("Your tasks", "Talk to Bola Example about their stay")
	expect.Equal(t, w.isConfidential(), true)
}

func TestHomeLeadsToTheOpenReminders(t *testing.T) {
	s := smallscheme.New(t)
	ann := s.Join("Ann Price", "RA2", core.RoleCoordinator)
	s.Do(ann, diary.Add{About: diary.Nobody, Text: "Order SIM cards", Due: s.Today() + 30})

	w := open(s, ann)
	w.show(w.leadsTo("Reminders"))
	w.wants("Order SIM cards", "Change date")
	w.press("Add a general reminder")
	expect.Len(t, w.Dialogs, 1)
}
