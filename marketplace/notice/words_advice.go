package notice

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

const (
	askForSafetyDates = "Before the guest moves in, please give us the dates of your gas safety check and alarm tests."
	sayIfAbsent       = "Tell us if the guest does not come or leaves early."
	askForElectrical  = "We also need the date of your last electrical check, if you have had one."
	howToCheck        = "for their share code and date of birth. Enter these at www.gov.uk/view-right-to-rent, check their photo and keep a dated copy. " +
		"British and Irish citizens can show a passport instead. Do not email any documents. Tell us when it is done."
)

// advice is what a host or volunteer has to hear beside the terms, in the same words by phone and by email.
func (n *Notice) advice() (all []string) {
	asks := n.Key.Kind == command.TaskAnswerRequest
	expects := n.isConfirmed() && !n.NeedsAnswer()
	all = append(n.beforeAnswering(), n.paidAlready()...)
	if n.hasPayerNews() && n.knowsItIsConfirmed() && n.isPaidByFinance() {
		all = append(all, giveBankDetails)
	}
	all = slices.Concat(all, n.adviceOnRent(), n.repricedQuestion(), n.whenRentStarts(), n.amendAgreement())
	if n.welcomesHost() {
		all = append(all, n.rightToRent()...)
		all = append(all, sayIfAbsent) // Settle has no other way to find out
	} else {
		all = append(all, n.laterCheck()...)
	}
	all = append(all, n.whoMakesContact()...)
	if n.Stay != nil && (asks || n.welcomesHost()) {
		all = append(all, n.Stay.OnlyNightsStayed()...)
	}
	if (asks || expects) && n.lacksSafetyDates {
		all = append(all, askForSafetyDates)
		if n.needsElectrical {
			all = append(all, askForElectrical)
		}
	}
	return all
}

func (n *Notice) hasPayerNews() bool {
	if n.Key.Kind == kindPayer {
		return true
	}
	isUntold := !n.PayerAt.IsZero() && !n.wasGiven(kindPayer, int64(n.PayerAt))
	return isUntold && !n.knowsFirstPayer()
}

// beforeAnswering is the advice that could change an answer.
func (n *Notice) beforeAnswering() (all []string) {
	if note := n.note(); note != "" {
		all = append(all, "Note from the recruitment lead: "+note)
	}
	if n.Key.Kind == command.TaskAnswerRequest && n.Tenancy != "" {
		all = append(all, n.Tenancy)
	}
	return all
}

// amendAgreement is needed because the host's signed copy has the first terms.
func (n *Notice) amendAgreement() []string {
	hasSignedCopy := n.takesLodgers || n.Tenancy != ""
	switch {
	case !hasSignedCopy, !n.goesAhead():
	case n.Key.Kind == command.TaskAnswerChange:
		return []string{"If you accept, please amend your agreement with your guest."}
	case n.Key.Kind == kindChangeMade, n.Key.Kind == kindPayer, n.Key.Kind == kindTerms && n.Heard.OnlyNights:
		return []string{payment.AmendAgreement}
	}
	return nil
}

func (a *Agreement) rightToRent() block {
	if a.checkFrom.IsZero() {
		return nil
	}
	return block{"By law, you must check every adult’s right to rent before they move in. " + a.whenToAsk() + howToCheck}
}

func (a *Agreement) whenToAsk() string {
	if a.checkIsOpen {
		return "Ask "
	}
	return "On or after " + a.checkFrom.DayAndMonth() + ", ask "
}

// note returns what the lead typed with a request. The opening already has the words that Settle adds.
func (n *Notice) note() string {
	if n.Key.Kind != command.TaskAnswerRequest && !n.AgreedWithoutLead() {
		return ""
	}
	return CleanText(strings.TrimPrefix(strings.TrimPrefix(n.Note, bookings.JoinWords), bookings.TakeOverWords))
}

// AgreedWithoutLead reports whether a confirmed host has only heard from the node, without the lead's note.
func (a *Agreement) AgreedWithoutLead() bool {
	asked := func(g Given) bool { return g.Key.Kind == command.TaskAnswerRequest }
	fromLead := func(g Given) bool { return g.ByLead || g.Outcome == core.NoticePhoned }
	onlyNode := slices.ContainsFunc(a.Given, asked) && !slices.ContainsFunc(a.Given, fromLead)
	return a.Stage == Confirmed && !a.UsesSettle && onlyNode && !a.wasEmailedNote()
}

// missesNote reports whether the node's email is all that the host will get, and lacks the note.
func (n *Notice) missesNote() bool {
	nodeHasMailed := n.State == Mailed && !n.byLead
	isLeftToNode := n.State == Waiting || nodeHasMailed
	return !n.UsesSettle && isLeftToNode && n.note() != "" && !n.wasEmailedNote()
}

// noteKey records that the node's email had the note. To earlier versions it is the request again.
func (a *Agreement) noteKey() core.NoticeKey {
	return core.NoticeKey{Person: a.Person, Kind: command.TaskAnswerRequest, About: a.ID, Cause: 1}
}

func (a *Agreement) wasEmailedNote() (emailed bool) {
	for _, g := range a.Given {
		if g.IsBounce() {
			emailed = false
		} else if g.Key == a.noteKey() {
			emailed = g.Outcome == core.NoticeMailed
		}
	}
	return emailed
}

// repricedQuestion goes with news of the rent, because an earlier question about a change gave other figures.
func (n *Notice) repricedQuestion() []string {
	isAboutRent := slices.Contains([]core.TaskKind{kindPayer, kindCorrected, kindTerms}, n.Key.Kind)
	if !isAboutRent || len(n.Changes) == 0 || n.Stay == nil {
		return nil
	}
	rows := (&Notice{Agreement: n.Agreement, change: n.Changes[len(n.Changes)-1]}).rows()
	return []string{"If you agree to the change that we proposed, these figures will apply instead. " +
		payment.InSentences(slices.Concat([]payment.Row{rows.Total}, rows.Payers())...)}
}

// adviceOnRent is for a host who will get less than they expected.
func (n *Notice) adviceOnRent() []string {
	switch {
	case n.losesRent():
		return append([]string{aboutRent}, n.depositBack()...)
	case n.mayLowerRent():
		return append([]string{mayRepay}, n.depositBack()...)
	}
	return n.depositBack()
}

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
