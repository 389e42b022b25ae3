package thanks

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
)

const weWillAsk = "We will contact you when a colleague needs you. You can accept or decline each request."

// Offered drafts the reply to a member whose offer has been added.
func Offered(ctx context.Context, src Source, person core.ID) (Email, error) {
	return news(ctx, src, person, "Thank you for your offer", func(a safety.Approval) (string, error) {
		const text = "Thank you for offering to help colleagues from overseas. We have received your offer.\n\n"
		if a.Missing != 0 {
			return text + "Next, we will contact you about your " + a.Missing.Words() + ". You can still say no later.", nil
		}
		return text + weWillAsk, nil
	})
}

// Approved drafts the news that a member's checks are complete.
func Approved(ctx context.Context, src Source, person core.ID) (Email, error) {
	return news(ctx, src, person, "Your checks are complete", func(a safety.Approval) (string, error) {
		if a.State != safety.Approved || a.Until.IsZero() {
			return "", core.Errorf(core.Refused, "This person is not approved. Record their checks first.")
		}
		return "Your checks are complete, and you are approved until " + a.Until.Long() + ". Thank you for your time.\n\n" + weWillAsk, nil
	})
}

// Paid drafts the news of a member's latest rent up to a day, from every trust that the user can see.
func Paid(ctx context.Context, src Source, person core.ID, by core.Date) (Email, error) {
	rent, err := src.HostRent(ctx, person)
	if err != nil {
		return Email{}, err
	}
	owed := toRecoverWords(rent.Told())
	hasUntold, err := hasUntoldDeparture(ctx, src, person, rent)
	if err != nil {
		return Email{}, err
	}
	rent = slices.DeleteFunc(rent, func(a payment.Amount) bool { return a.On > by })
	e, err := news(ctx, src, person, "Your rent has been paid", func(safety.Approval) (string, error) {
		paid, err := paidWords(rent)
		if err != nil {
			return "", err
		}
		return paid + owed, nil
	})
	if err != nil {
		return Email{}, err
	}
	if hasUntold {
		e.Warnings = append(e.Warnings, untoldDeparture)
	}
	return e, nil
}

// hasUntoldDeparture covers a departure before an export, which lowers the rent without an adjustment.
func hasUntoldDeparture(ctx context.Context, src Source, host core.ID, rent payment.Amounts) (bool, error) {
	var bookings []core.ID
	for _, amount := range rent {
		if !slices.Contains(bookings, amount.Booking) {
			bookings = append(bookings, amount.Booking)
		}
	}
	agreements, err := agreementsOf(ctx, src, bookings)
	for id, a := range agreements {
		if isUntold(a) && (a.Person == host || slices.Contains(bookings, id)) {
			return true, err
		}
	}
	return false, err
}

const untoldDeparture = "A guest left early, and no lead has recorded telling this host. Check that it is safe, and tell them before you send this email."

// toRecoverWords is a paragraph about what the host has been overpaid, or else empty.
func toRecoverWords(rent payment.Amounts) string {
	owed := rent.ToRecover() - min(rent.Total(payment.NotSent), 0)
	if owed <= 0 {
		return ""
	}
	return "\n\nYour rent was reduced after it was sent to finance, so " + owed.String() + " is due back to the trust. " +
		"We will deduct this from later rent, or ask you to repay it. Please tell us if you have already repaid it."
}

func paidWords(rent payment.Amounts) (string, error) {
	rent = slices.DeleteFunc(rent.ByMonth(), func(a payment.Amount) bool { return a.State != payment.Paid || a.On.IsZero() })
	var latest core.Date
	for _, a := range rent {
		if !a.Recovery { // one on the day of a payment was deducted from it
			latest = max(latest, a.On)
		}
	}
	rent = slices.DeleteFunc(rent, func(a payment.Amount) bool { return a.On != latest })
	total := rent.Total(payment.Paid)
	if total <= 0 {
		return "", core.Errorf(core.Refused, "Settle has no dated payment for this host. Mark their rent as paid first.")
	}
	lines := rent.Lines()
	if len(lines) > 1 {
		lines = append(lines, "Together, these come to "+total.String()+".")
	}
	return "Thank you for hosting.\n\n" + strings.Join(lines, "\n") + afterPayment, nil
}

const afterPayment = "\n\nThis does not include any rent that a guest pays you directly. Please reply if the money does not reach you."

func news(ctx context.Context, src Source, person core.ID, subject string, words func(safety.Approval) (string, error)) (Email, error) {
	return safety.Read(ctx, src, func(v command.View, person core.ID) (Email, error) {
		member := v.System().Persons[person]
		if member == nil {
			return Email{}, core.Errorf(core.NotFound, "Settle can only draft this email to a member. A coordinator can add a host as a member.")
		}
		a := &notice.Agreement{ID: person, Person: person, Org: member.Org, GuestOrg: v.Actor().Org}
		if err := address(v, a); err != nil {
			return Email{}, err
		}
		approval, err := safety.ApprovalOf(v, a.Person)
		if err != nil {
			return Email{}, err
		}
		text, err := words(approval)
		if err != nil {
			return Email{}, err
		}
		stops, err := safety.Stops(v)
		if err != nil {
			return Email{}, err
		}
		stopped := slices.ContainsFunc(stops, func(s safety.Stop) bool { return s.Subject() == a.Person })
		warnings, err := concerns(v, a, command.Clearance{Stopped: stopped})
		return write(v, a, subject, text, "", warnings), err
	}, person)
}
