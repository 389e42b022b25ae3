package arrivallist_test

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/arrivallist"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// show opens the page on someone's computer. Nothing that is done there may fail.
func show(s *smallscheme.Scheme, on *storetest.Computer, r ui.Route) *uitest.Desk {
	desk := s.Desk(on)
	desk.Put(arrivallist.Open(desk, on.Store, r))
	s.T.Cleanup(func() { expect.Len(s.T, desk.Failed, 0) })
	return desk
}

// flying is a nurse for the Royal Surrey, who lands at 06:30 in so many days.
func flying(s *smallscheme.Scheme, name, flight string, inDays core.Date) arrivals.RecordArrival {
	lands := (s.Today() + inDays).Time().Add(6*time.Hour + 30*time.Minute)
	return arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Site: "RA201", Group: "nurse", At: core.InstantOf(lands), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: name, Family: "Example", Flight: flight},
	}
}

func journeyOf(t *testing.T, s *smallscheme.Scheme, guest core.ID) *arrivals.Journey {
	t.Helper()
	j, err := s.Founder.Journey(t.Context(), guest)
	expect.NoError(t, err)
	return &j
}

func grid(desk *uitest.Desk) *xwidget.Grid {
	return uitest.Find(desk.Window().Content(), func(*xwidget.Grid) bool { return true })
}

func selectAll(desk *uitest.Desk) { uitest.All[*xwidget.CheckBox](desk.Page())[0].Tapped(nil) }

func pressIn(o fyne.CanvasObject, text string) {
	uitest.Find(o, func(b *xwidget.Button) bool { return b.Text == text }).Tapped(nil)
}
