package people

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/xwidget"
)

// drawer is a person's sheet, as its buttons need it.
type drawer struct {
	close   func()
	hasMore bool // its common actions go together at the top, and the rest under More
	common  []fyne.CanvasObject
	more    []*xwidget.Button
}

// then closes the sheet before an action.
func (d *drawer) then(act func()) func() {
	return func() {
		d.close()
		act()
	}
}

// add adds a common action to a row, or to the top of a sheet that has More.
func (d *drawer) add(row *fyne.Container, kind xwidget.ButtonKind, label string, act func()) {
	button := xwidget.NewButton(kind, label, d.then(act))
	switch {
	case !d.hasMore:
		row.Add(button)
	case kind == xwidget.Primary:
		d.common = slices.Insert(d.common, 0, fyne.CanvasObject(button))
	default:
		d.common = append(d.common, button)
	}
}

// addRare adds a rarely needed action to a row, or to the More menu if the sheet has one.
func (d *drawer) addRare(row *fyne.Container, kind xwidget.ButtonKind, label string, act func()) {
	button := xwidget.NewButton(kind, label, d.then(act))
	if d.hasMore {
		d.more = append(d.more, button)
		return
	}
	row.Add(button)
}
