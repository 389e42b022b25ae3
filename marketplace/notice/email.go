package notice

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Email is one message to one person. Body is plain text, without the links that [Email.Parts] adds.
type Email struct {
	To, Subject, Body string
	ID                string // the same whenever the same notices are sent again
	Person            core.ID
	NamesGuest        bool // so it must only be sent over TLS

	keys    []core.NoticeKey
	terms   map[core.ID]string // by booking or match
	address core.Ref
	content content
}

// Record returns the command that notes what became of the email.
func (e *Email) Record(outcome core.NoticeOutcome) (c bookings.RecordNotices) {
	for _, key := range e.keys {
		given := core.NoticeGiven{Key: key, Outcome: outcome, Address: e.address}
		if outcome == core.NoticeMailed {
			given.Terms = e.terms[key.About]
		}
		c = append(c, given)
	}
	return c
}

// Chore is something that can wait for the daily digest.
type Chore struct {
	Key   core.NoticeKey
	Title string // of the room or offer
	By    core.Date
	Count int // for a lead
}

// The kinds of chore that package command has no task for.
const (
	TaskTelephone    = "telephone"
	TaskConfirmOffer = "confirm_offer"
)

// Recipient is a member of the node's trust, with all that they might be sent.
type Recipient struct {
	Reach
	Notices []Notice
	Chores  []Chore  // not sent before
	Prompts []Prompt // likewise
}

const closing = "Settle sent this automatically. You can reply, or ask us to stop these emails."

const keepPrivate = "Keep these details private. Delete them when no longer needed."

// digestHour is when the day's digests start.
const digestHour = 8

// DigestKey returns the key of a person's digest for today, and whether it is late enough to send it.
func DigestKey(person core.ID, now core.Instant) (core.NoticeKey, bool) {
	key := core.NoticeKey{Person: person, Kind: kindDigest, About: person, Cause: int64(now.Date())}
	return key, now.Time().In(core.London).Hour() >= digestHour
}

// Emails returns what the node must send now, the most pressing first. began is when it first had a relay: earlier
// news is left to the call sheet.
func Emails(v command.View, people []Recipient, began core.Instant) (all []Email, err error) {
	due := map[core.ID]core.Instant{}
	for _, r := range people {
		r.Notices = slices.DeleteFunc(slices.Clone(r.Notices), func(n Notice) bool {
			if n.Key.Kind == kindIntroduction {
				return n.State != Waiting || len(n.Introduction.Guests) == 0
			}
			isEarlierNews := !n.NeedsAnswer() && n.arose < began-patience
			return !n.Current || n.State != Waiting || isEarlierNews
		})
		if r.state() != Waiting || r.Node.Device != v.Actor().Device || len(r.Notices)+len(r.Chores)+len(r.Prompts) == 0 {
			continue
		}
		e, err := r.compose(v)
		if err != nil {
			return nil, err
		}
		due[e.Person] = noDeadline
		for _, n := range r.Notices {
			due[e.Person] = min(due[e.Person], n.urgency())
		}
		for _, p := range r.Prompts {
			due[e.Person] = min(due[e.Person], p.due)
		}
		if e.To != "" {
			all = append(all, e)
		}
	}
	slices.SortFunc(all, func(x, y Email) int {
		return cmp.Or(cmp.Compare(due[x.Person], due[y.Person]), cmp.Compare(x.ID, y.ID))
	})
	return all, nil
}

