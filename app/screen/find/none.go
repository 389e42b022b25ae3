package find

import (
	"cmp"
	"context"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/measure"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// showNone says why there is no room, and offers the smallest changes with which there would be some.
func (s *screen) showNone() {
	if s.c.unrestricted() {
		s.put(xwidget.Middle(xwidget.NewEmptyState(look.IconRooms, "No rooms have been offered yet",
			"Rooms offered by colleagues, universities and trusts will appear here. "+
				"You can offer a room, or import rooms from a spreadsheet.", s.begin())))
	} else {
		s.putWays(nil, "")
	}
	c := s.c
	ui.Load(s.desk.Work(), &s.ways, func(ctx context.Context) (n noRooms, err error) {
		n.ways, err = bookings.WaysToRooms(ctx, c.search(s.desk.Reference(), firstRooms), s.data.FindRooms)
		if err == nil {
			n.hidden, err = bookings.HiddenRooms(ctx, s.data.Rooms)
		}
		return n, err
	},
		func(n noRooms, err error) {
			switch {
			case err != nil || c != s.c || len(s.hits) > 0: // the explanation stays, without suggestions
			case !c.unrestricted():
				s.putWays(n.ways, strings.TrimSpace(n.advice()))
			case n.hidden != "":
				s.put(xwidget.Middle(xwidget.NewEmptyState(look.IconRooms, "No rooms are available", n.hidden, s.begin())))
			}
		})
}

// noRooms is what can be done about an empty result.
type noRooms struct {
	ways   []bookings.SearchWay
	hidden string
}

// begin suggests a first step when there are no rooms at all.
func (s *screen) begin() fyne.CanvasObject {
	return xwidget.Row(12,
		xwidget.NewButton(xwidget.Secondary, "Import rooms", func() { s.desk.Go(ui.To(ui.PageImport).Set("what", "rooms")) }),
		xwidget.NewButton(xwidget.Primary, "Offer a room", func() { s.desk.Go(ui.To(ui.PageListRoom)) }))
}

// unrestricted reports whether the criteria restrict nothing.
func (c criteria) unrestricted() bool {
	return c.Dates == (core.Range{}) && c.Near == "" && c.maxWeek == 0 && c.sleeps == 0 && c.features == 0 && c.bathroom == core.BathroomUnknown
}

// why says what was asked for and not found.
func (s *screen) why() string {
	words := "You searched for a room"
	if s.c.sleeps > 0 {
		words += " for " + plural.Count(s.c.sleeps, "person", "people")
	}
	if place, ok := s.place(); ok {
		if s.c.within > 0 {
			words += " within " + measure.Miles(float64(s.c.within)) + " of " + listing.PlaceName(place)
		}
	}
	if s.c.Whole() {
		words += ", available for " + plural.Of(s.c.Dates.Nights(), "night")
	}
	var with []string
	for _, label := range s.c.features.Labels() {
		with = append(with, "“"+label+"”")
	}
	if s.c.bathroom != core.BathroomUnknown {
		with = append(with, "“Own bathroom”")
	}
	if len(with) > 0 {
		words += ", with " + plural.And(with)
	}
	if s.c.maxWeek > 0 {
		words += ", costing up to " + s.c.maxWeek.Week()
	}
	return words + "."
}

func (n noRooms) advice() string {
	switch len(n.ways) {
	case 0:
		return "No rooms are available, even with fewer filters. " + cmp.Or(n.hidden, "Try different dates.")
	case 1:
		return n.hidden + " To find a room, try changing your search:"
	}
	return n.hidden + " To find a room, try one of these changes:"
}

// putWays explains an empty result and shows a button for each suggestion.
func (s *screen) putWays(ways []bookings.SearchWay, advice string) {
	column := xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Heading, "No rooms match your search"), xwidget.NewText(xwidget.Body, s.why()))
	if advice != "" {
		column.Add(xwidget.NewText(xwidget.Body, advice))
	}
	buttons := xwidget.Flow(look.Space8)
	for _, w := range ways {
		count := plural.Count(w.Rooms, "room", "rooms")
		if w.Rooms >= firstRooms {
			count = "50 rooms or more"
		}
		buttons.Add(xwidget.NewButton(xwidget.Secondary, w.Words+": "+count, func() { s.apply(s.c.changed(w.Search)) }))
	}
	if !s.c.Arrival.IsZero() && s.mayBook() && s.c.Whole() {
		buttons.Add(xwidget.NewButton(xwidget.Secondary, "Record a hotel", func() { ui.RecordHotel(s.desk, s.c.Arrival, s.c.Dates) }))
	}
	column.Add(xwidget.Inset(look.Space8, 0, look.Space8, 0, buttons))
	s.put(xwidget.NewScroll(xwidget.Inset(look.Space16, look.Space16, look.Space16, look.Space16, xwidget.FormColumn(760, column))))
}
