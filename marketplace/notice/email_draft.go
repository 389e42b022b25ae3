package notice

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/email"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// Draft is an email for a lead to send from their own mailbox.
type Draft struct {
	Who, To, Subject, Body string
	HTML                   string                 // the same words as Body; it may be empty
	Private                bool                   // it names a guest, or has the lead's note
	Sent                   bookings.RecordNotices // records that it has been sent
	Outside                bool                   // it is private, and its address is not at a listed work domain

	leftEarly bool
}

// secureMark in a subject makes NHSmail encrypt the email.
const secureMark = "[secure] "

const mustRegister = "Anyone outside NHSmail has to register with its encryption service to read the email."

// Drafts returns an email for each call that one can replace. Nobody is chased by email, or written to after a bounce.
// News that shows an early departure is left out, because a lead must weigh each one.
func Drafts(all []Notice, now core.Instant) (drafts []Draft) {
	waiting := slices.DeleteFunc(CallSheet(all), func(n Notice) bool {
		reachable := !n.Contact.MailOff && !n.HasLeft && !n.Reach.Refused && !n.ForCoordinator && !n.Introduction.Unreadable
		return n.Call == "" || n.LeftEarly || !reachable || !slices.ContainsFunc(n.currentNotices(now), Notice.awaitsEmail)
	})
	for _, n := range byOuting(waiting) {
		if d := n.Draft(now); d.To != "" {
			drafts = append(drafts, d)
		}
	}
	return drafts
}

func (n Notice) awaitsEmail() bool {
	if n.Call == "" || n.Key.Kind == kindNumber || n.State == Refused {
		return false
	}
	return !n.isTold() || n.missesNote()
}

// Draft words the notice, with any other news of its agreement that the person has not had.
func (n *Notice) Draft(now core.Instant) Draft {
	d := Draft{Who: n.Who(), Private: len(n.Introduction.Guests) > 0 || n.note() != "", leftEarly: n.LeftEarly}
	for _, part := range n.parts() {
		d.Sent = append(d.Sent, part.Told(now)...)
	}
	d.To, _ = members.CheckEmail(n.Email) // empty if it is not one address
	for i := range d.Sent {
		d.Sent[i].Address = cmp.Or(n.Contact.EmailIn, n.roomDetailsIn)
	}
	all := []Notice{*n}
	for _, other := range n.currentNotices(now) {
		covered := other.Key == n.Key || other.Key.Kind == kindIntroduction || other.Key.Reminder
		if !covered && !other.isTold() {
			all = append(all, other)
		}
	}
	body, sections := Paragraphs(greeting(n.Name)), sectionsOf(all)
	for _, s := range sections {
		s.phone = n.LeadsOwnNumber
		body = append(body, s.compose("", now)...)
	}
	body = append(body, EmailPart{Text: n.howToReach})
	if len(n.Introduction.Guests) > 0 {
		body = append(body, EmailPart{Small: keepPrivate})
	}
	d.Subject, body = practice(n.practice, sections[0].main.subject(), body)
	d.Body, d.HTML = body.Text(), body.HTML()
	return n.secured(d)
}

// secured marks a private draft for encryption, unless its address is at a work domain or the trust has listed none.
func (a *Agreement) secured(d Draft) Draft {
	d.Outside = d.Private && d.To != "" && a.domains != nil && !a.domains.Allows(d.To)
	if d.Outside {
		d.Subject = secureMark + d.Subject
	}
	return d
}

// Caution says what to know before sending the draft.
func (d Draft) Caution() string {
	if d.leftEarly {
		d.leftEarly = false
		return CheckSafeToTell + " " + d.Caution()
	}
	if d.Outside {
		return "The email to " + d.To + " has details about the guest, and that address is not at a listed work domain. " +
			"Settle has added [secure] to the subject, so that NHSmail encrypts it. " + mustRegister +
			" If you do not use NHSmail, encrypt it another way or phone instead."
	}
	if d.Private {
		return "This email includes details about the guest. If you use NHSmail, add [secure] to the subject to encrypt it. " + mustRegister
	}
	return "This email does not name the guest. Other people may be able to read it, so do not add the guest’s name or details."
}

// Mailto returns a link that opens the draft in the lead's own email program, and the same text for copying. If the
// text does not fit, the link has none of it, and asks for it to be pasted.
func (n *Notice) Mailto(now core.Instant) (link, text string) {
	d := n.Draft(now)
	return d.Link(), d.Body
}

// Link opens the draft, as in [Notice.Mailto].
func (d Draft) Link() string {
	return email.MailtoLink(d.To, email.PlainSymbols(d.Subject), email.PlainSymbols(d.Body)+"\n")
}

// Letter addresses some text to the host or volunteer, from the lead. It is not a notice, so it has nothing to record.
// It has no reference, so that a reply is never read as an answer.
func (a *Agreement) Letter(subject, text string) Draft {
	d := Draft{Who: a.Who()}
	d.To, _ = members.CheckEmail(a.Email) // empty if it is not one address
	body := Paragraphs(greeting(a.Name), text, CleanText(a.LeadName)+"\n"+CleanText(a.LeadOrgName))
	d.Subject, body = practice(a.practice, subject, body)
	d.Body = body.Text()
	return d
}

const agreementIsAttached = "Complete and sign the attached lodger agreement together."

// WithAgreement returns the notice as it reads with the lodger agreement attached. Only a host's first confirmation
// can have it, and only if that names the guests, so that the email is already treated as private.
func (n Notice) WithAgreement() (_ Notice, suits bool) {
	confirms := n.isConfirmed() && !n.NeedsAnswer() && !n.knowsItIsConfirmed()
	hasLodger := n.takesLodgers && n.Tenancy == ""
	n.Agreement = new(*n.Agreement)
	n.hasAgreement = true
	return n, confirms && hasLodger && len(n.Introduction.Guests) > 0
}
