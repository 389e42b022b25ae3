package signup

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/email"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// The questions that a blank offer leaves for the sender to answer.
var (
	aboutPerson = []string{askName, askEmail, askPhone}
	aboutHost   = []string{askName, askEmail, askPhone, askPostcode, askRent, askWomen}
)

const blankAdvice = "Rent and photos are optional."

// BlankRoom returns an offer of a room for someone to fill in. It is short, so that its link fits in a QR code.
func BlankRoom(to, trust string) Email {
	form := blankForm(aboutHost, trust, askIncludes+": Bills", askHelp+" "+SpareRoom)
	return Email{To: to, Subject: "Offer of a room", Body: form + "\n" + blankAdvice + "\n"}
}

// BlankHelp returns an offer of help for someone to fill in.
func BlankHelp(to, trust string, kind core.OfferKind) Email {
	return Email{To: to, Subject: "Offer of help", Body: blankForm(aboutPerson, trust, askHelp+" "+kind.Label())}
}

func blankForm(asked []string, trust string, answered ...string) string {
	lines := []string{firstLine, askTrust + ": " + plainAnswerLine(email.PlainSymbols(trust))}
	for _, q := range asked {
		lines = append(lines, q+": ")
	}
	lines = append(lines, answered...)
	lines = append(lines, lastLine, "")
	return strings.Join(lines, "\n")
}

// isBlank reports whether an offer has not been filled in, like the one that a reply quotes.
func isBlank(cells []string) bool {
	return !slices.ContainsFunc(aboutHost, func(q string) bool { return cells[slices.Index(questions, q)] != "" })
}

// combine adds another offer from the same person, because each blank offer is for only one thing. It returns false
// and changes nothing if their answers disagree.
func (r *Row) combine(other Row) bool {
	cells := slices.Clone(r.Cells)
	help := slices.Index(questions, askHelp)
	addsHelp := !strings.Contains(cells[help], other.Cells[help])
	for i, answer := range other.Cells {
		cells[i] = cmp.Or(cells[i], answer)
		mayDiffer := i == help || addsHelp && questions[i] == askPhone // people space a number differently each time
		if answer != "" && !mayDiffer && !strings.EqualFold(cells[i], answer) {
			return false
		}
	}
	if addsHelp {
		cells[help] += "; " + other.Cells[help]
	}
	r.Cells = cells
	return true
}

// Mailbox returns the address that a trust has entered for offers, or nothing.
func Mailbox(words command.Words, org string) string {
	address, _ := members.CheckEmail(email.FirstAddress(words.Current(org, "mailbox", command.English).Text))
	return address
}
