package marketplace

import (
	"slices"
	"strings"
)

// notedStep begins the history's words for a [StayNoted].
const notedStep = "noted that the guest "

// News is the last step that the other side did not expect: a note of other nights, or an early end of what was agreed.
// It is zero where there is none.
func (b *Booking) News() (step Step, noted bool) {
	ended := !b.AcceptedAt.IsZero() && slices.Contains([]BookingState{StateCancelled, StateWithdrawn, StateMoved, StateEndedEarly, StateNoShow}, b.State)
	if !ended && b.Noted == nil {
		return Step{}, false
	}
	for _, s := range slices.Backward(b.Trail) {
		if noted := strings.HasPrefix(s.What, notedStep); noted || ended && s.Ref == b.ending {
			return s, noted
		}
	}
	return Step{}, false
}

// AlsoNoted is the other guest's booking for which a night counts that was noted for b as well; nil where there is none.
func (r *Room) AlsoNoted(b *Booking) (*Booking, Date) {
	if b.Noted == nil {
		return nil, 0
	}
	for _, other := range r.Bookings {
		for _, taken := range b.Noted.Taken {
			if both := other.stay(nil).Clip(taken); both.Nights() > 0 && !slices.Equal(other.Facts.People, b.Facts.People) {
				return other, both.From
			}
		}
	}
	return nil, 0
}
