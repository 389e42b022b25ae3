package core

// ArrivalMoveAsked is a lead's request to move an arrival to another organisation. Every version lets only someone who
// acts for both make that change, so a coordinator's computer makes it. Until then the present leads stay responsible.
type ArrivalMoveAsked struct {
	Arrival ID     `cbor:"1,keyasint"`
	Org     string `cbor:"2,keyasint,omitempty"` // empty withdraws the request
	Site    string `cbor:"3,keyasint,omitempty"`
}

// Kind implements [Fact].
func (ArrivalMoveAsked) Kind() string { return "arrival.move_asked" }

// Version implements [Fact].
func (ArrivalMoveAsked) Version() uint { return 1 }

// Record implements [Attached].
func (f *ArrivalMoveAsked) Record() ID { return f.Arrival }

// FormerOrg is an organisation that an arrival was moved from.
type FormerOrg struct {
	Org  string
	Last Ref // the last entry that was sealed to its leads
	Move Ref // the entry that moved them away
}

// maxFormerOrgs bounds the moves that an arrival remembers.
const maxFormerOrgs = 8

func (a *Arrival) takeMoveRequest(fact *ArrivalMoveAsked) (Outcome, string) {
	if fact.Org != "" && (!ValidOrgCode(fact.Org) || fact.Org == a.Facts.Org) || len(fact.Site) > MaxShortCode {
		return Void, "invalid"
	}
	a.MovingTo, a.MovingToSite = fact.Org, fact.Site
	return Applied, ""
}

// noteMove comes before the change of organisation is applied.
func (a *Arrival) noteMove(e *Entry) {
	a.Former = newest(append(a.Former, FormerOrg{a.Facts.Org, a.Last, e.Ref}), maxFormerOrgs)
	a.orgSince, a.MovingTo, a.MovingToSite = e.Clock.Instant(), "", ""
}
