package today

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup/offering"
)

var listingKinds = map[ListingProblem]core.TaskKind{
	ListingIncomplete:  command.TaskCompleteRoom,
	ListingOverCap:     command.TaskReprice,
	ListingUnconfirmed: command.TaskReconfirm,
}

var listingAdvice = map[ListingProblem]string{
	ListingIncomplete:  "Check that the listing includes the furniture, shared spaces and safety check dates.",
	ListingOverCap:     "Rooms over the cap are hidden from searches until the rent is lowered. Agreed bookings are not affected.",
	ListingUnconfirmed: "Ask the hosts whether their rooms are still available.",
}

// findListingTasks gives a host one task a room. An organisation's rooms share one if there are many.
func (r *reader) findListingTasks() {
	for _, l := range r.rows.Listings {
		kind := listingKinds[l.Problem]
		if l.ManagedCount > len(l.Managed) {
			l.Managed = nil
			summary := text{title: kinds[kind].Headline(l.ManagedCount), detail: listingAdvice[l.Problem]}
			if l.Problem == ListingOverCap {
				summary.detail += r.homesOnlyAdvice()
			}
			r.addWorded(task{kind: kind, count: l.ManagedCount}, summary)
		}
		for _, room := range slices.Concat(l.Own, l.Managed) {
			undated := func(u UnreadyRoom) bool { return u.Room == room.ID && u.SafetyDates }
			if l.Problem == ListingIncomplete && slices.ContainsFunc(r.rows.Unready, undated) {
				continue // see findUnreadyRooms
			}
			t := task{kind: kind, about: room.ID}
			if l.Problem == ListingUnconfirmed {
				t.due = startOf(room.Lapses)
			}
			r.add(t, func() text { return r.listingText(l.Problem, room) })
		}
	}
}

func (r *reader) listingText(problem ListingProblem, room Listing) text {
	name := quoted(r.RoomTitle(room.ID))
	switch problem {
	case ListingIncomplete:
		return text{title: "Complete the listing for " + name, detail: cmp.Or(r.nextStepFor(room.ID), r.missingFrom(room.ID), listingAdvice[problem])}
	case ListingOverCap:
		t := text{title: fmt.Sprintf("The rent for %s (%s) is over the cap", name, room.Week.Week()), detail: listingAdvice[problem]}
		if policy, ok := r.sys.CapOn(r.today); ok {
			most, _ := policy.LimitWith(room.Area, room.Included)
			t.detail = fmt.Sprintf("The cap for %s is now %s. %s", room.Area, most.Week(), t.detail)
		}
		if listed, err := r.View().Room(room.ID); err == nil && listed.Facts.OfOrganisation() {
			t.detail += r.homesOnlyAdvice()
		}
		return t
	}
	detail := fmt.Sprintf("You need to confirm before %s that the room is still available. "+
		"If you do not, it will be hidden from searches.", room.Lapses.Long())
	if room.Lapses <= r.today {
		detail = "This room is hidden from searches because it has not been confirmed for 6 months. " +
			"Confirm it is available or pause the listing."
	}
	return text{title: fmt.Sprintf("Is %s still available?", name), detail: detail}
}

// homesOnlyAdvice offers the choice to cap only homes.
func (r *reader) homesOnlyAdvice() string {
	if policy, ok := r.sys.CapOn(r.today); !ok || policy.HomesOnly {
		return ""
	}
	return " " + rooms.HomesOnlyAdvice
}

func (r *reader) missingFrom(id core.ID) string {
	room, err := r.View().Room(id)
	if err != nil { // the Source keeps the error
		return ""
	}
	return offering.Missing(room)
}

func (r *reader) findExpiringChecks() {
	for _, c := range r.rows.Checks {
		unsafe := c.Occupied && c.Until < r.today
		r.add(task{kind: command.TaskRenewCheck, about: c.Room, due: startOf(c.Until + 1), urgent: unsafe}, func() text {
			room := core.Room{ID: c.Room, CheckedUntil: c.Until, Facts: core.RoomFacts{Host: c.Host, HostOrg: c.HostOrg}}
			verb := "expires"
			if room.ChecksOver(r.today) {
				verb = "expired"
			}
			t := text{
				title:  fmt.Sprintf("A safety check for %s %s on %s", quoted(r.RoomTitle(c.Room)), verb, c.Until.Long()),
				detail: "Rooms without valid gas and electrical checks are hidden from searches. Agreed bookings are not cancelled.",
			}
			if unsafe {
				t.detail = "A guest is living there, so the gas or electrical check needs to be renewed now."
			}
			if room.MayChange(r.sys, r.me, r.today) {
				t.ways = []command.Way{rooms.NewSafetyCheckWay(&room)}
			} else {
				t.detail += " Ask the host for the new certificate."
			}
			return t
		})
	}
}

func (r *reader) findMissingAddresses() {
	for _, h := range r.rows.Homes {
		r.addWorded(task{kind: command.TaskTypeAddress, about: h.ID}, text{
			title: "This computer is waiting for your address",
			detail: "Your address is encrypted. It will appear after your other computer has connected. " +
				"If you cannot use that computer, enter the address again so that your guests’ recruitment leads can see it.",
			ways: []command.Way{{Label: "Enter address", Do: rooms.GiveAddress{Home: h.ID, Rooms: h.Rooms}, Open: true}},
		})
	}
}
