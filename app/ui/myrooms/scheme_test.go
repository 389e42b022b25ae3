package myrooms_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/ownpage"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/myrooms"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/smallscheme"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/today"
)

var (
	all   = ui.To(ui.PageMyRooms)
	taxes = all.Set("view", "tax")
)

func pageOf(room m.ID) ui.Route { return ui.ToID(ui.PageMyRooms, room) }

// on is a day of 2027. The scheme begins on 5 January.
func on(month time.Month, day int) m.Date { return m.NewDate(2027, month, day) }

// hosted is a scheme with one room, whose host has a computer.
type hosted struct {
	*smallscheme.Scheme
	host *storetest.Computer
	room m.ID
}

func newHosted(t *testing.T, edit ...func(*m.ListRoom)) hosted {
	t.Helper()
	s := smallscheme.New(t)
	host := s.Join("Siân Rees", "RA2", m.RoleHost)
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
func (h hosted) home(tasks map[m.TaskKind][]m.ID) *ownpage.Page {
	h.T.Helper()
	desk := h.Desk(h.host)
	add, err := myrooms.Section(desk, h.host.Store).Read(h.T.Context(), desk.Me())
	expect.NoError(h.T, err)
	page := &ownpage.Page{Agenda: today.Agenda{Counted: tasks}}
	add(page)
	return page
}

func (h hosted) cards() fyne.CanvasObject { return h.home(nil).Content() }

// goTo lets time pass until a day.
func (h hosted) goTo(day m.Date) { h.Now = h.Now.AddDate(0, 0, int(day-h.Today())) }

// book confirms a stay in the room.
func (h hosted) book(nights m.Range, guests ...m.ID) m.ID {
	booking := h.Do(h.Founder, m.RequestBooking{Room: h.room, Arrivals: guests, Dates: nights}).Began[0]
	h.Do(h.host, m.AcceptBooking{Booking: booking})
	h.Do(h.Founder, m.ConfirmBooking{Booking: booking})
	return booking
}

// tellOfDeparture does the lead's task of telling the host that a guest has left early.
func (h hosted) tellOfDeparture() {
	h.T.Helper()
	agenda, err := h.Founder.Today(h.T.Context())
	expect.NoError(h.T, err)
	i := slices.IndexFunc(agenda.Tasks, func(task m.Task) bool {
		return strings.Contains(task.Title+task.Detail, "Check that it is safe to tell them")
	})
	expect.AtLeast(h.T, i, 0, agenda.Tasks)
	h.Do(h.Founder, agenda.Tasks[i].Ways()[0].Do)
}

func trustPays(booking m.ID) m.Command {
	return payment.Set{Booking: booking, Terms: m.PaymentTerms{Payer: m.PayerTrust, Nights: 28}}
}

func titled(title string) func(*m.ListRoom) {
	return func(c *m.ListRoom) { c.Words.Title = title }
}

func costing(week m.Pence) func(*m.ListRoom) {
	return func(c *m.ListRoom) { c.Week = week }
}

// importRoom adds a room from the trust's list, which has no safety dates.
func importRoom(s *smallscheme.Scheme, title, outcode string, c m.ImportRoom) m.ID {
	s.T.Helper()
	c.Facts = m.RoomFacts{Outcode: outcode, Area: "Guildford", Import: m.ImportKey(m.AggregateRoom, "list", title)}
	c.Words.Title, c.Week = title, 100_00
	s.Do(s.Founder, c)
	rooms, err := s.Founder.Rooms(s.T.Context(), m.RoomFilter{Text: title})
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
