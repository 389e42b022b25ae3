package parts

import (
	"fmt"
	"slices"

	"settle.example/settle/app/xwidget"
)

// Notice is shown once a form has been built again.
const Notice = "Some details changed while you were on another page. Your own changes are still here. Check them before you save."

// Inputs follows what is entered in a form, so that the form can be built again from a newer record without losing it.
// Each copy of the form must add its inputs in the same order.
type Inputs struct{ all, earlier []input }

type input struct {
	stored any
	read   func() any
}

// Next returns the Inputs for the form that replaces this one.
func (in *Inputs) Next() Inputs { return Inputs{earlier: in.all} }

// Changed reports whether any input differs from the record.
func (in *Inputs) Changed() bool {
	// They are printed so that a nil list equals an empty one.
	return slices.ContainsFunc(in.all, func(i input) bool { return fmt.Sprint(i.stored) != fmt.Sprint(i.read()) })
}

func follow[T any](in *Inputs, stored T, read func() T, merge func(stored, was, entered T) T) T {
	at := len(in.all)
	in.all = append(in.all, input{stored, func() any { return read() }})
	if at >= len(in.earlier) {
		return stored
	}
	return merge(stored, in.earlier[at].stored.(T), in.earlier[at].read().(T))
}

// Value adds an input, and returns what it should show.
func Value[T comparable](in *Inputs, stored T, read func() T) T {
	return follow(in, stored, read, func(stored, was, entered T) T {
		if entered == was {
			return stored
		}
		return entered
	})
}

// RefillList is [Value] for several choices.
func RefillList(in *Inputs, stored []string, read func() []string) []string {
	return follow(in, stored, read, Merge[string])
}

// Text adds a field that shows its stored text. Even half a date is kept.
func (in *Inputs) Text(field *xwidget.TextField) { field.SetText(Value(in, field.Text(), field.Text)) }

// Ticks adds a group that shows its stored choices.
func (in *Inputs) Ticks(group *xwidget.CheckGroup) {
	group.SetValues(RefillList(in, group.Values(), group.Values)...)
}

// Merge returns the entered list, with what has been added to or removed from the stored one meanwhile.
func Merge[T comparable](stored, was, entered []T) []T {
	if slices.Equal(entered, was) {
		return stored
	}
	all := slices.DeleteFunc(slices.Clone(entered), func(x T) bool { return slices.Contains(was, x) && !slices.Contains(stored, x) })
	for _, x := range stored {
		if !slices.Contains(was, x) && !slices.Contains(all, x) {
			all = append(all, x)
		}
	}
	return all
}
