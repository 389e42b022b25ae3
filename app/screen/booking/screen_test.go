package booking_test

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/booking"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

const (
	guest = "Ngozi Adeyemi"
	host  = "Amara Obi"
	lead  = "Maya Okafor" // the founder, who can act for both sides

	address   = "Lane, Guildford GU2 7XX"
	doorNotes = "The blue door; ring twice."
	note      = "She works nights."
)

// booked is the nights that every stay begins with. The first is 16 days ahead.
var booked = core.Range{From: core.NewDate(2027, time.January, 21), To: core.NewDate(2027, time.February, 18)}

// stay is a scheme with a guest and a room at £96 a week. Its methods take their booking through each stage.
type stay struct {
	*smallscheme.Scheme
	host *storetest.Computer // nil if the host does not use Settle

	room, guest, id core.ID
}

// withoutRoom starts at 09:00 on Tuesday 5 January 2027.
func withoutRoom(t *testing.T) *stay {
	t.Helper()
	s := &stay{Scheme: smallscheme.New(t)}
	s.Now = s.Now.Add(5 * time.Hour)
	s.guest = s.Do(s.Founder, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Site: "RA201", Group: "nurse", At: core.InstantOf(s.Now.AddDate(0, 0, 16)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Ngozi", Family: "Adeyemi"},
	}).Subjects[0]
	return s
}

// byPhone has a host who does not use Settle.
func byPhone(t *testing.T, edit ...func(*rooms.ListRoom)) *stay {
	t.Helper()
	s := withoutRoom(t)
	return s.list(s.Member(host), edit)
}

// withHost has a host with her own computer, which manages the room's calendar.
func withHost(t *testing.T, edit ...func(*rooms.ListRoom)) *stay {
	t.Helper()
	return withHostAs(t, core.RoleHost, edit...)
}

func withHostAs(t *testing.T, roles core.Roles, edit ...func(*rooms.ListRoom)) *stay {
	t.Helper()
	s := withoutRoom(t)
	s.host = s.Join(host, "RA2", roles)
	return s.list(s.host.Person, edit)
}

func (s *stay) list(owner core.ID, edit []func(*rooms.ListRoom)) *stay {
	usual := func(c *rooms.ListRoom) {
		c.Words.Title, c.Week, c.Contact.DoorNotes = "Quiet double room", 96_00, doorNotes
	}
	s.room = s.Room(owner, slices.Insert(edit, 0, usual)...)
	return s
}

// fromList imports the room, without an address.
func (s *stay) fromList(c imports.ImportRoom) *stay {
	c.Facts.HostOrg, c.Facts.Outcode, c.Facts.Area = "RA2", "GU2", "Guildford"
	c.Facts.Import, c.Week = core.ImportKey(core.AggregateRoom, "RA2", "attic"), 96_00
	s.room = s.Do(s.Founder, c).Began[0]
	return s
}

// otherRoom lists a room whose host does not use Settle.
func (s *stay) otherRoom(title string, edit ...func(*rooms.ListRoom)) core.ID {
	return s.Room(s.Member("Beth Carver"), append(edit, func(c *rooms.ListRoom) { c.Words.Title = title })...)
}

func (s *stay) draft() *stay {
	s.id = s.Do(s.Founder, bookings.DraftBooking{Room: s.room, Arrivals: []core.ID{s.guest}, Dates: booked}).Began[0]
	return s
}

func (s *stay) requested(sharers ...core.ID) *stay {
	s.id = s.Do(s.Founder, bookings.RequestBooking{Room: s.room, Arrivals: slices.Insert(sharers, 0, s.guest), Dates: booked, Note: note}).Began[0]
	return s
}

func (s *stay) accepted() *stay {
	if s.id.IsZero() {
		s.requested()
	}
	if s.host == nil {
		s.Do(s.Founder, bookings.AcceptBooking{Booking: s.id, Via: core.ViaPhone})
	} else {
		s.Do(s.host, bookings.AcceptBooking{Booking: s.id})
	}
	return s
}

func (s *stay) confirmed() *stay {
	if s.id.IsZero() || s.state() == core.StateRequested {
		s.accepted()
	}
	s.Do(s.Founder, bookings.ConfirmBooking{Booking: s.id})
	return s
}

