package cohort

import (
	"context"

	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// For each night, the outlook gives as many people as possible a free room within reach of their work, one each. It
// ignores their needs and budgets, so it can show a shortage but can never promise that there is none.

// OutlookMonths is how many months an [Outlook] covers, including the present one.
const OutlookMonths = 6

// OutlookSource is the store.
type OutlookSource interface {
	BedShortages(ctx context.Context) (Outlook, error)
}

// Outlook is the coming months, for the whole system.
type Outlook struct {
	Months []Month
	// Unlocated need a bed in these months, but have no known workplace. Nobody can say that a room is within their reach.
	Unlocated People
	// Partial means that the reader cannot know of every room that must not be used, so there may be other shortages.
	Partial bool
}

// Month is a calendar month, from today on.
type Month struct {
	Nights  core.Range
	Hardest Night
	Groups  []HospitalGroup // that are short on any night, in order of name. No hospital is in two
}

// Night is the figures for one night.
type Night struct {
	Date   core.Date
	Needed int // people with no agreed bed
	Short  int // those of them for whom there is no room
	Free   int // rooms, wherever they are
}

// HospitalGroup is hospitals that compete for the same rooms, so that rearranging could move a shortage between them.
type HospitalGroup struct {
	Hospitals []string // names, in order. Empty for people with no known workplace, if too few rooms are left anywhere
	Worst     core.Date
	Short     int // on that night
	People        // Arrivals is for that night, and Orgs for every night that is short
}

// People is some people who need a bed.
type People struct {
	Arrivals []core.ID
	Orgs     []string // their employers' codes, in order
}

// Name returns "Crawley Hospital and East Surrey Hospital".
func (g *HospitalGroup) Name() string {
	if len(g.Hospitals) == 0 {
		return "Workplace not known"
	}
	return plural.And(g.Hospitals)
}

// Public returns what members other than leads may know: the months, hospitals and trusts, with no people, counts or days.
func (o *Outlook) Public() Outlook {
	public := Outlook{Unlocated: People{Orgs: o.Unlocated.Orgs}, Partial: true}
	for _, month := range o.Months {
		shown := Month{Nights: month.Nights}
		for _, g := range month.Groups {
			shown.Groups = append(shown.Groups, HospitalGroup{Hospitals: g.Hospitals, People: People{Orgs: g.Orgs}})
		}
		public.Months = append(public.Months, shown)
	}
	return public
}

// Need is nights for which someone has no agreed bed.
type Need struct {
	Arrival core.ID
	Org     string
	Work    assets.Place // zero if it is not known
	Nights  core.Range
}

// Home is rooms in one place that share a limit on lodgers.
type Home struct {
	Cell    core.Cell    // zero if it is not known, which is within nobody's reach
	Free    []core.Range // each vacancy of each room
	Limit   int          // zero for none
	Lodgers []core.Range // one for each person who is booked
}

// OutlookPeriod returns the nights that an [Outlook] covers.
func OutlookPeriod(today core.Date) core.Range {
	year, month, _ := today.Time().Date()
	return core.Range{From: today, To: core.NewDate(year, month+OutlookMonths, 1)}
}

// OutlookOf works out the outlook. It is pure.
func OutlookOf(today core.Date, needs []Need, homes []Home) Outlook {
	r := newRegion(OutlookPeriod(today), needs, homes)
	var o Outlook
	for _, need := range r.sites[unlocated].needs {
		o.Unlocated.Arrivals = append(o.Unlocated.Arrivals, need.Arrival)
		o.Unlocated.Orgs = append(o.Unlocated.Orgs, need.Org)
	}
	o.Unlocated.tidy()
	for from := today; from < r.period.To; {
		year, month, _ := from.Time().Date()
		to := core.NewDate(year, month+1, 1)
		o.Months = append(o.Months, r.month(core.Range{From: from, To: to}))
		from = to
	}
	return o
}
