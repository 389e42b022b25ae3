package myrooms

import (
	"cmp"
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// How many of a host's bookings are shown. The page Bookings has them all.
const (
	comingShown = 10
	pastShown   = 3
)

var (
	comingStates = []marketplace.BookingState{
		marketplace.StateAccepted, marketplace.StateConfirmed, marketplace.StateArrived, marketplace.StateConflict,
	}
	pastStates = []marketplace.BookingState{marketplace.StateCompleted, marketplace.StateEndedEarly, marketplace.StateMoved}
)

// ownGuests returns the bookings in the user's own rooms: those to come with the soonest first, then the latest past ones.
func (s *list) ownGuests(ctx context.Context, rooms []marketplace.RoomRow) ([]marketplace.BookingRow, error) {
	var coming, past []marketplace.BookingRow
	for _, r := range rooms {
		if !s.isOwn(r) {
			continue
		}
		next, err := s.data.Bookings(ctx, marketplace.BookingFilter{Room: r.Room, States: comingStates, Sort: "dates", Limit: comingShown})
		if err != nil {
			return nil, err
		}
		before, err := s.data.Bookings(ctx, marketplace.BookingFilter{Room: r.Room, States: pastStates, Limit: pastShown})
		if err != nil {
			return nil, err
		}
		coming, past = append(coming, next...), append(past, before...)
	}
	slices.SortStableFunc(coming, func(a, b marketplace.BookingRow) int { return cmp.Compare(a.Dates.From, b.Dates.From) })
	slices.SortStableFunc(past, func(a, b marketplace.BookingRow) int { return cmp.Compare(b.Dates.From, a.Dates.From) })
	return slices.Concat(coming[:min(len(coming), comingShown)], past[:min(len(past), pastShown)]), nil
}

func (s *list) isOwn(r marketplace.RoomRow) bool {
	return !r.Host.IsZero() && r.Host == s.desk.Me().Person
}

func (s *list) viewBookings() {
	s.desk.Go(ui.To(ui.PageBookings).Set("view", "list").Set("state", "any"))
}

func (s *list) guestsCard(bookings []marketplace.BookingRow) fyne.CanvasObject {
	rows := xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Muted, "Each booking shows who pays you, how much and when."))
	for _, b := range bookings {
		view := xwidget.NewButton(xwidget.Quiet, "View booking", func() { s.desk.Go(ui.ToID(ui.PageBooking, b.Booking)) })
		view.Compact = true
		nights := marketplace.Range{From: cmp.Or(b.ArrivedOn, b.Dates.From), To: cmp.Or(b.LeftOn, b.Dates.To)}
		words := xwidget.VBox(2, xwidget.NewText(xwidget.Strong, cmp.Or(b.Guest, "A colleague")),
			xwidget.NewText(xwidget.Muted, listing.Dates(nights)+" · "+b.Week.Week()+" · "+b.RoomTitle))
		rows.Add(xwidget.NewRule())
		rows.Add(xwidget.Row(look.Space16, xwidget.Grow(words), xwidget.NewTag(standing.Tag(b.State)), view))
	}
	return xwidget.NewTitledCard("Your guests and payments", rows)
}
