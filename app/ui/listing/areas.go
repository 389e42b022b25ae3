package listing

import (
	"maps"
	"slices"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
)

// AreaOptions returns the rental areas of a cap, local ones first.
func AreaOptions(ref *assets.Reference, policy *core.Cap) (options []xwidget.Option) {
	areas, _ := ref.AreasLocalFirst(slices.Collect(maps.Keys(policy.Areas)))
	for _, name := range areas {
		limit, _, _ := policy.Limit(name)
		options = append(options, xwidget.Option{Value: name, Label: name, Note: "cap of " + limit.String() + " excluding bills"})
	}
	return options
}

// PriceNoteIn is [PriceNote], unless the room is in an unexpected rental area: a dearer area would make it look a bargain.
func PriceNoteIn(ref *assets.Reference, outcode, area string, week, average core.Pence) (string, look.Tone) {
	if expected, ok := ref.MappedArea(outcode); ok && area != "" && expected.Area != area {
		return "Rent cap for " + area + " applies", look.Warning
	}
	return PriceNote(week, average)
}
