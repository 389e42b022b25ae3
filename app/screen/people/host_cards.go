package people

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

func (s *hostScreen) opens(page ui.Page, id core.ID) func() {
	return func() { s.desk.Go(ui.ToID(page, id)) }
}

func (s *hostScreen) booking(id core.ID) bookings.BookingRow {
	if i := slices.IndexFunc(s.shown.Bookings, func(b bookings.BookingRow) bool { return b.Booking == id }); i >= 0 {
		return s.shown.Bookings[i]
	}
	return bookings.BookingRow{}
}

// cells puts a row's parts side by side, or under one another in a narrow card.
func cells(all ...fyne.CanvasObject) fyne.CanvasObject {
	return xwidget.Columns(len(all), 150, look.Space4, all...)
}

func (s *hostScreen) guestRow(b bookings.BookingRow, more string) fyne.CanvasObject {
	dates := bookings.ShownDates(b)
	row := xwidget.VBox(0, cells(xwidget.NewLink(b.AllGuests(), s.opens(ui.PageBooking, b.Booking)),
		xwidget.NewText(xwidget.Body, dates.From.Short()+" to "+dates.To.Short()), xwidget.NewText(xwidget.Body, b.Words())))
	if more != "" {
		row.Add(xwidget.NewText(xwidget.Caption, more))
	}
	return row
}

func (s *hostScreen) guests() fyne.CanvasObject {
	if len(s.shown.Guests) == 0 {
		return parts.Card(parts.Head("Guests", "Nobody is staying or expected."))
	}
	rows := []fyne.CanvasObject{parts.Head("Guests", "")}
	for _, g := range s.shown.Guests {
		rows = append(rows, xwidget.NewRule(), s.guestRow(s.booking(g.ID), strings.Trim(g.Brief+" · "+g.Lands, " ·")))
	}
	return parts.Card(rows...)
}

func (s *hostScreen) pastGuests() fyne.CanvasObject {
	past := slices.DeleteFunc(slices.Clone(s.shown.Bookings), func(b bookings.BookingRow) bool { return b.State.Open() || b.ArrivedOn.IsZero() })
	if len(past) == 0 {
		return nil
	}
	return s.folds.New("past", plural.Of(len(past), "past stay"), func() fyne.CanvasObject {
		rows := xwidget.VBox(look.Space16)
		for _, b := range slices.Backward(past) {
			rows.Add(s.guestRow(b, ""))
		}
		return rows
	})
}

// rooms gives only the first room a photo, so that the others stay in view.
func (s *hostScreen) rooms() (cards []fyne.CanvasObject) {
	for i, room := range s.shown.Rooms {
		words := xwidget.VBox(look.Space8, xwidget.NewLink(room.Title, s.opens(ui.PageRoom, room.ID)), xwidget.NewText(xwidget.Body, room.Brief))
		if room.Managed {
			words.Add(xwidget.Row(0, ui.CompactButton(xwidget.Secondary, "Block nights", s.opens(ui.PageMyRooms, room.ID))))
		}
		if room.Detail != "" { // a stop or an approval can cover only some of a host's rooms
			words.Add(xwidget.NewText(xwidget.Muted, room.Detail))
		}
		if i > 0 || room.Photo.IsZero() {
			cards = append(cards, parts.Card(words))
			continue
		}
		picture := xwidget.NewPicture(s.photos, listing.PhotoKey(room.Photo), room.Title)
		picture.Proportion = 1.5
		cards = append(cards, parts.Card(xwidget.Columns(2, 260, 12, xwidget.VBox(0, picture), words)))
	}
	return cards
}

// rent lists what is still owed, and folds what has been paid.
func (s *hostScreen) rent() fyne.CanvasObject {
	title, rent := "Rent that your trust owes", s.shown.Rent
	if s.desk.Me().Roles.Has(core.RoleCoordinator) {
		title = "Rent that trusts owe"
	}
	view := xwidget.NewButton(xwidget.Secondary, "View rent owed", func() { s.desk.Go(ui.To(ui.PagePayments)) })
	balance := withAmount(xwidget.NewText(xwidget.Strong, "Balance"), xwidget.Strong, rent.Total(payment.NotSent)+rent.Total(payment.Sent))
	var paid fyne.CanvasObject
	if total := rent.Total(payment.Paid); total != 0 {
		paid = s.folds.New("paid", total.String()+" already paid", func() fyne.CanvasObject { return s.rentRows(true) })
	}
	return parts.Card(parts.Head(title, "", view), s.rentRows(false), balance, paid,
		xwidget.NewText(xwidget.Caption, "This leaves out rent that guests pay directly. Payee reference: "+s.shown.Payee))
}

func (s *hostScreen) rentRows(paid bool) fyne.CanvasObject {
	rows := xwidget.VBox(look.Space8, xwidget.NewRule())
	newestFirst := func(a, b payment.Amount) int { return cmp.Compare(b.Month, a.Month) }
	for _, a := range slices.SortedStableFunc(slices.Values(s.shown.Rent), newestFirst) {
		if paid != (a.State == payment.Paid) {
			continue
		}
		stay, status := s.booking(a.Booking), plural.Capital(a.Status())
		if a.State == payment.NotSent && s.desk.Now().Before(a.Month.Time().AddDate(0, 1, 0)) {
			status = "Month not ended"
		}
		about := cells(xwidget.NewText(xwidget.Body, a.Month.Time().Format("January 2006")),
			xwidget.NewText(xwidget.Body, stay.AllGuests()), xwidget.NewText(xwidget.Body, status))
		rows.Objects = append(rows.Objects, withAmount(about, xwidget.Body, a.Pence), xwidget.NewRule())
	}
	return rows
}

func withAmount(about fyne.CanvasObject, style xwidget.TextStyle, pence core.Pence) fyne.CanvasObject {
	amount := xwidget.NewText(style, pence.String())
	amount.Align = fyne.TextAlignTrailing
	return xwidget.TopRow(look.Space8, xwidget.Grow(about), xwidget.Sized(96, amount))
}
