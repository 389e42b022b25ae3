package today

import (
	"cmp"
	"fmt"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

const taskReadMessage core.TaskKind = "read_message"

// findMessages finds one task for each booking with unread messages. It never shows their text, because Home is often
// left open.
func (r *reader) findMessages() {
	unread := map[core.ID][]command.UnreadMessage{}
	for _, m := range r.rows.Messages {
		if m.IsFor(r.me.Person, r.affairs.Orgs) {
			unread[m.Booking] = append(unread[m.Booking], m)
		}
	}
	for booking, all := range unread {
		r.add(task{kind: taskReadMessage, about: booking}, func() text { return r.messageText(all) })
	}
}

func (r *reader) messageText(all []command.UnreadMessage) text {
	last := all[len(all)-1]
	row, author := r.BookingRow(last.Booking), cmp.Or(r.PersonName(last.Author), "A colleague")
	t := text{
		title:  fmt.Sprintf("%s has sent a message about %s", author, row.Guest),
		detail: fmt.Sprintf("It was sent on %s, about the booking for %s.", last.At, quoted(row.RoomTitle)),
	}
	if len(all) > 1 {
		t.title = fmt.Sprintf("You have %d new messages about %s", len(all), row.Guest)
		t.detail = fmt.Sprintf("%s sent the latest on %s, about the booking for %s.", author, last.At, quoted(row.RoomTitle))
	}
	if why := r.unreadableMessages(all); why != "" {
		t.detail += " " + why
	}
	return t
}
