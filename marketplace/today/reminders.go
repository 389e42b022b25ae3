package today

import (
	"settle.example/settle/marketplace"
)

// The reminders that leads write. Each is about a person, and its ways name the note.
const (
	TaskGuestReminder  marketplace.TaskKind = "guest_reminder"
	TaskMemberReminder marketplace.TaskKind = "member_reminder"
)

func (r *reader) findReminders() {
	for _, n := range r.rows.Reminders {
		t := task{kind: TaskGuestReminder, about: n.About, due: startOf(n.Due+1) - 1, allDay: true}
		if n.OnMember {
			t.kind = TaskMemberReminder
		}
		words := text{title: "Reminder about " + n.AboutName, detail: sentences(quoted(n.Excerpt()), n.Signature()), ways: n.Ways()}
		if n.Due < r.today {
			words.detail += " It was due on " + n.Due.Long() + "."
		}
		if n.Owner != r.me.Person {
			words.detail += " It is for " + n.OwnerName + ", who may not be able to see it."
		}
		r.addWorded(t, words)
	}
}
