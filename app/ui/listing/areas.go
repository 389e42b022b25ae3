package listing

import (
	"maps"
	"slices"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace"
)

// AreaOptions returns the rental areas of a cap, local ones first.
func AreaOptions(ref *assets.Reference, policy *marketplace.Cap) (options []xwidget.Option) {
	areas, _ := ref.AreasLocalFirst(slices.Collect(maps.Keys(policy.Areas)))
	for _, name := range areas {
		limit, _, _ := policy.Limit(name)
		options = append(options, xwidget.Option{Value: name, Label: name, Note: "cap " + limit.String() + " without bills"})
	}
	return options
}
