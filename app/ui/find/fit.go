package find

import (
	"strconv"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// newSleepsFilter chooses how many people a room must sleep.
func newSleepsFilter(s *screen) *xwidget.Select {
	options := []xwidget.Option{{Value: "1", Label: "For 1 person"}}
	for n := 2; n <= marketplace.MaxFamily; n++ {
		options = append(options, xwidget.Option{Value: strconv.Itoa(n), Label: "For " + strconv.Itoa(n) + " people"})
	}
	return xwidget.NewSelect("Number of people", options, func(o xwidget.Option) {
		n, _ := strconv.Atoi(o.Value) // every option is a number
		s.changed(s.c.sleeping(n))
	})
}

// misfit says why a room is unlikely to suit, or returns "". Such rooms come last.
func (s *screen) misfit(h *marketplace.RoomHit) string {
	a := s.arrival
	switch before := s.turnedDown(h.Room); {
	case before != "":
		return before
	case h.HostAway:
		return "Host may be unavailable"
	case a == nil:
		return ""
	case a.Needs.Heads(1) > max(h.Sleeps, 1):
		return "Too small for " + strconv.Itoa(a.Needs.Heads(1)) + " people"
	case h.Features.Has(marketplace.WomenOnly) && a.Needs&marketplace.NeedWomenOnly == 0:
		return "Women only"
	}
	return ""
}

var askTags = []struct {
	need marketplace.Needs
	text string
}{
	{marketplace.NeedNoPets, "May have pets"},
	{marketplace.NeedNoSmoking, "Ask about smoking"},
	{marketplace.NeedStepFree, "May have steps"},
	{marketplace.NeedWomenOnly, "May not be women only"},
}

// fitTags returns the warnings about a room for the person that the search is for.
func (s *screen) fitTags(h *marketplace.RoomHit) (tags []xwidget.ItemTag) {
	if why := s.misfit(h); why != "" {
		tags = append(tags, xwidget.ItemTag{Text: why, Tone: look.Danger})
	}
	if s.arrival == nil {
		if h.Features.Has(marketplace.WomenOnly) {
			tags = append(tags, xwidget.ItemTag{Text: "Women only", Tone: look.Info})
		}
		return tags
	}
	for _, t := range askTags {
		if s.arrival.Needs.Unsaid(h.Facts())&t.need != 0 {
			tags = append(tags, xwidget.ItemTag{Text: t.text, Tone: look.Warning})
		}
	}
	return tags
}
