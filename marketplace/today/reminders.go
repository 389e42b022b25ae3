package today

import (
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

// The reminders that leads write. Their ways name the note.
const (
	TaskGuestReminder   core.TaskKind = "guest_reminder"
	TaskMemberReminder  core.TaskKind = "member_reminder"
	TaskGeneralReminder core.TaskKind = "general_reminder"
	TaskHostEmail       core.TaskKind = "host_email"
	TaskVolunteerEmail  core.TaskKind = "volunteer_email"
)

func (r *reader) findReminders() {
	for _, n := range r.rows.Reminders {
		t := task{kind: TaskGuestReminder, about: n.About, due: startOf(n.Due+1) - 1, allDay: true}
		if n.OnMember {
			t.kind = TaskMemberReminder
		}
		if n.About == diary.Nobody {
			t.kind, t.about = TaskGeneralReminder, core.ID{}
		}
		words := text{title: n.Title(), detail: sentences(quoted(n.Excerpt()), n.Signature()), ways: n.Ways()}
		if n.Email.Digest != "" {
			words.detail = sentences(n.Text, n.Signature())
		}
		if !n.Email.Booking.IsZero() {
			t.kind, t.about = TaskHostEmail, n.Email.Booking
		} else if !n.Email.Pairing.IsZero() {
			t.kind, t.about = TaskVolunteerEmail, n.Email.Pairing
		}
		if n.Due < r.today {
			words.detail += " It was due on " + n.Due.Long() + "."
		}
		if n.Owner != r.me.Person && n.Email.Digest == "" {
			words.detail += " It is for " + n.OwnerName + ", who may not have seen it."
		}
		r.addWorded(t, words)
	}
}
