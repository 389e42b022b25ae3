package notice

import "settle.example/settle/marketplace/core"

// kindLead is the news that the lead has left, and who has taken over.
const kindLead = "lead_changed"

// hasLeadNews leaves out a change that a later confirmation already covers.
func (a *Agreement) hasLeadNews() bool {
	hasAgreed := a.Stage == Accepted || a.goesAhead()
	return hasAgreed && !a.LeadChanged.IsZero() && a.LeadChanged >= a.Since
}

// newContact names the lead who has taken over.
func (a *Agreement) newContact() string {
	if a.LeadPhone == "" {
		return CleanText(a.LeadName)
	}
	return CleanText(a.LeadName) + " on " + CleanText(a.LeadPhone)
}

func (a *Agreement) leadWording() wording {
	return wording{"You have a new contact", "The recruitment lead for these arrangements has left. " +
		"If you have a question, please contact " + a.newContact() + "."}
}

const kindLeadNumber = "lead_number_changed"

var newLeadNumber = wording{"Your contact's phone number has changed", "Please do not use the number that we gave you for the recruitment lead."}

// hasOldLeadNumber reports whether they were last given the lead's number before it changed.
func (a *Agreement) hasOldLeadNumber() bool {
	var last core.Instant
	for _, g := range a.Given {
		if g.Key.Kind == kindIntroduction {
			last = max(last, g.At)
		}
	}
	return !last.IsZero() && last < a.LeadNumberAt && !a.Stopped
}
