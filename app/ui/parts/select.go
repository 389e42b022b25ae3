package parts

import (
	"cmp"
	"slices"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
)

// SelectOf keeps a value that is not among the options, under the label given.
func SelectOf(question string, options []xwidget.Option, value, label string, changed func(xwidget.Option)) *xwidget.Select {
	if !slices.ContainsFunc(options, func(o xwidget.Option) bool { return o.Value == value }) {
		options = append(options, xwidget.Option{Value: value, Label: cmp.Or(label, value)})
	}
	input := xwidget.NewSelect(options[0].Label, options, changed)
	input.SetValue(value)
	return xwidget.Named(question, input)
}

// TrustOptions returns the system's current organisations, by name.
func TrustOptions(ref *assets.Reference) (all []xwidget.Option) {
	for _, o := range ref.LocalOrganisations() {
		if o.Until.IsZero() {
			all = append(all, xwidget.Option{Value: o.Code, Label: ref.OrganisationName(o.Code)})
		}
	}
	slices.SortFunc(all, func(a, b xwidget.Option) int { return cmp.Compare(a.Label, b.Label) })
	return all
}
