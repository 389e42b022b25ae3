// Package roster decides who is in each list of arrivals. Home counts people by the same rules, so that a count opens a
// list of exactly that many.
package roster

import (
	"cmp"
	"context"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/today"
)

// Source lists arrivals. The store is one.
type Source interface {
	Roster(ctx context.Context, f Filter) (List, error)
}

// Group is a set of people. Routes contain the values.
type Group string

// The groups.
const (
	Due      Group = ""         // anyone who lacks something, and the others whom Filter.Days chooses
	InNeed   Group = "now"      // only those who lack something
	Landing  Group = "landing"  // those who land on Filter.Dates
	ThisWeek Group = "week"     // see [guests.ArrivalFilter.Within7]
	Arriving Group = "arriving" // those who land on the days of [Soon]
	Staying  Group = "staying"  // each guest once, whether they share a booking or have 2
	NoBed    Group = "nobed"    // see [BedNeeded], up to the end of [Soon]; the soonest first
	Chosen   Group = "chosen"   // only those in Filter.InView
)

// Supported is the Filter.Org of the people whom the user supports. Anyone but a coordinator only gets those.
const Supported = "mine"

// Filter chooses people, and how much is read about them.
type Filter struct {
	Group Group
	Days  int        // until the last landing. Zero is everyone who is expected, is staying or [IsLookedAfter]
	Dates core.Range // a zero date leaves that end open

	Org        string // empty for every trust
	Lead       core.ID
	Text       string
	OrManager  bool // Text also finds people by their manager, which is slow
	WithoutBed bool
	Closed     bool // also closed records
	Months     bool // fill in List.Months
	Private    bool // fill in Person.Private

	Sort       string // see [Sort]
	Descending bool

	// Details are slow to decrypt, so only the first few people and these others are [Person.Complete].
	First            int
	InView, Selected []core.ID
}

// List is the people whom a filter chooses.
type List struct {
	People     []*Person
	Matches    int  // of the search, in any group
	OtherDates bool // nobody in the group matches the search, so People is everyone who does
	Closed     int  // how many closed records were left out

	Months []core.Date // the first day of each in which anyone at Filter.Org lands, by [NextFirst]
}

// Person is one row. Until it is Complete, only Arrival, Lands and BedFrom can be relied on. Act is only set for someone
// who is selected alone.
type Person struct {
	today.Person
	BedFrom  core.Date // see [BedNeeded]; zero if they need none
	BedUntil core.Date // the end of those nights; zero if they are the whole stay

	Complete, Closed bool
	StaffGroup, Site string
	Nights           int
	Private          Private
}

// Private is for the lead herself. A saved list may go to a manager, who may be a former host.
type Private struct {
	Names map[arrivals.Want]string // of the driver and buddy; see [arrivals.Providers]
	MetBy string                   // the colleague or taxi in the person's record, even if no pickup was arranged
	Notes []string                 // in the person's record, such as an imported comment
	Stay  Stay
	Own   guests.OwnColumns
}

// PrivateOf takes names from the members, or else from the person's record.
func PrivateOf(who arrivals.Providers, members map[core.ID]string, record core.Personal) Private {
	driver := members[who.Driver]
	metBy, _ := record.Collector()
	if who.ArrangedPickup {
		driver = metBy
	}
	return Private{MetBy: metBy, Notes: record.Notes(), Names: map[arrivals.Want]string{
		arrivals.WantPickup: driver, arrivals.WantBuddy: cmp.Or(members[who.Buddy], record.Buddy),
	}}
}

// Helper returns who meets one of the person's needs, if the reader may know. It also returns the state of that need,
// which counts anyone whom a lead has only written in their record.
func (p *Person) Helper(want arrivals.Want, need arrivals.Provided) (name string, state arrivals.Provided) {
	name = p.Private.Names[want]
	isNamedBuddy := want == arrivals.WantBuddy && name != "" && p.Providers.Buddy.IsZero()
	wasMet := want == arrivals.WantPickup && need.Label == arrivals.NoneRecorded && p.Private.MetBy != ""
	switch {
	case isNamedBuddy:
		return name, arrivals.Provided{State: arrivals.ProvisionDone, Label: "Named"}
	case wasMet:
		return p.Private.MetBy, arrivals.Provided{State: arrivals.ProvisionDone, Label: "Met"}
	case need.State == arrivals.ProvisionMissing:
		return "", need
	}
	return name, need
}

// Qualify corrects the needs of a past or closed record, which a journey words as if it were under way.
func (p *Person) Qualify(day core.Date) {
	isOver := day > p.Lands.Date()+guests.JourneyLasts
	for want, need := range p.Ready {
		isBed := want == arrivals.WantBed
		unexplained := need.State == arrivals.ProvisionNotNeeded && need.Note == ""
		missing := need.State == arrivals.ProvisionMissing && !isBed
		switch {
		case p.Closed && (missing || unexplained):
			p.Ready[want] = arrivals.Provided{State: arrivals.ProvisionNotNeeded, Label: "Closed"}
		case isBed && unexplained && p.Lands.Date() < day:
			p.Ready[want] = arrivals.Provided{State: arrivals.ProvisionNotNeeded, Label: arrivals.NoneRecorded}
		case missing && isOver:
			p.Ready[want] = arrivals.Provided{State: arrivals.ProvisionNotNeeded, Label: need.Label}
		}
	}
}

// IDs returns the people's arrivals.
func IDs(people []*Person) []core.ID {
	ids := make([]core.ID, len(people))
	for i, p := range people {
		ids[i] = p.Arrival
	}
	return ids
}
