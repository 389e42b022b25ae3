//go:build trials

package changetest_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/marketplace/sqlite/storetest"
)

// TestEveryChangeThatCrosses expects the same people to hear of a change if it was made first, but shared last.
func TestEveryChangeThatCrosses(t *testing.T) {
	rows := slices.Concat(memberChanges, homeChanges, roomChanges, volunteerChanges, guestChanges)
	for i, r := range rows {
		rows[i].crossed = true
		if cells, differs := whenCrossed[r.name]; differs {
			rows[i].cells = change(r.name, cells).cells
		}
	}
	try(t, rows)
}

// whenCrossed has the rows whose outcome is rightly different.
var whenCrossed = map[string]string{
	// A removed computer can no longer accept.
	"a stopped member's computer is removed":     "Lt Lt Lt# Lt# | Lt - | Lt - Lt#",
	"the member leaves":                          "Lht Lht Lht# Lht? | Lht - | Lht - Lht#",
	"the member's computer is lost":              "lhT lht ht ht | lhT - | lhT - ht",
	"a lost computer's calendars are taken over": "lht lht ht ht | lht - | lht - ht",
	// The lead could not cancel a request that she did not know of, so she is asked to now.
	"the guest is not coming":         "Lh Hx Hx? - | Lh Hx? | Lh Hx? -",
	"the guest's duplicate is merged": "l . . . | l . | l . .",
	// A driver who is asked afterwards may be taking over, so the taxi is needed until they accept.
	"a hotel or taxi is arranged as well": "l L L? L? | l L? | - - -",
	// A driver who accepts the old flight has to be asked again, which is the lead's task.
	"a list delays the flight":                                    "Lh Lh LHP - | Lh LhP? | lh lh -",
	"the flight is 3 hours later, and the member has no computer": "h h HP - | Lh LhP? | l l -",
}

// cross makes a change. Computers that have not heard of it then request, accept, confirm, send packs and make calls.
// A computer cannot miss its own change, so the host's side accepts beforehand if the change is theirs.
func (w *world) cross(r row) {
	unaware, remaining := []*storetest.Computer{w.on[laptop]}, []progress{requested, confirmed}
	if slices.ContainsFunc(r.steps, func(s step) bool { return s.by == host || s.by == w.roomManager() }) {
		w.finish(accepted)
	} else {
		unaware, remaining = append(unaware, w.on[w.roomManager()]), append(remaining, accepted)
	}
	w.share()
	w.Online = slices.DeleteFunc(w.Online, func(c *storetest.Computer) bool { return slices.Contains(unaware, c) })
	w.apply(r)

	aware, registrar := w.Online, w.on[coordinator]
	w.Online, w.on[coordinator], w.Now = unaware, nil, w.Now.Add(time.Minute)
	w.finish(remaining...)
	w.tellEveryone(laptop)
	w.share()

	w.Online, w.on[coordinator], w.Now = append(aware, unaware...), registrar, w.Now.Add(time.Minute)
	w.share()
}

// finish takes the last step of the arrangements at some stages.
func (w *world) finish(stages ...progress) {
	for i, s := range w.stages {
		if slices.Contains(stages, s.progress) {
			w.advance(laptop, &w.stages[i], s.progress)
		}
	}
}
