package standing

import (
	"strings"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/guests"
)

// MatchByField edits what someone would like to have in common with a volunteer. See [core.FieldMatchBy].
func MatchByField(label string, wishes *string) *xwidget.Field {
	input := xwidget.NewCheckGroup([]xwidget.Option{
		{Value: guests.MatchByLanguage, Label: "Speaks the same language"},
		{Value: guests.MatchByOrigin, Label: "Also moved to the UK from overseas"},
	}, false, func(ticked []string) { *wishes = strings.Join(ticked, ",") })
	input.SetValues(strings.Split(*wishes, ",")...)
	return xwidget.NewField(label, "", input)
}
