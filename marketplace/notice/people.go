package notice

import (
	"cmp"

	"settle.example/settle/marketplace/core"
)

// CountPeople counts the hosts and volunteers who have a notice that passes a test. A trust's own rooms count as one host.
func CountPeople(sheet []Notice, passes func(*Notice) bool) int {
	type contact struct {
		id  core.ID
		org string
	}
	people := map[contact]bool{}
	for i := range sheet {
		switch n := &sheet[i]; {
		case !passes(n):
		case n.OfTrust:
			people[contact{org: n.Org}] = true
		default:
			people[contact{id: cmp.Or(n.Person, n.Room, n.ID)}] = true
		}
	}
	return len(people)
}

// NeedsCall reports whether a lead has to phone.
func (n *Notice) NeedsCall() bool { return n.Call != "" && !n.LeftToOthers }
