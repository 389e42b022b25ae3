package pack

import (
	"cmp"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// CheckPhone refuses a [Pack.Phone] that an arrival could not dial. An empty one is allowed.
func CheckPhone(text string) error {
	if strings.TrimSpace(text) == "" || written.DialableNumber.MatchString(text) {
		return command.CheckNumbers("phone", text, "")
	}
	return core.Errorf(core.Invalid, "Enter a full phone number, like +44 7700 900123, or leave the box empty.")
}

// PhoneWarning says that the text kept under [command.SettingLeadPhone] is not used. It is empty if [CheckPhone] allows the text.
func PhoneWarning(text string) string {
	if CheckPhone(text) == nil {
		return ""
	}
	return "Settle has left out “" + text + "”, because it is not a full phone number. " +
		"To correct it, open an arrival pack in the Settle app and change “Your phone number”."
}

// typedPhone returns Phone if it can be dialled. Older versions remembered any text.
func (p *Pack) typedPhone() string {
	if CheckPhone(p.Phone) != nil {
		return ""
	}
	return p.Facts.OwnContact.AsLead().Current(strings.TrimSpace(p.Phone))
}

// dropMistypedNumbers makes them count as missing, so that the lead is asked for them and the guest never rings one.
func (p *Pack) dropMistypedNumbers() {
	p.Arrival.Personal, p.leadPhone = guests.WithoutMistyped(p.Arrival.Personal), written.WithoutMistyped(p.leadPhone)
	for i, m := range p.Journey.Team {
		p.Journey.Team[i].Contact = written.WithoutMistyped(m.Contact)
	}
	for i := range p.stays {
		p.stays[i].Phone = written.WithoutMistyped(p.stays[i].Phone)
	}
}

func (p *Pack) userIsLead() bool { return p.Journey.Team[core.TeamLead].Person == p.me.Person }

// leadContact returns the contact entered for this arrival, else the number that the lead typed, else their saved one.
func (p *Pack) leadContact() string {
	entered := p.Journey.Team[core.TeamLead].Contact
	if p.userIsLead() {
		return cmp.Or(entered, p.typedPhone(), p.leadPhone)
	}
	return cmp.Or(entered, p.leadPhone)
}

// lead returns the recruitment lead, with [Pack.leadContact].
func (p *Pack) lead() core.TeamMember {
	lead := p.Journey.Team[core.TeamLead]
	lead.Contact = p.leadContact()
	return lead
}

// LacksLeadPhone reports whether the pack names a recruitment lead without a number to call them on. This alone does not
// make it incomplete. own is true if the user can add the number by saving their contact details.
func (p *Pack) LacksLeadPhone() (lacks, own bool) {
	lead := p.Journey.Team[core.TeamLead]
	if p.Arrival.Closed || lead.Name == "" || !p.canContact(lead) || written.DialableNumber.MatchString(p.leadContact()) ||
		p.userIsLead() && p.typedPhone() != "" {
		return false, false
	}
	return true, p.userIsLead() && lead.Contact == ""
}
