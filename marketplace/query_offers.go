package marketplace

// OfferFilter restricts a list of offers.
type OfferFilter struct {
	Kind     *OfferKind
	Mine     bool
	Language string
	On       Date // available on that date
	Begins   Date // the landing of the newcomer, around which a buddy must have a place
	Outcode  string
	Airport  string
	OpenOnly bool
	Offset   int
	Limit    int
}

// OfferRow is an offer in a list.
type OfferRow struct {
	Offer     ID
	Facts     OfferFacts
	Title     string
	Note      string
	State     OfferState
	Volunteer string
	OrgName   string
	Taken     int // pairings that take capacity now
	Mine      bool
}

// OfferDetail is an offer's page.
type OfferDetail struct {
	OfferRow
	Pairings []PairingRow
	KeptBy   KeeperRow // the device that says yes and keeps the number of people
	Epoch    int       // how many devices have kept it, this one included
}

// PairingFilter restricts a list of pairings.
type PairingFilter struct {
	Mine    bool // this person's as a volunteer or a lead
	Arrival ID
	Offer   ID
	Open    bool
	Limit   int
}

// PairingRow is a pairing in a list.
type PairingRow struct {
	Pairing   ID
	Offer     ID
	Kind      OfferKind
	Arrival   ID
	Guest     string
	Flight    string
	Airport   string
	Lands     Instant // where the landing has moved away from a pickup that is open
	Terminal  string
	Phone     string // the guest's
	Note      string // from the lead
	Volunteer string
	State     PairingState
	Reason    Reason
	At        Instant
	Deadline  Instant
	Contacts  []ContactLogged
	Side      Side // SideHost: the volunteer; SideGuest: the lead
}

// Details is what a volunteer needs in order to meet the guest, beside name and time.
func (p *PairingRow) Details() (all []string) {
	add := func(label, value string) {
		if value != "" {
			all = append(all, label+value)
		}
	}
	if p.Kind == OfferPickup {
		if !p.Lands.IsZero() {
			add("the landing has moved to ", p.Lands.String())
		}
		add("flight ", p.Flight)
		add("", p.Airport)
		add("terminal ", p.Terminal)
	}
	add("telephone ", p.Phone)
	add("note: ", p.Note)
	return all
}
