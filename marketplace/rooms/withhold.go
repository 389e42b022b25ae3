package rooms

import (
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// A lead who may say yes for a host may also record that she wants no guests, by blocking nights or pausing her listing.

// IsForHost reports whether the actor is such a lead, for a room whose host manages her own listing.
func IsForHost(v command.View, r *core.Room) bool {
	sys, me, today := v.System(), v.Actor(), core.DateOf(v.Now())
	return !r.MayChange(sys, me, today) && r.MayAnswer(sys, me, today)
}

// RoomToWithhold returns the room, where the actor may block its nights or pause it.
func RoomToWithhold(v command.View, id core.ID) (*core.Room, error) {
	r, err := v.Room(id)
	if err != nil {
		return nil, err
	}
	if !IsForHost(v, r) {
		return RoomToChange(v, id)
	}
	if answersInPerson, err := members.BarredFromAnswering(v, r.Facts.Host); err != nil || !answersInPerson {
		return r, err
	}
	return nil, core.Errorf(core.NotAllowed, "This host has chosen to answer requests themselves, so only they can block dates or pause "+
		"the listing. Until they do, add a note on their page, which your trust’s leads will see before they request the room. "+
		"A coordinator can also suspend the listing.")
}

// WithholdDrafts is [CalendarDrafts] for a person's decision, which a lead may be recording for the host.
func WithholdDrafts(v command.View, r *core.Room, nights []core.Range, isUndone bool) []core.Draft {
	if len(nights) == 0 || !IsForHost(v, r) {
		return CalendarDrafts(v, r, nights, isUndone)
	}
	return []core.Draft{{Fact: &core.RoomWithheld{Room: r.ID, Nights: core.SplitRanges(nights), Undone: isUndone}}}
}

// PauseForHost drafts a lead's pause, or the end of one.
func PauseForHost(v command.View, r *core.Room, isUndone bool) ([]core.Draft, error) {
	if _, err := RoomToWithhold(v, r.ID); err != nil {
		return nil, err
	}
	if !isUndone && r.State != core.RoomLive {
		return nil, core.Errorf(core.Refused, "You do not need to do anything. Nobody can request this room, because its status is “%s”.", r.State.Label())
	}
	return []core.Draft{{Fact: &core.RoomWithheld{Room: r.ID, Undone: isUndone}}}, nil
}

// IsWithdrawn reports whether the host's side cancelled a booking, which blocks its nights whatever the reason.
func IsWithdrawn(b *core.Booking) bool {
	isReinstated := !b.Corrected.ReinstatedAs.IsZero()
	return b.State == core.StateCancelled && b.By == core.SideHost && !isReinstated
}

// Withholdings returns what leads have taken away for the host, including the bookings that they cancelled for her.
func Withholdings(r *core.Room) []core.Withholding {
	all := slices.Clone(r.Withheld)
	for _, b := range r.Bookings {
		if !IsWithdrawn(b) {
			continue
		}
		if end := b.Ending(); end.By != r.Facts.Host {
			all = append(all, core.Withholding{Ref: end.Ref, By: end.By, At: end.At, Nights: []core.Range{b.Dates}})
		}
	}
	return all
}

// WithheldNights returns the nights that a lead has blocked for the host, and that are still blocked.
func WithheldNights(r *core.Room) []core.Range {
	var byLeads []core.Range
	for _, w := range Withholdings(r) {
		byLeads = append(byLeads, w.Nights...)
	}
	return StillBlocked(r, byLeads)
}

// NightsWords lists some runs of nights.
func NightsWords(all []core.Range) string {
	var each []string
	for _, nights := range all {
		each = append(each, nights.String())
	}
	return plural.And(each)
}

// openForHost only opens nights that a lead has blocked.
func openForHost(v command.View, r *core.Room, blocked []core.Range) ([]core.Draft, error) {
	if hers := core.SubtractRanges(blocked, WithheldNights(r)); len(hers) > 0 {
		return nil, core.Errorf(core.NotAllowed, "The host blocked the nights from %s, so only they can make them available.", hers[0]).On("dates")
	}
	return WithholdDrafts(v, r, blocked, true), nil
}
