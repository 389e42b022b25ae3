package computer

import (
	"context"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
)

// SilentDays is how long all of a trust's leads can go unheard before its figures get a warning. It allows for a holiday.
const SilentDays = 16

// SilenceSource is the store. It gives the day of the last news from each silent trust.
type SilenceSource interface {
	SilentTrusts(context.Context) (map[string]core.Date, error)
}

// SilenceWarning takes silent trusts by name. It is empty if there are none.
func SilenceWarning(silent map[string]core.Date) string {
	if len(silent) == 0 {
		return ""
	}
	latest := slices.Max(slices.Collect(maps.Values(silent)))
	return "Figures may be out of date for " + strings.Join(slices.Sorted(maps.Keys(silent)), ", ") +
		". Nothing has been received from the leads there since " + latest.Long() + "."
}
