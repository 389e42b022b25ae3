package notice

import (
	"fmt"
	"slices"

	"settle.example/settle/marketplace"
)

const (
	agreeMeetingPoint = "Before the day, agree the meeting point with the recruitment lead."
	greetByName       = "Greet the guest by name, because we tell them not to go with a driver who does not know it."
	giveBankDetails   = "Ask us how to give finance your bank details, if they need them."
)

// steps lists what a confirmed host or driver has to do.
func (n *Notice) steps() (heading string, steps []string) {
	switch {
	case !n.isConfirmed() || n.NeedsAnswer():
	case n.isOpenPickup():
		return "What to do:", []string{agreeMeetingPoint, greetByName, n.whereTheAddressIs()}
	case !n.Room.IsZero() && !n.knowsItIsConfirmed():
		return n.stepsForHost()
	}
	return "", nil
}

func (a *Agreement) stepsForHost() (heading string, steps []string) {
	if !a.checkFrom.IsZero() {
		steps = append(steps, "Check their right to rent. See below.")
	}
	if a.lacksSafetyDates {
		steps = append(steps, "Give us your safety check dates. See below.")
	}
	if a.Tenancy != "" {
		steps = append(steps, "Give your tenant the terms in writing. Take no rent until you have both signed.")
	} else if a.hasAgreement {
		steps = append(steps, agreementIsAttached)
	} else if a.takesLodgers {
		steps = append(steps, "Ask us for your lodger agreement.")
	}
	if a.isPaidByFinance() {
		steps = append(steps, giveBankDetails)
	}
	if a.GuestCame {
		return "If you have not already:", steps
	}
	return "Before they move in:", steps
}

// isConfirmed includes a stay that has begun, until its host has heard the confirmation.
func (a *Agreement) isConfirmed() bool { return a.Stage == Confirmed || a.Unconfirmed }

func (a *Agreement) knowsItIsConfirmed() bool {
	return slices.ContainsFunc(a.Given, func(g Given) bool { return g.Key.Kind == kindConfirmed && g.Outcome != marketplace.NoticeRefused })
}

func (a *Agreement) isPaidByFinance() bool { return a.Stay != nil && a.Stay.IsPaidByFinance() }

func numbered(heading string, steps []string) block {
	if len(steps) == 0 {
		return nil
	}
	b := block{heading}
	for i, step := range steps {
		b = append(b, fmt.Sprintf("%d. %s", i+1, step))
	}
	return b
}
