package ui

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
)

// WithPeople returns the route limited to some arrivals. None removes the limit.
func (r Route) WithPeople(arrivals []core.ID) Route {
	ids := make([]string, len(arrivals))
	for i, id := range arrivals {
		ids[i] = id.String()
	}
	return r.Set("people", strings.Join(ids, " "))
}

// People returns what WithPeople set. It ignores malformed values.
func (r Route) People() (arrivals []core.ID) {
	for text := range strings.FieldsSeq(r.Get("people")) {
		if id, err := core.ParseID(text); err == nil {
			arrivals = append(arrivals, id)
		}
	}
	return arrivals
}

// SetID sets a parameter to an ID. Zero removes it.
func (r Route) SetID(key string, id core.ID) Route {
	if id.IsZero() {
		return r.Set(key, "")
	}
	return r.Set(key, id.String())
}

// mostSelected limits the people in a route.
const mostSelected = 500

// GapsOf returns the route of the grid of needs with some arrivals selected. landings are the days on which they land.
func GapsOf(arrivals []core.ID, landings []core.Date) Route {
	r := To(PageArrivals).Set("show", "gaps")
	if len(arrivals) <= mostSelected {
		r = r.WithPeople(arrivals)
	}
	monthOf := func(day core.Date) core.Date { return day + 1 - core.Date(day.Time().Day()) }
	if len(landings) > 0 && monthOf(slices.Min(landings)) == monthOf(slices.Max(landings)) {
		return r.Set("month", monthOf(landings[0]).String())
	}
	return r
}
