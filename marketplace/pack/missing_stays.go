package pack

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

// WithCautions returns the confirmed bookings that have something for a lead to check.
func (p *Pack) WithCautions() (all []core.ID) {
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

func (s *stay) lacksHousehold() bool {
	return s.inHome() && s.room.Facts.Household.Adults == 0 && s.room.Household.Residents == ""
}

// StayLacking returns the first booking that the code of something missing is about, or zero. It also returns the room,
// if the user can edit its listing.
func (p *Pack) StayLacking(code string) (booking, ownRoom core.ID) {
	for _, s := range p.stays {
		lacks := map[string]bool{
			"address": p.address(&s) == "", "household": s.lacksHousehold(), "housing_rights": s.rightsUnknown(),
			"payer": !s.pay.Recorded(), "payment_time": s.pay.WhenIsOpen(), "safety_dates": s.room.Facts.Lacks().SafetyDates,
		}
		if !lacks[code] {
			continue
		}
		if s.room.Mine {
			ownRoom = s.Room
		}
		return s.Booking, ownRoom
	}
	return booking, ownRoom
}
