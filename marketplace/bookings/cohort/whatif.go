package cohort

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/assign"
	"settle.example/settle/internal/measure"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Help is a single change with which more people have a bed. One with no Choice and no Rooms needs new rooms.
type Help struct {
	Change string
	More   int
	Choice *Choice // with the change, where the lead alone can make it

	rooms *[]*Room // a pointer keeps Help comparable
}

// Rooms returns the rooms whose hosts would have to change their listings.
func (h Help) Rooms() []*Room {
	if h.rooms == nil {
		return nil
	}
	return *h.rooms
}

// WouldHelp places the cohort again with one rule relaxed at a time, and returns what helps, the most first.
func (p *Proposal) WouldHelp(ctx context.Context) (all []Help) {
	without := p.layout.without()
	if without == 0 {
		return nil
	}
	now := p.choice
	now.Pins = p.Pins() // the lead may have chosen rooms since
	try := func(change string, by leeway, c *Choice) bool {
		if ctx.Err() != nil {
			return false
		}
		relaxed := p.layout.relaxed(ctx, by)
		h := Help{Change: change, More: without - relaxed.without(), Choice: c}
		switch {
		case h.More <= 0 || ctx.Err() != nil:
			return false
		case by.late+by.early > 0:
			h.Choice = p.pinning(relaxed)
		case c == nil:
			if h.rooms = new(relaxed.roomsToChange()); h.Rooms() == nil {
				return false
			}
		}
		all = append(all, h)
		return true
	}
	for _, km := range []float64{5, 10, 20, 50} {
		c := now
		if c.WithinKM += km; c.WithinKM == km || try("Search within "+measure.Miles(c.WithinKM), leeway{km: km}, &c) {
			break
		}
	}
	budgets := slices.ContainsFunc(p.Lines, func(l Line) bool { return l.People[0].Budget > 0 })
	for _, rent := range []core.Pence{1000, 2500, 5000, 10000} {
		c, extra := now, now
		c.MaxWeek += rent
		extra.ExtraRent += rent
		if budgets && try("Increase the maximum rent by "+rent.Week()+", even if this goes over someone’s budget", leeway{rent: rent}, &extra) ||
			!budgets && (c.MaxWeek == rent || try("Allow a rent of up to "+c.MaxWeek.Week(), leeway{rent: rent}, &c)) {
			break
		}
	}
	try("Ask hosts to allow 1 more person in each room", leeway{heads: 1}, nil)
	try("Ask hosts to accept longer or shorter stays", leeway{anyLength: true}, nil)
	try("Arrange other accommodation for the first 2 nights", leeway{late: 2}, nil)
	try("Arrange other accommodation for the last 2 nights", leeway{early: 2}, nil)
	if h := p.layout.familyRooms(); h.More > 0 {
		all = append(all, h)
	}
	slices.SortStableFunc(all, func(a, b Help) int { return b.More - a.More })
	return all
}

// pinning returns the choice that gives the people without a bed their rooms in another layout.
func (p *Proposal) pinning(other *layout) *Choice {
	c := p.choice
	c.Pins = p.Pins()
	for i, x := range other.parties {
		who, room := x.people[0].Arrival, other.plan.Room(i)
		if room != assign.None && x.pin.IsZero() && len(p.LineOf(who).Without) > 0 {
			c.Pins = append(c.Pins, Pin{Arrival: who, Room: other.Rooms[room].ID, Nights: x.nights})
		}
	}
	return &c
}

// roomsToChange returns the rooms that the layout can only use because of its leeway.
func (l *layout) roomsToChange() (rooms []*Room) {
	for i, p := range l.parties {
		if n := l.plan.Room(i); n != assign.None && p.pin.IsZero() {
			if r := &l.Rooms[n]; l.obstacle(&p, r, 0) != noObstacle && !slices.Contains(rooms, r) {
				rooms = append(rooms, r)
			}
		}
	}
	return rooms
}

