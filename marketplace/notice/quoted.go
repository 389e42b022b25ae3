package notice

import (
	"cmp"
	_ "embed"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/orgname"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/layout"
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
		marketplace.FirstNight{Undecided: true}.ForHost(), aboutTheDates, payment.NightsStayed, payment.AmendAgreement, "Ask " + howToCheck,
	}, signOff(n.ID, n.LeadName, orgname.Short(n.LeadOrgName)), n.whoAndWhen(n.Since), n.guestLines(false), n.whoToCall(),
		n.earlierWordings(), n.wordingsBeforeLayout())
	if !n.Room.IsZero() { // it may have been sent before the guest arrived or left, or the check could be made
		n.Agreement = new(*n.Agreement)
		n.checkIsOpen = false
		rows := n.rows()
		heading, steps := n.stepsForHost()
		asSent := layout.Email{{Text: heading, Steps: joinAsks(steps)}, {Steps: steps}} // 0.11.0 does not join them
		all = append(all, "Arrives: "+rows.Arrives.Value, "Leaves: "+rows.Leaves.Value, asSent.Text(),
			"1. "+agreementIsAttached, "2. "+agreementIsAttached)
	}
	return stepNumber.ReplaceAllString(strings.Join(all, "\n"), "$1 $2\n$2") + "\n"
}

// wordingsBeforeLayout has the sentences and rows that 0.10.0 sends, and this version does not. Never reword them.
func (n *Notice) wordingsBeforeLayout() block {
	b := slices.Concat(block{sentencesBeforeLayout, strings.Replace(n.howToReach, "Urgent or out of hours: ", "\n", 1)},
		signOff(n.ID, n.LeadName, n.LeadOrgName), signOff(n.ID, n.LeadName, n.LeadOrgName, n.LeadsOwnNumber))
	if n.Room.IsZero() {
		return b
	}
	var terms block
	rows := n.rows()
	terms.addRows(rows.Arrives, rows.Leaves, rows.Rent, rows.Total, rows.Extra)
	terms = append(terms, n.payers(rows)...)
	for _, g := range n.Introduction.Guests {
		terms.add("Flight number", typed(g.Flight))
		terms.add("Terminal", typed(g.Terminal))
	}
	booked := n.Dates.From - marketplace.RightToRentWindow(n.Since.Date())
	text := strings.Join(terms, "\n")
	return append(b, text, strings.ReplaceAll(text, "(was ", "(instead of "), // as 0.7.0 puts it
		"Do this on or after "+booked.Long()+", and keep a dated copy.", "Rent still counts from "+n.Dates.From.DayAndMonth()+".")
}

//go:embed quoted.txt
var sentencesBeforeLayout string

// earlierWordings has the sentences that versions up to 0.9.0 send, and this one may not. Never reword them.
func (n *Notice) earlierWordings() block {
	b := block{
		"Hello " + typed(n.Name) + ",", "Can a new colleague stay in your room?", "Can you help a colleague?",
		"This booking is confirmed. Thank you for hosting.", agreeMeetingPoint, greetByName,
		"You would meet them at the airport and take them to where they are staying.",
		"Reply with “yes” or “no”, and a recruitment lead will record your answer.",
		"We will only give the guest your address once you have accepted and we have confirmed the booking.",
		"We will ask you before changing the booked dates.", "The arrangements have not changed.", "Thank you. Your booking is confirmed.",
		"To contact " + typed(cmp.Or(n.LeadName, "the recruitment lead")) + ", reply to this email.",
		"1. By law, you must check each adult’s right to rent. See below.",
		"The recruitment lead can help.", "Please tell us when you have done the check.",
		"We do not email your guest’s phone number. If you would like it, ask the recruitment lead to phone you.",
	}
	unchanged := *n.Agreement
	unchanged.Changes = nil
	b = append(b, (&Notice{Agreement: &unchanged}).headline())
	if n.Introduction.Lead != "" {
		b.add("Lead’s phone", typed(n.Introduction.Lead))
	}
	if !n.Lands.IsZero() {
		b.add(n.landingLabel(), n.landing())
	}
	if n.Room.IsZero() {
		for _, g := range n.Introduction.Guests { // up to 0.11.0
			b.add("Guest’s name", typed(g.Name))
		}
		b = append(b, "Open Settle to see who your guest is.")
		b.add("Type of help", n.Help.Label())
		b.add("Address", n.whereTheAddressIs())
		return b
	}
	b.add("Room", typed(n.RoomTitle))
	b.add("Dates", n.stayDates())
	b.add("Rent", cmp.Or(n.rents, n.Week.Week()))
	if n.Pays != "" {
		b.add("Who pays", typed(n.Pays))
	}
	if n.jobs != "" {
		b.add("Guest’s job", n.jobs)
	}
	if n.Key.Kind == kindCorrected {
		b.add("Correction", n.corrected())
	}
	if n.change != (Change{}) {
		b.add("New dates", n.wholeStay(cmp.Or(n.change.Dates, n.Dates)))
		b.add("New rent", marketplace.RentFromNight(n.change.Week, n.change.RentFrom))
	}
	return b
}
