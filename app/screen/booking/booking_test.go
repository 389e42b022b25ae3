package booking_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

func TestTheWayInIsShownOnceItIsConfirmed(t *testing.T) {
	s := withHost(t).requested()
	uitest.Wants(t, s.open(s.host).Page(), "Accepting shares these details", "can already see the phone number")
	page := s.accepted().open(s.Founder).Page()
	uitest.Wants(t, page, "will appear once the booking is confirmed")
	uitest.Lacks(t, page, address, doorNotes)

	d := s.confirmed().open(s.Founder)
	uitest.Wants(t, d.Page(), address, doorNotes)
	uitest.Press(t, d, "Copy address and phone")
	expect.Contains(t, fyne.CurrentApp().Clipboard().Content(), "How to get in: "+doorNotes)
}

func TestABookingMadeWithoutTheHostsComputerHasNoAddressYet(t *testing.T) {
	s := withHost(t)
	s.apart()
	s.Do(s.Founder, rooms.TakeKeeper{Room: s.room})
	s.requested()
	s.Do(s.Founder, bookings.AcceptBooking{Booking: s.id, Via: core.ViaPhone})
	uitest.Wants(t, s.confirmed().open(s.Founder).Page(), "This computer has not received the address yet")
}

func TestWhatALodgersStayAsks(t *testing.T) {
	s := byPhone(t).accepted()
	uitest.Wants(t, uitest.Unfold(s.open(s.Founder).Page()), "Excluded occupier", "reasonable notice", "£480.00 at most")

	s.Do(s.Founder, bookings.WithdrawBooking{Booking: s.id})
	s.fromList(imports.ImportRoom{Facts: core.RoomFacts{Supply: core.SupplyUniversity}}).requested().accepted()
	page := uitest.Unfold(s.open(s.Founder).Page())
	uitest.Lacks(t, page, "Excluded occupier")
	uitest.Wants(t, page, "student accommodation is exempt")
}

var errDamaged = core.Errorf(core.Damaged, "The database is damaged.")

// noAlternatives fails to find other rooms while it has an error.
type noAlternatives struct {
	*sqlite.Store
	err error
}

func (n *noAlternatives) Alternatives(ctx context.Context, id core.ID) ([]bookings.RoomHit, error) {
	if n.err != nil {
		return nil, n.err
	}
	return n.Store.Alternatives(ctx, id)
}

func TestAConflictIsExplainedAndOtherRoomsAreListed(t *testing.T) {
	s := withHost(t).accepted().inConflict()
	s.Book(s.room, s.Guest("Farah", 10), 10)
	uitest.Wants(t, s.open(s.Founder).Page(), "No other suitable room is available from 21 January 2027", "Search for more rooms")

	garden := s.otherRoom("Garden room", func(c *rooms.ListRoom) { c.Week = 115_00 })
	s.otherRoom("Loft room", func(c *rooms.ListRoom) { c.Facts.Cell.Lat += 10 })
	page := s.open(s.host).Page()
	uitest.Wants(t, page, "The guest’s lead needs to request another room", "Garden room")
	uitest.Lacks(t, page, "Request room", "Search for more rooms")

	data := &noAlternatives{Store: s.Founder.Store, err: errDamaged}
	d, _ := s.show(s.Founder, data, s.route())
	uitest.Wants(t, d.Page(), "The database is damaged.")
	data.err = nil
	uitest.Press(t, d, "Try again")
	uitest.Wants(t, d.Page(), "Double booked", "Nobody is at fault", "The room is reserved for Farah Example", "Other rooms for the same nights",
		"Garden room", "Closest match", "£115.00 a week, £460.00 in total. This room costs £19.00 a week more.", "Loft room")

	uitest.Press(t, d, "Request room")
	expect.Equal(t, d.Done, []command.Command{bookings.RequestBooking{Room: garden, Arrivals: []core.ID{s.guest}, Dates: booked, Instead: s.id}})
	expect.Equal(t, s.Listing(garden).Bookings[0].State, core.StateRequested)
	uitest.Press(t, d, "Search for more rooms")
	search := d.Routes[0]
	expect.Equal(t, search.Page, ui.PageFind)
	expect.Equal(t, search.Get("arrive")+" "+search.Get("near"), "2027-01-21 RA201")
	expect.Equal(t, search.GetID("instead"), s.id)
}

