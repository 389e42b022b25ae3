package reply

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/volunteers"
)

// isFrom compares addresses. Only a row without one is compared by name.
func (m *Message) isFrom(name, address string) bool {
	if m.Address != "" {
		return strings.EqualFold(m.Address, strings.TrimSpace(address))
	}
	return sameName(m.Name, name)
}

// readAnswer combines the subject of a link with the sender's own words.
func (it *Item) readAnswer(s subject, q *question, w writing) reading {
	shownName, link := organisation.ReplaceAllString(it.Name, ""), saysNothing
	if s.is(notice.ActionAccept) || q.newTime && s.is(notice.ActionStillGo) {
		link = saysYes
	} else if s.is(notice.ActionDecline) {
		link = saysNo
	}
	r, inside := read(w.own, q.lead, q.name, shownName), typed(w.inside)
	below := read(w.below, "", q.name, shownName, q.lead) // either of them may have a signature there
	if below.answer != saysNothing {
		below.doubtful = typed(w.below)
	}
	if link != saysNothing && r.answer != saysNothing && r.answer != link {
		r.doubtful, r.unsure = typed(w.own), true
	}
	if s.edited {
		r.doubtful = slices.Insert(r.doubtful, 0, "Subject: "+s.text)
	}
	r.unsure = r.unsure || below.answer != saysNothing || inside != nil || s.edited || it.partial
	r.message = r.message || below.message || r.unsure
	r.answer, r.doubtful = cmp.Or(link, r.answer), slices.Concat(r.doubtful, inside, below.doubtful)
	r.proposed, r.rank = cmp.Or(r.answer, guess(r.notes)), signed
	if r.unsure || r.proposed == saysNo && r.answer != saysNo && !isRefusal(r.notes) {
		r.rank = withCondition
	}
	for _, n := range slices.Concat(r.notes, below.notes) {
		r.rank = max(r.rank, n.rank(r.proposed, link != saysNothing, q.name))
	}
	it.lines, it.doubtful, it.says = w.all(), strings.Join(r.doubtful, "\n"), r.says()
	return r
}

// readReply also reports whether the email has anything that a lead must follow up.
func (it *Item) readReply(s subject, q *question, sent string) (r reading, isNews bool) {
	if s.tag.Check != "" {
		r = it.readAnswer(s, q, it.readWriting(sent))
		return r, r.isNews(s, q.recorded, it.unseen)
	}
	w := it.readByPattern(sent)
	r = it.readAnswer(s, q, w)
	// A yes could be meant for an open question, or for a request that has closed without one.
	mayAnswer := q.open != nil || r.answer == saysYes && q.recorded != saysYes
	if mayAnswer || r.answer == saysNo || it.unseen || it.partial || s.edited {
		return r, r.isNews(s, q.recorded, it.unseen)
	}
	if !w.isOnlyThanks(q.lead+" "+leadIn(it.Body), q.name, organisation.ReplaceAllString(it.Name, "")) {
		return r, true
	}
	it.doubtful, it.isThanks = "", true
	return r, false
}

// decide judges one email about one question. It does not look at other answers. sent is as in [Message.readWriting].
func (p *planner) decide(m Message, s subject, q *question, sent string) Item {
	it := Item{Message: m, Outcome: ToDecide, About: q.about, IsBooking: q.booking, Summary: q.summary, question: q}
	n, now := q.open, p.now
	s.edited = s.edited || !s.isHarmless(q.events(), q.name, q.lead)
	r, isNews := it.readReply(s, q, sent)
	if isNews {
		it.task.sender = q.record
	}
	if n == nil {
		it.Outcome, it.Reason = decideClosed(&it, s, q, r)
		return it
	}
	mayRecord, standard := n.MayRecordAnswer() && !n.Stopped, !q.expired && !q.newTime
	if it.theirs = m.isFrom(n.Name, n.Email); mayRecord && standard {
		it.Request = n
	}
	it.Reason, it.declines = doubt(&it, s, n, now), r.proposed == saysNo
	switch {
	case !mayRecord || m.bounced || s.tag.Check != n.Check():
		return it
	case it.declines && q.expired && it.Reason == "":
		it.Outcome, it.Reason = Unchanged, "They have declined, and the request has already expired."
		return it
	case it.declines && !standard, q.expired && !n.Moved.IsZero():
		it.Reason = cmp.Or(it.Reason, "The plans have changed. Phone them, and find someone else if they cannot help.")
		return it
	}
	if it.declines && q.isLater {
		it.Reason, it.task.advice = cmp.Or(it.Reason, mayMeanNever), mayMeanNever
		return it
	}
	it.contradicts = r.answer == saysYes && isRefusal(r.notes)
	plain := it
	plain.says = r.proposed
	if len(it.doubtful) <= maxDoubtful/2 && doubt(&plain, s, n, now) == "" {
		it.rank = r.rank
	}
	if it.Reason == "" {
		it.Outcome = Ready
	} else if verb := map[bool]string{false: "accept", true: "decline"}[it.declines]; it.rank == signed || it.rank == noted {
		it.Reason = "They " + verb + ". Check that their other words do not add a condition."
	} else if it.rank == inOwnWords {
		it.Reason = "They seem to " + verb + ". Check that their words do not add a condition."
	}
	var note string
	it.command, note = q.answer(!it.declines)
	it.Reason = strings.TrimSpace(it.Reason + " " + note)
	return it
}

