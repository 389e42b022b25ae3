package today

import (
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

const taskSeeRoom core.TaskKind = "see_room"

// findRoomNews tells a host what a lead has taken away from her room, and tells her leads when she stops offering it.
func (r *reader) findRoomNews() {
	for _, id := range r.rows.ChangedRooms {
		room, err := r.View().Room(id)
		switch {
		case err != nil: // the Source keeps the error
		case room.Facts.Host == r.me.Person:
			r.findWithholding(room)
		case room.State == core.RoomRetired && room.MovedBy == room.Facts.Host && r.isNews(room.MovedAt):
			r.findHostStopping(room)
		}
	}
}

func (r *reader) findWithholding(room *core.Room) {
	for _, w := range rooms.Withholdings(room) {
		isPause := len(w.Nights) == 0
		stillBlocked := rooms.StillBlocked(room, w.Nights)
		stillPaused := isPause && room.IsPausedForHost() && w.At >= room.MovedAt
		if !r.isNews(w.At) || len(stillBlocked) == 0 && !stillPaused {
			continue
		}
		r.add(task{kind: taskSeeRoom, about: room.ID}, func() text { return r.withheldText(room, w.By, stillBlocked) })
	}
}

func (r *reader) withheldText(room *core.Room, lead core.ID, blocked []core.Range) text {
	who, title := plural.Capital(r.nameOf(lead)), quoted(r.RoomTitle(room.ID))
	if len(blocked) == 0 {
		return text{
			title:  who + " has paused " + title + " for you",
			detail: "Nobody can request the room. You do not need to do anything, unless this is wrong.",
			ways:   []command.Way{{Label: "Publish listing", Do: rooms.SetListingState{Room: room.ID, To: core.RoomLive}}},
		}
	}
	return text{
		title:  who + " has blocked some nights in " + title + " for you",
		detail: "Nobody can request the room from " + rooms.NightsWords(blocked) + ". You do not need to do anything, unless this is wrong.",
		ways:   []command.Way{{Label: "Make them available", Do: rooms.OpenDates{Room: room.ID, Ranges: blocked}}},
	}
}

// findHostStopping leaves a booked room to the task that asks whether the host can keep that booking.
func (r *reader) findHostStopping(room *core.Room) {
	isReadersGuest := func(b *core.Booking) bool {
		return b.StateAt(r.now).Open() && b.Dates.To > r.today && r.responsibleFor(b.Facts.GuestOrg)
	}
	if slices.ContainsFunc(room.Bookings, isReadersGuest) {
		return
	}
	r.add(task{kind: taskSeeRoom, about: room.ID}, func() text {
		return text{
			title:  plural.Capital(r.nameOf(room.Facts.Host)) + " has stopped offering " + quoted(r.RoomTitle(room.ID)),
			detail: "The room no longer appears in searches. You may want to thank them, and ask why.",
		}
	})
}