func TestMovingTakesABookingThatIsAgreed(t *testing.T) {
	s := byPhone(t).staying()
	d := s.open(s.Founder)
	uitest.Press(t, d, "Move to another room")
	expect.Len(t, d.Sheets, 1, "without another booking, there are rooms to request")
	uitest.Wants(t, d.Sheets[0].Content, "this host could trace the new room")
	expect.Equal(t, in[*xwidget.Banner](t, d.Sheets[0].Content).Kind, xwidget.BannerWarning)
	expect.Len(t, uitest.All[*xwidget.Scroll](d.Sheets[0].Content), 0) // the sheet scrolls, clear of its buttons

	next := s.nextRoom()
	d = s.open(s.Founder)
	uitest.Press(t, d, "Record move")
	expect.Equal(t, d.Routes, []ui.Route{moveRoute(s.id, next)})

	s.Do(s.Founder, bookings.ConfirmBooking{Booking: next})
	page := s.openAt(s.Founder, ui.ToID(ui.PageBooking, next)).Page()
	uitest.Lacks(t, page, "Record move") // the other booking is the room that she is leaving
}

// withMessages adds a question from the host, and the lead's answer.
func (s *stay) withMessages() *stay {
	s.Do(s.host, bookings.WriteLetter{About: s.id, Text: "Does she need a parking space?"})
	s.Do(s.Founder, bookings.ReadMessages{Booking: s.id})
	s.Do(s.Founder, bookings.WriteLetter{About: s.id, Text: "She does not drive, thank you."})
	return s
}

func messageBox(d *uitest.Desk) *xwidget.TextField {
	return uitest.Find(d.Page(), func(f *xwidget.TextField) bool { return f.Placeholder != "" })
}

func TestMessagesAreReadWrittenAndNotLost(t *testing.T) {
	const welcome = "Welcome from all of us"
	s := withHost(t).confirmed().withMessages()
	d, screen := s.show(s.Founder, s.Founder.Store, s.route())
	uitest.Wants(t, d.Page(), "Does she need a parking space?", "You, 5 January 2027, 09:00")
	box := messageBox(d)
	box.SetText(welcome)
	uitest.Unfold(d.Page())
	expect.Contains(t, screen.(ui.Leaver).Leave(), "Your message has not been sent yet.")

	s.Do(s.host, bookings.RecordRightToRent{Booking: s.id, ByHost: true, Unlimited: true})
	uitest.Return(screen)
	uitest.Wants(t, d.Page(), "Amara Obi recorded a right to rent check on 5 January 2027")
	expect.Equal(t, messageBox(d) == box, true)
	expect.Equal(t, box.Text(), welcome)

	uitest.Press(t, d, "Send")
	uitest.Wants(t, s.open(s.host).Page(), welcome)
	expect.Equal(t, box.Text(), "")
	expect.Equal(t, screen.(ui.Leaver).Leave(), "")
	uitest.Press(t, d, "Send")
	expect.Len(t, d.Done, 1, "an empty message is not sent")

	d.Do = func(command.Command) (command.Receipt, error) { return command.Receipt{}, errDamaged }
	box.SetText("once more")
	uitest.Press(t, d, "Send")
	expect.Len(t, d.Failed, 1)
	expect.Equal(t, box.Text(), "once more")
	d.Failed = nil
}

func TestTheTextForTheHostNamesNobody(t *testing.T) {
	s := withHost(t).requested()
	d := s.open(s.Founder)
	uitest.Press(t, d, "Email the host")
	email := dialog(t, d, "Email the host")
	uitest.Wants(t, email, "Hello Amara,", "Could a nurse stay with you for 28 nights?", "Rent: £96 a week")
	uitest.Lacks(t, email, "Ngozi", "Adeyemi")
	uitest.Answer(t, d, "Copy text")
	expect.Contains(t, fyne.CurrentApp().Clipboard().Content(), "Please answer by")
	opened := uitest.Opened(t)
	uitest.Answer(t, d, "Open in your email program")
	expect.Len(t, *opened, 1)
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

func TestAHostReadsTheFirstStepOfTheRightToRentCheck(t *testing.T) {
	const step = "arrival pack asks them to give you their share code and date of birth"
	s := withHost(t).confirmed()
	uitest.Wants(t, uitest.Unfold(s.open(s.host).Page()), step)
	uitest.Lacks(t, uitest.Unfold(s.open(s.Founder).Page()), step)
}
