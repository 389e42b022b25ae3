package cohort

import (
	"context"
	"fmt"
	"math"
	"slices"

	"settle.example/settle/internal/assign"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// reserves is how many rooms stand behind the one that is asked first.
const reserves = 2

// Proposal is beds for a cohort. Its methods only read, so any goroutine may call them.
type Proposal struct {
	Lines   []Line   // in the order of the landings
	Unmet   []string // pins and wishes to share that could not be kept
	Stopped bool     // before the search was done

	choice Choice
	layout *layout
}

// Line is one person, or those who share a room.
type Line struct {
	People  []*Person
	Stays   []Stay
	Without []core.Range // nights for which no room was found
	Why     string

	parties []int
}

// Stay is nights in one room.
type Stay struct {
	Room       *Room
	Nights     core.Range
	DistanceKM float64        // -1 where the place of work is not known
	AskFirst   core.Needs     // that the listing does not promise to meet
	Notes      rooms.Findings // the [rooms.NoteFindings] that apply
	Reserves   []*Room
	Pinned     bool
	Commute    rooms.CommuteAnswer // to the same place as DistanceKM
}

// layout is parties in a plan, under the same numbers.
type layout struct {
	*Market
	*survey
	leeway  leeway
	parties []party
	plan    *assign.Plan
	split   map[int]bool // parties for which their legs stand
}

// Propose places the chosen people. Everybody else who lacks a bed takes part without being placed, so that a room stays
// free where it is somebody's only one. When ctx ends it returns the best so far. progress may be nil.
func (m *Market) Propose(ctx context.Context, c Choice, progress func(done float64)) *Proposal {
	parties, unmet := m.parties(&c)
	l := m.newLayout(parties)
	unmet = append(unmet, l.fill(ctx, l.contenders(parties))...)
	p := &Proposal{choice: c, layout: l, Unmet: unmet}
	l.plan.Solve(ctx, progress)
	if l.without() > 0 {
		l.splitRest(ctx)
	}
	p.Stopped = ctx.Err() != nil
	p.Lines = l.lines()
	return p
}

// LineOf returns the line that an arrival is in, or nil.
func (p *Proposal) LineOf(arrival core.ID) *Line {
	for i, l := range p.Lines {
		if slices.ContainsFunc(l.People, func(x *Person) bool { return x.Arrival == arrival }) {
			return &p.Lines[i]
		}
	}
	return nil
}

// listedAnyway is how many parties get their rooms listed even if the search has been stopped. That takes a moment.
const listedAnyway = 300

// fill makes a plan in which only the pinned have a room, and returns the pins that do not hold.
func (l *layout) fill(ctx context.Context, parties []party) (unmet []string) {
	rooms, homes := make([]assign.Room, len(l.Rooms)), map[core.ID]*assign.Home{}
	for n, r := range l.Rooms {
		rooms[n].Gap = r.Facts.GapDays
		if home, ok := l.Homes[r.Facts.Home]; ok {
			if homes[r.Facts.Home] == nil {
				homes[r.Facts.Home] = &home
			}
			rooms[n].Home = homes[r.Facts.Home]
			rooms[n].Home.Rooms = append(rooms[n].Home.Rooms, n)
		}
	}
	l.parties, l.plan, l.split = parties, assign.New(rooms), map[int]bool{}
	for i := range parties {
		p := &parties[i]
		if i >= listedAnyway && p.pin.IsZero() && p.held == "" && ctx.Err() != nil {
			p.held = "You stopped the search before Settle looked for their room"
		}
		entry := assign.Party{Stay: p.stay(), Options: l.options(p)}
		if !p.chosen {
			entry.Rank = assign.Later
		}
		if left := p.nights.Nights(); !p.beside.IsZero() || !p.chosen && left <= fewNights && left < p.people[0].Stay.Nights() {
			entry.Rank = assign.Gap
		}
		l.plan.Add(entry)
	}
	for i := range parties {
		if p := &parties[i]; !p.pin.IsZero() && !l.pin(i) {
			unmet = append(unmet, fmt.Sprintf("The room you pinned for %s is no longer suitable, or is not available from %s.", names(p.people), p.nights))
			p.pin = core.ID{}
		}
	}
	return unmet
}

func (l *layout) pin(i int) bool {
	p := l.parties[i]
	p.within, p.most = 0, 0
	options := l.options(&p)
	at := slices.IndexFunc(options, func(o assign.Option) bool { return l.Rooms[o.Room].ID == p.pin })
	return at >= 0 && l.plan.Pin(i, options[at])
}

func (l *layout) lacks(i int) bool {
	return l.parties[i].chosen && !l.split[i] && l.plan.Room(i) == assign.None
}

// fewNights is how many nights a room may lack and still be offered. They must also be at most a quarter of the stay.
const fewNights = 7

// splitRest gives several rooms in a row to those who have none, or else one room for all but a few nights.
func (l *layout) splitRest(ctx context.Context) {
	for i, p := range l.parties {
		if l.lacks(i) && p.nights.Nights() >= 2*assign.ShortestLeg && ctx.Err() == nil {
			l.addLegs(i, l.plan.Split(i, l.windows(&p)))
		}
	}
	for i, p := range l.parties {
		if !l.lacks(i) || !p.beside.IsZero() || ctx.Err() != nil {
			continue
		}
		legs := l.plan.Cover(i, l.windows(&p), min(fewNights, p.nights.Nights()/4))
		if legs == nil {
			continue
		}
		p.beside = l.Rooms[l.plan.Room(legs[0])].ID
		for _, p.nights = range p.nights.Without(l.addLegs(i, legs)...) {
			l.parties = append(l.parties, p)
			l.plan.Add(assign.Party{Stay: p.stay(), Rank: assign.Gap, Options: l.options(&p)})
		}
	}
	l.plan.ConvergeContext(ctx)
}

// addLegs follows the plan in replacing a party by its legs, and returns their nights.
func (l *layout) addLegs(i int, legs []int) (nights []core.Range) {
	p := l.parties[i]
	for _, n := range legs {
		leg := l.plan.Party(n)
		p.nights = core.Range{From: core.Date(leg.From), To: core.Date(leg.To)}
		l.parties, l.split[i], nights = append(l.parties, p), true, append(nights, p.nights)
	}
	return nights
}

func (l *layout) windows(p *party) (all []assign.Window) {
	for _, o := range l.passing(p, wrongLength) {
		r := &l.Rooms[o.Room]
		for _, free := range r.certainlyFree() {
			w := assign.Window{Option: o, From: int(free.From), To: int(free.To)}
			if !l.leeway.anyLength {
				w.Shortest, w.Longest = r.Facts.MinNights, r.Facts.MaxNights
			}
			if free.Overlaps(p.nights) {
				all = append(all, w)
			}
		}
	}
	return all
}

// staysOf returns what a party's stay would be in each room.
func (l *layout) staysOf(i int) func(room int) Stay {
	p := &l.parties[i]
	work := p.people[0].Work
	km := l.km[work]
	placement := l.placementOf(p) // reused, because this runs for every room
	return func(room int) Stay {
		r := &l.Rooms[room]
		placement.Room, placement.Household = r.Room, r.Household
		return Stay{
			Room: r, Nights: p.nights, DistanceKM: km[room], Commute: rooms.CommuteTo(r.Room, work.Code),
			AskFirst: p.guests.Needs.Unsaid(&r.Facts), Notes: placement.Check(rooms.NoteFindings), Pinned: p.pin == r.ID,
		}
	}
}

func (l *layout) lines() (all []Line) {
	at, spare := map[*Person]int{}, l.reserves()
	for i, p := range l.parties {
		if !p.chosen {
			continue
		}
		if _, known := at[p.people[0]]; !known {
			at[p.people[0]], all = len(all), append(all, Line{People: p.people})
		}
		if line := &all[at[p.people[0]]]; !l.split[i] {
			line.parties = append(line.parties, i)
		}
	}
	for n := range all {
		line := &all[n]
		slices.SortFunc(line.parties, func(a, b int) int { return int(l.parties[a].nights.From - l.parties[b].nights.From) })
		for _, i := range line.parties {
			if l.lacks(i) {
				line.Without = append(line.Without, l.parties[i].nights)
				continue
			}
			s := l.staysOf(i)(l.plan.Room(i))
			s.Reserves = spare[i]
			line.Stays = append(line.Stays, s)
		}
		line.Why = l.why(line)
	}
	return all
}

// reserves finds each party rooms that nobody was given. Two parties share a reserve only where no other is as ready for a guest.
func (l *layout) reserves() map[int][]*Room {
	var order []int
	free, found, promised := map[int][]assign.Option{}, map[int][]*Room{}, make([][]core.Range, len(l.Rooms))
	movable := make([]bool, len(l.parties))
	own := map[*Person][]int{} // a second leg in the same room would get round its longest stay
	for i, p := range l.parties {
		own[p.people[0]] = append(own[p.people[0]], l.plan.Room(i))
		movable[i] = !p.chosen && l.plan.CanMove(i)
	}
	for i, p := range l.parties {
		if p.chosen && l.plan.Room(i) != assign.None {
			order = append(order, i)
			theirs := own[p.people[0]]
			free[i] = slices.DeleteFunc(slices.Clone(l.optionsOf(i)), func(o assign.Option) bool {
				return slices.Contains(theirs, o.Room) || !l.spare(i, o.Room, movable)
			})
		}
	}
	slices.SortStableFunc(order, func(a, b int) int { return len(free[a]) - len(free[b]) })
	for range reserves {
		for _, i := range order {
			if len(free[i]) == 0 {
				continue
			}
			nights := l.parties[i].nights
			at := l.leastPromised(free[i], promised, nights)
			room := free[i][at].Room
			found[i], promised[room], free[i] = append(found[i], &l.Rooms[room]), append(promised[room], nights), slices.Delete(free[i], at, at+1)
		}
	}
	return found
}

// leastPromised returns the first option that the fewest others have in reserve, among those as ready as the best.
func (l *layout) leastPromised(options []assign.Option, promised [][]core.Range, nights core.Range) (at int) {
	fewest, unready := math.MaxInt, l.Rooms[options[0].Room].unready()
	for i, o := range options {
		others := 0
		for _, theirs := range promised[o.Room] {
			if theirs.Overlaps(nights) {
				others++
			}
		}
		if others < fewest && l.Rooms[o.Room].unready() <= unready {
			at, fewest = i, others
		}
		if fewest == 0 {
			break
		}
	}
	return at
}

// spare reports whether a room is free for the party, or kept only for people who are not chosen and have another.
func (l *layout) spare(i, room int, movable []bool) bool {
	if l.plan.Free(i, room) {
		return true
	}
	rivals := l.plan.Rivals(i, room)
	return len(rivals) > 0 && !slices.ContainsFunc(rivals, func(g int) bool { return !movable[g] })
}

// Calls returns the commands that ask the hosts, one for each stay in the order of the lines.
func (p *Proposal) Calls() (all []command.Command) {
	for _, line := range p.Lines {
		for _, s := range line.Stays {
			c := bookings.CallHosts{
				Nights: s.Nights, Stay: line.People[0].Stay, Rooms: []core.ID{s.Room.ID}, WithinKM: int(math.Ceil(p.choice.WithinKM)),
			}
			if most := p.layout.parties[line.parties[0]].most; most > 0 {
				c.MaxWeek = max(most, s.Room.Week)
			}
			c.AllWomen = s.Pinned && s.Room.Facts.Features.ExcludesMen()
			for _, x := range line.People {
				c.Arrivals = append(c.Arrivals, x.Arrival)
			}
			for _, r := range s.Reserves {
				c.Rooms = append(c.Rooms, r.ID)
			}
			all = append(all, c)
		}
	}
	return all
}