const mayMeanNever = "They seem to decline the later dates, which may mean that they cannot host at all. " +
	"Phone them before you record an answer, because the first booking would still apply."

// answer returns the command for an open question, and anything that the lead should know about it.
func (q *question) answer(accept bool) (command command.Command, note string) {
	n := q.open
	switch command = n.Answer(accept); {
	case q.newTime:
		return n.StillGo(), ""
	case q.expired:
		return bookings.AcceptExpired{Request: n.ID}, "The request has expired, so this answer is saved on a new copy of it."
	case !accept || !n.AsksDriver():
		return command, ""
	case n.Phone == "" && n.PhoneUnreadable:
		return command, "This computer cannot read this driver’s phone number yet, so the arrival pack will not have it."
	case n.Phone == "":
		return command, "No phone number is recorded for this driver, so the arrival pack will not have one."
	}
	return volunteers.AcceptPairing{Pairing: n.ID, Phone: n.Phone}, "The arrival pack will include their phone number, " + n.Phone + "."
}

func decideClosed(it *Item, s subject, q *question, r reading) (Outcome, string) {
	state := map[meaning]string{saysYes: "accepted", saysNo: "declined"}[q.recorded]
	if q.recorded == saysNo && !q.change.IsZero() {
		state = "declined or withdrawn"
	}
	switch {
	case it.bounced:
		return ToDecide, undelivered("An email", cmp.Or(q.name, "the host"))
	case q.newTime && s.tag.Check != q.check:
		return ToDecide, closedMoved
	case s.tag.Check == "" && it.task.sender.IsZero() && r.answer != saysNo:
		return ToDecide, "This email does not answer an open request. " + onlyThanks
	case s.tag.Check == "":
		return ToDecide, "This email does not answer an open request. Read it to check whether anything has changed."
	case q.recorded == saysNothing:
		return ToDecide, q.closed
	case r.answer == q.recorded && !r.message:
		return Unchanged, "This request has already been " + state + "."
	case r.answer != q.recorded && r.answer != saysNothing:
		return ToDecide, "This request has already been " + state + ", but this reply says the opposite. Phone them to check."
	}
	return ToDecide, "This request has already been " + state + ". Read the email to check whether anything has changed."
}

// doubt says why an answer to an open question cannot be saved without the lead. It is empty if it can.
func doubt(it *Item, s subject, n *notice.Notice, now core.Instant) string {
	who := n.Who()
	switch {
	case it.bounced:
		return undelivered("The request", who)
	case n.InPerson:
		return "They have chosen to answer requests themselves, so ask them to open Settle."
	case !n.MayAnswer:
		return "Only a lead at " + n.OrgName + " or a coordinator can record this answer. Send the reply to them."
	case n.Stopped:
		return "Placements with this person have been stopped. View the details before you record an answer."
	case s.forwarded || it.attached:
		return "This email was forwarded. Check that the answer came from " + who + "."
	case it.Address != "" && n.Email == "":
		return noAddress(who)
	case !it.theirs && it.Address != "":
		return "This email is not from the address recorded for " + who + ". Check that the answer came from them."
	case !it.theirs:
		return "The sender’s name does not match " + who + ". Check that the answer came from them."
	case s.tag.Reference == "":
		return "The subject has no reference. Read the email to check whether it answers this request."
	case s.tag.Check == "":
		return "The subject does not show which details they were sent. Check that they are answering the details shown here."
	case s.tag.Check != n.Check():
		return "The details have changed since they were asked. Tell them the new details before you record an answer."
	case it.partial:
		return "Settle could not read all of this email. Open it in your mailbox."
	case it.says == saysMore:
		return "Settle is not sure of their answer. Read the email before you record an answer."
	case it.says == saysNothing && it.unseen:
		return "The row does not include the text of the email. Open the email in your mailbox."
	case it.says == saysNothing:
		return "Settle could not find a yes or no. Read the email before you record an answer."
	case it.question.expired && !it.IsBooking && it.says == saysYes:
		return "Check whether another volunteer has been asked since."
	case !it.question.newTime && now > n.Due && (it.sent.IsZero() || core.InstantOf(it.sent) > n.Due):
		return "An answer was needed by " + n.Due.String() + ". Check whether someone else has been asked."
	}
	return ""
}

func noAddress(who string) string {
	return "No email address is recorded for " + who + ". Check that this email came from them."
}

const severalEmails = "They have sent more than one email about this request. Read them all before you record an answer."

// reconcile holds back an answer if the same person has also said something else, and counts a repeat only once.
func reconcile(items []Item) {
	said := map[*question][]*Item{}
	for i := range items {
		if it := &items[i]; it.theirs {
			said[it.question] = append(said[it.question], it)
		}
	}
	for _, all := range said {
		var first *Item
		for _, it := range all {
			switch {
			case it.Rank() > 0 && len(all) > 1:
				it.rank, it.Reason = unranked, severalEmails
			case it.Outcome != Ready:
			case disagree(all, it.says):
				it.Outcome, it.rank, it.Reason = ToDecide, unranked, severalEmails
			case first != nil:
				it.Outcome, it.Reason = Unchanged, "This repeats another reply."
			default:
				first = it
			}
		}
	}
}

// disagree treats a text that cannot be seen as a possible change of mind.
func disagree(all []*Item, answer meaning) bool {
	for _, it := range all {
		if it.says != answer && (it.says != saysNothing || it.unseen) {
			return true
		}
	}
	return false
}