// staying ends on 31 January, 10 days after the guest came.
func (s *stay) staying() *stay {
	if s.id.IsZero() || s.state() != core.StateConfirmed {
		s.confirmed()
	}
	s.until(booked.From + 10)
	s.Do(s.Founder, bookings.MarkArrived{Booking: s.id, On: booked.From})
	return s
}

// inConflict ends on 11 January. The lead confirmed in time while offline, and the host released the nights.
func (s *stay) inConflict() *stay {
	online := s.Online
	s.apart()
	s.confirmed()
	s.until(s.Today() + 6)
	s.Do(s.host, bookings.ReleaseBooking{Booking: s.id})
	s.Online = online
	s.Share()
	return s
}

// nextRoom returns an accepted booking for the rest of the stay, in the loft room.
func (s *stay) nextRoom() core.ID {
	rest := core.Range{From: max(s.Today(), booked.From), To: booked.To}
	next := s.Do(s.Founder, bookings.RequestBooking{Room: s.otherRoom("Loft room"), Arrivals: []core.ID{s.guest}, Dates: rest, Instead: s.id}).Began[0]
	s.Do(s.Founder, bookings.AcceptBooking{Booking: next, Via: core.ViaPhone})
	return next
}

// until lets the days pass.
func (s *stay) until(day core.Date) *stay {
	s.Now = s.Now.AddDate(0, 0, int(day-s.Today()))
	return s
}

// apart stops the computers from sharing.
func (s *stay) apart() { s.Online = nil }

func (s *stay) detail() bookings.BookingDetail { return s.Booking(s.id) }

func (s *stay) state() core.BookingState { return s.detail().State }

func (s *stay) route() ui.Route { return ui.ToID(ui.PageBooking, s.id) }

// open shows the booking to someone.
func (s *stay) open(on *storetest.Computer) *uitest.Desk { return s.openAt(on, s.route()) }

func (s *stay) openAt(on *storetest.Computer, r ui.Route) *uitest.Desk {
	d, _ := s.show(on, on.Store, r)
	return d
}

// show fails the test if the page reports an error that the test has not cleared.
func (s *stay) show(on *storetest.Computer, data booking.Data, r ui.Route) (*uitest.Desk, ui.Screen) {
	d := s.Desk(on)
	s.T.Cleanup(func() { expect.Len(s.T, d.Failed, 0) })
	screen := booking.New(d, data, r)
	d.Put(screen)
	return d, screen
}

func moveRoute(from, to core.ID) ui.Route {
	return ui.ToID(ui.PageBooking, to).Set("do", "move").SetID("from", from)
}

// dialog returns the content of the last dialog, which must have the title.
func dialog(t *testing.T, d *uitest.Desk, title string) fyne.CanvasObject {
	t.Helper()
	if len(d.Dialogs) == 0 {
		t.Fatalf("there is no dialog; failed: %v", d.Failed)
	}
	expect.Equal(t, d.LastDialog().Title, title)
	return d.LastDialog().Content
}

// submit presses a button of the last dialog, which must then close.
func submit(t *testing.T, d *uitest.Desk, verb string) {
	t.Helper()
	form := len(d.Dialogs) - 1
	uitest.Answer(t, d, verb)
	if !d.Dialogs[form].Closed {
		t.Fatalf("the dialog is still open:\n%s", uitest.Said(d.Dialogs[form].Content))
	}
}

// in returns the first widget of a type that is shown inside an object.
func in[W fyne.CanvasObject](t *testing.T, o fyne.CanvasObject) W {
	t.Helper()
	found := uitest.All[W](o)
	if len(found) == 0 {
		t.Fatalf("there is no %T", *new(W))
	}
	return found[0]
}

var errDamaged = core.Errorf(core.Damaged, "The database is damaged.")

// withMessages adds a question from the host, and the lead's answer.
func (s *stay) withMessages() *stay {
	s.Do(s.host, bookings.WriteLetter{About: s.id, Text: "Does she need a parking space?"})
	s.Do(s.Founder, bookings.ReadMessages{Booking: s.id})
	s.Do(s.Founder, bookings.WriteLetter{About: s.id, Text: "She does not drive, thank you."})
	return s
}

