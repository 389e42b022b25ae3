//go:build trials

package app

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
)

// rowsInView returns the height of the page's rows that is inside the window, without headings, and how many whole
// rows that is.
func (d *theDesktop) rowsInView() (height float32, rows int) {
	uitest.Walk(d.window.Content(), func(o fyne.CanvasObject) {
		switch o.(type) {
		case *xwidget.Grid, *xwidget.RowList, *xwidget.Timeline:
			list := o.(interface{ FocusTarget() fyne.Focusable }).FocusTarget().(fyne.CanvasObject)
			top := d.fyne.Driver().AbsolutePositionForObject(list).Y
			height = min(list.Size().Height, d.window.Canvas().Size().Height-top)
			rows = int(height / list.MinSize().Height)
		}
	})
	return height, rows
}

func TestListsGetMostOfALaptopsScreen(t *testing.T) {
	d := newDesktop(t)
	first := d.emptyFolder()
	d.putDemo()
	first.Open()
	d.until("the demo is open", func() bool { return !d.work.Busy() })
	inviter := peopleData{data{Store: d.store, status: func() replication.Status { return replication.Status{} }}}
	_, err := inviter.Invitation(t.Context(), members.InvitePerson{Name: "Tom Price", Org: "RA2", Roles: core.RoleLead}, nil)
	expect.NoError(t, err)
	laptop := fyne.NewSize(1366, 768)
	d.window.Resize(laptop)

	check := func(page string, least int) {
		t.Helper()
		d.window.Content().Refresh() // a real window lays out again when a part grows
		height, rows := d.rowsInView()
		share := 100 * height / laptop.Height
		t.Logf("%s: %.1f%%, %d rows", page, share, rows)
		if share < 68 || rows < least {
			t.Errorf("%s: rows get %.1f%% of the height and %d fit, want 68%% and %d", page, share, rows, least)
		}
		if need := d.window.Content().MinSize().Width; need > 1366/1.5 {
			t.Errorf("%s needs a width of %.0f, which a laptop at 150%% does not have", page, need)
		}
	}
	open := func(page string) {
		t.Helper()
		route, err := ui.ParseRoute(page)
		expect.NoError(t, err)
		d.shell.Go(route)
		d.until(page+" has loaded", func() bool { return !d.work.Busy() })
	}
	open("find?arrive=2027-02-01&leave=2027-03-01&near=RA201")
	check("find", 6)
	arrivals, err := d.store.Arrivals(t.Context(), guests.ArrivalFilter{WithoutBed: true})
	expect.NoError(t, err)
	full := 0
	for _, a := range arrivals { // their budget and family put the filters on two lines
		open(ui.To(ui.PageFind).Set("arrival", a.Arrival.String()).String())
		d.window.Content().Refresh()
		if height, rows := d.rowsInView(); rows >= 5 {
			full++
		} else if height > 0 {
			t.Errorf("%d rooms fit for %s, in a height of %.0f", rows, a.Name, height)
		}
	}
	expect.Equal(t, full > 0, true, "rooms are found for somebody")
	for _, page := range []string{
		"arrivals", "arrivals?show=all", "cohort", "steps", "packs", "call-sheet", "bookings?view=list", "bookings?view=timeline",
		"my-rooms", "match?kind=pickup", "match?kind=buddy", "match?view=colleagues", "match?view=waiting", "welcome?view=offers", "directory", "who-pays",
		"people", "people?view=approvals", "people?view=incidents", "people?view=invitations", "people?view=organisations",
		"people?view=workplaces", "people?view=log",
	} {
		open(page)
		check(page, 12)
	}

	list, path := "Name,Landing date,Airport,Profession\n", filepath.Join(t.TempDir(), "list.csv")
	for i := range 20 {
		list += fmt.Sprintf("Ada Number%c,%d March 2027,LHR,Nurse\n", 'a'+i, i+1)
	}
	expect.NoError(t, os.WriteFile(path, []byte(list), 0o600))
	open(ui.To(ui.PageImport).Set("what", "arrivals").Set("file", path).String())
	d.press("Preview all 20 people")
	check("import", 12)
}
