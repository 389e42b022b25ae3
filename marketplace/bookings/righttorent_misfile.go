package bookings

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// MisfileRightToRent marks an adult's latest right to rent check as a mistake. Any earlier check counts again.
type MisfileRightToRent struct {
	Booking core.ID
	Adult   int // from 1; zero if only one adult has a check
}

// Decide implements [command.Command].
func (c MisfileRightToRent) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := OnSide(v, c.Booking, core.SideNone)
	if err != nil {
		return nil, err
	}
	if len(b.Checks) == 0 && len(b.RightToRent) > 0 && c.Adult <= 1 && c.Adult >= 0 {
		return []core.Draft{{Fact: &core.RightToRentMisfiled{Room: r.ID, Booking: b.ID, Seen: b.RightToRent[len(b.RightToRent)-1].On}}}, nil
	}
	if len(b.Checks) == 0 {
		return nil, core.Errorf(core.Refused, "This booking has no right to rent check, so there is nothing to mark as a mistake.")
	}
	if c.Adult == 0 {
		c.Adult = b.Checks[0].Adult
		if slices.ContainsFunc(b.Checks, func(other core.RentCheck) bool { return other.Adult != c.Adult }) {
			return nil, core.Errorf(core.Invalid, "More than one adult has a check. Select the adult whose check was a mistake.").On("adult")
		}
	}
	check := b.CheckOf(c.Adult)
	if check.On.IsZero() {
		return nil, core.Errorf(core.Invalid, "This adult has no right to rent check. Select the adult whose check was a mistake.").On("adult")
	}
	return []core.Draft{{Fact: &core.RightToRentMisfiled{Room: r.ID, Booking: b.ID, Check: check.Ref}}}, nil
}
