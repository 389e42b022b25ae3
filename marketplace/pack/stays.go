package pack

import (
	"slices"

	"settle.example/settle/marketplace"
)

// WithCautions returns the confirmed bookings that have something for a lead to check.
func (p *Pack) WithCautions() (all []marketplace.ID) {
	for i := range p.stays {
		if len(p.stays[i].Cautions) > 0 {
			all = append(all, p.stays[i].Booking)
		}
	}
	return all
}

// LacksSafetyDates reports whether a confirmed room has no safety check dates.
func (p *Pack) LacksSafetyDates() bool {
	return slices.ContainsFunc(p.stays, func(s stay) bool { return s.room.Facts.Lacks().SafetyDates })
}
