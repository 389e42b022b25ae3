package bookinglist

import (
	"cmp"
	"context"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// row is a booking with its Turn.
type row struct {
	bookings.BookingRow
	turn bookings.Turn
}

// list is the view as rows.
type list struct {
	s     *screen
	grid  *xwidget.Grid
	count *xwidget.Text
	hold  *fyne.Container
	root  fyne.CanvasObject

	pages   *ui.Pages[row] // what is shown; nil before the first rows are here
	pending *ui.Pages[row] // replaces pages once its first rows are loaded
}

func newList(s *screen) *list {
	l := &list{s: s, count: xwidget.NewText(xwidget.Strong, ""), hold: container.NewStack()}
	l.build()
	save := forms.SaveListButton(s.desk, savefile.BookingList, l.capture)
	save.Compact = true
	top := xwidget.Row(look.Space8, xwidget.Grow(l.count), save)
	l.root = xwidget.NewPlainCard(xwidget.Frame(xwidget.Edges{Top: xwidget.Bar(top)}, l.hold))
	return l
}

// build makes the grid.
func (l *list) build() {
	l.grid = xwidget.NewTwoLineGrid(l.columns(), l)
	l.grid.OnActivated = func(i int) {
		if r, ok := l.At(i); ok {
			l.s.open(r.Booking)
		}
	}
	l.grid.OnSort = func(key string, desc bool) {
		c := l.s.c
		c.sort, c.desc = routeSort(key), desc
		l.s.changed(c)
		l.grid.ScrollToTop()
	}
	l.hold.Objects = []fyne.CanvasObject{l.grid}
}

// show reads the list again, page by page, in its order. The current row stays with its booking where that is among the
// first rows.
func (l *list) show(total int) {
	l.count.SetContent(plural.Count(total, "booking", "bookings"))
	s, f := l.s, l.query()
	l.grid.Sort, l.grid.SortDescending = f.Sort, f.Desc
	next := ui.NewPages(s.desk.Work(), func(context.Context) (int, error) { return total, nil },
		func(ctx context.Context, offset, limit int) ([]row, error) {
			f := f
			f.Offset, f.Limit = offset, limit
			return l.read(ctx, f)
		})
	next.Failed = s.desk.Fail
	next.Changed = func() {
		if l.pending == next {
			l.swapPages(next)
		}
	}
	l.pending = next
	next.Reset()
}

func (l *list) query() bookings.BookingFilter {
	f := l.s.c.filter(l.s.desk)
	f.Sort, f.Desc = cmp.Or(l.s.c.sort, defaultSort), l.s.c.desc
	return f
}

// read reads a page of rows.
func (l *list) read(ctx context.Context, f bookings.BookingFilter) ([]row, error) {
	found, err := l.s.data.Bookings(ctx, f)
	if err != nil {
		return nil, err
	}
	turns, err := l.s.turns(ctx, found)
	rows := make([]row, len(found))
	for i, b := range found {
		rows[i] = row{b, turns[b.Booking]}
	}
	return rows, err
}

// swapPages switches to new pages, or redraws the current ones.
func (l *list) swapPages(next *ui.Pages[row]) {
	was, current := l.At(l.grid.Current())
	fresh := l.pages != next
	l.pages = next
	l.grid.Reload()
	if !fresh || !current {
		return
	}
	const firstRows = 200 // are here already
	for i := range min(next.Len(), firstRows) {
		if r, ok := next.At(i); ok && r.Booking == was.Booking && i != l.grid.Current() {
			l.grid.Select(i)
		}
	}
}

// At returns a row if it is loaded.
func (l *list) At(i int) (row, bool) {
	if l.pages == nil || i < 0 || i >= l.pages.Len() {
		return row{}, false
	}
	return l.pages.At(i)
}

// Len returns how many bookings there are.
func (l *list) Len() int {
	if l.pages == nil {
		return 0
	}
	return l.pages.Len()
}

// defaultSort is the order that the route does not name.
const defaultSort = "dates"

func (l *list) columns() []xwidget.Column[row] {
	s := l.s
	return []xwidget.Column[row]{
		{Title: "Guest", Flex: 1.7, Sort: "guest", Cell: l.guestCell},
		{Title: "Room", Flex: 3.1, Sort: "room", Cell: func(r row) xwidget.Cell {
			return xwidget.Cell{Text: cmp.Or(r.HostName, s.trust(r.HostOrg)) + ", " + r.Outcode, Secondary: r.RoomTitle}
		}},
		{Title: "Nights", Width: 152, Sort: defaultSort, Cell: s.nightsCell},
		{Title: "Rent", Width: 64, HideBelow: 960, Right: true, Sort: "rent", Cell: func(r row) xwidget.Cell {
			return xwidget.Cell{Text: r.Week.String(), Secondary: "a week"}
		}},
		{Title: "Status", Width: 132, Sort: "state", Cell: s.briefStatus},
		{Title: "Next step", Width: 148, HideBelow: 860, Sort: "next", Cell: s.nextCell},
	}
}

func (s *screen) nightsCell(r row) xwidget.Cell {
	count := plural.Count(bookings.ShownNights(r.BookingRow), "night", "nights")
	return xwidget.Cell{Text: nights(bookings.ShownDates(r.BookingRow), s.desk.Now()), Secondary: count}
}

func (s *screen) trust(code string) string { return assets.ShortOrgName(s.orgs.Name(code)) }

// briefStatus also marks a change, or an overdue arrival or departure, because a narrow list hides the next step.
func (s *screen) briefStatus(r row) xwidget.Cell {
	cell := parts.QuietCell(xwidget.TagCell(s.mark(r.BookingRow)))
	_, urgency := standing.NextStep(r.BookingRow, s.desk.Now())
	switch {
	case cell.Tag != "":
	case r.HasChange:
		cell.Warning = "Change waiting"
	case urgency == look.Danger:
		cell.Warning = "Update needed"
	}
	return cell
}

// statusCell is for a saved list, which has room to say how a booking was accepted.
func (s *screen) statusCell(r row) xwidget.Cell {
	tone, tag := s.mark(r.BookingRow)
	return xwidget.Cell{Tag: tag, Tone: tone, Secondary: listing.Lower(standing.HowAccepted(r.BookingRow))}
}

func (s *screen) nextCell(r row) xwidget.Cell {
	if s.stopped[r.Booking] {
		return xwidget.Cell{Text: "Find another room"}
	}
	return next(r, s.desk.Now())
}

// routeSort returns a sort key as the route holds it: empty for the default, and for a key that no column has.
func routeSort(key string) string {
	if key == defaultSort || !slices.ContainsFunc(new(list).columns(), func(c xwidget.Column[row]) bool { return c.Sort == key }) {
		return ""
	}
	return key
}

func (l *list) guestCell(r row) xwidget.Cell {
	cell := xwidget.Cell{Text: standing.GuestName(r.BookingRow), Bold: true}
	if r.GuestOrg != l.s.desk.Me().Org {
		cell.Secondary = l.s.trust(r.GuestOrg)
	}
	return cell
}

// next returns what happens next with a booking, and by when.
func next(r row, now time.Time) xwidget.Cell {
	text, _ := standing.NextStep(r.BookingRow, now)
	c := xwidget.Cell{Text: text}
	switch waits := r.HasChange || r.State == core.StateRequested || r.State == core.StateAccepted; {
	case text == "":
		c.Text = outcome(r.BookingRow)
	case r.turn.For == core.WaitsForKeeper && !r.turn.Keeper.Here:
		c.Text = "Waiting for " + r.turn.Keeper.Label()
	case waits && !r.Deadline.IsZero():
		c.Secondary = "by " + standing.By(now, r.AnswerBy(core.InstantOf(now)))
		if r.HasChange {
			c.Text = "Change to answer"
		}
	}
	return c
}

// outcome describes the outcome of an ended booking.
func outcome(r bookings.BookingRow) string {
	switch slept := bookings.ShownNights(r); {
	case slept == 0:
		return "Did not stay"
	case r.LeftOn.IsZero():
		return "No departure recorded"
	default:
		return "Stayed " + plural.Count(slept, "night", "nights")
	}
}

// nights formats dates compactly: "7 Dec – 4 Jan 2027". It omits the current year.
func nights(r core.Range, now time.Time) string {
	from, to := r.From.Time(), r.To.Time()
	layout := "2 Jan"
	if y := now.In(core.London).Year(); to.Year() != y || from.Year() != y {
		layout = "2 Jan 2006"
	}
	first := from.Format("2 Jan")
	if !to.Before(from.AddDate(1, 0, 0)) { // otherwise its year is plain, and would push the leaving date out of the column
		first = from.Format("2 Jan 2006")
	}
	return first + " – " + to.Format(layout)
}
