package standing

import (
	"fmt"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// OfferPlaces says how many people an offer takes. One-off help uses a place only at its time, so none count as taken.
func OfferPlaces(o volunteers.OfferRow) string {
	places := xwidget.CountOf(o.Facts.Capacity, "person", "people") + " at a time"
	switch {
	case o.Facts.Kind == core.OfferPickup:
		return xwidget.CountOf(o.Facts.Capacity, "passenger seat", "passenger seats")
	case o.Facts.Kind.OneOff() || o.Taken == 0:
		return places
	}
	return fmt.Sprintf("%s (currently helping %d)", places, o.Taken)
}
