package app

import (
	"os"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/firstrun"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

// wantLabels checks the page and whatever is open over it.
func (d *desktop) wantLabels(screen string) {
	d.t.Helper()
	d.until(screen+" has loaded", func() bool { return !d.work.Busy() })
	for _, layer := range append([]fyne.CanvasObject{d.window.Content()}, d.window.Canvas().Overlays().List()...) {
		for _, control := range uitest.Unlabelled(layer) {
			d.t.Errorf("%s: no label or role for %s", screen, control)
		}
	}
	d.wantDescribed(screen)
}

// wantDescribed checks that screen readers get all the page's text, and a name for each control.
func (d *desktop) wantDescribed(screen string) {
	d.t.Helper()
	var all strings.Builder
	for n := range d.describe().All() {
		all.WriteString(n.Name + n.Hint)
		if n.Name == "" && n.Focus != nil && len(n.Children) == 0 {
			d.t.Errorf("%s: screen readers get no name for a %T", screen, n.Key)
		}
	}
	for _, text := range uitest.All[*xwidget.Text](d.window.Content()) {
		if !strings.Contains(all.String(), strings.TrimSpace(text.Content)) {
			d.t.Errorf("%s: screen readers do not get %q", screen, text.Content)
		}
	}
}

func firstOf[Row any](t *testing.T) func([]Row, error) Row {
	return func(rows []Row, err error) Row {
		t.Helper()
		if err != nil || len(rows) == 0 {
			t.Fatalf("the demo has no %T (%v)", rows, err)
		}
		return rows[0]
	}
}

func TestEveryControlOnEveryScreenHasALabel(t *testing.T) {
	d, ctx := newDesktop(t), t.Context()
	invitation, _ := d.inviteByFile()
	first := d.emptyFolder()
	for _, button := range []string{"Join with an invitation", "Set up a new system", "Restore a backup"} {
		first.Open()
		d.wantLabels("the start page")
		d.press(button)
		d.wantLabels(button)
	}
	d.receive(invitation)
	d.wantLabels("the invitation")
	d.show(opened{}, marketplace.Errorf(marketplace.Locked, "Locked."))
	d.wantLabels("the locked page")
	firstrun.NewWaiting(d.window, d.work, firstrun.Invitation{}, first)
	d.wantLabels("joining")

	d.putDemo()
	first.Open()
	d.wantLabels("the demo")
	ids := strings.NewReplacer(
		"{room}", firstOf[marketplace.RoomRow](t)(d.store.Rooms(ctx, marketplace.RoomFilter{})).Room.String(),
		"{booking}", firstOf[marketplace.BookingRow](t)(d.store.Bookings(ctx, marketplace.BookingFilter{})).Booking.String(),
		"{arrival}", firstOf[marketplace.ArrivalRow](t)(d.store.Arrivals(ctx, marketplace.ArrivalFilter{})).Arrival.String(),
		"{incident}", firstOf[safety.Incident](t)(safety.ReadAll(ctx, d.store, safety.Incidents)).ID.String(),
		"{offer}", firstOf[marketplace.OfferRow](t)(d.store.Offers(ctx, marketplace.OfferFilter{})).Offer.String())
	screens, err := os.ReadFile("../scripts/screens.txt")
	expect.NoError(t, err)
	unvisited := d.screens()
	for line := range strings.Lines(string(screens) + "\ncompare demo compare") {
		columns := strings.Fields(line)
		if len(columns) < 3 || columns[0] == "#" || columns[2] == "-" {
			continue
		}
		route, err := ui.ParseRoute(ids.Replace(columns[2]))
		expect.NoError(t, err)
		d.shell.Go(route)
		d.wantLabels(columns[0])
		delete(unvisited, route.Page)
	}
	for page := range unvisited {
		t.Errorf("%s is not in scripts/screens.txt", page)
	}
}

func TestAControlWithoutALabelIsFound(t *testing.T) {
	uitest.New(t)
	named := xwidget.NewField("Name", "", xwidget.NewTextField(""))
	expect.Len(t, uitest.Unlabelled(xwidget.VBox(0, named, xwidget.NewButton(xwidget.Primary, "Save", nil))), 0)
	expect.Len(t, uitest.Unlabelled(xwidget.VBox(0, xwidget.NewTextField(""), xwidget.NewButton(xwidget.Primary, "", nil))), 2)
}
