package notice

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
)

// leadAt is a lead, and the trust of the guest who they are responsible for.
type leadAt struct {
	person core.ID
	org    string
}

// leadContacts says who to contact about the arrangements in an email, without repeating itself. A lead's
// own number is encrypted, so only an [Introduction] gives it.
func (r *Recipient) leadContacts(v command.View) (all []string, _ error) {
	var leads []leadAt
	workPhones := map[core.ID]string{}
	for _, n := range r.Notices {
		if n.Key.Kind != kindLead { // that notice names the contact itself
			leads, workPhones[n.Lead] = append(leads, leadAt{n.Lead, n.GuestOrg}), cmp.Or(workPhones[n.Lead], n.LeadPhone)
		}
	}
	for _, p := range r.Prompts {
		leads = append(leads, p.lead)
	}
	for _, lead := range leads {
		if lead.org == "" {
			continue
		}
		text, err := lead.howToReach(v, workPhones[lead.person])
		if err != nil {
			return nil, err
		}
		if text != "" && !slices.Contains(all, text) {
			all = append(all, text)
		}
	}
	return all, nil
}

// howToReach is empty if there is no number to give.
func (l leadAt) howToReach(v command.View, workPhone string) (string, error) {
	names := nameReader{View: v}
	name := CleanText(cmp.Or(names.ofPerson(l.person), "the recruitment lead"))
	text := ""
	if workPhone = written.WithoutMistyped(workPhone); workPhone != "" {
		text = "You can phone " + name + " on " + CleanText(workPhone) + "."
	}
	urgent, err := OutOfHoursText(v, l.org)
	if urgent != "" {
		text += " " + coming.OutOfHoursLabel + CleanText(urgent)
	}
	return strings.TrimSpace(text), cmp.Or(err, names.err)
}
