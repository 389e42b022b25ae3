package notice

import (
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
)

// Package reply recognises a quotation of these lines, and the subject, by their patterns. Add any new line there.

const (
	sayIfWrong  = "Tell us if this is wrong, or if your guest has left, did not come or is staying longer."
	sayIfEnded  = "Tell us if this is wrong."
	noNeedToSay = "Otherwise you do not need to reply."

	mostRentWords = 80 // for one guest
)

// RentLetter tells a host what an exported list has for them, and asks them to check it. It is not a notice, so it has
// nothing to record. Its references are not in the subject, so that a reply is never read as an answer.
func (a *Agreement) RentLetter(s payment.Statement) Draft {
	heading, next := rentHeading(s)
	body := EmailBody{{Text: greeting(a.Name)}, {Heading: heading}}
	contact := signOff(s.Stays[0].Booking, a.LeadName, a.LeadsOwnNumber)
	for i, stay := range s.Stays {
		body = append(body, EmailPart{Terms: statedRows(stay, len(s.Stays) > 1)})
		if i > 0 {
			contact.add("Reference", reference(stay.Booking))
		}
	}
	ask := sayIfEnded
	if slices.ContainsFunc(s.Stays, func(stay payment.StatedStay) bool { return !stay.HasLeft && !stay.IsPast }) {
		ask = sayIfWrong
	}
	body = append(body, EmailPart{Terms: settledRows(s.Sums)}, EmailPart{Text: ask + " " + noNeedToSay}, EmailPart{Contact: contact})
	if fits := len(strings.Fields(body.Text()+" "+next)) <= mostRentWords; fits || len(s.Stays) > 1 || s.ToRecover > 0 {
		body = slices.Insert(body, len(body)-1, EmailPart{Text: next})
	}
	d := Draft{Who: a.Who(), Private: true}
	d.To, _ = members.CheckEmail(a.Email) // empty if it is not one address
	d.Subject, body = practice(a.practice, "Your rent for "+s.Month.Time().Format("January 2006"), body)
	d.Body, d.HTML = body.Text(), body.HTML()
	return a.secured(d)
}

// rentHeading also says what happens next.
func rentHeading(s payment.Statement) (heading, next string) {
	switch {
	case s.ToRecover > 0:
		return payment.Pounds(s.ToRecover) + " is due back to the trust.", payment.HowRecovered
	case s.ToPay > 0:
		return "We have asked finance to pay you " + payment.Pounds(s.ToPay) + ".", s.WhenPaid
	case s.Paid > 0:
		return "Finance has paid you " + payment.Pounds(s.Paid) + ".", ""
	}
	return "There is nothing to pay for " + monthName(s.Month) + ".", ""
}

func monthName(day core.Date) string { return day.Time().Format("January") }

// settledRows explains a heading that is not the sum of the stays.
func settledRows(s payment.Sums) []payment.Row {
	switch {
	case s.Paid < 0:
		return []payment.Row{{Label: "Already repaid", Value: payment.Pounds(-s.Paid)}}
	case s.Paid > 0 && s.ToPay+s.ToRecover > 0:
		return []payment.Row{{Label: "Already paid", Value: payment.Pounds(s.Paid)}}
	}
	return nil
}

func statedRows(stay payment.StatedStay, isOneOfSeveral bool) []payment.Row {
	rows := []payment.Row{{Label: "Guest", Value: CleanText(stay.Guest)}}
	if nights := stay.Nights; nights.Count > 0 {
		row := payment.Row{Label: "For", Value: plural.Of(nights.Count, "night") + ", " + firstToLast(nights.Span)}
		if stay.GuestPaysRest {
			row.Label = "Trust pays for"
		}
		if isOneOfSeveral || len(stay.Adjustments) > 0 {
			row.Detail = "(" + payment.Pounds(nights.Owed) + ")"
		}
		rows = append(rows, row)
	} else if len(stay.Adjustments) == 0 {
		rows = append(rows, payment.Row{Label: "For", Value: "No nights in " + monthName(nights.Month)})
	}
	for _, change := range stay.Adjustments {
		rows = append(rows, adjustmentRow(change))
	}
	label, when := "Leaves", "to return when they leave"
	if stay.HasLeft {
		label, when = "Stay ended", "to return to your guest"
	} else if stay.IsPast {
		label, when = "Booked until", "to return to your guest"
	}
	if !stay.Leaves.IsZero() {
		rows = append(rows, payment.Row{Label: label, Value: weekday(stay.Leaves)})
	}
	if stay.Deposit > 0 {
		rows = append(rows, payment.Row{Label: "Deposit", Value: payment.Pounds(stay.Deposit) + ",", Detail: when})
	}
	return rows
}

// firstToLast is for nights in one month.
func firstToLast(nights core.Range) string {
	if nights.Nights() == 1 {
		return nights.From.DayAndMonth()
	}
	return nights.From.Time().Format("2") + " to " + (nights.To - 1).DayAndMonth()
}

func adjustmentRow(change payment.StatedNights) payment.Row {
	row := payment.Row{Label: "Adjustment", Value: payment.Pounds(change.Owed) + " more", Detail: "for " + monthName(change.Month)}
	if change.Owed < 0 {
		row.Value, change.Count = payment.Pounds(-change.Owed)+" less", -change.Count
	}
	if change.Count > 0 {
		row.Detail = "for " + plural.Of(change.Count, "night") + " in " + monthName(change.Month)
	}
	return row
}
