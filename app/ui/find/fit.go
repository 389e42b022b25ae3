package find

import (
	"math/bits"
	"slices"
	"strconv"

	"settle.example/settle/app/internal/fittags"
	"settle.example/settle/app/internal/warnings"
	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/fit"
	"settle.example/settle/marketplace"
)

// newSleepsFilter chooses how many people a room must sleep.
func newSleepsFilter(s *screen) *xwidget.Select {
	options := []xwidget.Option{{Value: "1", Label: "For 1 person"}}
	for n := 2; n <= marketplace.MaxFamily; n++ {
		options = append(options, xwidget.Option{Value: strconv.Itoa(n), Label: "For " + strconv.Itoa(n) + " people"})
	}
	return xwidget.Named("Number of people", xwidget.NewSelect("Number of people", options, func(o xwidget.Option) {
		n, _ := strconv.Atoi(o.Value) // every option is a number
		s.changed(s.c.sleeping(n))
	}))
}

// fitTags returns the warnings about a room for the person that the search is for.
func (s *screen) fitTags(h *marketplace.RoomHit) []xwidget.ItemTag {
	tags := fittags.Of(h.Findings &^ (fit.Noted | fit.UncheckedJourney)) // both are said once, above the list
	if h.Warning != "" {
		tags = slices.Insert(tags, 0, xwidget.ItemTag{Text: warnings.Tag, Tone: look.Warning})
	}
	if s.arrival == nil && h.Features.Has(marketplace.WomenOnly) {
		tags = append(tags, xwidget.ItemTag{Text: "Women only", Tone: look.Info})
	} else if s.arrival == nil && h.Features.ExcludesMen() {
		tags = append(tags, xwidget.ItemTag{Text: "Women guests only", Tone: look.Info})
	}
	return tags
}

// compareFit puts the rooms that are most likely to suit the guest first.
func (s *screen) compareFit(a, b marketplace.RoomHit) int {
	doubt := func(h *marketplace.RoomHit) int {
		n := (h.Findings &^ fit.Clearance).Doubt()
		if s.arrival != nil {
			n += bits.OnesCount16(uint16(s.arrival.Needs.Unsaid(h.Facts())))
		}
		return n
	}
	return doubt(&a) - doubt(&b)
}
