package parts

import (
	"fmt"
	"slices"

	"settle.example/settle/app/xwidget"
)

// RefillNotice is shown once a form has been built again.
const RefillNotice = "Some details changed while you were on another page. Your own changes are still here. Check them before you save."

// FormInputs follows what is entered in a form, so that the form can be built again from a newer record without losing it.
// Each copy of the form must add its inputs in the same order.
type FormInputs struct{ all, earlier []formInput }

type formInput struct {
	stored any
	read   func() any
}

// Next returns the Inputs for the form that replaces this one.
func (in *FormInputs) Next() FormInputs { return FormInputs{earlier: in.all} }

// Changed reports whether any input differs from the record.
func (in *FormInputs) Changed() bool {
	// They are printed so that a nil list equals an empty one.
	return slices.ContainsFunc(in.all, func(i formInput) bool { return fmt.Sprint(i.stored) != fmt.Sprint(i.read()) })
}

func followInput[T any](in *FormInputs, stored T, read func() T, merge func(stored, was, entered T) T) T {
	at := len(in.all)
	in.all = append(in.all, formInput{stored, func() any { return read() }})
	if at >= len(in.earlier) {
		return stored
	}
	return merge(stored, in.earlier[at].stored.(T), in.earlier[at].read().(T))
}

// RefillValue adds an input, and returns what it should show.
func RefillValue[T comparable](in *FormInputs, stored T, read func() T) T {
	return followInput(in, stored, read, func(stored, was, entered T) T {
		if entered == was {
			return stored
		}
		return entered
	})
}

// RefillList is [RefillValue] for several choices.
func RefillList(in *FormInputs, stored []string, read func() []string) []string {
	return followInput(in, stored, read, MergeLists[string])
}

// Text adds a field that shows its stored text. Even half a date is kept.
func (in *FormInputs) Text(field *xwidget.TextField) {
	field.SetText(RefillValue(in, field.Text(), field.Text))
}

// Ticks adds a group that shows its stored choices.
func (in *FormInputs) Ticks(group *xwidget.CheckGroup) {
	group.SetValues(RefillList(in, group.Values(), group.Values)...)
}

// MergeLists returns the entered list, with what has been added to or removed from the stored one meanwhile.
func MergeLists[T comparable](stored, was, entered []T) []T {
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
