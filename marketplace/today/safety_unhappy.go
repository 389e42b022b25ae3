package today

import (
	"cmp"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// TaskUnhappyHost is about a booking whose host said that it is going badly, or that they would not host again.
const TaskUnhappyHost core.TaskKind = "unhappy_host"

// TaskUnhappyGuest is about an arrival who said the same of their stay.
const TaskUnhappyGuest core.TaskKind = "unhappy_guest"

func (r *reader) findUnhappyAnswers() {
	for _, a := range r.rows.Safety.UnhappyGuests {
		r.add(task{kind: TaskUnhappyGuest, about: a.Guest}, func() text {
			return text{
				title:  "Talk to " + r.GuestName(a.Booking, a.Guest) + " about their stay",
				detail: a.Complaint() + " Speak to them in private, and do not tell the host.",
				ways:   []command.Way{{Label: "Mark as followed up", Do: safety.FollowUpGuest{Booking: a.Booking, Guest: a.Guest}}},
			}
		})
	}
	for _, a := range r.rows.Safety.UnhappyHosts {
		r.add(task{kind: TaskUnhappyHost, about: a.Booking}, func() text { return r.unhappyHostText(&a) })
	}
}

func (r *reader) unhappyHostText(a *safety.GivenAnswers) text {
	room, _ := r.Booking(a.Booking)
	if room == nil {
		return text{}
	}
	host := cmp.Or(r.PersonName(room.HostPerson()), "the host of "+quoted(r.RoomTitle(room.ID)))
	t := text{
		title:  "Talk to " + host + " about hosting " + r.GuestName(a.Booking, a.Guest),
		detail: a.Complaint(),
		ways:   []command.Way{{Label: "Mark as followed up", Do: safety.FollowUpHost{Booking: a.Booking}}},
	}
	pause := rooms.SetListingState{Room: room.ID, To: core.RoomPaused}
	switch clearance, err := command.RoomClearance(r.View(), room); {
	case err != nil || clearance.Stopped:
		t.also = "Ask " + r.overseer() + " before you contact the host."
	case a.Again != core.WishNo || room.State != core.RoomLive:
	case r.wouldAccept(pause):
		t.also = "Their room can still be requested."
		t.ways = append(t.ways, command.Way{Label: "Pause listing", Do: pause})
	default:
		t.also = "Their room can still be requested, so ask whether they want to pause it."
	}
	return t
}
