package bookings_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookings"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/roomsearch"
	"settle.example/settle/internal/feature/roster"
	"settle.example/settle/internal/fit"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/smallscheme"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

// placing has 6 people who need a bed, and 5 rooms of which 3 suit them.
type placing struct {
	withRooms
	people []*roster.Person
	asked  []m.ID // the rooms that a dialog has read

	traceable bool
}

func newPlacing() *placing {
	p, lands := &placing{}, m.InstantOf(now.AddDate(0, 0, 9))
	for i, name := range []string{"Ancy", "Emily", "Gift", "Kofi", "Nia", "Tendai"} {
		person := &roster.Person{BedFrom: lands.Date(), Nights: 28, StaffGroup: "nurse"}
		person.Arrival, person.Name, person.Lands = id(100+i), name, lands
		p.people = append(p.people, person)
	}
	for i, title := range []string{"Attic", "Box room", "Cabin", "Den", "En-suite"} {
		p.rooms = append(p.rooms, m.RoomRow{Room: id(i + 1), Title: title, HostName: "Amara Obi", Outcode: "GU2", State: m.RoomLive})
	}
	return p
}

func (p *placing) Roster(_ context.Context, f roster.Filter) (list roster.List, _ error) {
	for _, person := range p.people {
		if strings.Contains(person.Name, f.Text) {
			list.People = append(list.People, person)
		}
	}
	return list, nil
}

func (p *placing) ArrivalDetail(_ context.Context, arrival m.ID) (m.ArrivalDetail, error) {
	person := p.people[slices.Index(roster.IDs(p.people), arrival)]
	return m.ArrivalDetail{ArrivalRow: m.ArrivalRow{Arrival: arrival, Name: person.Name, Traceable: p.traceable}}, nil
}

func (p *placing) RoomDetail(_ context.Context, room m.ID) (m.RoomDetail, error) {
	p.asked = append(p.asked, room)
	return m.RoomDetail{}, nil
}

func (p *placing) RoomChoice(_ context.Context, s m.RoomSearch) (roomsearch.Choice, error) {
	return roomsearch.Choice{
		Hits: []m.RoomHit{
			{Room: id(2), Findings: fit.HasPets},
			{Room: id(3), Findings: fit.TooSoon, NoticeDays: 14},
			{Room: id(4), Findings: fit.Unapproved, Week: 11450},
			{Room: id(5), Week: 12000, LeadAnswers: true},
		},
		Misses: map[m.ID]roomsearch.Miss{id(1): {Findings: fit.Taken, Taken: m.Range{To: s.Dates.From + 3}}},
	}, nil
}

// placingPage is the chart, open on a placing.
type placingPage struct {
	*uitest.Desk
	screen ui.Screen
	chart  *xwidget.Timeline
}

func openPlacing(t *testing.T, data *placing, r ui.Route) placingPage {
	t.Helper()
	d := uitest.New(t)
	screen := bookings.New(d, data, r)
	d.Put(screen)
	return placingPage{d, screen, find[*xwidget.Timeline](t, d)}
}

func (p placingPage) lines() (lines []string) {
	for _, row := range p.chart.Rows() {
		lines = append(lines, strings.TrimSuffix(row.Title+": "+row.Remark+row.Link, ": "))
	}
	return lines
}

// press moves the keyboard to a row, and presses some keys.
func (p placingPage) press(row int, keys ...fyne.KeyName) {
	down := slices.Repeat([]fyne.KeyName{fyne.KeyDown}, row)
	for _, key := range slices.Concat([]fyne.KeyName{fyne.KeyHome}, down, keys) {
		p.chart.FocusTarget().TypedKey(&fyne.KeyEvent{Name: key})
	}
}

func TestSelectingAPersonListsTheRoomsThatSuitThemFirst(t *testing.T) {
	p := openPlacing(t, newPlacing(), ui.To(ui.PageBookings))
	uitest.Wants(t, p.Page(), "6 people need a bed", "Find beds for all 6", "30 Nov to 28 Dec")
	before := p.lines()
	expect.Equal(t, before[:6], []string{"Needs a bed: View all 6 people", "Ancy", "Emily", "Gift", "Kofi", "5 rooms"})

	p.press(2, fyne.KeyReturn)
	expect.Equal(t, p.lines()[5:], []string{
		"Suits Emily: Clear selection", "En-suite", "Cabin: phone first", "Also available, but check first", "Den: host not approved",
		"Other rooms", "Box room: has pets", "Attic: taken until 3 Dec",
	})
	uitest.Wants(t, p.Page(), "Book for £120 a week", "Request for £114.50 a week")
	expect.Len(t, p.chart.Rows()[11].Bars, 0, "an unsuitable room")
	expect.Equal(t, p.Noted[len(p.Noted)-1].GetID("arrival"), id(101))

	p.press(5, fyne.KeyReturn)
	expect.Equal(t, p.lines(), before)
	p.press(0, fyne.KeyReturn)
	expect.Equal(t, p.Routes, []ui.Route{ui.To(ui.PageArrivals).Set("who", "nobed")})
}

