package today

import (
	"cmp"
	"fmt"

	"settle.example/settle/marketplace"
)

// helpPhrases says what a volunteer does, because the label of a type of help does not fit into a sentence.
var helpPhrases = map[marketplace.OfferKind]string{
	marketplace.OfferPickup:    "meet %s at the airport",
	marketplace.OfferBuddy:     "support %s as their buddy",
	marketplace.OfferMentor:    "mentor %s",
	marketplace.OfferCoach:     "give %s career coaching",
	marketplace.OfferTour:      "show %s around town",
	marketplace.OfferBank:      "help %s open a bank account",
	marketplace.OfferGP:        "help %s register with a GP",
	marketplace.OfferSIM:       "help %s get a UK SIM card",
	marketplace.OfferSchool:    "help %s apply for a school place",
	marketplace.OfferWorship:   "help %s find a place of worship",
	marketplace.OfferTransport: "help %s use public transport",
	marketplace.OfferDialect:   "help %s understand local expressions and hospital terms",
	marketplace.OfferNI:        "help %s get a National Insurance number",
	marketplace.OfferShopping:  "go shopping with %s",
	marketplace.OfferFamily:    "support %s and their family",
	marketplace.OfferKeys:      "welcome %s and hand over the keys",
	marketplace.OfferKit:       "bring %s a starter kit",
	marketplace.OfferExam:      "help %s practise for an exam",
	marketplace.OfferHousing:   "help %s find a home",
}

// helpPhrase returns "help Ada Obi open a bank account".
func helpPhrase(kind marketplace.OfferKind, guest string) string {
	return fmt.Sprintf(cmp.Or(helpPhrases[kind], "help %s"), guest)
}
