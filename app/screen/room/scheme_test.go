package room_test

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/room"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

const quietTitle = "Quiet double room near the hospital"

// on is a day of 2027. The scheme begins on 5 January.
func on(month time.Month, day int) core.Date { return core.NewDate(2027, month, day) }

// fortnight is the stay that the lead is looking for.
var fortnight = core.Range{From: on(2, 1), To: on(2, 15)}

// quietRoom is a room in Guildford whose host has a computer, and a guest who needs it for the fortnight.
type quietRoom struct {
	*smallscheme.Scheme
	host      *storetest.Computer
	id, ngozi core.ID
}

func newQuietRoom(t *testing.T, edit ...func(*rooms.ListRoom)) *quietRoom {
	t.Helper()
	q := &quietRoom{Scheme: smallscheme.New(t)}
	q.host = q.Join("Amara Obi", "RA2", core.RoleHost)
	q.id = q.Room(q.host.Person, append(edit, describe)...)
	q.ngozi = q.Do(q.Founder, arrivals.RecordArrival{
		Facts: core.ArrivalFacts{
			Site: "RA201", Group: "nurse", At: core.InstantOf(fortnight.From.Time().Add(10 * time.Hour)), Airport: "LHR", Nights: 14, Needs: core.NeedQuiet,
		},
		Personal: core.Personal{Given: "Ngozi", Family: "Adeyemi"},
	}).Subjects[0]
	return q
}

func describe(c *rooms.ListRoom) {
	c.Week, c.Declared = 96_00, core.Declaration{Premises: core.MainHome, Consents: true}
	c.Facts.Features = core.Lock | core.Wifi | core.Kitchen | core.Desk | core.Washer | core.Linen | core.NoSmoking | core.BusNearby
	c.Facts.Included = core.IncludesBills | core.IncludesCouncilTax | core.IncludesInternet
	c.Facts.Household.Languages = []string{"en", "ml"}
	c.Facts.MinNights, c.Facts.MaxNights, c.Facts.NoticeDays = 7, 90, 3
	c.Words = rooms.RoomWords{
		Title:       quietTitle,
		Description: "A calm, light room at the back of the house, ten minutes on foot from the Royal Surrey. You have a desk, a lock on your door and your own shelf in the fridge.",
		HouseRules:  "No smoking in the house. Please be quiet after 22:00. Guests by arrangement.",
	}
}

// fillCalendar adds another trust's request, blocked nights and a confirmed stay. It returns the lead who booked that stay.
func (q *quietRoom) fillCalendar() *storetest.Computer {
	mei := q.Do(q.Founder, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RTP", Group: "ahp", At: core.InstantOf(on(2, 8).Time().Add(10 * time.Hour)), Nights: 7},
		Personal: core.Personal{Given: "Mei", Family: "Lin"},
	}).Subjects[0]
	q.Do(q.Founder, bookings.RequestBooking{Room: q.id, Arrivals: []core.ID{mei}, Dates: core.Range{From: on(2, 8), To: on(2, 15)}})
	q.block(core.Range{From: on(2, 20), To: on(2, 25)})
	april := on(4, 5) - q.Today()
	lead := q.Join("Lea Lead", "RXX", core.RoleLead)
	q.As(lead).Book(q.id, q.As(lead).Guest("Jun", int(april)), april)
	return lead
}

func (q *quietRoom) block(nights core.Range) {
	q.Do(q.host, rooms.BlockDates{Room: q.id, Ranges: []core.Range{nights}})
}

func (q *quietRoom) addPhotos() {
	for n, caption := range []string{"The bed by the window", "", "The desk"} {
		q.Photo(q.id, byte(n), caption)
	}
}

// searched is the route that a search for the fortnight gives to a room.
func searched(id core.ID) ui.Route {
	return ui.ToID(ui.PageRoom, id).Set("near", "RA201").Set("arrive", "2027-02-01").Set("leave", "2027-02-15")
}

func (q *quietRoom) route() ui.Route    { return searched(q.id) }
func (q *quietRoom) forNgozi() ui.Route { return q.route().SetID("arrival", q.ngozi) }
func (q *quietRoom) undated() ui.Route  { return q.route().Set("arrive", "").Set("leave", "") }

// window shows a room's page.
type window struct {
	*uitest.Desk
	screen ui.Screen
}

func open(s *smallscheme.Scheme, at *storetest.Computer, r ui.Route) window {
	d := s.Desk(at)
	screen := room.New(d, at.Store, r)
	d.Put(screen)
	return window{d, screen}
}

// open shows the page to the founder, who is a lead and coordinator.
func (q *quietRoom) open(r ui.Route) window { return open(q.Scheme, q.Founder, r) }

func (w window) reload() { w.screen.(ui.Reloader).Reload(core.Change{}) }

func (w window) press(t *testing.T, button string) {
	t.Helper()
	uitest.Press(t, w.Desk, button)
}

// requestForm opens the form, and returns its content.
func (w window) requestForm(t *testing.T) fyne.CanvasObject {
	t.Helper()
	w.press(t, "Request this room")
	expect.Equal(t, w.LastDialog().Title, "Request “"+quietTitle+"”")
	form := w.LastDialog().Content
	form.Resize(fyne.NewSize(500, 900))
	return form
}

func (w window) send(t *testing.T) {
	t.Helper()
	uitest.Answer(t, w.Desk, "Send request")
}

// sendRequest asks for the room for Ngozi from its page.
func (q *quietRoom) sendRequest() window {
	q.T.Helper()
	w := q.open(q.forNgozi())
	w.requestForm(q.T)
	w.send(q.T)
	return w
}

// request returns the only request for the room.
func (q *quietRoom) request() bookings.BookingDetail {
	q.T.Helper()
	rows, err := q.Founder.Bookings(q.T.Context(), bookings.BookingFilter{Room: q.id, States: []core.BookingState{core.StateRequested}})
	expect.NoError(q.T, err)
	expect.Len(q.T, rows, 1)
	return q.Booking(rows[0].Booking)
}
