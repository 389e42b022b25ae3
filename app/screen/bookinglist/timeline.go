package bookinglist

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// The timeline shows timelineWeeks, moves by timelineStep and reads up to timelineStays, and as many rooms.
const timelineWeeks, timelineStep, timelineStays = 10, 4, 10_000

// timelineStates are those of stays that have, or may get, nights in a room.
var timelineStates = []core.BookingState{
	core.StateRequested, core.StateAccepted, core.StateConfirmed, core.StateArrived,
	core.StateConflict, core.StateCompleted, core.StateEndedEarly, core.StateMoved,
}

// stays is what the timeline has read.
type stays struct {
	period core.Range
	rows   []bookings.BookingRow // by first night
	rooms  []rooms.RoomRow
	people []*roster.Person // those without a bed who have a row
	cut    bool             // there are more stays or rooms than were read
	closed map[core.ID][]core.Range

	outside []roster.OutsideStay
}

func (s stays) isEmpty() bool { return len(s.rows)+len(s.rooms)+len(s.people)+len(s.outside) == 0 }

// bar returns a bar without words.
func (s stays) bar(nights core.Range) xwidget.TimelineBar {
	return xwidget.TimelineBar{From: int(nights.From - s.period.From), To: int(nights.To - s.period.From)}
}

// timeline is the view of people who need a bed, and of rooms and their stays, by week.
type timeline struct {
	s     *screen
	chart *xwidget.Timeline
	root  fyne.CanvasObject

	got   stays
	rooms []*roomLanes // in their order when nobody is selected
	byID  map[core.ID]*roomLanes

	offer        *offer // nil unless someone is selected
	offering     ui.Latest
	reloadDialog func()
}

func newTimeline(s *screen) *timeline {
	t := &timeline{s: s, chart: xwidget.NewTimeline(""), reloadDialog: func() {}}
	t.chart.OnOpened = t.open
	t.root = xwidget.NewPlainCard(t.chart)
	return t
}

// The key of a bar or row is one of these, and then any ID.
const (
	keyBooking  = "booking"
	keyRoom     = "room"
	keyPerson   = "person"
	keyGuest    = "guest"
	keyOffer    = "offer"
	keyEveryone = "everyone"
	keyNobody   = "nobody"
)

func keyOf(kind string, id core.ID) string { return kind + " " + id.String() }

func (t *timeline) open(key string) {
	kind, rest, _ := strings.Cut(key, " ")
	id, _ := core.ParseID(rest) // zero if there is none
	switch desk := t.s.desk; kind {
	case keyBooking:
		t.s.open(id)
	case keyRoom:
		desk.Go(t.stay().On(ui.ToID(ui.PageRoom, id)))
	case keyPerson, keyNobody:
		t.choose(id)
	case keyGuest:
		desk.Go(ui.ToID(ui.PageArrival, id))
	case keyOffer:
		t.reloadDialog = bookcall.Open(desk, t.s.data, id, t.stay(), nil)
	case keyEveryone:
		desk.Go(ui.To(ui.PageArrivals).Set("who", string(roster.NoBed)))
	}
}

func (t *timeline) today() core.Date { return core.DateOf(t.s.desk.Now()) }

func mondayOf(d core.Date) core.Date {
	return d - core.Date((d.Time().Weekday()+6)%7)
}

func (t *timeline) period(c choices) core.Range {
	from := mondayOf(cmp.Or(c.week, t.today()))
	return core.Range{From: from, To: from + 7*timelineWeeks}
}

func (t *timeline) read(ctx context.Context, c choices, bedless []*roster.Person) (got stays, err error) {
	got.period = t.period(c)
	if got.people, err = t.readPeople(ctx, c, bedless); err != nil {
		return got, err
	}
	if got.outside, err = t.readOutside(ctx, c, got.period); err != nil {
		return got, err
	}
	f := c.filter(t.s.desk)
	f.States, f.From, f.To, f.Sort, f.Limit = timelineStates, got.period.From, got.period.To, "dates", timelineStays
	if got.rows, err = t.s.data.Bookings(ctx, f); err != nil {
		return got, err
	}
	everyStay := got.rows
	if c.whose != whoseAll || c.text != "" {
		everyStay, err = t.s.data.Bookings(ctx, bookings.BookingFilter{States: f.States, From: f.From, To: f.To, Limit: f.Limit})
		if err != nil {
			return got, err
		}
	}
	if len(everyStay) < timelineStays { // otherwise a room might only seem to be empty
		if got.rooms, err = t.readRooms(ctx, c); err != nil {
			return got, err
		}
	}
	got.cut = max(len(everyStay), len(got.rooms)) == timelineStays
	got.rooms = slices.DeleteFunc(got.rooms, hasNoRow)
	got.closed, err = t.readClosed(ctx, got, everyStay)
	return got, err
}

func (t *timeline) show(got stays) {
	t.got = got
	t.layOutRooms()
	if t.selected() == nil { // they may have a bed now
		t.offer = nil
	}
	t.draw()
	t.loadOffer()
}

func (t *timeline) draw() {
	rows := slices.Grow(t.peopleRows(), len(t.rooms))
	if t.offer == nil {
		rows = t.appendOutside(t.appendRooms(rows))
	} else {
		rows = t.appendOffer(rows)
	}
	t.chart.Set(t.got.period.From.Time(), timelineWeeks, t.today().Time(), rows)
}

func (t *timeline) appendRooms(rows []xwidget.TimelineRow) []xwidget.TimelineRow {
	if len(rows) > 0 || t.got.cut {
		rows = append(rows, t.roomsHeading(plural.Count(len(t.rooms), "room", "rooms")))
	}
	for _, room := range t.rooms {
		rows = room.appendTo(rows, cmp.Or(room.unavailable, room.outcode))
	}
	return rows
}

func (t *timeline) roomsHeading(title string) xwidget.TimelineRow {
	heading := xwidget.TimelineRow{Heading: true, Title: title}
	if t.got.cut {
		heading.Note = "There are too many to show them all. Search for a guest, room or host."
	}
	return heading
}
