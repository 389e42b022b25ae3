package duty

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// OfRoom returns the entries that this device must write for the room now: as its keeper, under the host's rules, or
// for its host. Folding them may make more duties due.
func OfRoom(v command.View, r *core.Room) ([]core.Draft, error) {
	if !members.HasDutiesFor(v, r.HostPerson()) {
		return nil, nil
	}
	device := v.Actor().Device
	if rooms.InheritsFromKeeper(v, r.Keeper, r.HostPerson()) {
		return rooms.HandKeeper{Room: r.ID, To: device}.Decide(v)
	}
	if device == r.Keeper && !r.Kept.Begun && !rooms.KeeperMayBegin(v, &r.Kept) {
		return nil, nil
	}
	if device == r.Keeper && r.Kept.Begun {
		if due := bookings.LostDue(v, r); len(due) > 0 {
			return due, nil
		}
	}
	if due := bookings.KeeperDuties(r, device, core.InstantOf(v.Now())); len(due) > 0 {
		if err := holdImportedStay(v, r, due); err != nil {
			return nil, err
		}
		due, err := bookings.SparingTwins(v, r, due)
		return rooms.WithReconfirmation(v, r, due), err
	}
	if due, err := handToHostDue(v, r); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := bookings.FallbackDue(v, r); err != nil || len(due) > 0 {
		return due, err
	}
	if device == r.Keeper {
		if due, err := instantDue(v, r); err != nil || len(due) > 0 {
			return due, err
		}
	}
	if due, err := bookings.TakeOverDue(v, r); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := importedStayDue(v, r); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := importedNightsDue(v, r); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := rooms.OwnRoomDue(v, r); err != nil || len(due) > 0 {
		return due, err
	}
	if due, err := rooms.SafetyChecksDue(v, r); err != nil || len(due) > 0 {
		return due, err
	}
	home, err := rooms.HomeDue(v, r) // it does not fold the room again, so the briefs cannot wait for another round
	if err != nil {
		return nil, err
	}
	if briefs, err := hostBriefsDue(v, r); err != nil || len(home)+len(briefs) > 0 {
		return append(home, briefs...), err
	}
	if due, err := wayInDue(v, r); err != nil || len(due) > 0 {
		return due, err
	}
	return handOnDue(v, r)
}

// owesWayIn reports whether the actor must still send the access details. That is the host's duty or, for a room
// without one, that of the person who consented.
func owesWayIn(r *core.Room, sys *core.System, b *core.Booking, actor core.Actor) bool {
	if !b.Promised() || !b.WayIn.IsZero() {
		return false
	}
	who := r.Facts.Host
	if who.IsZero() {
		who = b.AcceptedBy
	}
	if who.IsZero() || who != actor.Person {
		return false
	}
	source := b.Accepted
	if b.Via != core.ViaRules && !b.Consent.IsZero() {
		source = b.Consent // the keeper's acceptance adds no details to it
	}
	d := sys.Devices[source.Device]
	return d == nil || d.Person != who
}

// instantDue drafts acceptances for the requests that the current rules cover. The others wait for the host.
func instantDue(v command.View, r *core.Room) ([]core.Draft, error) {
	now := core.InstantOf(v.Now())
	if !r.Instant.On || r.NeedsNewer {
		return nil, nil
	}
	by := r.Facts.Host
	if by.IsZero() {
		by = r.Instant.By
	}
	var due []core.Draft
	var taken []core.Range // by the earlier drafts in due
	people := 0            // likewise
	for _, b := range r.Bookings {
		if !r.AcceptsAtOnce(v.System(), b, now) || core.OverlapsAny(taken, r.Instant.Around(b.Facts.Dates)) {
			continue
		}
		placement := bookings.Placing(r, b, b.Facts.Dates)
		if err := placement.Read(v, rooms.LodgerFindings|rooms.SameBed); err != nil {
			return nil, err
		}
		// A stop is ignored, because the host would notice that their rules no longer work.
		if placement.Lodgers += people; placement.Check(rooms.LevelRefuse&^rooms.Stopped) != 0 {
			continue
		}
		private, err := rooms.WayIn(v, r, b.Facts.GuestOrg)
		if err != nil {
			return nil, err
		}
		taken, people = append(taken, r.Instant.Around(b.Facts.Dates)), people+len(b.Facts.People)
		due = append(due, core.Draft{
			Subject: r.ID, Private: private, DeleteAfter: min(b.Facts.Dates.To+core.BookingKept, core.MaxDate),
			Fact: &core.KeeperAccepted{
				Booking: b.ID, By: by, Via: core.ViaRules, Consent: r.Instant.Ref,
				Deadline: command.AnswerBy(now, b.Facts.Dates.From), Dates: b.Facts.Dates,
			},
		})
	}
	return due, nil
}

// wayInDue drafts the address and access details for the guest's side if the acceptance lacked them. It does so again
// after the address or number changes, or the guest moves to another trust.
func wayInDue(v command.View, r *core.Room) ([]core.Draft, error) {
	var due []core.Draft
	for _, b := range r.Bookings {
		moved, resend, err := bookings.AddressDue(v, r, b)
		if err != nil {
			return nil, err
		}
		if !resend && !owesWayIn(r, v.System(), b, v.Actor()) {
			continue
		}
		if withheld, err := bookings.WithholdsAddress(v, r, b); err != nil {
			return nil, err
		} else if withheld {
			continue
		}
		d, err := rooms.WayInDraft(v, r, b, moved)
		if err != nil {
			return nil, err
		}
		if len(d.Private.Seal) == 0 {
			return nil, nil // this device has no details either
		}
		due = append(due, d)
	}
	return due, nil
}
