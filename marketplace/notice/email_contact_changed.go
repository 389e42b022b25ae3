package notice

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
)

const kindContact = "contact_changed"

// ContactEmails returns the emails that tell a member that somebody else has changed their contact details. They go to
// the address from before the change, because the new one may not be theirs. sent reports whether a notice is in the
// log. began is as in [Emails].
func ContactEmails(v command.View, person core.ID, began core.Instant, sent func(core.NoticeKey) bool) (all []Email, _ error) {
	sys, now := v.System(), core.InstantOf(v.Now())
	if sys.HasLeft(person, 0) {
		return nil, nil
	}
	entries, err := v.Index().Contacts(person)
	if err != nil {
		return nil, err
	}
	was := members.ContactDetails{Person: person}
	for _, e := range entries {
		f, ok := e.Fact.(*core.MemberContact)
		if !ok {
			continue
		}
		before := was
		changed := applyContact(&was, e.Ref, f)
		_, author := sys.StandingOf(e.Ref)
		key, at := core.NoticeKey{Person: person, Kind: kindContact, About: core.SubjectOf(e.Ref)}, e.Clock.Instant()
		if author.Person == person || len(changed) == 0 || at < max(now-NewsDays*day, began-patience) || sent(key) {
			continue
		}
		email := Email{Person: person, Subject: "Your contact details have been changed", keys: []core.NoticeKey{key}, address: before.EmailIn}
		if email.To, err = before.EmailOnNode(v); err != nil {
			return nil, err
		}
		names := nameReader{View: v}
		email.content.above = EmailBody{
			{Text: greeting(names.ofPerson(person))},
			{Heading: email.Subject},
			{Text: fmt.Sprintf("%s changed your details in Settle on %s.", CleanText(cmp.Or(names.ofPerson(author.Person), "A colleague")), at)},
			{Terms: []payment.Row{{Label: "Changed", Value: strings.Join(changed, ", ")}}},
			{Text: "If you asked for this, you do not need to do anything. If you did not, reply to this email or tell your trust's " +
				"data protection officer."},
		}
		if email.ID = fmt.Sprintf("settle.%.16x", sha256.Sum256(fmt.Append(nil, key))); names.err != nil {
			return nil, names.err
		}
		email.write(sys.Rehearsal)
		all = append(all, email)
	}
	return slices.DeleteFunc(all, func(e Email) bool { return e.To == "" }), nil
}

// applyContact applies a statement, and names what it replaced. Adding a detail that was missing replaces nothing.
func applyContact(d *members.ContactDetails, in core.Ref, f *core.MemberContact) (changed []string) {
	holder := map[core.Switch]core.Ref{core.SwitchOn: in}
	note := func(replaced bool, what string) {
		if replaced {
			changed = append(changed, what)
		}
	}
	if f.Email != core.SwitchKept {
		note(!d.EmailIn.IsZero(), "your email address")
		d.EmailIn = holder[f.Email]
	}
	if f.Phone != core.SwitchKept {
		note(!d.PhoneIn.IsZero(), "your phone number")
		d.PhoneIn = holder[f.Phone]
	}
	if f.LeadsAnswer != core.SwitchKept {
		answers := f.LeadsAnswer == core.SwitchOn
		note(d.Asked && d.LeadsAnswer != answers, "whether recruitment leads can answer for you")
		d.Asked, d.LeadsAnswer = true, answers
	}
	if f.Mail != core.SwitchKept {
		if d.MailOff = f.Mail == core.SwitchOff; d.MailOff && len(changed) > 0 {
			changed = append(changed, "whether you get emails")
		}
	}
	return changed
}
