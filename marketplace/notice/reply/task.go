package reply

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/neverkept"
)

// taskDays is the age from which an email makes no task, so that importing a whole mailbox does not fill Home.
const taskDays = 30

const onHome = "This email is a task on Home until someone marks it as done."

// task keeps an undecided email in front of the leads, as a reminder on its sender's record.
type task struct {
	sender      core.ID    // zero if the email needs no task
	bookings    *[]core.ID // all that the email refers to. A slice would stop programs from comparing an [Item]
	advice      string
	add, finish command.Command
	status      string
}

// isNews is false for thanks, and for the answer that is already recorded.
func (r reading) isNews(s subject, recorded meaning, unseen bool) bool {
	if r.proposed == saysNothing || s.tag.Check == "" && r.proposed == recorded { // it answers no question
		return r.message || r.stray || unseen
	}
	return r.proposed != recorded || r.rank > inOwnWords
}

// AddsTask reports whether saving the plan will put this email on the leads' Home.
func (it *Item) AddsTask() bool { return it.task.add != nil && it.Outcome == ToDecide && !it.Decided }

// TaskStatus says whether an undecided email is on Home. It is empty if it needs no task.
func (it *Item) TaskStatus() string {
	if it.Outcome != ToDecide {
		return ""
	}
	return it.task.status
}

func (it *Item) planTask(v command.View) error {
	isOld := !it.sent.IsZero() && it.sent.AddDate(0, 0, taskDays).Before(v.Now())
	if it.task.sender.IsZero() || it.Outcome != ToDecide || it.bounced || it.SignatureOnly() || isOld {
		return nil
	}
	email := diary.Email{Digest: it.digest(it.sent), Undated: it.digest(time.Time{})}
	notes, err := diary.About(v, it.task.sender)
	if i := slices.IndexFunc(notes, func(n diary.Note) bool { return it.isKeptIn(&n, email) }); i >= 0 {
		it.task.status, it.task.finish = onHome, diary.MarkDone{Note: notes[i].ID}
		if notes[i].Done {
			it.task.status = "The task for this email has been marked as done."
		}
		return nil
	}
	add, contactErr := it.reminder(v, email)
	it.task.status = "You cannot save this email as a task. Deal with it now, or tell another lead."
	if _, refusal := add.Decide(v); refusal == nil {
		it.task.status, it.task.add = "If this email is undecided when you save, it becomes a task on Home.", add
	}
	return cmp.Or(err, contactErr)
}

func (it *Item) digest(sent time.Time) string {
	return fmt.Sprintf("%.16x", sha256.Sum256(fmt.Append(nil, sent.Unix(), it.Subject, oneLine(it.Body, maxDoubtful))))
}

// isKeptIn allows for a CSV export, which has no dates. The same words are a new email if they were sent after the note was made.
func (it *Item) isKeptIn(n *diary.Note, email diary.Email) bool {
	if n.Email.Digest == email.Digest || n.Email.Undated == email.Digest {
		return true
	}
	return n.Email.Digest == email.Undated && core.InstantOf(it.sent) <= n.At
}

// reminder only quotes the host or volunteer, because they can ask for a copy and someone else may be complaining about them.
func (it *Item) reminder(v command.View, email diary.Email) (_ diary.Add, err error) {
	q := cmp.Or(it.question, &question{})
	if q.booking {
		email.Booking = q.about
	} else {
		email.Pairing = q.about
	}
	if all := it.task.bookings; all != nil && (len(*all) > 1 || !q.booking) {
		email.Bookings = *all
	}
	var contact members.ContactDetails
	if v.System().Persons[it.task.sender] != nil {
		contact, err = members.ContactOf(v, it.task.sender)
	}
	text := "Settle has not kept the text of this email, so read it in the mailbox."
	theirs := (it.theirs || it.isFrom(q.name, contact.Email)) && !it.attached && !readSubject(it.Subject).forwarded
	if theirs && !it.About.IsZero() && it.Excerpt() != "" {
		text = "They wrote: “" + it.Excerpt() + "” The subject was “" + it.quotable(it.Subject) + "”."
	} else if theirs && !it.About.IsZero() {
		text += " The subject was “" + it.quotable(it.Subject) + "”."
	}
	if strings.Contains(text, guests.RemovedMark) {
		text += " Settle never keeps " + neverkept.Any + ", so read those in the mailbox."
	}
	if !it.sent.IsZero() {
		text += " It was sent on " + core.InstantOf(it.sent).String() + "."
	}
	text = strings.TrimSpace(text + " " + it.task.advice)
	return email.Reminder(it.task.sender, cmp.Or(q.name, "a host"), q.guestOrg, text, core.DateOf(v.Now())), err
}

// saveTask adds the task, or finishes it now that the answer has been saved.
func (it *Item) saveTask(ctx context.Context, store Store) (err error) {
	if it.Outcome == Saved && it.task.finish != nil {
		_, err = store.Do(ctx, it.task.finish)
	} else if it.AddsTask() {
		if _, err = store.Do(ctx, it.task.add); err == nil {
			it.task = task{status: onHome}
		}
	}
	return err
}
