package match

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// maxCohort is the most people in one proposal.
const maxCohort = 3000

// Choice is who to find volunteers for. Zero fields do not restrict.
type Choice struct {
	Kind     core.OfferKind
	At       core.Instant // see [Need]
	Arrivals []core.ID    // if empty, everyone who needs this help and for whom nobody is being asked
	From, To core.Date    // of the landing, To exclusive
	Org      string

	Order map[core.ID][]core.ID // the lead's own list of offers for a person; the rest fit around its first
}

// Line is one person in a proposal.
type Line struct {
	Need
	Name    string
	Lands   core.Instant
	Airport string
	Wish    string // see [Ranking]

	Colleague bool // so Lands is when they were added

	Volunteers []Candidate // in the order they would be asked
	Why        string      // if there are none
}

// When returns the day of the landing, for a list.
func (l Line) When() string {
	if l.Colleague {
		return "Colleague"
	}
	return l.Lands.Date().Short()
}

// Shortage is a sort of volunteer to recruit.
type Shortage struct {
	Who    string // "Drivers for Gatwick on Sundays"
	People int    // who are waiting for one
}

// Proposal is volunteers for many people. Nobody is asked until [Proposal.Ask] is done.
type Proposal struct {
	Matched, Unmatched []Line
	Recruit            []Shortage // the most needed first
}

// Summary describes the proposal in a sentence.
func (p *Proposal) Summary() string {
	all := len(p.Matched) + len(p.Unmatched)
	if all == 0 {
		return "Either nobody needs this type of help, or volunteers have already been asked."
	}
	return fmt.Sprintf("Settle has found volunteers for %s out of %s.", plural.Number(len(p.Matched)), plural.Count(all, "person", "people"))
}

// Ask returns the command that asks for everyone who is matched. It notes in refusals the lines that no longer work.
func (p *Proposal) Ask(refusals map[int]error) AskInTurn {
	all := make([]Request, len(p.Matched))
	for i, line := range p.Matched {
		all[i].Need = line.Need
		for _, c := range line.Volunteers {
			all[i].Offers = append(all[i].Offers, c.Offer)
		}
	}
	return AskInTurn{Requests: all, Each: func(i int, _ core.ID, err error) {
		if delete(refusals, i); err != nil {
			refusals[i] = err
		}
	}}
}

// DropRefused moves the lines that [Proposal.Ask] noted to Unmatched.
func (p *Proposal) DropRefused(refusals map[int]error) {
	var asked []Line
	for i, line := range p.Matched {
		if refusals[i] == nil {
			asked = append(asked, line)
			continue
		}
		line.Volunteers, line.Why = nil, core.Sentence(refusals[i])
		p.Unmatched = append(p.Unmatched, line)
	}
	p.Matched = asked
}

// Propose shares a cohort among the volunteers.
func Propose(v command.View, c Choice) (*Proposal, error) {
	return propose(v, c, &pace{ctx: context.Background()})
}

// ProposeUntil returns a [Propose] that fails with ctx's error as soon as that ends. It gives progress, if not nil, the
// share of the work that is done.
func ProposeUntil(ctx context.Context, progress func(done float64)) func(command.View, Choice) (*Proposal, error) {
	return func(v command.View, c Choice) (*Proposal, error) {
		return propose(v, c, &pace{ctx: ctx, progress: progress})
	}
}

func propose(v command.View, c Choice, pace *pace) (*Proposal, error) {
	if !v.Actor().Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return nil, core.Errorf(core.NotAllowed, "Only a recruitment lead or a coordinator can match volunteers.")
	}
	if err := cmp.Or(checkKind(c.Kind), checkTime(c.Kind, c.At)); err != nil {
		return nil, err
	}
	return withRoster(v, func(r *roster) (*Proposal, error) {
		people, err := r.cohortFor(&c, pace)
		if err != nil {
			return nil, err
		}
		p := proposer{roster: r, plan: plan{pace: pace}, order: c.Order, held: map[*applicant]string{}}
		p.share(people)
		return p.describe(people), pace.ctx.Err()
	})
}

func (r *roster) cohortFor(c *Choice, pace *pace) (people []*applicant, _ error) {
	ids, seen := c.Arrivals, map[core.ID]bool{}
	if len(ids) == 0 {
		ids = r.mayBeWaiting(c)
	}
	for id := range upTo(pace, 35, ids) {
		a, err := r.Arrival(id)
		if err != nil {
			return nil, err
		}
		lands, org := a.Facts.At.Date(), a.Facts.Org
		if seen[id] || lands < c.From || !c.To.IsZero() && lands >= c.To || c.Org != "" && c.Org != org || len(c.Arrivals) == 0 && !r.mayActFor(org) {
			continue
		}
		seen[id] = true
		named := len(c.Arrivals) > 0
		wished, needed := r.wishFor(a, c.Kind)
		if !named && !needed && (wished || !r.isOfferedToAll(a, c.Kind)) {
			continue
		}
		s, err := r.seekerFor(Need{id, c.Kind, c.At})
		if err != nil {
			return nil, err
		}
		if named || r.isWaiting(s, wished) {
			people = append(people, &applicant{seeker: s, pace: pace})
		}
		if len(people) > maxCohort {
			return nil, core.Errorf(core.Invalid, "Settle can match up to %s people at a time. "+
				"Select a shorter date range.", plural.Number(maxCohort))
		}
	}
	return people, nil
}

// proposer turns a plan into a proposal.
type proposer struct {
	*roster
	plan
	order map[core.ID][]core.ID
	held  map[*applicant]string // why they are left out, other than a shortage
}

