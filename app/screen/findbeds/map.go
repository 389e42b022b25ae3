package findbeds

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings/cohort"
)

// workplace is the proposed stays of the people who will work at one place.
type workplace struct {
	assets.Place
	people int
	rooms  []listing.MapRoom
	lines  []*cohort.Line // of each room
}

// workplacesOf returns the workplaces that are known, the busiest first.
func workplacesOf(lines []*cohort.Line) (all []*workplace) {
	for _, l := range lines {
		work := l.People[0].Work
		if work.Code == "" {
			continue
		}
		i := slices.IndexFunc(all, func(w *workplace) bool { return w.Code == work.Code })
		if i < 0 {
			i, all = len(all), append(all, &workplace{Place: work})
		}
		w := all[i]
		w.people += len(l.People)
		for _, stay := range l.Stays {
			w.rooms = append(w.rooms, listing.MapRoom{Cell: stay.Room.Facts.Cell, Label: l.Name() + ", " + journey(stay)})
			w.lines = append(w.lines, l)
		}
	}
	slices.SortStableFunc(all, func(a, b *workplace) int { return cmp.Compare(b.people, a.people) })
	return all
}

func (s *screen) mapButton() fyne.CanvasObject {
	b := button("", nil)
	label := func() { b.SetText(map[bool]string{false: "Show map", true: "Show list"}[s.onMap]) }
	b.OnTapped = func() {
		s.onMap = !s.onMap
		label()
		s.showLines()
	}
	label()
	return b
}

// showLines shows the proposal as a list or as a map.
func (s *screen) showLines() {
	if !s.onMap {
		fill(s.body, s.card)
		return
	}
	places := workplacesOf(s.lines)
	if len(places) == 0 {
		fill(s.body, xwidget.NewCard(xwidget.NewEmptyState(look.IconPin, "Nothing to show on the map", "No workplace is recorded for these people.", nil)))
		return
	}
	var shown *workplace
	area := listing.NewRoomMap(s.desk.Reference(), func(rooms []int) { s.openAt(shown, rooms) })
	grid := xwidget.NewTwoLineGrid([]xwidget.Column[*workplace]{{Title: "Workplace", Cell: func(w *workplace) xwidget.Cell {
		return xwidget.Cell{Text: listing.PlaceName(w.Place), Secondary: plural.Count(w.people, "person", "people")}
	}}}, xwidget.RowsOf(&places))
	grid.KeepOrder()
	grid.OnMoved = func(row int) {
		shown, s.mapped = places[row], places[row].Code
		area.Show(shown.Place, shown.rooms)
	}
	grid.Select(max(0, slices.IndexFunc(places, func(w *workplace) bool { return w.Code == s.mapped })))
	space := xwidget.NewSurface("")
	space.Least = fyne.NewSize(min(300, max(160, s.body.Size().Width/3)), 1)
	fill(s.body, xwidget.NewPlainCard(xwidget.Frame(xwidget.Edges{Left: xwidget.Stack(space, grid)}, xwidget.Pad(look.Space8, area.Content))))
}

// openAt opens the person at a pin, or asks which of them.
func (s *screen) openAt(w *workplace, rooms []int) {
	if len(rooms) == 1 {
		s.open(w.lines[rooms[0]])
		return
	}
	var rows []fyne.CanvasObject
	for _, i := range rooms {
		l := w.lines[i]
		words := xwidget.VBox(2, xwidget.NewText(xwidget.Strong, l.Name()), xwidget.NewText(xwidget.Muted, roomCell(l).Text))
		rows = append(rows, xwidget.Row(look.Space8, xwidget.Grow(words), s.closing("View rooms", func() { s.open(l) })))
	}
	s.closeSheet = s.desk.Sheet("Proposed rooms in this area", xwidget.Ruled(rows...))
}
