package report

// The disclosure rule for counts of people below the national level (NHS Digital, 2018): 1 to smallest-1 prints as a
// star, 0 is shown, and others are rounded to the nearest roundTo. Nights and money print as a star if they come from
// fewer than smallest people.
const (
	smallest = 8
	roundTo  = 5
)

// Count holds the figures of one row or of the total. The rows' nights and money add up to the total. Their people need
// not, because one person may be in several rows.
//
// People must be the number of different people whom the figure could point
// to. Where it could point to guests and to hosts, pass the smaller number.
type Count struct {
	People      int   // behind Nights, SavingPence and RentPence
	Nights      int   // slept
	SavingPence int64 // against the area average
	RentPence   int64 // agreed

	PlannedPeople int // behind Planned
	Planned       int // nights to come

	savingUnknown bool
}

// Published is a Count as it may leave the machine.
type Published struct {
	People, Nights, Planned, Saving, Rent Cell
}

// Suppressed reports whether a figure of it is withheld.
func (p Published) Suppressed() bool {
	for _, c := range []Cell{p.People, p.Nights, p.Planned, p.Saving, p.Rent} {
		if c.kind == KindSuppressed {
			return true
		}
	}
	return false
}

// Exact returns the figures as they are, for a report marked internal.
func Exact(c Count) Published {
	saving := Pence(c.SavingPence)
	if c.savingUnknown {
		saving = Text(NotKnown)
	}
	return Published{
		People: Int(int64(c.People)), Nights: Int(int64(c.Nights)), Planned: Int(int64(c.Planned)),
		Saving: saving, Rent: Pence(c.RentPence),
	}
}

// PublishPeople returns a single count of people as it may leave the machine.
func PublishPeople(n int) Cell {
	switch {
	case n == 0:
		return Int(0)
	case n < smallest:
		return Suppressed()
	default:
		return Int(int64(rounded(n)))
	}
}

// Publish returns the rows of one table and their total as they may leave the
// machine, and how many rows have a figure withheld. whole is the count behind
// the total: the sum of the rows' nights and money, and its own number of
// different people.
//
// It withholds small rows, and enough others that no withheld figure follows from the total, and that any derivable sum
// of withheld figures comes from at least 8 people. It keeps the total if possible; see DESIGN.md. This protects only
// one table. Review tables of the same nights, with other groupings or similar periods, before publishing them
// together.
func Publish(rows []Count, whole Count) (published []Published, total Published, suppressed int) {
	slept := hide(rows, whole, func(c Count) (int, int64) { return c.People, int64(c.Nights) })
	planned := hide(rows, whole, func(c Count) (int, int64) { return c.PlannedPeople, int64(c.Planned) })
	published = make([]Published, len(rows))
	for i, c := range rows {
		p := Exact(c)
		p.People = PublishPeople(c.People)
		if slept.hidden[i] || c.People == 0 && (c.SavingPence != 0 || c.RentPence != 0) {
			p.People, p.Nights, p.Saving, p.Rent = Suppressed(), Suppressed(), Suppressed(), Suppressed()
		}
		if planned.hidden[i] {
			p.Planned = Suppressed()
		}
		if p.Suppressed() {
			suppressed++
		}
		published[i] = p
	}
	total = Exact(whole)
	total.People = PublishPeople(slept.people)
	if !slept.total || slept.peoplePinned(rows) {
		total.People = Suppressed()
	}
	if !slept.total {
		total.Nights = Suppressed()
	}
	if !slept.total || slept.moneyPinned(rows, whole, func(c Count) int64 { return c.SavingPence }) {
		total.Saving = Suppressed()
	}
	if !slept.total || slept.moneyPinned(rows, whole, func(c Count) int64 { return c.RentPence }) {
		total.Rent = Suppressed()
	}
	if !planned.total {
		total.Planned = Suppressed()
	}
	return published, total, suppressed
}

// rounded is n to the nearest roundTo.
func rounded(n int) int { return (n + roundTo/2) / roundTo * roundTo }
