package bookinglist_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/bookinglist"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// placing has 6 people who need a bed without pets from 14 January, and 5 rooms of which 3 are available to them.
type placing struct {
	*smallscheme.Scheme
	people, rooms map[string]core.ID
	denHost       core.ID // uses Settle, and is the only host who is not approved
}

func newPlacing(t *testing.T) *placing {
	t.Helper()
	s := smallscheme.New(t)
	p := &placing{Scheme: s, people: map[string]core.ID{}, rooms: map[string]core.ID{}, denHost: s.Join("Dan Reed", "RA2", core.RoleHost).Person}
	for i, name := range []string{"Ancy", "Emily", "Gift", "Kofi", "Nia", "Tendai"} {
		c := nurse(s, name, "RA2", 9)
		c.Facts.At, c.Facts.Needs = core.InstantOf(time.Date(2027, 1, 14, 6, i, 0, 0, time.UTC)), core.NeedNoPets
		p.people[name] = s.Do(s.Founder, c).Subjects[0]
	}
	noPets := func(c *rooms.ListRoom) { c.Facts.Features |= core.NoPets }
	approved := func(name string) core.ID {
		host := s.Member(name)
		s.Do(s.Founder, safety.Approve{People: []core.ID{host}, Checks: safety.UsualPolicy().Host})
		return host
	}
	p.rooms["Attic"] = s.Room(approved("Ann Cole"), titled("Attic"), noPets)
	p.rooms["Box room"] = s.Room(approved("Bola Ade"), titled("Box room"), func(c *rooms.ListRoom) { c.Words.Pets = "Two cats" })
	p.rooms["Cabin"] = s.Room(approved("Cleo Marsh"), titled("Cabin"), noPets, func(c *rooms.ListRoom) { c.Facts.NoticeDays = 14 })
	p.rooms["Den"] = s.Room(p.denHost, titled("Den"), noPets, costing(11450))
	p.rooms["En-suite"] = s.Room(approved("Amara Obi"), titled("En-suite"), noPets, costing(10500))
	s.Do(s.Founder, rooms.BlockDates{Room: p.rooms["Attic"], Ranges: []core.Range{nightsFrom(s, 1, 11)}})
	return p
}

func (p *placing) selecting(name string) ui.Route { return usual.SetID("arrival", p.people[name]) }

// placingPage is the chart, open on a placing.
type placingPage struct {
	*uitest.Desk
	screen ui.Screen
	chart  *xwidget.Timeline
}

func openPlacing(t *testing.T, data *placing, r ui.Route) placingPage {
	t.Helper()
	d, screen := show(t, data.Scheme, data.Founder, r)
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
	data := newPlacing(t)
	p := openPlacing(t, data, usual)
	uitest.Wants(t, p.Page(), "6 people need a bed", "Find beds for all 6", "14 Jan to 11 Feb")
	before := p.lines()
	expect.Equal(t, before[:6], []string{"Needs a bed: View all 6 people", "Ancy Example", "Emily Example", "Gift Example", "Kofi Example", "5 rooms"})

	p.press(2, fyne.KeyReturn)
	expect.Equal(t, p.lines()[5:], []string{
		"Suits Emily: Clear selection", "En-suite", "Cabin: phone first", "Also available, but check first", "Den: host not approved",
		"Other rooms", "Box room: has pets", "Attic: taken until 17 Jan",
	})
	uitest.Wants(t, p.Page(), "Book for £105 a week", "Request for £114.50 a week")
	expect.Len(t, p.chart.Rows()[11].Bars, 0, "an unsuitable room")
	expect.Equal(t, p.Noted[len(p.Noted)-1].GetID("arrival"), data.people["Emily"])

	p.press(5, fyne.KeyReturn)
	expect.Equal(t, p.lines(), before)
	p.press(0, fyne.KeyReturn)
	expect.Equal(t, p.Routes, []ui.Route{ui.To(ui.PageArrivals).Set("who", "nobed")})
}