func TestAConfirmedBookingLeadsToThePackAndTheAgreement(t *testing.T) {
	s := byPhone(t).confirmed()
	d := s.open(s.Founder)
	expect.Equal(t, uitest.Find(d.Page(), func(b *xwidget.Button) bool { return b.Kind == xwidget.Primary }).Text, "Create pack")
	uitest.Press(t, d, "Create pack")
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PagePack, s.guest)})

	d.Pick = filepath.Join(t.TempDir(), "page.html")
	uitest.Unfold(d.Page())
	uitest.Press(t, d, "Save agreement to sign")
	in[*xwidget.RadioGroup](t, dialog(t, d, "Save an agreement to sign")).SetValue("html")
	uitest.Answer(t, d, "Choose where to save")
	got, err := os.ReadFile(d.Pick)
	expect.NoError(t, err)
	expect.Contains(t, string(got), address)

	sent, err := pack.Read(t.Context(), s.Founder.Store, s.guest, s.Now)
	expect.NoError(t, err)
	s.Do(s.Founder, sent.MarkSent())
	expect.Equal(t, uitest.Button(s.open(s.Founder).Page(), "Create pack").Kind, xwidget.Secondary, "a pack that has been sent")
}

// unreadable fails to read a booking while it has an error.
type unreadable struct {
	*sqlite.Store
	err error
}

func (u *unreadable) BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error) {
	if u.err != nil {
		return bookings.BookingDetail{}, u.err
	}
	return u.Store.BookingDetail(ctx, id)
}

func TestWhatCannotBeRead(t *testing.T) {
	s := byPhone(t).requested()
	data := &unreadable{Store: s.Founder.Store, err: errDamaged}
	d, screen := s.show(s.Founder, data, s.route())
	for range 2 { // when it opens, and after a reload
		uitest.Wants(t, d.Page(), "The database is damaged.")
		data.err = nil
		uitest.Press(t, d, "Try again")
		uitest.Wants(t, d.Page(), guest, "Record acceptance")
		data.err = errDamaged
		uitest.Return(screen)
	}
	expect.AtLeast(t, len(screen.(ui.Helper).Help()), 3, "there is still help")

	d = s.openAt(s.Founder, ui.ToID(ui.PageBooking, core.ID{1}))
	uitest.Wants(t, d.Page(), "Booking not found")
	uitest.Press(t, d, "View bookings")
	expect.Equal(t, d.Routes, []ui.Route{ui.To(ui.PageBookings)})
}

func TestTheStatusAndNewMessagesAreSpoken(t *testing.T) {
	s := withHost(t).confirmed().withMessages()
	d, screen := s.show(s.Founder, s.Founder.Store, s.route())
	s.Do(s.host, bookings.WriteLetter{About: s.id, Text: "There are 3 steps."})
	uitest.Return(screen)
	var news string
	for n := range xwidget.Describe(d.Window().Canvas()).All() {
		news += n.News
	}
	expect.Contains(t, news, "Confirmed")
	expect.Contains(t, news, "New message from Amara Obi: There are 3 steps.")
	expect.Lacks(t, news, "parking")
}

func TestALeadAtAThirdTrustIsNotToldToAct(t *testing.T) {
	s := byPhone(t).requested()
	otto := s.Join("Otto Other", "RTP", core.RoleLead)
	page := s.open(otto).Page()
	uitest.Wants(t, page, "Quiet double room", "Only the people who manage this booking can read and send messages.")
	uitest.Lacks(t, page, "Email the host")

	accepted := s.accepted().open(otto).Page()
	overdue := s.confirmed().until(booked.From + 2).open(otto).Page()
	for _, page := range []fyne.CanvasObject{accepted, overdue} {
		uitest.Wants(t, uitest.Unfold(page), "You cannot see the address", "The host is responsible for this check")
		uitest.Lacks(t, page, "will appear", "has not received the address", "Do the right to rent check", "You can record", "Record whether", "Ask them")
	}
}
