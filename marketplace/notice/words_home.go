package notice

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
)

// OnHome reports whether the notice is news on the user's own Home. A question has its own task there, and a plan that is
// going ahead has its own card, with the latest landing and contacts.
func (n *Notice) OnHome(now core.Instant) bool {
	if !n.Own || !n.Current || n.LeftEarly || n.Stopped || n.NeedsAnswer() || n.isReceipt() {
		return false
	}
	switch n.Key.Kind {
	case kindIntroduction, kindMoved, kindLead, kindLeadNumber, kindNumber, kindName:
		return false
	case kindConfirmed:
		return n.thinksCancelled()
	case kindTerms:
		return !n.Room.IsZero()
	case kindLeft:
		return n.At > now-NewsDays*day
	}
	return true
}

// HomeWords gives the subject and text of a host's news about one booking, in the words of its email. There must be at
// least one notice, with its details.
func HomeWords(all []Notice) (subject, text string) {
	s := sectionsOf(all)[0]
	var openings, terms, advice block
	for _, n := range s.notices() {
		openings = addNew(openings, block{n.wording().opening})
		terms = addNew(terms, n.termsInBrief())
		advice = addNew(advice, slices.Concat(n.paidAlready(), n.adviceOnRent(), n.whenRentStarts()))
	}
	return s.main.wording().subject, strings.Join(slices.Concat(openings, terms, advice), " ")
}

func (n *Notice) termsInBrief() block {
	switch {
	case n.Key.Kind == kindCorrected && n.counted.Nights() <= 0:
		return block{n.corrected()}
	case n.Stage == Cancelled, n.Stage == Withdrawn:
		return block{"This was for “" + n.RoomTitle + "” from " + n.Dates.String() + "."}
	}
	rows := n.rows()
	var b block
	if n.Key.Kind != kindTerms || rows.Days.Undecided { // or else its opening has any dates or total that are new
		b = block{"The stay is from " + withNights(rows.Nights) + ", and its total rent is " + rows.Total.Value + "."}
	}
	for _, payer := range rows.Payers() {
		b = append(b, payer.String()+".")
	}
	return b
}
