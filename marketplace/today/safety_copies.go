package today

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
)

const (
	taskRoomExposed    core.TaskKind = "room_exposed"
	taskStoppedInvited core.TaskKind = "stopped_invited"
	taskBookArranged   core.TaskKind = "book_arranged_bed"
	taskCheckMove      core.TaskKind = "check_moved_guest"
	taskNeedlessCopy   core.TaskKind = "remove_computer"
)

// findCopyTasks leads from an exposed room, through a removal, to an ordinary booking.
func (r *reader) findCopyTasks() {
	privacy := r.rows.Safety.Privacy
	for _, x := range privacy.Exposed {
		if x.Urgent {
			r.addExposed(x)
		}
	}
	for _, x := range r.rows.Safety.Invited {
		if x.Due {
			r.add(task{kind: taskStoppedInvited, about: x.Person}, func() text { return r.removeComputersText(&x) })
		}
	}
	for _, bed := range privacy.Beds {
		if r.responsibleFor(bed.Org) {
			r.addLateBed(bed)
		}
	}
	for _, x := range privacy.Doubts {
		if r.responsibleFor(x.Org) {
			r.add(task{kind: taskCheckMove, about: x.Guest}, func() text { return r.doubtText(x) })
		}
	}
}

func (r *reader) doubtText(x safety.Doubt) text {
	guest := r.ArrivalName(x.Guest)
	unarrange := arrivals.Unarrange{Arrival: x.Guest, Gap: core.GapBed, Said: x.Bed.Said}
	switch x.Kind {
	case safety.DoubtLaterDeparture:
		return text{
			title:  fmt.Sprintf("A stopped host has recorded that %s left on %s", guest, x.Booking.LeftOn.Long()),
			detail: "Correct the date if it is wrong, or the host will be owed rent until then.",
			ways:   []command.Way{{Label: "Record departure", Do: bookings.MarkLeft{Booking: x.Booking.ID}, Open: true}},
		}
	case safety.DoubtOldBed:
		return text{
			title:  fmt.Sprintf("%s’s arranged bed from %s is out of date", guest, x.Bed.Days.From.Long()),
			detail: "Remove it, so that Settle can tell when they have no bed.",
			ways:   []command.Way{{Label: "Remove arrangement", Do: unarrange}},
		}
	default:
		return text{
			title:  fmt.Sprintf("Check that %s’s arranged bed is not with %s", guest, x.Name),
			detail: "Placements with them have been stopped too. Settle does not know whose bed you arranged.",
		}
	}
}

// GuestTasks is [arrivalTasks], with the tasks about keeping the guest's room private.
func GuestTasks(src Source, arrival core.ID, gaps []command.Gap, privacy safety.Privacy) []command.Task {
	r := newReader(src, nil)
	for _, x := range privacy.Exposed {
		r.addExposed(x)
	}
	for _, bed := range privacy.Beds {
		r.addLateBed(bed)
	}
	gaps = slices.DeleteFunc(slices.Clone(gaps), func(g command.Gap) bool { return isSameBed(privacy, g) })
	return append(r.wordTasks(r.tasks), arrivalTasks(src, arrival, gaps)...)
}

func (r *reader) isExposed(guest core.ID) bool {
	return slices.ContainsFunc(r.rows.Safety.Privacy.Exposed, func(x safety.Exposed) bool { return x.Guest == guest })
}

func (r *reader) addExposed(x safety.Exposed) {
	r.add(task{kind: taskRoomExposed, about: x.Guest}, func() text {
		guest := r.ArrivalName(x.Guest)
		return text{
			title:  fmt.Sprintf("%s could find out where %s is staying", plural.And(x.People), guest),
			detail: fmt.Sprintf("Speak to %s in private today.", guest),
			why: "Their computer or invitation file may already hold the booking. Settle does not show it to them, but someone " +
				"who examines the file could work out who the host is. Removing their computer does not take the booking back. " +
				"Ask the guest whether they feel safe there, or want to move. If they need somewhere private, choose a different host.",
		}
	})
}

func (r *reader) removeComputersText(x *safety.Invited) text {
	t := text{
		title:  plural.And(x.Names) + " can still receive every new booking",
		detail: "Withdraw their invitation to keep later bookings private.",
		why: fmt.Sprintf("Placements with them are stopped, but their copy of the records would include any room that you book "+
			"for %s. A host who takes them in is not paid until the room is booked. "+
			"Settle never ends this automatically, because they would notice. Do not tell your Settle registrar why.",
			r.listArrivals(x.Guests)),
		ways: []command.Way{x.Remove},
	}
	if x.Joined {
		t.detail = "Remove their computers when your trust is ready for them to know."
	}
	return t
}

// arrangeByPhone is the next step for a guest whose booking could be traced.
const arrangeByPhone = "Arrange a bed by phone, without requesting or blocking the room in Settle."

const whyByPhone = bookings.TraceWarning + " You can book the bed once a coordinator who is not involved has removed " +
	"that person’s computers. Ask the new host not to tell anyone where the guest is."

// asksForRoom reports whether a way would put a new room on record.
func asksForRoom(w command.Way) bool {
	switch w.Do.(type) {
	case bookings.RequestBooking, bookings.CallHosts:
		return true
	}
	return false
}

