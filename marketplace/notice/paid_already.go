package notice

// paidAlready warns a host whose payer has just changed, if that includes nights that were over.
func (a *Agreement) paidAlready() []string {
	if a.PayerAt.IsZero() {
		return nil
	}
	if warning := a.stay().PaidAlreadyForHost(); warning != "" {
		return []string{warning}
	}
	return nil
}
