package find_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/find"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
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

func TestTypingDatesSearchesAtOnce(t *testing.T) {
	w := newMarket(t).open(ui.To(ui.PageFind))
	c := w.Window().Canvas()
	expect.NotEqual(t, c.Focused(), nil)
	typeIn(c, "1 2 2027")
	c.FocusNext() // the calendar's button
	c.FocusNext()
	typeIn(c, "1 3 2027")
	uitest.Wants(t, w.Page(), "6 rooms available for 28 nights")
	expect.Equal(t, listing.StayOf(w.back()).Dates, february)
}

func TestALaterDayOfArrivingKeepsTheNights(t *testing.T) {
	s := smallscheme.New(t)
	w := openAt(s, s.Founder, stay)
	field, c := first[*xwidget.DateField](w.Page()), w.Window().Canvas()
	c.Focus(field.FocusTarget())
	field.SetText("")
	typeIn(c, "10 3 2027")
	uitest.Wants(t, w.Page(), "Leaving date (28 nights)", "7 April 2027")
}

func TestAPlaceIsLookedUp(t *testing.T) {
	w := newMarket(t).open(anywhere)
	c := w.Window().Canvas()
	c.Focus(first[*xwidget.Lookup](w.Page()))
	typeIn(c, "east surrey h")
	w.typeKeys(fyne.KeyReturn)
	uitest.Wants(t, w.Page(), "1 room available for 28 nights", "About 1 mile away in RH1", "The cross marks East Surrey Hospital")
	expect.Equal(t, w.back().Get("within"), "20")
}

func TestRentAndFeatures(t *testing.T) {
	w := newMarket(t).open(stay)
	page := w.Page()
	tap(t, page, "More filters")
	tap(t, page, "Own bathroom, off")
	uitest.Wants(t, page, "1 room available for 28 nights", "Garden room")
	tap(t, page, "Own bathroom, on")
	tap(t, page, "Bus nearby, off")
	uitest.Wants(t, page, "1 room available", "Loft room with a desk")
	tap(t, page, "Bus nearby, on")
	tap(t, page, "Fewer filters")
	uitest.Lacks(t, page, "Bus nearby")
	tap(t, page, "More filters")
	c := w.Window().Canvas()
	c.Focus(first[*xwidget.MoneyField](page).FocusTarget())
	typeIn(c, "100")
	uitest.Wants(t, page, "2 rooms available")
	typeIn(c, "x")
	uitest.Wants(t, page, "5 rooms available")
	for key, want := range map[string]string{"rent": "any", "with": "any", "bathroom": "any", "within": "20"} {
		expect.Equal(t, w.back().Get(key), want, key)
	}
}

func TestTheFiltersFoldAway(t *testing.T) {
	k := newMarket(t)
	d := k.Desk(k.Founder)
	d.Window().Resize(fyne.NewSize(420, 800))
	w := show(d, find.New(d, k.Founder.Store, stay))
	uitest.Lacks(t, d.Page(), "Own bathroom, off", "Within 12 miles")
	uitest.Wants(t, d.Page(), "5 rooms available for 28 nights")
	w.screen.(ui.Searcher).FocusSearch()
	uitest.Wants(t, d.Page(), "Within 12 miles")
	expect.Equal(t, d.Window().Canvas().Focused() == first[*xwidget.Lookup](d.Page()), true, "the place must have the focus")

	d.Window().Resize(fyne.NewSize(420, 800))
	d.Window().SetContent(find.New(d, k.Founder.Store, stay).Content())
	uitest.Wants(t, d.Page(), "5 rooms available")
	uitest.Lacks(t, d.Page(), "Within 12 miles")
	tap(t, d.Page(), "Show filters")
	uitest.Wants(t, d.Page(), "Within 12 miles")
}
