package notice

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
)

const (
	agreeMeetingPoint = "Before the day, agree the meeting point with the recruitment lead."
	greetByName       = "Greet the guest by name, because we tell them not to go with a driver who does not know it."
	giveBankDetails   = "Ask us how to give finance your bank details."
	askForAgreement   = "Ask us for your lodger agreement."
)

// steps lists what a confirmed host or driver has to do.
func (n *Notice) steps() (heading string, steps []string) {
	switch {
	case !n.isConfirmed() || n.NeedsAnswer():
	case n.isOpenPickup() && (n.Key.Kind != kindMoved || n.introductions() == 0):
		return "What to do:", []string{agreeMeetingPoint, greetByName, n.whereTheAddressIs()}
	case n.welcomesHost():
		return n.stepsForHost()
	}
	return "", nil
}

func (a *Agreement) stepsForHost() (heading string, steps []string) {
	steps = a.rightToRent()
	if a.Tenancy != "" {
		steps = append(steps, "Give your tenant the terms in writing. Take no rent until you have both signed.")
	} else if a.hasAgreement {
		steps = append(steps, agreementIsAttached)
	} else if a.takesLodgers {
		steps = append(steps, askForAgreement)
	}
	if a.isPaidByFinance() {
		steps = append(steps, giveBankDetails)
	}
	if a.Introduction.Version != "" {
		steps = append(steps, askForNumber)
	}
	return "What to do:", steps
}

// joinAsks makes one step of all that a host has to ask for, because that is one call.
func joinAsks(steps []string) []string {
	var asks []string
	switch agreement, number := slices.Contains(steps, askForAgreement), slices.Contains(steps, askForNumber); {
	case agreement && number:
		asks = block{"Ask us for your lodger agreement, and your guest’s number and arrival time."}
	case agreement:
		asks = block{askForAgreement}
	case number:
		asks = block{askForNumber}
	default:
		return steps
	}
	if slices.Contains(steps, giveBankDetails) {
		asks = append(asks, "Also ask how to give finance your bank details.")
	}
	isAsk := func(step string) bool {
		return step == askForAgreement || step == askForNumber || step == giveBankDetails
	}
	return append(slices.DeleteFunc(slices.Clone(steps), isAsk), strings.Join(asks, " "))
}

// welcomesHost reports whether this is the first that a host hears of the confirmation, so it has to say what to do.
func (n *Notice) welcomesHost() bool {
	return !n.Room.IsZero() && n.isConfirmed() && !n.NeedsAnswer() && !n.knowsItIsConfirmed()
}

// isConfirmed includes a stay that has begun, until its host has heard the confirmation.
func (a *Agreement) isConfirmed() bool { return a.Stage == Confirmed || a.Unconfirmed }

func (a *Agreement) knowsItIsConfirmed() bool {
	return slices.ContainsFunc(a.Given, func(g Given) bool { return g.Key.Kind == kindConfirmed && g.Outcome != core.NoticeRefused })
}

func (a *Agreement) isPaidByFinance() bool { return a.Stay != nil && a.Stay.IsPaidByFinance() }
