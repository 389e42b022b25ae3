package bookinglist

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// turns loads the Turn of each booking that waits for another computer.
func (s *screen) turns(ctx context.Context, rows []bookings.BookingRow) (map[core.ID]bookings.Turn, error) {
	var ids []core.ID
	for _, r := range rows {
		if r.State == core.StateRequested || r.HasChange {
			ids = append(ids, r.Booking)
		}
	}
	if len(ids) == 0 {
		return nil, nil
	}
	return s.data.Turns(ctx, ids)
}

// firstConflict returns the user's first conflict with its details, and the number of conflicts.
func (s *screen) firstConflict(ctx context.Context, c choices) (*standing.Conflict, int, error) {
	f := choices{whose: c.whose}.filter(s.desk)
	f.States, f.Sort, f.Limit, f.Mine = []core.BookingState{core.StateConflict}, "dates", 1, true
	n, err := s.data.CountBookings(ctx, f)
	if n == 0 || err != nil {
		return nil, 0, err
	}
	rows, err := s.data.Bookings(ctx, f)
	if len(rows) == 0 || err != nil {
		return nil, 0, err
	}
	clash, err := standing.ReadConflict(ctx, s.data, rows[0].Booking)
	if core.CodeOf(err) == core.NotFound {
		return nil, 0, nil // it was resolved meanwhile
	}
	return &clash, n, err
}

// warn shows the first conflict at the top: its cause, who has the nights, and the best alternative.
func (s *screen) warn(c *standing.Conflict, n int) {
	s.alarm.Objects = nil
	if c != nil {
		title := "Double booking: " + standing.GuestName(c.Booking.BookingRow) + ", " + c.Booking.RoomTitle
		words := c.Happened() + " " + c.Got()
		see := ui.CompactButton(xwidget.Secondary, "View booking", func() { s.open(c.Booking.Booking) })
		acts := []fyne.CanvasObject{see}
		if len(c.Others) > 0 && c.Guest(s.desk.Me()) {
			best := c.Others[0]
			words += " The closest match is “" + best.Title + "” in " + best.Outcode + ", at " + best.Week.Week() + "."
			ask := ui.CompactButton(xwidget.Secondary, "Request that room", func() { c.Ask(s.desk, best) })
			acts = []fyne.CanvasObject{ask, see}
		}
		if n > 1 {
			words += " " + plural.Count(n-1, "more double booking is", "more double bookings are") + " shown below."
		}
		if s.c.view == viewTimeline { // which needs the height, and marks the booking too
			words, acts = "", []fyne.CanvasObject{see}
		}
		s.alarm.Add(xwidget.NewBanner(xwidget.BannerError, title, words, acts...))
	}
	s.alarm.Hidden = len(s.alarm.Objects) == 0
	s.root.Refresh()
}
