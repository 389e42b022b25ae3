package myrooms

import (
	"context"
	"slices"

	"settle.example/settle/app/internal/ownpage"
	"settle.example/settle/app/internal/parts"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// expiredDays is how long a host is shown that a request has expired.
const expiredDays = 7

// readExpired follows the requests and stays, because it leaves out a guest who has been asked for again.
func (m *listData) readExpired(ctx context.Context, data Data, me marketplace.Me, today marketplace.Date) error {
	source, ok := data.(bookingSource)
	if !ok {
		return nil
	}
	for _, f := range ownRooms(me, m.rooms) {
		f.States, f.From, f.Limit = []marketplace.BookingState{marketplace.StateExpired}, today, comingShown
		rows, err := data.Bookings(ctx, f)
		if err != nil {
			return err
		}
		for _, row := range rows {
			if f.Mine && row.Side != marketplace.SideHost || !row.ArrivedOn.IsZero() || m.isReplaced(row) {
				continue
			}
			b, err := source.BookingDetail(ctx, row.Booking)
			if err != nil {
				return err
			}
			if today <= shownUntil(&b) {
				m.expired = append(m.expired, b)
			}
		}
	}
	return nil
}

func (m *listData) isReplaced(b marketplace.BookingRow) bool {
	return slices.ContainsFunc(m.requests, func(r request) bool { return r.Arrival == b.Arrival && r.Dates.Overlaps(b.Dates) }) ||
		slices.ContainsFunc(m.stays, func(s stay) bool { return s.Arrival == b.Arrival && s.Dates.Overlaps(b.Dates) })
}

// shownUntil lasts until the first night for a host who accepted, because they may still expect the guest.
func shownUntil(b *marketplace.BookingDetail) marketplace.Date {
	if b.Fold.AcceptedAt.IsZero() {
		return b.Fold.Facts.Deadline.Date() + expiredDays
	}
	return max(b.Fold.ConfirmBy.Date()+expiredDays, b.Dates.From)
}

func (s *hosting) addExpired(p *ownpage.Page, expired []marketplace.BookingDetail) {
	for _, b := range expired {
		if p.HasTask(b.Booking, marketplace.TaskReleaseNights) {
			continue
		}
		stay := "the stay from " + ownpage.Day(s.desk.Now(), b.Dates.From)
		words := "No answer was recorded in time, so " + stay + " is not booked. If you can still host, tell the recruitment lead."
		if !b.Fold.AcceptedAt.IsZero() {
			words = "Thank you for accepting. The recruitment lead did not confirm in time, so " + stay + " is not booked."
		}
		view := buttonTo(s.desk, xwidget.Quiet, "View request", ui.ToID(ui.PageBooking, b.Booking))
		title := "The request for " + standing.Guest(b.BookingRow) + " has expired"
		p.Tasks = append(p.Tasks, parts.Card(parts.Head(title, "", view), xwidget.NewText(xwidget.Body, words)))
	}
}
