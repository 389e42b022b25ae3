package notice

import (
	"cmp"

	"settle.example/settle/marketplace/command"
)

// Why says in a few words why a lead has to contact the person, for a list. News is named by its [Notice.Label].
func (n *Notice) Why() string {
	switch {
	case n.ForCoordinator:
		return "Ask a coordinator"
	case n.OnlyLacksNumber():
		return "Needs the guest’s number"
	case n.Key.Kind == kindConfirmed && n.thinksCancelled():
		return "Thinks it is cancelled"
	case n.Key.Kind == kindIntroduction, n.Key.Kind == kindConfirmed && len(n.Introduction.Guests) > 0:
		return "Needs the guest’s details"
	case !n.NeedsAnswer():
		return n.Label()
	case n.State == Refused:
		return "May not have got the email"
	case n.missesNote():
		return "Needs the lead’s note"
	case n.isTold() || n.isReceived():
		return "Has not answered"
	case n.Key.Kind == command.TaskAnswerChange:
		return n.Label()
	}
	return "Has not been emailed"
}

// HowToContact says how a lead contacts the host or volunteer: a verb, and the number or address.
func (n *Notice) HowToContact() (verb, at string) {
	switch {
	case n.Phone != "":
		return "Phone", n.Phone
	case n.Email != "" && n.State == Off && !n.Contact.MailOff && !n.HasLeft && !n.PhoneUnreadable:
		return "Email", n.Email
	}
	return "Contact", n.Number()
}

// ContactLabel is the button that opens the call: "Phone Hazel".
func (n *Notice) ContactLabel() string {
	verb, _ := n.HowToContact()
	if n.OfTrust || n.Name == "" {
		return "View request"
	}
	return verb + " " + GivenName(n.Name)
}

// Jobs lists the guests' jobs, as far as a request may give them.
func (d Details) Jobs() string { return d.jobs }

// Landing says when the guest lands. It is empty if that does not affect the host or volunteer.
func (a *Agreement) Landing() string {
	if a.Lands.IsZero() {
		return ""
	}
	return a.landingLabel() + " " + a.landing()
}

// GuestWords says who a request is for, and when they land unless [Notice.Summary] says so. It names the guest, so it
// is only for a lead's screen.
func (n *Notice) GuestWords() string {
	who := "This is for " + cmp.Or(n.Guest, "a new colleague")
	switch {
	case n.Stage == Cancelled || n.Stage == Withdrawn || n.Staying: // the guest's plans no longer concern them
	case !n.flies() && !n.Lands.IsZero() && n.Moved.IsZero():
		return who + ". They arrive on " + n.landing() + "."
	case !n.Room.IsZero() && !n.Lands.IsZero() && n.Moved.IsZero():
		return who + ". The flight lands on " + n.landing() + "."
	case !n.Arrives.IsZero():
		return who + ". Their arrival date is " + n.Arrives.Long() + "."
	}
	return who + "."
}
