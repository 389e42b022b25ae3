package roster

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/today"
)

// Counter gives Home its tasks and its counts of people from one reading. The store is one.
type Counter interface {
	Home(ctx context.Context, q today.Query) (Home, error)
}

// Home is the user's tasks, with counts of the people on their Arrivals page.
type Home struct {
	today.Agenda
	Staying, NoBed int
	MayHaveLeft    int     // of those Staying: their booking is over, but no departure is recorded
	ByTrust        []Trust // for a coordinator, the worst first. A single trust has no Waiting or rent

	// What Staying and NightsMonth leave out, because nobody has recorded the arrival.
	UnrecordedGuests, UnrecordedNights int
}

// Trust counts the people in each [Group], and those who are waiting for help, at a trust that has arrivals or a lead.
type Trust struct {
	Org, Name                         string
	Staying, Arriving, NoBed, Waiting int

	FirstBed   core.Date // the first night on which someone has no bed
	FirstBeds  int       // how many have none from that night
	Overdue    int       // of those who are Waiting
	Unreadable int       // people who may be waiting too, because their answers cannot be opened here

	SilentSince core.Date // the last news from its leads, if that was so long ago that these counts may be wrong

	Rent      payment.Months
	NoPayer   bool // some past stays are not in Rent, because nobody has recorded who pays
	Unchecked bool // or whether the guest arrived
}

// AddNoBed counts someone who needs a bed from a night.
func (t *Trust) AddNoBed(from core.Date) {
	if t.NoBed == 0 || from < t.FirstBed {
		t.FirstBed, t.FirstBeds = from, 0
	}
	if from == t.FirstBed {
		t.FirstBeds++
	}
	t.NoBed++
}

// SortTrusts puts first the trust that needs a bed soonest, and then goes by help and rent.
func SortTrusts(all []Trust) {
	slices.SortFunc(all, func(a, b Trust) int {
		return cmp.Or(
			cmp.Compare(cmp.Or(a.FirstBed, core.MaxDate), cmp.Or(b.FirstBed, core.MaxDate)),
			b.FirstBeds-a.FirstBeds, b.NoBed-a.NoBed,
			b.Overdue-a.Overdue, b.Waiting-a.Waiting,
			cmp.Compare(b.Rent.Unpaid(), a.Rent.Unpaid()), cmp.Compare(a.Name, b.Name))
	})
}
