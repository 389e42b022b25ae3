package notice

import (
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/payment"
)

// stepNumber must not count as a sentence, or a reply could add those digits unnoticed. A quotation of HTML may lack it.
var stepNumber = regexp.MustCompile(`(?m)^(\d)\. (.*)`)

// Wordings returns every way in which an email may have put the notice, so that a quotation of it can be recognised.
func (n Notice) Wordings() string {
	n.Key.Reminder = true
	alone := section{main: n, phone: n.LeadsOwnNumber}
	all := slices.Concat(block{
		practiceLine, greeting(n.Name), alone.compose("", n.Since).Text(), n.howToAnswer("", n.Due+1), n.howToAnswer(linksAdvice, n.Due+1),
		"Accept Decline", askForSafetyDates, askForElectrical, sayIfAbsent, keepPrivate, n.howToReach, stillGoAdvice, "I can still go", closing,
		checkFlightNumber, askForContact, askForNumber, numberForDriver, latestDetails, agreementIsAttached, thanksForAgreeing,
		bookings.FirstNight{Undecided: true}.ForHost(), aboutTheDates, payment.NightsStayed, payment.AmendAgreement, "Ask " + howToCheck,
	}, signOff(n.ID, n.LeadName, assets.ShortOrgName(n.LeadOrgName)), n.whoAndWhen(n.Since), n.guestLines(false), n.whoToCall(),
		n.optionalLines())
	if !n.Room.IsZero() { // it may have been sent before the guest arrived or left, or the check could be made
		n.Agreement = new(*n.Agreement)
		n.checkIsOpen = false
		rows := n.rows()
		heading, steps := n.stepsForHost()
		asSent := EmailBody{{Text: heading, Steps: joinAsks(steps)}, {Steps: steps}} // 0.11.0 does not join them
		all = append(all, "Arrives: "+rows.Arrives.Value, "Leaves: "+rows.Leaves.Value, asSent.Text(),
			"1. "+agreementIsAttached, "2. "+agreementIsAttached)
	}
	return stepNumber.ReplaceAllString(strings.Join(all, "\n"), "$1 $2\n$2") + "\n"
}

// optionalLines has what an email of 0.11.0 or later may have said, although today's would leave it out.
func (n *Notice) optionalLines() block {
	b := block{"Can you help a colleague?"}
	for _, g := range n.Introduction.Guests {
		b.add("Guest’s name", CleanText(g.Name))
		b.add("Flight number", CleanText(g.Flight))
		b.add("Terminal", CleanText(g.Terminal))
	}
	if n.Introduction.Lead != "" {
		b.add("Lead’s phone", CleanText(n.Introduction.Lead))
	}
	unchanged := *n.Agreement
	unchanged.Changes = nil
	b = append(b, (&Notice{Agreement: &unchanged}).headline())
	if !n.Lands.IsZero() {
		b.add(n.landingLabel(), n.landing())
	}
	if n.Room.IsZero() {
		b.add("Type of help", n.Help.Label())
		return append(b, agreeMeetingPoint, greetByName, n.whereTheAddressIs())
	}
	b.add("Room", CleanText(n.RoomTitle))
	b.add("Dates", n.wholeStay(n.Dates))
	if n.jobs != "" {
		b.add("Guest’s job", n.jobs)
	}
	if n.Key.Kind == kindCorrected {
		b.add("Correction", n.corrected())
	}
	rows := n.rows()
	b.addRows(rows.Arrives, rows.Leaves, rows.Rent, rows.Total, rows.Extra)
	return slices.Concat(b, n.payers(rows), block{
		"Rent still counts from " + n.Dates.From.DayAndMonth() + ".", "We send this to finance after each month ends.",
	})
}
