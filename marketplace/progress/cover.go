package progress

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/volunteers"
)

// CoverMonths is the usual period of a [Cover].
const CoverMonths = 12

// CoverSteps are the steps of the journey on which trusts are compared.
var CoverSteps = []Choice{
	{"welcome_call", "Welcome call"},
	{"named_pastoral", "Pastoral support"},
	{"pack_sent", "Arrival pack"},
	{"bed_confirmed", "Confirmed bed"},
	{"pickup_arranged", "Airport pickup"},
	{"buddy_named", "Buddy"},
	{"bank", "Bank account"},
	{"gp", "GP registration"},
	{"induction", "Trust induction"},
}

// otherSteps appear only beside answers.
var otherSteps = []Choice{
	{"manager_ready", "Manager briefed"}, {"peers", "Introduced to their cohort"}, {"dialect", "Help with language used on wards"},
}

func stepLabel(key string) string {
	return cmp.Or(labelOf(CoverSteps, key), labelOf(otherSteps, key), "Recorded as done")
}

// CoverNote explains the shares.
const CoverNote = "Percentages are based on the support recorded in Settle and are rounded to the nearest 10%. They " + whoCounts +
	" Numbers of arrivals are rounded to the nearest 5. A star (*) means that fewer than 8 people needed the support."

const whoCounts = "include people who have since left, but not those who did not need the support or are not due to get it yet."

// Cells without a figure.
var (
	notDue     = report.Text("Not due for anyone")
	notTracked = report.Text("Not tracked")
	notOffered = report.Text("–")

	beforeSettle = report.Text("Not recorded")
)

// Cover compares the organisations that have arrivals or volunteers.
type Cover struct {
	Landed core.Range
	Orgs   []string         // by name
	Kinds  []core.OfferKind // that anyone offers

	Warning string // if some organisations have stopped sharing their records

	p        *Progress
	onScreen bool // every share is exact
	internal bool // every share but beds is exact
	arrivals map[string]int
	people   support.People
	earlier  int // people who landed before the period, and ended a stay in it
	noBed    int
	unhoused int // people whose stay has ended with no next home recorded
	shares   map[orgStep]Share
	places   map[orgKind]int
}

type orgStep struct{ org, step string }

type orgKind struct {
	org  string
	kind core.OfferKind
}

// Cover compares support for the people who landed in some months up to today.
func (p *Progress) Cover(ctx context.Context, months int) (*Cover, error) {
	if err := checkMonths(months); err != nil {
		return nil, err
	}
	return p.CoverOf(ctx, monthsBefore(p.Today+1, months))
}

// CoverBeside is [Progress.Cover] for the figures beside a self-assessment. It is empty if the reader may not see totals.
func (p *Progress) CoverBeside(ctx context.Context, months int) (*Cover, error) {
	if !visibility.Totals.OpenTo(p.me.Roles) {
		return &Cover{p: p}, nil
	}
	return p.Cover(ctx, months)
}

// CoverOf compares support for the people who have landed in a period. Either end of it can be left open.
func (p *Progress) CoverOf(ctx context.Context, landed core.Range) (*Cover, error) {
	landed.To = min(cmp.Or(landed.To, core.MaxDate), p.Today+1)
	c := &Cover{Landed: landed, p: p, internal: p.exact, arrivals: map[string]int{}, shares: map[orgStep]Share{}, places: map[orgKind]int{}}
	people, err := p.src.Arrived(ctx, support.Filter{Landed: landed, Detail: support.Steps})
	if err != nil {
		return nil, err
	}
	for _, person := range people {
		c.count(person)
	}
	if err := c.readSilence(ctx); err != nil {
		return nil, err
	}
	offers, err := p.src.Offers(ctx, volunteers.OfferFilter{})
	for i := range offers {
		c.countOffer(&offers[i])
	}
	slices.Sort(c.Kinds)
	c.Orgs, c.Kinds = orgsByName(p, c.arrivals), slices.Compact(c.Kinds)
	return c, err
}

func (c *Cover) readSilence(ctx context.Context) error {
	silent, err := c.p.src.SilentTrusts(ctx)
	byName := map[string]core.Date{}
	for org, since := range silent {
		if since < c.Landed.To {
			byName[c.p.Name(org)] = since
		}
	}
	c.Warning = computer.SilenceWarning(byName)
	return err
}

