package markettest

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

// AssumeNo lets the lookups of some subjects find nothing, even if a real store might find something. A test that
// uses it checks no rule that depends on them.
func (w *World) AssumeNo(subjects ...Subject) { w.assumed = append(w.assumed, subjects...) }

// leftToBusyWeeks is what the random histories and years here assume away. So a room may be asked for before its host has
// heard that it is free, for example. The busy weeks try those rules on real stores.
var leftToBusyWeeks = []Subject{
	Departures, Ties, HostsAway, SharedBeds, Lodgings, OtherLandings, Notes, Notices, Messages, UnsentRent, KeptRecords, Erasures,
}

// arisesFrom has the facts without which a subject is certainly empty.
var arisesFrom = map[Subject][]core.Fact{
	HeldEntries: nil, // these computers share one clock, and each person's keys are on all of theirs
	Notices:     {core.NoticeGiven{}, core.NoticeUnanswered{}},
	Erasures:    {core.MemberErased{}, core.PartsErased{}},
	UnsentRent:  {core.PaymentDefaultSet{}, core.PaymentSet{}, core.GuestPayerSet{}},
	KeptRecords: {core.RoomListed{}, core.OfferMade{}, core.OfferMadeV2{}},
	Departures:  {core.BookingLeftOn{}, core.BookingMovedTo{}, core.StayNoted{}, core.GuestLeft{}},
	SharedBeds:  {core.MemberMerged{}, core.MemberRevoked{}, core.MemberRevokedV2{}},
	Lodgings:    {core.BookingConfirmed{}, core.StayImported{}},
	Ties:        {core.ArrivalRecorded{}, core.ColleagueRecorded{}},
	Messages:    {core.MessageSent{}},
	Notes:       {core.LeadsNoted{}},
	HostsAway:   {core.BookingDeclined{}, core.BookingCancelled{}},

	OtherLandings: {core.ArrivalRecorded{}},
}

// hasNone reports whether a subject is empty, or the test has assumed so.
func (v view) hasNone(subject Subject) bool {
	facts, isKnown := arisesFrom[subject]
	mayHaveSome := !isKnown || slices.ContainsFunc(facts, func(f core.Fact) bool { return v.r.hasKind[f.Kind()] })
	return !mayHaveSome || slices.Contains(v.d.world.assumed, subject)
}
