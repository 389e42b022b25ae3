package today

import (
	"cmp"
	"fmt"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

const taskOwnAnswer core.TaskKind = "own_answer"

// findOwnAnswer finds a booking that someone else accepted for a host who answers in person.
func (r *reader) findOwnAnswer(b booking) {
	agreed := b.State.In(core.StateAccepted, core.StateConfirmed, core.StateArrived)
	if !agreed || b.Host != r.me.Person {
		return
	}
	// Most hosts have not made this choice, and asking is quicker than folding the room.
	if inPerson, _ := members.AnswersInPerson(r.View(), b.Host); !inPerson {
		return
	}
	room, whole := r.Booking(b.ID)
	if whole == nil {
		return
	}
	if awaited, _ := bookings.AwaitsOwnAnswer(r.View(), room, whole); !awaited {
		return
	}
	r.addForBooking(b, taskOwnAnswer, startOf(b.Dates.From), func(row bookings.BookingRow) text {
		return text{
			title: fmt.Sprintf("Can %s stay in your room from %s?", row.Guest, row.Dates),
			detail: fmt.Sprintf("%s accepted this request for you, but you have chosen to answer requests yourself. "+
				"Your computer will not share your address until you accept. If you do not agree, cancel the booking.",
				cmp.Or(r.PersonName(whole.RecordedBy), "A recruitment lead")),
			ways: []command.Way{{Label: "Accept and share address", Do: bookings.AcceptBooking{Booking: b.ID}}},
		}
	})
}
