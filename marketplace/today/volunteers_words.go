package today

import (
	"cmp"
	"fmt"

	"settle.example/settle/marketplace/core"
)

// helpPhrases says what a volunteer does, because the label of a type of help does not fit into a sentence.
var helpPhrases = map[core.OfferKind]string{
	core.OfferPickup:    "meet %s at the airport",
	core.OfferBuddy:     "support %s as their buddy",
	core.OfferMentor:    "mentor %s",
	core.OfferCoach:     "give %s career coaching",
	core.OfferTour:      "show %s around town",
	core.OfferBank:      "help %s open a bank account",
	core.OfferGP:        "help %s register with a GP",
	core.OfferSIM:       "help %s get a UK SIM card",
	core.OfferSchool:    "help %s apply for a school place",
	core.OfferWorship:   "help %s find a place of worship",
	core.OfferTransport: "help %s use public transport",
	core.OfferDialect:   "help %s understand local expressions and hospital terms",
	core.OfferNI:        "help %s get a National Insurance number",
	core.OfferShopping:  "go shopping with %s",
	core.OfferFamily:    "support %s and their family",
	core.OfferKeys:      "welcome %s and hand over the keys",
	core.OfferKit:       "bring %s a starter kit",
	core.OfferExam:      "help %s practise for an exam",
	core.OfferHousing:   "help %s find a home",
}

// helpPhrase returns "help Ada Obi open a bank account".
func helpPhrase(kind core.OfferKind, guest string) string {
	return fmt.Sprintf(cmp.Or(helpPhrases[kind], "help %s"), guest)
}
