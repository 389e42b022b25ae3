package notice

// kindLead is the news that the lead has left, and who has taken over.
const kindLead = "lead_changed"

// hasLeadNews leaves out a change that a later confirmation already covers.
func (a *Agreement) hasLeadNews() bool {
	return (a.Stage == Accepted || a.Stage == Confirmed || a.Staying) && !a.LeadChanged.IsZero() && a.LeadChanged >= a.Since
}

// newContact names the lead who has taken over.
func (a *Agreement) newContact() string {
	if a.LeadPhone == "" {
		return typed(a.LeadName)
	}
	return typed(a.LeadName) + " on " + typed(a.LeadPhone)
}

func (a *Agreement) leadWording() wording {
	return wording{"You have a new contact", "The recruitment lead for these arrangements has left. The arrangements have not " +
		"changed. If you have a question, please contact " + a.newContact() + "."}
}
