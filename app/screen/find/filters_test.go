package find_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/find"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestAPastArrivalDateFindsARoomForTheWholeStay(t *testing.T) {
	s := smallscheme.New(t)
	s.Room(s.Member("Ruth Adams"))
	maria := s.Guest("Maria", -12)
	nights := core.Range{From: s.Today() - 10, To: s.Today() + 20}
	d := s.Desk(s.Founder)
	d.Put(find.New(d, s.Founder.Store, ui.To(ui.PageFind).SetID("arrival", maria)))
	fields, canvas := uitest.All[*xwidget.DateField](d.Page()), d.Window().Canvas()
	for i, day := range []core.Date{nights.From, nights.To} {
		canvas.Focus(fields[i].FocusTarget())
		fields[i].SetText("")
		typeIn(canvas, day.Long())
	}
	uitest.Wants(t, d.Page(), "1 room available for 30 nights", "Leaving date (30 nights)")

	list := uitest.All[*xwidget.RowList](d.Page())[0].FocusTarget()
	for _, key := range []fyne.KeyName{fyne.KeyHome, fyne.KeyRight, fyne.KeyReturn} { // to the row's Book button
		list.TypedKey(&fyne.KeyEvent{Name: key})
	}
	expect.Len(t, d.Dialogs, 1)
	uitest.Answer(t, d, "Book this stay")
	rows, err := s.Founder.Bookings(t.Context(), bookings.BookingFilter{})
	expect.NoError(t, err)
	expect.Len(t, rows, 1)
	expect.Equal(t, bookings.ShownDates(rows[0]), nights)
}
