package arrivallist

import (
	"slices"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals/roster"
)

// newGrid makes the sheet. Only a lead can open its cells, so for anyone else they all open the guest's page.
func (s *screen) newGrid() *xwidget.Grid {
	columns := s.columns()
	drawn := make([]gridColumn, len(columns))
	for i, c := range columns {
		drawn[i] = c.gridColumn
	}

	grid := xwidget.NewTwoLineGrid(drawn, s)
	grid.OnActivated = func(row int) { s.openPage(s.shown[row]) }
	grid.OnSort = func(key string, down bool) { s.narrow(s.route.Set("sort", key).SetFlag("down", down)) }
	grid.AsSheet(func(row, column int) {
		if p := s.shown[row]; s.leads() && p.Complete {
			columns[column].open(p)
		} else {
			s.openPage(p)
		}
	})
	if s.leads() {
		grid.AddTicks(func(row int) bool { return s.ticked[s.shown[row].Arrival] }, s.tick)
	}
	return grid
}

// rebuildGrid is for other columns. It keeps the order, the current row and the keyboard.
func (s *screen) rebuildGrid() {
	old, canvas := s.grid, s.desk.Window().Canvas()
	hadFocus := canvas.Focused() == old.FocusTarget()
	s.grid = s.newGrid()
	s.grid.Sort, s.grid.SortDescending = old.Sort, old.SortDescending
	s.sheet.Objects[0] = s.grid
	s.sheet.Refresh()
	s.grid.Select(old.Current())
	if hadFocus {
		canvas.Focus(s.grid.FocusTarget())
	}
}

// showRows keeps the current cell with its guest. If they have left the list there is none, so Enter cannot edit someone else.
func (s *screen) showRows(people []*roster.Person) {
	row, before := s.grid.Current(), s.shown
	s.shown = people
	s.grid.Reload()
	if row < 0 || row >= len(before) {
		return
	}

	isSameGuest := func(p *roster.Person) bool { return p.Arrival == before[row].Arrival }
	if moved := slices.IndexFunc(people, isSameGuest); moved != row { // selecting a row also scrolls to it
		s.grid.Select(moved)
	}
}

func (s *screen) openPage(p *roster.Person) { s.desk.Go(ui.ToID(ui.PageArrival, p.Arrival)) }

func (s *screen) openPack(p *roster.Person) {
	if p.Closed {
		s.openPage(p)
		return
	}
	s.desk.Go(ui.ToID(ui.PagePack, p.Arrival))
}

// opensForm leaves it to the guest's page to decide whether the user can open that form.
func (s *screen) opensForm(do string) func(*roster.Person) {
	return func(p *roster.Person) { s.desk.Go(ui.ToID(ui.PageArrival, p.Arrival).Set("do", do)) }
}

// opensStay opens the form that changes the stay in a cell. do is what a booking's page starts with.
func (s *screen) opensStay(do string) func(*roster.Person) {
	return func(p *roster.Person) {
		switch stay := p.ShownStay(); {
		case !stay.Booking.IsZero():
			s.desk.Go(ui.ToID(ui.PageBooking, stay.Booking).Set("do", do))
		case !stay.Outside.IsZero():
			s.opensForm("stay")(p)
		default: // their page says why there is no bed, and has the button that finds one
			s.openPage(p)
		}
	}
}
