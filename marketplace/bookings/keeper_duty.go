package bookings

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// KeeperDuties returns the entries that are due if the device keeps the room's calendar. In order, they start its
// epoch, release the nights of ended bookings, answer claims, answer block requests, undone departures, consents
// and agreed changes. While the room has unreadable entries, it takes no nights.
func KeeperDuties(r *core.Room, device core.DeviceID, now core.Instant) []core.Draft {
	if device != r.Keeper {
		return nil
	}
	if !r.Kept.Begun {
		return []core.Draft{{Subject: r.ID, Fact: &core.KeeperBegan{Opened: r.Kept.Opened}}}
	}
	var due []core.Draft
	for _, b := range r.Bookings {
		if d, ok := b.ReleaseDue(); ok {
			due = append(due, blockDue(r, b, now.Date())...)
			due = append(due, core.Draft{Subject: r.ID, Fact: d})
		}
	}
	if len(due) > 0 || r.NeedsNewer {
		return due // fold the releases before checking what is free
	}
	for _, b := range r.Bookings {
		if answer, ok := r.ClaimDue(b); ok { // claims go before newer requests, one at a time
			return []core.Draft{{Subject: r.ID, Fact: answer}}
		}
	}
	for _, a := range r.Asks {
		var answer core.Fact = &core.KeeperBlocked{Ranges: core.SplitRanges(a.Ranges), Asked: a.Ref}
		if a.Open {
			answer = &core.KeeperOpened{Ranges: core.SplitRanges(a.Ranges), Asked: a.Ref}
		}
		due = append(due, core.Draft{Subject: r.ID, Fact: answer})
	}
	if len(due) > 0 {
		return due
	}
	for _, b := range r.Bookings {
		if answer, ok := undoDue(r, b, now); ok { // a guest who never left goes before a new one
			return []core.Draft{answer}
		}
	}
	for _, b := range r.Bookings {
		// One at a time, because each may take nights that the next one wants.
		if answer := answerDue(r, b, now); answer != nil {
			return []core.Draft{{Subject: r.ID, Fact: answer}}
		}
	}
	return nil
}

// blockDue blocks the nights that a host's side cancelled. It goes with their release, so no computer sees them as
// free, whichever one cancelled.
func blockDue(r *core.Room, b *core.Booking, today core.Date) []core.Draft {
	nights := core.Range{From: max(b.Held.From, today), To: b.Held.To}
	if !rooms.IsWithdrawn(b) || ReturnsNights(r, b) || nights.Nights() <= 0 {
		return nil
	}
	return []core.Draft{{Subject: r.ID, Fact: &core.KeeperBlocked{Ranges: []core.Range{nights}}}}
}

// answerDue answers a consent or an agreed change that waits for the keeper. It declines a consent whose nights are
// taken. It logs a change even then: the fold marks it as not free, so that both sides see the failure.
func answerDue(r *core.Room, b *core.Booking, now core.Instant) core.Fact {
	if b.AcceptanceWaits {
		return nil // already accepted; that takes effect when its dependencies arrive
	}
	if b.State == core.StateRequested && !b.Consent.IsZero() && b.AcceptedAt.IsZero() {
		if !r.FreeBut(b.Facts.Dates, b.ID) { // its own guest may be there already
			return &core.BookingDeclined{Booking: b.ID, Reason: core.ReasonDatesNoLongerFree}
		}
		by := b.ConsentBy
		if b.Via == core.ViaPhone && !r.Facts.Host.IsZero() {
			by = r.Facts.Host
		}
		return &core.KeeperAccepted{
			Booking: b.ID, By: by, Via: b.Via, Consent: b.Consent,
			Deadline: confirmBy(r, b, now), Dates: b.Facts.Dates,
		}
	}
	if !b.Promised() || b.Held.Nights() <= 0 {
		return nil
	}
	for _, c := range b.Changes {
		if c.State == core.ChangeAgreed {
			return &core.KeeperChanged{Change: c.ID, Booking: b.ID, Dates: c.Facts.Dates}
		}
	}
	return nil
}

// LostDue releases lost requests whose nights are wanted: by a request to open them, or by a consent or claim for
// another guest.
func LostDue(v command.View, r *core.Room) []core.Draft {
	if len(r.Unasked) == 0 || r.NeedsNewer {
		return nil
	}
	v = &rooms.LostCache{View: v, Of: r}
	var nights []core.Range
	for _, a := range r.Asks {
		if a.Open {
			nights = append(nights, a.Ranges...)
		}
	}
	for _, b := range r.Bookings {
		if b.State == core.StateRequested && (!b.Claim.IsZero() || !b.Consent.IsZero() && b.AcceptedAt.IsZero()) && !b.AcceptanceWaits {
			if _, err := checkFreed(v, r, b); err != nil {
				continue
			}
			nights = append(nights, b.Facts.Dates)
		}
	}
	lost, _ := rooms.LostRequestsIn(v, r, nights)
	return rooms.ReleaseLost(r, lost, nights)
}
