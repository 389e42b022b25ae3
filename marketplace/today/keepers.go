package today

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

const (
	taskMatchWaits core.TaskKind = "match_awaits_keeper"
	taskNotChanged core.TaskKind = "change_not_made"
	taskNotFreed   core.TaskKind = "nights_not_released"
)

// findPendingDates finds an acceptance or agreed change that the room's calendar does not hold.
func (r *reader) findPendingDates(b booking) {
	involved, registrar := b.forHost || b.forGuest || r.responsibleFor(b.HostOrg), r.me.Roles.Has(core.RoleRegistrar)
	if b.PendingAt.IsZero() || !involved && !registrar {
		return
	}
	room, whole := r.Booking(b.ID)
	if room == nil {
		return
	}
	pending, cover := whole.PendingDates(), rooms.CoverWay(r.View(), room)
	switch {
	case max(b.Dates.To, pending.Dates.To) <= r.today:
	case pending.Refused:
		r.findRefusedChange(b, pending)
	case involved && r.timeToCover(b.ID, cover, b.PendingAt):
		r.addForBooking(b, command.TaskAwaitKeeper, b.neededBy(), func(row bookings.BookingRow) text {
			agreed := fmt.Sprintf("The host of %s has agreed to a stay from %s, but the calendar has not been updated.", row.RoomTitle, pending.Dates)
			return coverText(b.waitingPart()+" for "+row.Guest, agreed, cover)
		})
	case b.forHost || registrar:
		r.findSilentKeeper(b, room)
	}
}

// findUnreleased finds nights that no search offers, because a colleague's computer has not released them for a day.
func (r *reader) findUnreleased(b booking) {
	if !b.Held || b.State.Open() || b.Dates.To <= r.today || b.Suspended || b.HostLeft {
		return
	}
	room, whole := r.Booking(b.ID)
	if room == nil || whole.Unreleased().To <= r.today || r.now < whole.EndedAt+day {
		return
	}
	cover, nights := rooms.CoverWay(r.View(), room), whole.Unreleased()
	if cover.Do == nil || slices.Contains(r.rows.Stopped, b.ID) {
		return
	}
	r.addForBooking(b, taskNotFreed, startOf(max(nights.From, r.today+1)), func(row bookings.BookingRow) text {
		return coverText("The calendar for "+row.RoomTitle, "The room is no longer booked from "+nights.String()+", but nobody can request it yet.", cover)
	})
}

// timeToCover tells a lead who can cover at once. One who can only ask waits a day, so that the others have time to act.
func (r *reader) timeToCover(agreement core.ID, cover command.Way, since core.Instant) bool {
	return !slices.Contains(r.rows.Stopped, agreement) && (cover.Do != nil || cover.Open && r.now >= since+day)
}

func coverText(what, agreed string, cover command.Way) text {
	t := text{title: what + " is waiting for another computer", detail: sentences(agreed, cover.Say)}
	if cover.Do != nil {
		t.ways = []command.Way{cover}
	}
	return t
}

func (b booking) waitingPart() string {
	if b.State == core.StateRequested {
		return "The booking"
	}
	return "The change to the booking"
}

// neededBy is the first night or, once the guest has moved in, the present leaving date.
func (b booking) neededBy() core.Instant {
	if b.State == core.StateArrived {
		return startOf(b.Dates.To)
	}
	return startOf(b.Dates.From)
}

// findSilentKeeper finds a keeper that has not answered for a day, or has been removed.
func (r *reader) findSilentKeeper(b booking, room *core.Room) {
	keeper := r.Keeper(room)
	ownOther := keeper.Hosts && !keeper.Here && b.Host == r.me.Person // they can fix that themselves, so they hear at once
	if !keeper.Revoked && !ownOther && r.now < b.PendingAt+day {
		return
	}
	if !b.forHost && !visibility.Stays.OpenTo(r.me.Roles) { // a registrar can help without knowing whose booking it is
		r.addWorded(task{kind: command.TaskAwaitKeeper, due: b.PendingAt + day}, text{
			title:  "A booking cannot go ahead until the computer that manages its room’s calendar connects",
			detail: fmt.Sprintf("The computer belongs to %s. If it cannot connect, take over the calendar.", cmp.Or(keeper.Person, "a former member")),
			ways:   rooms.KeeperWays(r.View(), room),
		})
		return
	}
	due := b.neededBy()
	if ownOther { // the request may expire long before the stay
		due = min(due, startOf(r.today+1)-1)
	}
	r.addForBooking(b, command.TaskAwaitKeeper, due, func(row bookings.BookingRow) text {
		owner := cmp.Or(keeper.Person, "its owner")
		t := text{
			title:  fmt.Sprintf("%s for %s cannot go ahead until the computer that manages %s connects", b.waitingPart(), row.Guest, row.RoomTitle),
			detail: r.advice("Ask "+owner+" to open Settle on that computer.", "Send "+owner+" a transfer file, and import one back."),
			ways:   rooms.KeeperWays(r.View(), room),
		}
		if keeper.Revoked {
			t.detail = "That computer has been removed."
		} else if keeper.Hosts && b.Host == r.me.Person {
			t.detail = r.advice("Open Settle on", "Swap transfer files with") +
				" your other computer, or manage the room’s calendar on this one."
		}
		if len(t.ways) == 0 {
			t.detail += " Your Settle registrar (who manages access) can also see this task. " +
				"They can transfer the room’s calendar to another computer."
		}
		return t
	})
}

// findRefusedChange finds an agreed change whose nights were taken. An offline computer may have shown it as made.
func (r *reader) findRefusedChange(b booking, change core.PendingDates) {
	if !b.forHost && !b.forGuest || !r.isNews(change.Since) {
		return
	}
	r.addForBooking(b, taskNotChanged, b.neededBy(), func(row bookings.BookingRow) text {
		t := text{
			title: fmt.Sprintf("The booking for %s could not be changed to %s", row.Guest, change.Dates),
			detail: fmt.Sprintf("The change was agreed, but some of those nights are no longer available. %s is still booked from %s.",
				row.RoomTitle, row.Dates),
		}
		if b.forGuest {
			t.detail += " Tell the guest and the host, and check that the guest has a bed for the other nights."
		}
		return t
	})
}

func (r *reader) findWaitingMatches() {
	for _, m := range r.rows.WaitingMatches {
		offer, err := r.View().OfferOfPairing(m.ID)
		if err != nil { // the match's own page reports it
			continue
		}
		cover := volunteers.CoverWay(r.View(), offer)
		if !r.timeToCover(m.ID, cover, m.Since) {
			continue
		}
		r.add(task{kind: taskMatchWaits, about: m.ID, arrival: m.Arrival, due: m.Deadline}, func() text {
			guest, volunteer := r.GuestName(m.ID, m.Arrival), cmp.Or(r.PersonName(offer.Facts.Volunteer), "The volunteer")
			agreed := fmt.Sprintf("%s has agreed to %s, but this is not confirmed yet.", volunteer, helpPhrase(offer.Facts.Kind, guest))
			return coverText("The match for "+guest, agreed, cover)
		})
	}
}
