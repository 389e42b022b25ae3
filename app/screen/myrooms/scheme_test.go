package myrooms_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/myrooms"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

var (
	all   = ui.To(ui.PageMyRooms)
	taxes = all.Set("view", "tax")
)

func pageOf(room core.ID) ui.Route { return ui.ToID(ui.PageMyRooms, room) }

// on is a day of 2027. The scheme begins on 5 January.
func on(month time.Month, day int) core.Date { return core.NewDate(2027, month, day) }

// hosted is a scheme with one room, whose host has a computer.
type hosted struct {
	*smallscheme.Scheme
	host *storetest.Computer
	room core.ID
}

func newHosted(t *testing.T, edit ...func(*rooms.ListRoom)) hosted {
	t.Helper()
	s := smallscheme.New(t)
	host := s.Join("Siân Rees", "RA2", core.RoleHost)
	return hosted{s, host, s.Room(host.Person, edit...)}
}

func (h hosted) open(r ui.Route) *uitest.Desk { return open(h.Scheme, h.host, r) }

func open(s *smallscheme.Scheme, at *storetest.Computer, r ui.Route) *uitest.Desk {
	d := s.Desk(at)
	d.SayYes = true
	d.Put(myrooms.New(d, at.Store, r))
	return d
}

// home returns the host's cards on Home, beside some tasks.
func (h hosted) home(tasks map[core.TaskKind][]core.ID) *cards.OwnPage {
	h.T.Helper()
	desk := h.Desk(h.host)
	add, err := myrooms.Section(desk, h.host.Store).Read(h.T.Context(), desk.Me())
	expect.NoError(h.T, err)
	page := &cards.OwnPage{Agenda: today.Agenda{Counted: tasks}}
	add(page)
	return page
}

func (h hosted) cards() fyne.CanvasObject { return h.home(nil).Content() }

// goTo lets time pass until a day.
func (h hosted) goTo(day core.Date) { h.Now = h.Now.AddDate(0, 0, int(day-h.Today())) }

// book confirms a stay in the room.
func (h hosted) book(nights core.Range, guests ...core.ID) core.ID {
	booking := h.Do(h.Founder, bookings.RequestBooking{Room: h.room, Arrivals: guests, Dates: nights}).Began[0]
	h.Do(h.host, bookings.AcceptBooking{Booking: booking})
	h.Do(h.Founder, bookings.ConfirmBooking{Booking: booking})
	return booking
}

// tellOfDeparture does the lead's task of telling the host that a guest has left early.
func (h hosted) tellOfDeparture() {
	h.T.Helper()
	agenda, err := h.Founder.Today(h.T.Context())
	expect.NoError(h.T, err)
	i := slices.IndexFunc(agenda.Tasks, func(task command.Task) bool {
		return strings.Contains(task.Title+task.Detail, "Check that it is safe to tell them")
	})
	expect.AtLeast(h.T, i, 0, agenda.Tasks)
	h.Do(h.Founder, agenda.Tasks[i].Ways()[0].Do)
}

func trustPays(booking core.ID) command.Command {
	return payment.Set{Booking: booking, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 28}}
}

func titled(title string) func(*rooms.ListRoom) {
	return func(c *rooms.ListRoom) { c.Words.Title = title }
}

func costing(week core.Pence) func(*rooms.ListRoom) {
	return func(c *rooms.ListRoom) { c.Week = week }
}

// importRoom adds a room from the trust's list, which has no safety dates.
func importRoom(s *smallscheme.Scheme, title, outcode string, c imports.ImportRoom) core.ID {
	s.T.Helper()
	c.Facts = core.RoomFacts{Outcode: outcode, Area: "Guildford", Import: core.ImportKey(core.AggregateRoom, "list", title)}
	c.Words.Title, c.Week = title, 100_00
	s.Do(s.Founder, c)
	rooms, err := s.Founder.Rooms(s.T.Context(), rooms.RoomFilter{Text: title})
	expect.NoError(s.T, err)
	expect.Len(s.T, rooms, 1)
	return rooms[0].Room
}

// cardWith returns the card that shows a text.
func cardWith(d *uitest.Desk, text string) *xwidget.Card {
	return uitest.Find(d.Page(), func(c *xwidget.Card) bool { return strings.Contains(uitest.Said(c), text) })
}

// first returns the first widget of a type.
func first[W fyne.CanvasObject](in fyne.CanvasObject) W { return uitest.All[W](in)[0] }

func fieldIn(in fyne.CanvasObject, label string) *xwidget.Field {
	return uitest.Find(in, func(f *xwidget.Field) bool { return f.Label == label })
}
