package today

import (
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/privacy/accesslog"
)

const (
	taskAwaitDetails  core.TaskKind = "await_guest_details"
	taskAwaitAccess   core.TaskKind = "await_access"
	taskColleagueLeft core.TaskKind = "colleague_left"
)

// findHandoverTasks says what a later computer is waiting for, and who has taken over from someone who has left.
func (r *reader) findHandoverTasks() {
	if n := r.rows.Awaited; n > 0 {
		r.addWorded(task{kind: taskAwaitDetails}, text{
			title: "This computer is waiting for the details of " + plural.Count(n, "request or booking", "requests and bookings"),
			detail: "Names and earlier messages are encrypted. They will appear after " +
				r.advice("a recruitment lead’s computer, or your other computer, has connected.",
					"you send a transfer file to a recruitment lead, or your other computer, and import one back."),
		})
	}
	if granters := r.rows.Granters; len(granters) > 0 {
		r.addWorded(task{kind: taskAwaitAccess}, text{
			title: r.advice(granters.Ask(), granters.Swap()) + ", so that you can read earlier records",
			detail: "Some names, addresses, phone numbers and messages will be hidden until " +
				r.advice("that computer has shared its changes with this one.", "they import your file and you import one back.") +
				" If they stay hidden, ask whether your invitation " +
				"has been withdrawn. If it has, any work that you do here will not count.",
		})
	}
	for _, n := range r.rows.Leavers {
		read := accesslog.MarkRead{Changes: []core.Ref{n.Ref}}
		r.addWorded(task{kind: taskColleagueLeft, about: read.ID()},
			text{title: n.Title, detail: n.Detail, ways: []command.Way{{Label: "Mark as read", Do: read}}})
	}
}

// unreadableAddress explains an address that was sent but cannot be shown. Otherwise it is empty.
func (r *reader) unreadableAddress(booking core.ID) string {
	return r.rows.Granters.Address(r.WhyNoAddress(booking))
}

// unreadableMessages does the same for messages.
func (r *reader) unreadableMessages(all []command.UnreadMessage) string {
	count := map[notice.UnreadableCause]int{}
	for _, m := range all {
		count[r.WhyUnreadable(m.Letter)]++
	}
	return r.rows.Granters.Messages(count, false)
}
