package arrivals

import "settle.example/settle/marketplace/core"

type practicalHelp struct {
	kind core.OfferKind
	with string // packs that have been sent contain these words, so they never change
}

// practicalKinds leaves out worship, because several people read a team's mailbox, and a pickup, which is always planned.
var practicalKinds = []practicalHelp{
	{core.OfferSIM, "a UK SIM card"},
	{core.OfferBank, "a bank account"},
	{core.OfferGP, "finding a doctor (GP)"},
	{core.OfferNI, "a National Insurance number"},
	{core.OfferKeys, "keys and the first evening"},
	{core.OfferKit, "bedding and other basics"},
	{core.OfferTour, "getting to know the area"},
	{core.OfferTransport, "public transport"},
	{core.OfferShopping, "shopping"},
	{core.OfferDialect, "local words and accents"},
	{core.OfferSchool, "schools"},
	{core.OfferFamily, "settling a family in"},
	{core.OfferExam, "exam practice"},
}

// PracticalHelp returns the topics that a guide only has while someone offers that help. Each is the code of its kind.
func PracticalHelp() (all []MessageTopic) {
	for _, h := range practicalKinds {
		all = append(all, MessageTopic(h.kind.String()))
	}
	return all
}

// HelpWith returns words such as "a bank account" for one of those topics. It is empty for any other.
func (t MessageTopic) HelpWith() string {
	h, _ := t.practical()
	return h.with
}

func (t MessageTopic) practical() (practicalHelp, bool) {
	for _, h := range practicalKinds {
		if h.kind.String() == string(t) {
			return h, true
		}
	}
	return practicalHelp{}, false
}
