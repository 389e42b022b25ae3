package notice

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
