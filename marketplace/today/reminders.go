package today

import (
	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/marketplace"
)

// The reminders that leads write. Their ways name the note.
const (
	TaskGuestReminder   marketplace.TaskKind = "guest_reminder"
	TaskMemberReminder  marketplace.TaskKind = "member_reminder"
	TaskGeneralReminder marketplace.TaskKind = "general_reminder"
)

func (r *reader) findReminders() {
	for _, n := range r.rows.Reminders {
		t := task{kind: TaskGuestReminder, about: n.About, due: startOf(n.Due+1) - 1, allDay: true}
		if n.OnMember {
			t.kind = TaskMemberReminder
		}
		if n.About == diary.Nobody {
			t.kind, t.about = TaskGeneralReminder, marketplace.ID{}
		}
		words := text{title: n.Title(), detail: sentences(quoted(n.Excerpt()), n.Signature()), ways: n.Ways()}
		if n.Due < r.today {
			words.detail += " It was due on " + n.Due.Long() + "."
		}
		if n.Owner != r.me.Person {
			words.detail += " It is for " + n.OwnerName + ", who may not have seen it."
		}
		r.addWorded(t, words)
	}
}
