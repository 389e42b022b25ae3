package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/layout"

	"settle.example/settle/app/look"
)

var (
	_ fyne.Widget     = (*Details)(nil)
	_ fyne.Accessible = (*Details)(nil)
)

// Details is a link that shows and hides content which only some people need, such as what the law says.
type Details struct {
	composite
	link    *Link
	arrow   *Glyph
	content *fyne.Container
	// OnToggled is called just before the content is shown or hidden.
	OnToggled func(open bool)
}

// NewDetails returns content that is hidden behind a summary.
func NewDetails(summary string, content fyne.CanvasObject) *Details {
	d := &Details{arrow: NewGlyph(look.IconChevronRight, look.ColorLink, 20), content: Inset(0, 0, 0, look.Space24, content)}
	d.link = NewLink(summary, func() {
		focusClicked(d.link) // so that Tab continues into the content
		d.SetOpen(!d.IsOpen())
	})
	d.content.Hide()
	d.compose(d, VBox(look.Space8, TopRow(look.Space4, Inset(2, 0, 0, 0, d.arrow), Grow(d.link)), d.content))
	return d
}

// AlignRight puts the summary at the right, for a setting in the corner of a page.
func (d *Details) AlignRight() {
	summary := d.root.(*fyne.Container).Objects[0].(*fyne.Container)
	summary.Objects = objects{layout.NewSpacer(), summary.Objects[0], d.link}
}

// IsOpen reports whether the content is shown.
func (d *Details) IsOpen() bool { return d.content.Visible() }

// SetOpen shows or hides the content.
func (d *Details) SetOpen(open bool) {
	if d.OnToggled != nil {
		d.OnToggled(open)
	}
	if open {
		d.arrow.Icon = look.IconChevronDown
		d.content.Show()
	} else {
		d.arrow.Icon = look.IconChevronRight
		d.content.Hide()
	}
	d.Refresh()
	relayoutAround(d)
}

// AccessibilityLabel returns the summary and whether the content is shown.
func (d *Details) AccessibilityLabel() string {
	if d.IsOpen() {
		return d.link.Text + ", expanded"
	}
	return d.link.Text + ", collapsed"
}

// AccessibilityRole says that this is a container.
func (d *Details) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleContainer }

// unfoldErrors opens every fold in o that hides a field's error, and reports whether o has such a field.
func unfoldErrors(o fyne.CanvasObject) (found bool) {
	eachShown(o, func(o fyne.CanvasObject) {
		switch o := o.(type) {
		case interface{ asField() *Field }:
			found = found || o.asField().Error != ""
		case *Details:
			if !o.IsOpen() && unfoldErrors(o.content.Objects[0]) {
				o.SetOpen(true)
			}
		}
	})
	return found
}
