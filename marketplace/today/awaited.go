package today

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

// awaitedRequests returns the requests that someone else has to answer soon, if they would fill a lead's list for today.
// The lead has nothing to do about them yet, except for any phone call, which is a task of its own.
func (r *reader) awaitedRequests(soon core.Span) map[core.ID]bool {
	all := map[core.ID]bool{}
	for _, n := range r.rows.CallSheet {
		inHand := n.Call != "" || n.UsesSettle || n.State == notice.Mailed || n.State == notice.Waiting || n.State == notice.Telephoned
		if inHand && n.NeedsAnswer() && !n.OfTrust && n.Person != r.me.Person && n.Due >= r.now && soon.Has(n.Due) {
			all[n.ID] = true
		}
	}
	if len(all) <= firstShown {
		return nil
	}
	return all
}

func (t *task) asksForAnswer() bool {
	return t.kind == command.TaskAnswerRequest || t.kind == command.TaskAnswerPairing
}

// countOwnAnswers leaves out urgent tasks, and the answers that a lead only records for a host or volunteer.
func (r *reader) countOwnAnswers() (count int) {
	ofOthers := map[core.ID]bool{}
	for i := range r.rows.CallSheet {
		if n := &r.rows.CallSheet[i]; n.NeedsAnswer() && !n.OfTrust && n.Person != r.me.Person {
			ofOthers[n.ID] = true
		}
	}
	for i := range r.tasks {
		t := &r.tasks[i]
		if (t.asksForAnswer() || t.kind == command.TaskAnswerChange) && !t.urgent && !ofOthers[t.about] {
			count++
		}
	}
	return count
}
