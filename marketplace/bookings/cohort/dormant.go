package cohort

import (
	"slices"

	"settle.example/settle/internal/plural"
)

// dormantFor returns the paused and lapsed rooms that would suit a party.
func (l *layout) dormantFor(p *party) (rooms []*Room) {
	for i := range l.Dormant {
		if r := &l.Dormant[i]; l.obstacle(p, r, distance(p.people[0].Work, r)) == noObstacle {
			rooms = append(rooms, r)
		}
	}
	return rooms
}

// ifDormant returns a sentence to append, if some rooms would do once their hosts offer them again.
func (l *layout) ifDormant(p *party) string {
	rooms := len(l.dormantFor(p))
	if rooms == 0 {
		return ""
	}
	return ". " + plural.Count(rooms, "suitable room is paused or needs confirming", "suitable rooms are paused or need confirming")
}

// WorthAsking returns the paused and lapsed rooms that would suit someone who has no bed.
func (p *Proposal) WorthAsking() (rooms []*Room) {
	for i := range p.layout.parties {
		party := &p.layout.parties[i]
		if line := p.LineOf(party.people[0].Arrival); line == nil || len(line.Without) == 0 || party.held != "" || p.layout.split[i] {
			continue
		}
		for _, r := range p.layout.dormantFor(party) {
			if !slices.Contains(rooms, r) {
				rooms = append(rooms, r)
			}
		}
	}
	return rooms
}