func TestEnterBooksTheNightsThatAreOffered(t *testing.T) {
	data := newPlacing()
	data.rows = []m.BookingRow{row(50, "Joy Mathew", "En-suite", m.StateConfirmed, 1, 7, func(b *m.BookingRow) { b.Room = id(5) })}
	p := openPlacing(t, data, ui.To(ui.PageBookings).SetID("arrival", id(100)))
	p.press(6, fyne.KeyReturn)
	expect.Equal(t, data.asked, []m.ID{id(5)})
	expect.Len(t, p.Dialogs, 1)
	said := p.chart.FocusTarget().(fyne.Accessible).AccessibilityLabel()
	expect.Contains(t, said, "En-suite, Amara Obi, Joy Mathew, Confirmed")
	expect.Contains(t, said, "Book for £120 a week, 30 Nov")

	p.press(6, fyne.KeyLeft, fyne.KeyReturn, fyne.KeyLeft, fyne.KeyReturn)
	expect.Equal(t, p.Routes[0], ui.ToID(ui.PageBooking, id(50)))
	expect.Equal(t, []any{p.Routes[1].Page, p.Routes[1].GetID("arrival")}, []any{ui.PageRoom, id(100)})
}

func TestNothingIsOfferedOnceThePersonHasABed(t *testing.T) {
	data := newPlacing()
	p := openPlacing(t, data, ui.To(ui.PageBookings).SetID("arrival", id(100)))
	p.press(6)
	data.people = data.people[1:]
	p.screen.(ui.Reloader).Reload(m.Change{})
	uitest.Lacks(t, p.Page(), "Ancy", "Book for")
	expect.Contains(t, p.chart.FocusTarget().(fyne.Accessible).AccessibilityLabel(), "En-suite")
}

func TestTheSearchFindsSomeoneWhoIsNotAmongTheSoonest(t *testing.T) {
	p := openPlacing(t, newPlacing(), ui.To(ui.PageBookings).Set("view", "timeline").Set("text", "Tendai"))
	p.press(1, fyne.KeyReturn)
	uitest.Wants(t, p.Page(), "Suits Tendai", "Book for £120 a week")
	expect.Equal(t, find[*xwidget.TextField](t, p.Desk).Text(), "")
}

func TestAnOfferDoesNotCoverARequest(t *testing.T) {
	data := newPlacing()
	data.rows = []m.BookingRow{row(50, "Joy Mathew", "En-suite", m.StateRequested, 12, 7, func(b *m.BookingRow) { b.Room = id(5) })}
	rows := openPlacing(t, data, ui.To(ui.PageBookings).SetID("arrival", id(100))).chart.Rows()
	expect.Equal(t, []string{rows[6].Bars[0].Text, rows[7].Bars[0].Text}, []string{"Book for £120 a week", "Joy Mathew · Requested"})
}

func TestTheChartSaysWhenABookingCouldBeTraced(t *testing.T) {
	data := newPlacing()
	data.traceable = true
	p := openPlacing(t, data, ui.To(ui.PageBookings).SetID("arrival", id(100)))
	uitest.Wants(t, p.Page(), "A booking in Settle could be traced")
}

func TestARoomOnlySuitsSomeoneIfNothingIsLeftToCheck(t *testing.T) {
	s := smallscheme.New(t)
	david := s.Member("David Hart")
	room := s.Room(david, func(c *m.ListRoom) { c.Words.Pets = "Two cats" })
	s.Do(s.Founder, safety.Approve{People: []m.ID{david}, Checks: safety.UsualPolicy().Host})
	chart := func(guest m.ID) []xwidget.TimelineRow {
		d := s.Desk(s.Founder)
		d.Put(bookings.New(d, s.Founder.Store, ui.To(ui.PageBookings).SetID("arrival", guest)))
		rows := find[*xwidget.Timeline](t, d).Rows()
		return rows[len(rows)-2:]
	}
	const name = "David Hart’s spare room in Guildford"
	var guest m.ID
	for note, heading := range map[string]string{
		"": "Suits Maria", "Female household please, allergic to cats": "Available for Maria", "Needs to be near a mosque": "Available for Maria",
	} {
		guest = s.GuestWithNote("Maria", 9, note)
		rows := chart(guest)
		expect.Equal(t, []string{rows[0].Title, rows[1].Title, rows[1].Note}, []string{heading, name, "Pets: Two cats · 2 adults"}, note)
	}
	s.Book(room, guest, 9)
	expect.Equal(t, chart(m.ID{})[1].Title, name)
}