func (r *Recipient) compose(v command.View) (e Email, err error) {
	e = Email{Person: r.Contact.Person, address: r.Contact.EmailIn, terms: map[core.ID]string{}}
	if e.To, err = r.Contact.EmailOnNode(v); err != nil || e.To == "" {
		return e, err
	}
	now, names := core.InstantOf(v.Now()), nameReader{View: v}
	repeats := r.mergeIntroductions(&e)
	r.Notices = byOuting(r.Notices)
	for _, n := range r.Notices {
		if err := n.Describe(v); err != nil {
			return e, err
		}
		for _, part := range n.parts() {
			e.keys, e.terms[part.ID] = append(e.keys, part.Key), part.termsText()
		}
		if n.note() != "" {
			e.keys, e.NamesGuest = append(e.keys, n.noteKey()), true
		}
		e.NamesGuest = e.NamesGuest || len(n.Introduction.Guests) > 0
	}
	contacts, err := r.leadContacts(v)
	if err != nil {
		return e, err
	}
	sections := sectionsOf(r.Notices)
	prompts := r.addPrompts(&e, sections)
	chores := r.addChores(&e, sections, prompts)
	for _, s := range sections {
		e.Subject = s.main.subject()
	}
	var below EmailBody
	for _, p := range prompts {
		e.Subject, below = p.subject, append(below, p.compose(r.UsesSettle)...)
	}
	below = append(below, Paragraphs(contacts...)...)
	if len(chores) > 0 {
		below = slices.Concat(below, EmailBody{{Heading: "Your reminders"}}, Paragraphs(chores...))
	}
	e.Subject = cmp.Or(e.Subject, "Your reminders from Settle: "+now.Date().DayAndMonth())
	if parts := len(sections) + len(prompts); parts > 1 {
		e.Subject = r.subjectOfSeveral(parts)
	}
	if key, _ := DigestKey(e.Person, now); len(r.Chores) > 0 {
		e.keys = append(e.keys, key)
	}
	if e.NamesGuest {
		below = append(below, EmailPart{Small: keepPrivate})
	}
	e.content = content{Paragraphs(greeting(names.ofPerson(e.Person))), append(below, EmailPart{Small: closing}), sections, now}
	e.write(v.System().Rehearsal)
	e.ID = fmt.Sprintf("settle.%.16x", sha256.Sum256(fmt.Append(repeats, e.keys, e.address)))
	return e, names.err
}

// addChores records the recipient's chores, and words those that are not part of a section or reminder.
func (r *Recipient) addChores(e *Email, sections []section, prompts []Prompt) (paragraphs []string) {
	for _, c := range r.Chores {
		if c.Count == 0 {
			e.keys = append(e.keys, c.Key)
		}
		i := slices.IndexFunc(sections, func(s section) bool { return s.main.ID == c.Key.About })
		j := slices.IndexFunc(prompts, func(p Prompt) bool { return p.about == c.Key.About })
		switch isCheck := c.Key.Kind == command.TaskRightToRent; {
		case isCheck && i >= 0:
			sections[i].advice = sections[i].main.rightToRent()
		case isCheck && j >= 0:
			prompts[j].advice = joinKnown(" ", prompts[j].advice, c.rightToRent())
		default:
			paragraphs = append(paragraphs, c.paragraph())
		}
	}
	return paragraphs
}

// mergeIntroductions drops each introduction whose details are in another of the notices. The result goes into the email's
// ID, so that a mail server does not discard details that have changed back as a duplicate.
func (r *Recipient) mergeIntroductions(e *Email) (repeats []byte) {
	all := r.Notices
	r.Notices = nil
	for _, n := range all {
		if n.Key.Kind == kindIntroduction {
			repeats = fmt.Append(repeats, n.introductions())
			if slices.ContainsFunc(all, func(other Notice) bool { return other.ID == n.ID && other.Key != n.Key && !other.NeedsAnswer() }) {
				e.keys = append(e.keys, n.Key)
				continue
			}
		}
		r.Notices = append(r.Notices, n)
	}
	return repeats
}

// subjectOfSeveral has no reference, so that a reply is never taken as the answer to only one of the requests.
func (r *Recipient) subjectOfSeveral(parts int) string {
	requests, flight := 0, false
	for _, n := range r.Notices {
		if flight = flight || n.Key.Kind == kindMoved; n.NeedsAnswer() {
			requests++
		}
	}
	updates := parts - requests
	subject := fmt.Sprintf("You have %d updates about new colleagues", updates)
	switch {
	case updates == 0:
		subject = fmt.Sprintf("Can you help? Please answer %d requests", requests)
	case requests > 0:
		subject = "Please answer " + plural.Of(requests, "request") + " and read " + plural.Of(updates, "update")
	}
	if flight {
		subject += ", including a flight change"
	}
	return subject
}