// isSameBed reports whether a gap is only that a bed is both arranged and booked. Its advice would be to cancel.
func isSameBed(privacy safety.Privacy, g command.Gap) bool {
	return g.Kind == core.GapDouble && g.Cause == command.CauseArranged && isBookedLate(privacy, g.About)
}

func isBookedLate(privacy safety.Privacy, booking core.ID) bool {
	return slices.ContainsFunc(privacy.Beds, func(x safety.LateBed) bool { return x.Booking != nil && x.Booking.ID == booking })
}

func (r *reader) addLateBed(bed safety.LateBed) {
	t := task{kind: taskBookArranged, about: bed.Guest, urgent: bed.Refused && bed.Booking == nil}
	switch {
	case bed.Booking == nil:
		r.add(t, func() text { return r.bookBedText(bed) })
	case !bed.Booking.ConfirmedAt.IsZero(): // until then, the request has its own tasks
		r.add(t, func() text { return r.firstNightText(bed) })
	}
}

func (r *reader) bookBedText(bed safety.LateBed) text {
	t := text{
		title:  r.ArrivalName(bed.Guest) + "’s bed is only marked as arranged",
		detail: "You can now book this bed, if it is a room in Settle.",
		why: "The person who is stopped no longer receives new bookings. Until you book the bed, its nights are not held, " +
			"counted or paid for. Settle asks about the nights already slept once you have confirmed the booking.",
	}
	rest := core.Range{From: max(bed.Days.From, r.today), To: bed.Days.To}
	if rest.Nights() <= 0 {
		t.detail = fmt.Sprintf("If it was a room in Settle, select “Record a past stay” in Bookings for %s.", bed.Days)
		t.why = ""
		return t
	}
	request := bookings.RequestBooking{Arrivals: []core.ID{bed.Guest}, Dates: rest, Note: "As agreed by phone."}
	t.ways = []command.Way{{Label: "Book this bed", Do: request, Open: true}}
	if bed.Refused {
		t.title = "Does " + r.ArrivalName(bed.Guest) + " still have a bed?"
		t.detail = "It is marked as arranged, but the booking was declined or cancelled. Phone the guest today."
		t.why = "If they have slept in a host’s room, select “Record a past stay” in Bookings, so that the host is paid."
		unarrange := arrivals.Unarrange{Arrival: bed.Guest, Gap: core.GapBed, Said: bed.Said}
		t.ways = []command.Way{{Label: "Find a room", Do: request, Open: true}, {Label: "They have no bed", Do: unarrange}}
	}
	return t
}

// firstNightText asks, because only the lead knows whether the booked room is the bed that was arranged.
func (r *reader) firstNightText(bed safety.LateBed) text {
	b, first := bed.Booking, bed.Days.From
	guest, room := r.ArrivalName(bed.Guest), quoted(r.BookingRow(b.ID).RoomTitle)
	unarrange := arrivals.Unarrange{Arrival: bed.Guest, Gap: core.GapBed, Said: bed.Said}
	if first >= min(b.Dates.From, r.today) || bed.Recorded {
		return text{
			title:  fmt.Sprintf("%s is now booked into %s", guest, room),
			detail: "Keep the booking in place of the bed that was marked as arranged.",
			ways:   []command.Way{{Label: "Keep the booking", Do: unarrange}},
		}
	}
	arrive := command.Batch{Commands: []command.Command{bookings.MarkArrived{Booking: b.ID, On: first}, unarrange}}
	return text{
		title:  fmt.Sprintf("Has %s been staying in %s since %s?", guest, room, first.Long()),
		detail: "If so, record that as their arrival date, so that the host is paid for every night.",
		ways:   []command.Way{{Label: "Record arrival", Do: arrive}, {Label: "It was a different bed", Do: unarrange}},
	}
}

// erasingDays is how long an erased member's computer is given to erase its own copy of their details.
const erasingDays = 14

// findNeedlessCopies finds the computers of people who have no role or have been erased.
func (r *reader) findNeedlessCopies() {
	why := map[core.DeviceID]string{}
	for id, d := range r.sys.Devices {
		erasedAt, erased := r.rows.Members.Erased[d.Person]
		switch p := r.sys.Persons[d.Person]; {
		case d.Revoked || p == nil || p.ID == r.me.Person:
		case erased && r.now >= erasedAt+erasingDays*day:
			why[id] = " has been erased"
		case !erased && p.Roles == 0:
			why[id] = " has no role"
		}
	}
	for _, id := range slices.SortedFunc(maps.Keys(why), func(a, b core.DeviceID) int { return slices.Compare(a[:], b[:]) }) {
		owner := r.ownerOf(id)
		r.add(task{kind: taskNeedlessCopy, about: owner}, func() text {
			return text{
				title:  cmp.Or(r.PersonName(owner), "A member") + why[id] + ", but their computer still receives every booking",
				detail: fmt.Sprintf("Remove computer %s, unless they still need Settle.", shortID(id)),
				ways:   []command.Way{{Label: "Remove computer", Do: members.RevokeDevice{Device: id}}},
			}
		})
	}
}