func (c *Cover) count(person *support.Person) {
	if person.Landed < c.Landed.From {
		c.earlier++
		if c.Landed.From <= person.Unhoused && person.Unhoused < c.Landed.To {
			c.unhoused++
		}
		return
	}
	c.people = append(c.people, person)
	c.arrivals[person.Org]++
	if person.NoBed {
		c.noBed++
	}
	if !person.Unhoused.IsZero() {
		c.unhoused++
	}
	for _, step := range person.Steps {
		share := c.shares[orgStep{person.Org, step.Key}]
		switch {
		case share.unknown, step.Outcome == support.Unknown:
			share = Share{unknown: true}
		case step.Outcome == support.Received:
			share.due++
			share.received++
		case step.Outcome == support.Missed:
			share.due++
		case step.Outcome == support.BeforeSettle:
			share.inherited = true
		default:
			share.optional = true
		}
		c.shares[orgStep{person.Org, step.Key}] = share
	}
}

// People returns the people behind the figures, for the screen only. It is empty unless the reader may see small numbers.
func (c *Cover) People() support.People {
	if !visibility.Figures.OpenTo(c.p.me.Roles) {
		return nil
	}
	return c.people
}

// OnScreen returns the comparison with exact shares, if the reader may see small numbers. It must not be exported.
func (c *Cover) OnScreen() *Cover {
	shown := *c
	shown.onScreen = visibility.Figures.OpenTo(c.p.me.Roles)
	return &shown
}

func (c *Cover) countOffer(o *volunteers.OfferRow) {
	kind, org := o.Facts.Kind, c.p.System.OrgOn(o.Facts.Org, c.p.Today)
	current := o.State.IsOffered() && o.Facts.From <= c.p.Today
	if !current || kind == core.OfferWorship || kind == core.OfferOther {
		return
	}
	places := o.Facts.Capacity
	if !kind.OneOff() {
		places = max(0, places-o.Taken)
	}
	c.places[orgKind{org, kind}] += places
	c.arrivals[org] += 0 // an organisation with only volunteers has a column too
	c.Kinds = append(c.Kinds, kind)
}

// Arrivals returns how many people landed for an organisation.
func (c *Cover) Arrivals(org string) report.Cell { return peopleCell(c.arrivals[org], c.internal) }

// Share returns the share of an organisation's arrivals for whom a step was done.
func (c *Cover) Share(org, step string) Share {
	share := c.shares[orgStep{org, step}]
	share.exact = c.onScreen || c.internal && step != support.StepBed
	return share
}

// Places returns how many more people an organisation's volunteers could help, and whether any offers that help.
func (c *Cover) Places(org string, kind core.OfferKind) (available int, offered bool) {
	available, offered = c.places[orgKind{org, kind}]
	return available, offered
}

// Loan is help that one organisation could share with others that have arrivals but no places.
type Loan struct {
	Kind   core.OfferKind `json:"kind"`
	From   string         `json:"from"`
	To     []string       `json:"to"`
	Places int            `json:"places"`
}

// Loans names the organisation with the most to spare for each kind of help. One that has arrivals keeps half its places.
func (c *Cover) Loans() (all []Loan) {
	for _, kind := range c.Kinds {
		loan := Loan{Kind: kind}
		for _, org := range c.Orgs {
			spare, _ := c.Places(org, kind)
			if c.arrivals[org] > 0 {
				if spare == 0 {
					loan.To = append(loan.To, org)
				}
				spare /= 2
			}
			if spare > loan.Places {
				loan.From, loan.Places = org, spare
			}
		}
		if loan.Places > 0 && len(loan.To) > 0 {
			all = append(all, loan)
		}
	}
	return all
}

// Report returns the comparison. It has no total across organisations, so nothing can be subtracted to find a star.
func (c *Cover) Report() report.Report {
	r := c.p.titled("Support comparison", "Support in each organisation")
	r.Sections = slices.Concat(c.supportSections(), c.HelpSections(), c.leaverSections())
	if c.Warning != "" {
		r.Sections[0].Paragraphs = append(r.Sections[0].Paragraphs, c.Warning)
	}
	if len(c.inherited()) > 0 { // their number would be a total
		r.Sections[0].Paragraphs = append(r.Sections[0].Paragraphs, beforeSettleWords(report.Suppressed(), false))
	}
	r.Notes = []string{CoverNote, report.CompareNote}
	return r
}

const supportHeading = "Support arranged"

const unknownPickups = "Airport pickups are not known for trusts whose travel details the author cannot read."

