package today

import (
	"cmp"
	"fmt"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/signup/offering"
)

const (
	taskFinishOffer    core.TaskKind = "finish_offer"
	taskClaimToAnswer  core.TaskKind = "claim_to_answer"
	taskSeeOfferedRoom core.TaskKind = "see_offered_room"
	taskAgreeRent      core.TaskKind = "agree_rent"
)

// IsRoomOffer reports whether the line is about offered rooms that are not ready to book.
func (l Line) IsRoomOffer() bool {
	return l.Kind == taskSeeOfferedRoom || l.Kind == taskAgreeRent || l.Kind == taskFinishOffer
}

func (r *reader) findUnfinishedOffers() {
	for _, room := range r.rows.Unfinished {
		if room.State == core.RoomLive && !room.Facts.Host.IsZero() {
			continue // findListingTasks has it
		}
		r.add(task{kind: taskFinishOffer, about: room.ID}, func() text {
			return text{title: "Finish your offer of " + quoted(r.RoomTitle(room.ID)), detail: r.nextStepFor(room.ID)}
		})
	}
}

// findRequestsBeforeClaim finds the requests that the reader cannot answer as a host until they claim their room.
func (r *reader) findRequestsBeforeClaim() {
	for _, id := range r.rows.Unclaimed {
		row := r.BookingRow(id)
		r.addWorded(task{kind: taskClaimToAnswer, about: id, due: row.Deadline, urgent: true}, text{
			title: fmt.Sprintf("A request to stay in your room from %s is waiting for you", row.Dates),
			detail: fmt.Sprintf("It is for %s. Accept or decline by %s, or the request will expire.",
				quoted(row.RoomTitle), deadlineWords(row.Deadline)),
		})
	}
}

// askTheHost tells a lead how to get the answer of a host whose room they manage.
func (r *reader) askTheHost(row bookings.BookingRow) string {
	if room, _ := r.Booking(row.Booking); room != nil && room.Facts.Host.IsZero() && r.sys.Reachable(room.Owner) {
		if room.Owner == r.me.Person {
			return ""
		}
		return r.PersonName(room.Owner) + " has joined Settle, but you still manage their room. " +
			"Phone them about this request."
	}
	return row.HostName + " does not use Settle. Ask them about this request and record their answer."
}

// nextStepFor says what the reader must do next for a room. It is empty unless the room is theirs and unfinished.
func (r *reader) nextStepFor(id core.ID) string {
	for _, room := range r.rows.Unfinished {
		if room.ID == id {
			return offering.ChecklistOf(room, room.Reprice(r.sys, r.today), r.today).Reminder()
		}
	}
	return ""
}

// findOfferedRooms tells leads about each new offer until its host is approved for it and has published it.
func (r *reader) findOfferedRooms() {
	for _, row := range r.rows.Offered {
		approved := row.Clearance.Unapproved == ""
		if approved && row.State != core.RoomDraft || row.Clearance.Stopped {
			continue
		}
		r.add(task{kind: taskSeeOfferedRoom, about: row.Room}, func() text {
			t := text{
				title:  fmt.Sprintf("%s has offered a room in %s", cmp.Or(row.HostName, "A colleague"), row.Outcode),
				detail: "The rent is " + row.Week.Week() + ".",
				also:   "Contact them to arrange their checks, then record the checks under Approvals.",
				host:   cmp.Or(row.Host, row.Owner),
			}
			if approved {
				t.also = "They are approved, so you can book the room once they have finished their listing."
			}
			if room, err := r.View().Room(row.Room); err == nil { // the Source keeps the error
				t.detail = sentences(t.detail, offering.Availability(room, r.today))
			}
			return t
		})
	}
}

// findRentsToAgree reminds leads of each room that was imported without a rent, until it is published or retired.
func (r *reader) findRentsToAgree() {
	for _, row := range r.rows.ImportedDrafts {
		if row.Clearance.Stopped {
			continue
		}
		if room, err := r.View().Room(row.Room); err == nil && room.WaitsForHost() { // see findAwaitedHosts
			continue
		}
		r.add(task{kind: taskAgreeRent, about: row.Room}, func() text {
			host := cmp.Or(row.HostName, row.ListedHost, "the host")
			if !row.Pending && row.Lacks.SafetyDates { // a lead noted it from a phone call
				return text{title: "Finish the listing for the room that " + host + " has offered", detail: "The room cannot be booked yet."}
			}
			if row.Week > 0 { // it was saved with the draft, or by an earlier version
				return text{title: "Publish the room that " + host + " has offered", detail: "The rent is " + row.Week.Week() + "."}
			}
			t := text{
				title:  fmt.Sprintf("Agree a rent with %s for their room in %s", host, row.Outcode),
				detail: "The room cannot be booked yet. Entering the rent publishes it.",
			}
			if row.CapWeek > 0 {
				t.also = "The rent cap is " + row.CapWeek.Week() + "."
			}
			return t
		})
	}
}
