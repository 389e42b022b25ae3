package bookings

import (
	"cmp"
	"context"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/stayed"
	"settle.example/settle/marketplace"
)

// boardCards is how many cards a column shows; the list has the rest.
const boardCards = 10

// column is one column of the board.
type column struct {
	key, empty string
	status     standing.State // for its title and colour
	states     []marketplace.BookingState
	latest     bool // the latest first, else the soonest
}

var columns = []column{
	{key: "asked", status: marketplace.StateRequested, empty: "No requests are waiting.", states: statesOf("asked")},
	{key: "accepted", status: marketplace.StateAccepted, empty: "No bookings to confirm.", states: statesOf("accepted")},
	{key: "booked", status: marketplace.StateConfirmed, empty: "No confirmed bookings.", states: statesOf("booked")},
	{key: "arrived", status: marketplace.StateArrived, empty: "Nobody is staying at the moment.", states: statesOf("arrived")},
	{key: "ended", status: marketplace.PairingEnded, empty: "No bookings have ended.", states: ended, latest: true},
}

// filled is a column with the bookings that it shows.
type filled struct {
	column
	total int
	rows  []marketplace.BookingRow
}

// fill loads each column's count and its most urgent bookings.
func (s *screen) fill(ctx context.Context, c choices) ([]filled, error) {
	var all []filled
	for _, col := range columns {
		f := c.filter(s.desk)
		f.States = col.states
		n, err := s.data.CountBookings(ctx, f)
		if err != nil {
			return nil, err
		}
		got := filled{column: col, total: n}
		if got.rows, err = s.mostUrgent(ctx, f, n, col.latest); err != nil {
			return nil, err
		}
		all = append(all, got)
	}
	return all, nil
}

// mostUrgent returns the first few of n bookings: the latest, or the soonest with conflicts before all others.
func (s *screen) mostUrgent(ctx context.Context, f marketplace.BookingFilter, n int, latest bool) ([]marketplace.BookingRow, error) {
	if n == 0 {
		return nil, nil
	}
	f.Limit = boardCards
	if !latest {
		f.Sort = "dates"
	}
	rows, err := s.data.Bookings(ctx, f)
	if err != nil || latest || !slices.Contains(f.States, marketplace.StateConflict) {
		return rows, err
	}
	f.States = []marketplace.BookingState{marketplace.StateConflict}
	conflicts, err := s.data.Bookings(ctx, f)
	rows = slices.DeleteFunc(rows, func(r marketplace.BookingRow) bool { return r.State == marketplace.StateConflict })
	rows = append(slices.Clone(conflicts), rows...)
	return rows[:min(len(rows), boardCards)], err
}

// board is the view by state.
type board struct {
	s      *screen
	widget *xwidget.Board
	root   fyne.CanvasObject
}

func newBoard(s *screen) *board {
	b := &board{s: s}
	b.widget = xwidget.NewBoard(nil, func(key string) {
		if id, err := marketplace.ParseID(key); err == nil {
			s.open(id)
		}
	})
	b.root = xwidget.NewScroll(b.widget)
	return b
}

// show fills the board. Bookings that are late or wait for this user come first.
func (b *board) show(all []filled, turns map[marketplace.ID]marketplace.Turn) {
	var to []xwidget.BoardColumn
	for _, col := range all {
		c := xwidget.BoardColumn{Title: standing.Word(col.status), Tone: standing.Tone(col.status), Total: col.total, Empty: col.empty}
		rows := slices.Clone(col.rows)
		if slices.ContainsFunc(rows, func(r marketplace.BookingRow) bool { return r.State == marketplace.StateDraft }) {
			c.Title += " or draft"
		}
		if !col.latest {
			slices.SortStableFunc(rows, func(x, y marketplace.BookingRow) int { return cmp.Compare(b.rank(x), b.rank(y)) })
		}
		for _, r := range rows {
			c.Cards = append(c.Cards, b.card(col.column, r, turns[r.Booking]))
		}
		if col.total > len(col.rows) {
			c.OnMore = func() { b.more(col.key) }
		}
		to = append(to, c)
	}
	b.widget.SetColumns(to)
}

func (b *board) rank(r marketplace.BookingRow) int {
	switch _, tone := standing.Next(r, b.s.desk.Now()); tone {
	case look.Danger:
		return 0
	case look.Warning:
		return 1
	}
	return 2
}

// more shows all of a column as a list.
func (b *board) more(key string) {
	c := b.s.c
	c.view, c.state = viewList, key
	b.s.changed(c)
}

func (b *board) card(col column, r marketplace.BookingRow, turn marketplace.Turn) xwidget.BoardCard {
	c := xwidget.BoardCard{Key: r.Booking.String(), Title: standing.Guest(r), Subtitle: nights(stayed.Dates(r), b.s.desk.Now()), Note: r.RoomTitle}
	if how := standing.How(r); how != "" && r.Via != marketplace.ViaApp { // accepting in the app is the default
		c.Note += "\n" + how
	}
	if waits := turn.Sentence(marketplace.InstantOf(b.s.desk.Now())); waits != "" {
		c.Note += "\n" + waits
	}
	if b.s.stopped[r.Booking] {
		tone, tag := b.s.mark(r)
		c.Tags = append(c.Tags, xwidget.BoardTag{Tone: tone, Text: tag})
		return c
	}
	if tone, tag := standing.Mark(r); r.Gap.Kind != 0 || len(col.states) > 1 && tag != standing.Word(col.status) {
		c.Tags = append(c.Tags, xwidget.BoardTag{Tone: tone, Text: tag})
	}
	if turn.For == marketplace.WaitsForKeeper && !turn.Keeper.Here {
		c.Tags = append(c.Tags, xwidget.BoardTag{Tone: look.Neutral, Text: calendarAnswers})
	} else if text, tone := standing.Next(r, b.s.desk.Now()); text != "" && r.State != marketplace.StateDraft && r.State != marketplace.StateConflict {
		c.Tags = append(c.Tags, xwidget.BoardTag{Tone: tone, Text: text})
	}
	return c
}

// nights formats dates compactly: "7 Dec – 4 Jan 2027". It omits the current year.
func nights(r marketplace.Range, now time.Time) string {
	from, to := r.From.Time(), r.To.Time()
	layout := "2 Jan"
	if y := now.In(marketplace.London).Year(); to.Year() != y || from.Year() != y {
		layout = "2 Jan 2006"
	}
	first := from.Format("2 Jan")
	if !to.Before(from.AddDate(1, 0, 0)) { // otherwise its year is plain, and would push the leaving date out of the column
		first = from.Format("2 Jan 2006")
	}
	return first + " – " + to.Format(layout)
}