// without counts the chosen people who lack a bed for some night.
func (l *layout) without() int {
	people := map[*Person]bool{}
	for i, p := range l.parties {
		for _, x := range p.people {
			if l.lacks(i) {
				people[x] = true
			}
		}
	}
	return len(people)
}

// relaxed goes on from the layout under other rules.
func (l *layout) relaxed(ctx context.Context, by leeway) *layout {
	var parties []party
	var rooms []int
	for i, p := range l.parties {
		if l.lacks(i) && p.nights.Nights() > int(by.late+by.early) {
			p.nights.From, p.nights.To = p.nights.From+by.late, p.nights.To-by.early
		}
		if p.chosen && !l.split[i] {
			parties, rooms = append(parties, p), append(rooms, l.plan.Room(i))
		}
	}
	other := &layout{Market: l.Market, leeway: by, survey: l.survey}
	other.fill(ctx, parties)
	for i, room := range rooms {
		other.plan.Give(i, room)
	}
	other.plan.ImproveContext(ctx)
	other.splitRest(ctx)
	return other
}

// familyRooms returns how many new rooms would take the families who are left: at each place of work, the most on one night.
func (l *layout) familyRooms() Help {
	var families []party
	for i, p := range l.parties {
		if l.lacks(i) && p.held == "" && p.guests.Needs&core.NeedChildren != 0 {
			families = append(families, p)
		}
	}
	most, people, rooms := map[string]int{}, map[*Person]bool{}, 0
	for _, p := range families {
		site, n := p.people[0].Work.Code, 0
		for _, o := range families {
			if o.people[0].Work.Code == site && o.nights.From <= p.nights.From && p.nights.From < o.nights.To {
				n++
			}
		}
		rooms += max(0, n-most[site])
		most[site] = max(most[site], n)
		for _, x := range p.people {
			people[x] = true
		}
	}
	return Help{Change: "Find " + plural.Of(rooms, "more family room") + " near their workplace", More: len(people)}
}

// Alternative is another room for somebody.
type Alternative struct {
	Stay
	Costs string // what it means for the others
	Check string // what to know before choosing it; may be empty

	plan *assign.Plan
	who  int
}

// Alternatives returns the next best rooms for each run of nights of a line, at most so many each. One that moves nobody
// is among them, if there is one. As many rooms for women only follow.
func (p *Proposal) Alternatives(line *Line, most int) (all []Alternative) {
	l := p.layout
	for _, i := range line.parties {
		party := &l.parties[i]
		taken := func(o assign.Option) bool {
			return slices.ContainsFunc(line.Stays, func(s Stay) bool { return s.Room == &l.Rooms[o.Room] }) ||
				slices.ContainsFunc(l.plan.Rivals(i, o.Room), func(g int) bool { return l.plan.Party(g).Rank == assign.Pinned })
		}
		options, doubtful := slices.DeleteFunc(l.options(party), taken), slices.DeleteFunc(l.ifChosen(*party, leadsChoice), taken)
		if free := slices.IndexFunc(options, func(o assign.Option) bool { return l.plan.Free(i, o.Room) }); free >= most {
			options[most-1] = options[free]
		}
		for _, o := range slices.Concat(options[:min(most, len(options))], doubtful[:min(most, len(doubtful))]) {
			plan := l.plan.Clone()
			if !plan.Pin(i, o) {
				continue
			}
			for g := range l.parties { // more people move only to save somebody's bed
				if plan.Room(g) == assign.None && (l.plan.Room(g) != assign.None || plan.CanMove(g)) {
					plan.Converge()
					break
				}
			}
			all = append(all, Alternative{l.staysOf(i)(o.Room), l.costs(i, plan), l.cautionIn(party, &l.Rooms[o.Room]), plan, i})
		}
	}
	return all
}