func TestEnterBooksTheNightsThatAreOffered(t *testing.T) {
	data := newPlacing(t)
	joys := confirm(data.Scheme, data.rooms["En-suite"], requestWeek(data.Scheme, data.rooms["En-suite"], "Joy", 1))
	p := openPlacing(t, data, data.selecting("Ancy"))
	p.press(6, fyne.KeyReturn)
	expect.Len(t, p.Dialogs, 1)
	uitest.Wants(t, p.LastDialog().Content, "En-suite, for Ancy Example", "Thursday 14 January 2027", "Thursday 11 February 2027")
	said := p.chart.FocusTarget().(fyne.Accessible).AccessibilityLabel()
	expect.Contains(t, said, "En-suite, No pets, 2 adults, Amara Obi, Joy Example, Confirmed")
	expect.Contains(t, said, "Book for £105 a week, 14 Jan")

	p.press(6, fyne.KeyLeft, fyne.KeyReturn, fyne.KeyLeft, fyne.KeyReturn)
	expect.Equal(t, p.Routes[0], ui.ToID(ui.PageBooking, joys))
	expect.Equal(t, []any{p.Routes[1].Page, p.Routes[1].GetID("arrival")}, []any{ui.PageRoom, data.people["Ancy"]})
}

func TestNothingIsOfferedOnceThePersonHasABed(t *testing.T) {
	data := newPlacing(t)
	p := openPlacing(t, data, data.selecting("Ancy"))
	p.press(6)
	data.Do(data.Founder, arrivals.Arrange{Arrival: data.people["Ancy"], Gap: core.GapBed})
	p.screen.(ui.Reloader).Reload(core.Change{})
	uitest.Lacks(t, p.Page(), "Book for")
	for _, row := range p.chart.Rows() {
		expect.Lacks(t, row.Title, "Ancy", "only a bar under the hotels has her name")
	}
	expect.Contains(t, p.chart.FocusTarget().(fyne.Accessible).AccessibilityLabel(), "En-suite")
}

func TestTheSearchFindsSomeoneWhoIsNotAmongTheSoonest(t *testing.T) {
	p := openPlacing(t, newPlacing(t), asTimeline.Set("text", "Tendai"))
	p.press(1, fyne.KeyReturn)
	uitest.Wants(t, p.Page(), "Suits Tendai", "Book for £105 a week")
	expect.Equal(t, find[*xwidget.TextField](t, p.Desk).Text(), "")
}

func TestAnOfferDoesNotCoverARequest(t *testing.T) {
	data := newPlacing(t)
	requestWeek(data.Scheme, data.rooms["En-suite"], "Joy", 12)
	rows := openPlacing(t, data, data.selecting("Ancy")).chart.Rows()
	expect.Equal(t, []string{rows[6].Bars[0].Text, rows[7].Bars[0].Text}, []string{"Book for £105 a week", "Joy Example · Requested"})
}

func TestTheChartSaysWhenABookingCouldBeTraced(t *testing.T) {
	data := newPlacing(t)
	stay := data.Book(data.rooms["Den"], data.people["Ancy"], 9)
	data.Do(data.Founder, members.ChangeRoles{Person: data.denHost, Org: "RA2", Roles: core.RoleHost | core.RoleLead})
	data.Do(data.Founder, safety.StopPlacements{Subject: data.denHost})
	data.Do(data.Founder, bookings.CancelBooking{Booking: stay, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
	p := openPlacing(t, data, data.selecting("Ancy"))
	uitest.Wants(t, p.Page(), "A booking in Settle could be traced")
}

func TestARoomOnlySuitsSomeoneIfNothingIsLeftToCheck(t *testing.T) {
	s := smallscheme.New(t)
	david := s.Member("David Hart")
	room := s.Room(david, func(c *rooms.ListRoom) { c.Words.Pets = "Two cats" })
	s.Do(s.Founder, safety.Approve{People: []core.ID{david}, Checks: safety.UsualPolicy().Host})
	chart := func(guest core.ID) []xwidget.TimelineRow {
		d := s.Desk(s.Founder)
		d.Put(bookinglist.New(d, s.Founder.Store, ui.To(ui.PageBookings).SetID("arrival", guest)))
		rows := find[*xwidget.Timeline](t, d).Rows()
		return rows[len(rows)-2:]
	}
	const name = "David Hart’s spare room in Guildford"
	var guest core.ID
	for note, heading := range map[string]string{
		"": "Suits Maria", "Female household please, allergic to cats": "Available for Maria", "Needs to be near a mosque": "Available for Maria",
	} {
		guest = s.GuestWithNote("Maria", 9, note)
		rows := chart(guest)
		expect.Equal(t, []string{rows[0].Title, rows[1].Title, rows[1].Note}, []string{heading, name, "Pets: Two cats · 2 adults"}, note)
	}
	s.Book(room, guest, 9)
	expect.Equal(t, chart(core.ID{})[1].Title, name)
}
