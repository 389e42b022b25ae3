package main

import (
	"encoding/json"
	"strings"

	"settle.example/settle/marketplace/today"
)

// releasedLaw pairs phrases of the legal notes with the wording that released versions printed in JSON, which scripts
// may compare. Both have the same meaning: when the law changes, delete the pair.
var releasedLaw = []string{
	"occupier. The host does not need a court order to make them leave once the stay has ended",
	"occupier: once the stay has ended, no court order is needed for them to leave",
	"Covered by the organisation’s",
	"On the organisation’s",
	"Whether it is a tenancy depends on how the room is let in practice, not on what the agreement is called",
	"How the room is really let decides whether it is a tenancy, not what the paper is called",
	"The stay lasts until the agreed end date. Neither side can give notice to end it early, unless their agreement allows this. " +
		"They can end it at any time if they both agree",
	"The stay runs to its agreed last day. Neither side can end it earlier by notice, unless their agreement allows that; " +
		"both together can end it on any day",
	"If the stay continues without an end date, the host must give reasonable notice. This is usually one rental payment period. " +
		"The lodger usually gives 4 weeks’ or a month’s notice",
	"If it goes on without a last day, the host gives reasonable notice, usually one rental payment period, " +
		"and the lodger usually four weeks or a month",
	"For this stay, the deposit can be",
	"Here a deposit is",
	"A deposit cannot be more than the rent for 5 weeks. A holding deposit cannot be more than the rent for 1 week. " +
		"Nobody can be charged for cleaning, references, an inventory or a contract on top of the rent. " +
		"Any services must be included in the rent",
	"A deposit is the rent of 5 weeks at most, a holding deposit that of 1 week. " +
		"Nobody may be made to pay for cleaning, references, an inventory or a contract on top of the rent: " +
		"services belong in the rent",
	"If rent is paid weekly, the guest must be given a rent book",
	"Rent that is paid weekly needs a rent book",
	"does not have to go into a protection scheme",
	"needs no protection scheme",
	"check can be done from",
	"check can be made from",
	". It can only be done earlier for someone with an unlimited right to rent",
	"; earlier only for somebody whose right has no end",
	"The host must check every adult in the same way before they move in. This includes a partner who is not on the booking. " +
		"Only an agent who has agreed in writing can do the check instead. " +
		"Confirmation from a recruitment lead or a right to work check does not protect the host",
	"The host checks each adult before they move in, everyone alike, also a partner who is on no list. " +
		"Only an agent who took that on in writing can do it instead: " +
		"a lead’s word or a right to work check does not cover the host",
	"must keep a dated copy of the document or online check during the stay and for 12 months afterwards. Without it, the host has",
	"keeps a dated copy, or the page of the online check, for the stay and 12 months after. Without it there is",
	"who has no right to rent. This rises to £10,000 for a repeat breach. Both amounts are doubled for a tenant",
	"who may not rent, £10,000 when repeated, and twice that for a tenant",
}

// releasedCounts does the same for the counts of journeys in `today`.
var releasedCounts = []string{
	"arrival needs something", "newcomer lacks something",
	"arrivals need something", "newcomers lack something",
	"10 or more days", "ten or more days",
}

// journeysOut returns the counts of journeys in their released wording.
func journeysOut(a *today.Agenda) []taskOut {
	out, released := tasksOut(a.Journeys), strings.NewReplacer(releasedCounts...)
	if a.GapTally != "" {
		out[0].Detail = a.GapTally
	}
	for i := range out {
		out[i].Title, out[i].Detail = released.Replace(out[i].Title), released.Replace(out[i].Detail)
	}
	return out
}

// MarshalJSON writes the notes in their released wording.
func (l lawOut) MarshalJSON() ([]byte, error) {
	type fields lawOut // without this method
	released := strings.NewReplacer(releasedLaw...)
	for _, note := range []*string{&l.Occupier, &l.Notice, &l.Money, &l.RightToRent} {
		*note = released.Replace(*note)
	}
	return json.Marshal(fields(l))
}