// With returns the proposal with one of its alternatives pinned. The others move exactly as that said.
func (p *Proposal) With(a Alternative) *Proposal {
	l := *p.layout
	l.plan, l.parties = a.plan, slices.Clone(l.parties)
	l.parties[a.who].pin = a.Room.ID
	return &Proposal{choice: p.choice, layout: &l, Lines: l.lines()}
}

// Pins returns the pins that hold. That of somebody's only room follows their dates.
func (p *Proposal) Pins() (all []Pin) {
	for _, line := range p.Lines {
		for n, pin := range line.Pins() {
			if line.Stays[n].Pinned {
				all = append(all, pin)
			}
		}
	}
	return all
}

// Pins returns a pin for each of the line's stays.
func (l *Line) Pins() (all []Pin) {
	for _, s := range l.Stays {
		pin := Pin{Arrival: l.People[0].Arrival, Room: s.Room.ID}
		if len(l.parties) > 1 {
			pin.Nights = s.Nights
		}
		all = append(all, pin)
	}
	return all
}

// costs says who else fares differently in another plan, first those who lose their bed.
func (l *layout) costs(who int, plan *assign.Plan) string {
	const named = 3
	var lost, moved []string
	for i, p := range l.parties {
		switch was, is := l.plan.Room(i), plan.Room(i); {
		case i == who || was == is:
		case is == assign.None && p.chosen:
			lost = append(lost, names(p.people)+" would have no bed.")
		case is == assign.None:
			lost = append(lost, fmt.Sprintf("Someone arriving on %s would have no bed.", p.people[0].At.Date().Long()))
		case !p.chosen:
		case was == assign.None:
			moved = append(moved, names(p.people)+" would get a bed.")
		default:
			moved = append(moved, names(p.people)+" would move to another room ("+difference(l.staysOf(i)(was), l.staysOf(i)(is))+").")
		}
	}
	if len(moved) > named+1 {
		moved = append(moved[:named], fmt.Sprintf("%d other people would also move.", len(moved)-named))
	}
	if len(lost)+len(moved) == 0 {
		return "Nobody else would need to move."
	}
	return strings.Join(append(lost, moved...), " ")
}

func difference(was, is Stay) string {
	way, rent := "similar distance", "same rent"
	switch km := is.DistanceKM - was.DistanceKM; {
	case is.Commute.By != "" || was.Commute.By != "":
		way = strings.ToLower(is.Commute.Label())
	case km >= measure.MileKM:
		way = "about " + measure.Miles(km) + " further away"
	case km <= -measure.MileKM:
		way = "about " + measure.Miles(-km) + " nearer"
	}
	if more := is.Room.Week - was.Room.Week; more > 0 {
		rent = more.Week() + " more"
	} else if more < 0 {
		rent = (-more).Week() + " less"
	}
	return way + ", " + rent
}

// NextBest returns the best room that is left for a call that has run out, and the command that asks for it; or why
// there is none. Nobody else moves.
func (m *Market) NextBest(s *bookings.CallStatus) (best Stay, call command.Command, why string) {
	c := Choice{Arrivals: s.People(), WithinKM: float64(s.Facts.WithinKM), MaxWeek: s.Facts.MaxWeek}
	if len(c.Arrivals) > 1 {
		c.Together = [][]core.ID{c.Arrivals}
	}
	parties, _ := m.parties(&c)
	i := slices.IndexFunc(parties, func(p party) bool { return p.chosen && p.nights.Overlaps(s.Nights) })
	if i < 0 {
		return best, nil, "Another room has already been requested."
	}
	l := m.newLayout(parties[i : i+1])
	l.fill(context.Background(), parties[i:i+1])
	l.plan.Converge()
	p := Proposal{choice: c, layout: l, Lines: l.lines()}
	if l.lacks(0) {
		return best, nil, p.Lines[0].Why
	}
	return p.Lines[0].Stays[0], p.Calls()[0], ""
}
