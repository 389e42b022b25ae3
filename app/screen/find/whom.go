package find

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// anyone is the option for a search that is for nobody yet.
var anyone = xwidget.Option{Value: "", Label: "Nobody selected"}

// loadWhom reads the arrivals that the user may ask for and that have no bed.
func (s *screen) loadWhom() {
	me := s.desk.Me()
	if !s.mayBook() {
		return
	}
	f := guests.ArrivalFilter{NeedsBed: true, Limit: 500}
	if !me.Roles.Has(core.RoleCoordinator) {
		f.Org = me.Org
	}
	ui.Load(s.desk.Work(), &s.whom, func(ctx context.Context) ([]guests.ArrivalRow, error) { return s.data.Arrivals(ctx, f) },
		func(rows []guests.ArrivalRow, err error) {
			if err != nil {
				return // the rooms can be searched all the same
			}
			s.waiting = rows
			s.showWhom()
		})
	s.countBedless()
}

// countBedless counts as Home and Arrivals do, so that the pages agree.
func (s *screen) countBedless() {
	read := func(ctx context.Context) (roster.List, error) {
		return s.data.Roster(ctx, roster.Filter{Group: roster.NoBed})
	}
	ui.Load(s.desk.Work(), &s.overview, read, func(list roster.List, _ error) { // after an error, no count is shown
		s.bedless = len(list.People)
		s.showHeader()
	})
}

// showWhom lists for whom a room can be looked for.
func (s *screen) showWhom() {
	options := []xwidget.Option{anyone}
	rows := s.waiting
	if s.arrival != nil && !slices.ContainsFunc(rows, func(a guests.ArrivalRow) bool { return a.Arrival == s.arrival.Arrival }) {
		rows = append([]guests.ArrivalRow{*s.arrival}, rows...)
	}
	for _, a := range rows {
		options = append(options, xwidget.Option{Value: a.Arrival.String(), Label: a.Name, Note: a.At.Date().Short()})
	}
	s.forWhom.SetOptions(options)
	if s.arrival != nil {
		s.forWhom.SetValue(s.arrival.Arrival.String())
	}
	s.showHeader()
}

// loadArrival reads for whom the room is, and presets what the route leaves open.
func (s *screen) loadArrival(id core.ID, r ui.Route) {
	ui.Load(s.desk.Work(), &s.one, func(ctx context.Context) (arrivals.ArrivalDetail, error) { return s.data.ArrivalDetail(ctx, id) },
		func(a arrivals.ArrivalDetail, err error) {
			if err != nil {
				s.desk.Fail(err)
				s.c.Arrival = core.ID{}
				s.search()
				return
			}
			a.Site = bookings.SearchSite(s.desk.Reference(), &a.ArrivalRow)
			s.arrival = &a.ArrivalRow
			s.showWhom()
			s.apply(s.c.presetFrom(a.ArrivalRow, r, s.desk.Now()))
		})
}

// reloadBed shows a booking that was made on another page, such as the room's own.
func (s *screen) reloadBed() {
	shown := s.arrival
	if shown == nil {
		return
	}
	id := shown.Arrival
	read := func(ctx context.Context) (arrivals.ArrivalDetail, error) { return s.data.ArrivalDetail(ctx, id) }
	ui.Load(s.desk.Work(), &s.bed, read, func(a arrivals.ArrivalDetail, err error) {
		if err != nil || s.arrival != shown {
			return
		}
		if a.Booking != shown.Booking {
			s.saved = a.Booking
		}
		shown.Booking, shown.BedState, shown.BedTitle = a.Booking, a.BedState, a.BedTitle
		s.showHeader()
	})
}

// chooseWhom turns the search to another arrival, or to nobody in particular.
func (s *screen) chooseWhom(value string) {
	s.saved = core.ID{}
	id, err := core.ParseID(value)
	if err != nil {
		s.arrival = nil
		s.c.Arrival = core.ID{}
		s.changed(s.c)
		s.showHeader()
		return
	}
	s.loadArrival(id, ui.To(ui.PageFind))
}

// subtitle says who needs a room.
func (s *screen) subtitle() string {
	if a := s.arrival; a != nil {
		return describe(s.desk, *a)
	}
	if s.bedless > 0 {
		return plural.Count(s.bedless, "colleague needs", "colleagues need") + " a bed. Choose who the room is for."
	}
	return "Enter the dates first. The results update as you type."
}

// describe says who an arrival is, when they land and what they need. The search starts from their workplace.
func describe(desk ui.Desk, a guests.ArrivalRow) string {
	s := a.Name
	if g, ok := desk.Reference().StaffGroup(a.Group); ok {
		s += " (" + listing.Lower(g.Label) + ")"
	}
	s += " arrives on " + core.LandingInFull(a.At) + "."
	if needs := a.Needs.Labels(); len(needs) > 0 {
		for i := range needs {
			needs[i] = listing.Lower(needs[i])
		}
		s += " Needs: " + plural.And(needs) + "."
	}
	if notes := a.Personal.Notes(); notes != nil {
		s += " Their note says: “" + strings.Join(notes, "; ") + "”."
	}
	if !a.Booking.IsZero() && a.BedState == core.StateRequested {
		s += " You have already requested “" + a.BedTitle + "”."
	}
	return s
}
