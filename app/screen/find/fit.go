package find

import (
	"strconv"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// newSleepsFilter chooses how many people a room must sleep.
func newSleepsFilter(s *screen) *xwidget.Select {
	options := []xwidget.Option{{Value: "1", Label: "For 1 person"}}
	for n := 2; n <= core.MaxFamily; n++ {
		options = append(options, xwidget.Option{Value: strconv.Itoa(n), Label: "For " + strconv.Itoa(n) + " people"})
	}
	return xwidget.Named("Number of people", xwidget.NewSelect("Number of people", options, func(o xwidget.Option) {
		n, _ := strconv.Atoi(o.Value) // every option is a number
		s.changed(s.c.sleeping(n))
	}))
}

// fitTags returns the warnings about a room for the person that the search is for.
func (s *screen) fitTags(h *bookings.RoomHit) []xwidget.ItemTag {
	tags := standing.HitTags(h)
	if s.arrival == nil && h.Features.Has(core.WomenOnly) {
		tags = append(tags, xwidget.ItemTag{Text: "Women-only household", Tone: look.Info})
	} else if s.arrival == nil && h.Features.ExcludesMen() {
		tags = append(tags, xwidget.ItemTag{Text: "Women guests only", Tone: look.Info})
	}
	if h.Pending {
		tags = append(tags, xwidget.ItemTag{Text: "Incomplete", Tone: look.Warning})
	}
	return tags
}

// needs returns those of the person that the search is for.
func (s *screen) needs() core.Needs {
	if s.arrival == nil {
		return 0
	}
	return s.arrival.Needs
}
