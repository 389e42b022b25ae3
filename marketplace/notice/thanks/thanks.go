// Package thanks drafts the email that a lead sends after an offer, an approval, an export, a payment, a stay or a match. It is
// never sent automatically, raises no task and stores nothing, so its absence tells a stopped host nothing.
package thanks

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/safety"
)

// Email is for the lead to edit and send. It never names the guest.
type Email struct {
	notice.Draft
	Warnings []string // to read before sending
}

// address reads the name and email address of the person to thank.
func address(v command.View, a *notice.Agreement) error {
	me, today := v.Actor(), core.DateOf(v.Now())
	involved := v.System().IsLeadAt(me, a.Org, today) || v.System().IsLeadAt(me, a.GuestOrg, today)
	if !involved && !me.Roles.Has(core.RoleCoordinator) {
		return core.Errorf(core.NotAllowed, "Only a coordinator, or a lead at one of the trusts involved, can write this email.")
	}
	merges, err := v.Index().Merges()
	if err != nil {
		return err
	}
	a.Person, a.Lead, a.GuestOrg = merges.Kept(a.Person), me.Person, me.Org // the writer signs it
	a.Contact, err = members.ContactChoicesOf(v, a.Person)
	if err != nil {
		return err
	}
	return a.Describe(v)
}

// concerns returns what the user may know against inviting the person back.
func concerns(v command.View, a *notice.Agreement, c command.Clearance) (all []string, _ error) {
	if c.Stopped {
		all = append(all, "Placements with them have been stopped. Ask a coordinator who is not involved before you contact them.")
	}
	incidents, err := safety.Incidents(v)
	if slices.ContainsFunc(incidents, func(x safety.Incident) bool { return x.Open && involves(&x, a) }) {
		all = append(all, "An incident that involves them is still open. Read it before you send this email.")
	}
	return all, err
}

func involves(x *safety.Incident, a *notice.Agreement) bool {
	return x.Booking == a.ID || x.Pairing == a.ID || !x.Person.IsZero() && x.Person == a.Person || !x.Room.IsZero() && x.Room == a.Room
}

// write only invites someone back if they are still a member, and there is no warning about them.
func write(v command.View, a *notice.Agreement, subject, text, invitation string, warnings []string) Email {
	if invitation != "" && len(warnings) == 0 && !v.System().HasLeft(a.Person, 0) {
		text += "\n\n" + invitation + " Just reply and tell us when."
	}
	e := Email{a.Letter(subject, text), warnings}
	if a.Contact.MailOff {
		e.Warnings = append(e.Warnings, "They have asked not to receive emails, so phone them instead.")
	} else if e.To == "" {
		e.Warnings = append(e.Warnings, "This computer does not have their email address. Enter it in your email program, or phone them instead.")
	}
	return e
}