func (c *Cover) hasUnknown() bool {
	return len(c.orgsWith(func(s Share) bool { return s.unknown })) > 0
}

func (c *Cover) supportSections() []report.Section {
	orgs := slices.DeleteFunc(slices.Clone(c.Orgs), func(org string) bool { return c.arrivals[org] == 0 })
	if len(orgs) == 0 {
		return proseSection(supportHeading, "No arrivals have been recorded for the period "+nights.PeriodWords(c.Landed)+".")
	}
	rows := []comparison{{"Arrivals", c.Arrivals}}
	for _, step := range CoverSteps {
		rows = append(rows, comparison{step.Label, func(org string) report.Cell { return c.Share(org, step.Key).Cell() }})
	}
	intro := proseSection(supportHeading, append([]string{"These figures are for people who arrived in the period " +
		nights.PeriodWords(c.Landed) + ". A bed, pickup or buddy counts here once it is arranged, even if it was not received."}, c.ranking()...)...)
	if c.hasUnknown() {
		intro[0].Paragraphs = append(intro[0].Paragraphs, unknownPickups)
	}
	return c.p.sideBySide(intro[0], "Support", orgs, rows)
}

// ranking names every organisation whose weak support must be behind another’s. Their ranges can overlap, so none is
// called the worst.
func (c *Cover) ranking() (sentences []string) {
	for _, org := range c.Orgs {
		var labels []string
		for _, step := range CoverSteps {
			isAhead := func(other string) bool { return c.Share(org, step.Key).isBehind(c.Share(other, step.Key)) }
			if c.Share(org, step.Key).isLow() && slices.ContainsFunc(c.Orgs, isAhead) {
				labels = append(labels, step.Label)
			}
		}
		if len(labels) > 0 {
			sentences = append(sentences, c.p.Name(org)+" is behind at least one other organisation on: "+strings.Join(labels, ", ")+".")
		}
	}
	return sentences
}

// HelpSections returns the part of the report about the help that volunteers offer, and could share.
func (c *Cover) HelpSections() []report.Section {
	return slices.Concat(c.offerSections(c.Orgs, c.Kinds), c.loanSections(c.Kinds))
}

const offersHeading = "Help available from volunteers"

func (c *Cover) offerSections(orgs []string, kinds []core.OfferKind) []report.Section {
	if len(kinds) == 0 {
		return proseSection(offersHeading, "No volunteers are offering help at the moment.")
	}
	var rows []comparison
	key := ""
	for _, kind := range kinds {
		rows = append(rows, comparison{kind.Label(), func(org string) report.Cell { return c.placesCell(org, kind) }})
		if slices.ContainsFunc(orgs, func(org string) bool { return c.placesCell(org, kind) == notOffered }) {
			key = " A dash (–) means that nobody there offers that help."
		}
	}
	return c.p.sideBySide(proseSection(offersHeading, "This table shows the number of extra people that volunteers could "+
		"support, as of "+c.p.Today.Long()+"."+key)[0], "Help", orgs, rows)
}

func (c *Cover) placesCell(org string, kind core.OfferKind) report.Cell {
	switch places, offered := c.Places(org, kind); {
	case !offered:
		return notOffered
	case places == 0:
		return report.Text("Full")
	default:
		return report.Text(plural.Of(places, "place"))
	}
}

func (c *Cover) loanSections(kinds []core.OfferKind) []report.Section {
	t := tableOf(report.AlignLeft, "Help", "Organisation with spare places", "Places", "Organisations that need places")
	t.Shares = []float64{4, 6, 2, 9}
	for _, loan := range c.Loans() {
		if slices.Contains(kinds, loan.Kind) {
			t.Rows = append(t.Rows, textCells(loan.Kind.Label(), c.p.Name(loan.From), plural.Number(loan.Places), c.borrowers(loan)))
		}
	}
	if len(t.Rows) == 0 {
		return nil
	}
	return []report.Section{{Heading: "Help that could be shared", Table: t, Paragraphs: []string{
		"If an organisation has its own arrivals, no more than half of its volunteers’ available places are shown as " +
			"spare. Before you ask an organisation for help, check how far its volunteers can travel.",
	}}}
}

func (c *Cover) borrowers(loan Loan) string {
	if len(loan.To) > 2 && len(loan.To) == len(c.Orgs)-1 {
		return "All other organisations"
	}
	return c.p.nameList(loan.To)
}
