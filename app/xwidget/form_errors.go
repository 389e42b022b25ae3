package xwidget

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
)

var (
	_ fyne.Widget     = (*ErrorSummary)(nil)
	_ fyne.Accessible = (*ErrorSummary)(nil)
)

// ErrorSummary lists a form's errors at its top, each as a link to its field. Without errors it takes no space.
type ErrorSummary struct {
	composite
	list *fyne.Container
	all  []*Field
	// problems are sentences that belong to no field.
	problems []string
	updates  int
}

// NewErrorSummary watches the fields of a form, in their order.
func NewErrorSummary(fields ...*Field) *ErrorSummary {
	s := &ErrorSummary{all: fields, list: VBox(look.Space4)}
	background := NewSurface(look.ColorCard)
	background.Stroke, background.StrokeWidth, background.Radius = look.Danger.Line(), look.ButtonEdge, look.ControlRadius
	s.compose(s, Stack(background, Pad(look.Space24, VBox(12, NewText(Heading, "There is a problem"), s.list))))
	s.Hidden = true
	return s
}

// Update shows the fields' errors and any others given, and reports whether there are none. It focuses the first
// invalid field, or else scrolls to the summary.
func (s *ErrorSummary) Update(others ...string) bool {
	s.problems = others
	s.updates++
	s.list.Objects = nil
	var first *Field
	for _, f := range s.all {
		if f.Error == "" {
			continue
		}
		if first == nil {
			first = f
		}
		l := NewLink(f.Error, f.Focus)
		l.Color = look.ColorError
		s.list.Add(l)
	}
	for _, p := range others {
		t := NewText(Strong, p)
		t.Color = look.ColorError
		s.list.Add(t)
	}
	s.Hidden = len(s.list.Objects) == 0
	s.Refresh()
	relayoutAround(s)
	switch {
	case first != nil:
		first.Focus()
	case !s.Hidden:
		reveal(s)
	}
	return s.Hidden
}

// AccessibilityLabel reads out the errors.
func (s *ErrorSummary) AccessibilityLabel() string {
	said := "There is a problem."
	for _, f := range s.all {
		if f.Error != "" {
			said += " " + f.Error
		}
	}
	for _, p := range s.problems {
		said += " " + p
	}
	return said
}

// AccessibilityRole says that this is a container.
func (s *ErrorSummary) AccessibilityRole() fyne.AccessibleRole {
	return fyne.AccessibleRoleContainer
}