func (p *proposer) share(people []*applicant) {
	var unreadable []*applicant
	for a := range upTo(p.pace, 65, people) {
		a.options = p.rankOptions(a.seeker)
	}
	if p.stopped() {
		return
	}
	for _, a := range people {
		switch why := p.whyNotNow(a.seeker); {
		case why != "" && !a.known.Readable:
			unreadable = append(unreadable, a)
		case why != "":
			p.held[a] = why
		case len(p.order[a.ID]) > 0:
			p.pin(a)
		case len(a.options) > 0 && a.wish != "":
			p.held[a] = a.whyLeadChooses()
		case len(a.options) > 0:
			p.people = append(p.people, a)
		}
	}
	p.solve()
	for a := range upTo(p.pace, 92, unreadable) { // so that a coordinator still sees where volunteers are short
		if p.move(a, p.bestFree(a)); a.has != nil {
			p.held[a] = p.whyNotNow(a.seeker)
		}
	}
}

func (p *proposer) pin(a *applicant) {
	var chosen []option
	for _, id := range p.order[a.ID] {
		if i := slices.IndexFunc(a.options, func(o option) bool { return o.ID == id }); i >= 0 {
			chosen = append(chosen, a.options[i])
		}
	}
	switch first := p.offerByID(p.order[a.ID][0]); {
	case first == nil:
		p.held[a] = "The offer you chose has not reached this computer yet"
	case a.obstacleTo(first) != volunteers.None:
		p.held[a] = p.explainObstacle(a.seeker, first)
	default:
		if len(chosen) > 1 || a.wish != "" {
			a.options = chosen
		}
		p.move(a, &chosen[0])
	}
}

// listFor returns a person's volunteer and reserves. People in one car get the same reserves, so that they stay together.
func (p *proposer) listFor(a *applicant) []option {
	if len(p.order[a.ID]) > 1 || a.wish != "" {
		return onePerVolunteer(a.options, core.MaxCallList)
	}
	leader, seats := a, a.wanted.Seats
	for _, other := range p.companions(a, a.has) {
		if seats += other.wanted.Seats; slices.Compare(other.ID[:], leader.ID[:]) < 0 {
			leader = other
		}
	}
	const most = core.MaxCallList
	byWorth := func(x, y option) int { return y.pointsAfter(len(y.by.load)) - x.pointsAfter(len(x.by.load)) }
	var idle, free, taken []option
	for _, o := range leader.options {
		switch {
		case len(o.by.load) > 0 && len(free) == most && byWorth(o, free[most-1]) >= 0: // would not be listed
		case len(taken) == most && (o.Means < seats || !a.fits(&o)): // nor would this
		case leader != a && a.obstacleTo(o.offer) < volunteers.Busy:
		case o.Means < seats || !a.fits(&o):
			taken = onePerVolunteer(append(taken, o), most)
		case len(o.by.load) > 0:
			free = append(free, o)
			slices.SortStableFunc(free, byWorth)
			free = onePerVolunteer(free, most)
		default:
			idle = append(idle, o)
		}
		if len(idle) == most {
			break
		}
	}
	free = append(idle, free...)
	slices.SortStableFunc(free, byWorth)
	return onePerVolunteer(slices.Concat([]option{*a.has}, free, taken), most)
}

func (p *proposer) describe(people []*applicant) *Proposal {
	out, short := &Proposal{}, map[string]int{}
	var matched []*applicant
	var lists [][]option
	for a := range upTo(p.pace, 100, people) {
		line := Line{Need: Need{a.ID, a.kind, a.at}, Name: a.name, Lands: a.Facts.At, Airport: a.Facts.Airport, Wish: a.wish, Why: p.held[a], Colleague: a.Resident}
		switch {
		case line.Why != "":
		case a.has != nil:
			out.Matched, matched, lists = append(out.Matched, line), append(matched, a), append(lists, p.listFor(a))
			continue
		default:
			why, who := p.explainShortage(a.seeker)
			line.Why = why
			short[who]++
		}
		out.Unmatched = append(out.Unmatched, line)
	}
	for _, a := range people { // reasons describe volunteers as they are now, before anyone is asked
		if a.has != nil {
			a.has.release(a.seeker)
		}
	}
	for i, a := range matched {
		line := &out.Matched[i]
		for _, o := range lists[i] {
			line.Volunteers = append(line.Volunteers, p.describeCandidate(a.seeker, o.offer))
		}
		line.Volunteers[0].Reasons = p.withSharing(a, line.Volunteers[0].Reasons)
	}
	for who, people := range short {
		out.Recruit = append(out.Recruit, Shortage{who, people})
	}
	slices.SortFunc(out.Recruit, func(a, b Shortage) int { return cmp.Or(b.People-a.People, strings.Compare(a.Who, b.Who)) })
	return out
}

// withSharing adds who else the proposal gives to a person's volunteer, and the person's wish.
func (p *proposer) withSharing(a *applicant, reasons []string) []string {
	var names []string
	others := 0
	for _, other := range a.has.by.load {
		switch {
		case other == a || p.held[other] != "":
		case a.kind == core.OfferPickup && a.travelsWith(&other.wanted):
			names = append(names, other.name)
		default:
			others++
		}
	}
	if slices.Sort(names); len(names) > 0 {
		if last := len(names) - 1; last > 1 {
			names = []string{strings.Join(names[:last], ", "), names[last]}
		}
		reasons = slices.Insert(reasons, 0, "Sharing the car with "+strings.Join(names, " and "))
	}
	if a.wish != "" {
		reasons = slices.Insert(reasons, 0, "Their wish: “"+a.wish+"”")
	}
	if others > 0 {
		reasons = append(reasons, "Also suggested for "+plural.Of(others, "other"))
	}
	return reasons
}
