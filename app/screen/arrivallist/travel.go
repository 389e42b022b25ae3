package arrivallist

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/arrivals/travel"
	"settle.example/settle/marketplace/core"
)

// checker finds out in the background who is ready to travel, so that a list does not wait for their packs.
type checker struct {
	desk    ui.Desk
	source  travel.Source
	changed func()
	latest  ui.Latest

	known        map[core.ID]travel.Check
	asked        map[core.ID]bool // since the data last changed
	queue        []core.ID
	busy, asking bool

	readNow func(core.ID) // replaces the queue; see newWaitingChecker
	failed  error
}

func newChecker(desk ui.Desk, data Data, changed func()) *checker {
	return &checker{desk: desk, source: data, changed: changed, known: map[core.ID]travel.Check{}, asked: map[core.ID]bool{}}
}

// newWaitingChecker reads each check when it is asked for, so that a saved list has no gaps. It is not for the UI goroutine.
func newWaitingChecker(ctx context.Context, desk ui.Desk, data Data) *checker {
	c := newChecker(desk, data, nil)
	c.readNow = func(id core.ID) {
		check, err := travel.Read(ctx, c.source, id, desk.Now())
		c.known[id], c.asked[id] = check, true
		c.failed = cmp.Or(c.failed, err)
	}
	return c
}

// expire makes everyone be checked again. Their last results are shown until then.
func (c *checker) expire() { clear(c.asked) }

// of returns a person's check, or false while the first one is being read.
func (c *checker) of(id core.ID) (travel.Check, bool) {
	switch {
	case c.asked[id]:
	case c.readNow != nil:
		c.readNow(id)
	default:
		c.asked[id], c.queue, c.asking = true, append(c.queue, id), true
		c.readQueue()
		c.asking = false
	}
	check, ok := c.known[id]
	return check, ok
}

func (c *checker) readQueue() {
	if c.busy || len(c.queue) == 0 {
		return
	}
	ids, now := c.queue, c.desk.Now()
	c.queue, c.busy = nil, true
	ui.Load(c.desk.Work(), &c.latest, func(ctx context.Context) (_ map[core.ID]travel.Check, failed error) {
		all := make(map[core.ID]travel.Check, len(ids))
		for _, id := range ids {
			check, err := travel.Read(ctx, c.source, id, now)
			all[id], failed = check, cmp.Or(failed, err)
		}
		return all, failed
	}, func(all map[core.ID]travel.Check, _ error) { // whoever could not be read is shown as not checked
		maps.Copy(c.known, all)
		if c.busy = false; !c.asking {
			c.changed()
		}
		c.readQueue()
	})
}

var readyHelp = ui.HelpSection{Heading: travel.Ready, Body: "Someone is ready to travel when they have a confirmed bed with an " +
	"address and safety check dates, and a pickup if they need one. " +
	"Their pack must also be complete, sent and up to date. " +
	"Their host and driver must have been told who is coming. The Requests page lists anyone you need to tell. " +
	"If they report a changed flight or ask for another room, you must follow that up first. " +
	"Open the person’s page to see everything that is missing."}

const (
	checking   = "Checking…"
	notChecked = "Not checked"
)

// travelWords says whether someone is ready to travel, or else the first thing missing beside a bed and a pickup.
func (s *screen) travelWords(p *roster.Person) string {
	switch {
	case p.Closed || core.LandedBy(p.Lands) < core.InstantOf(s.desk.Now()):
		return ""
	case !isMet(p, arrivals.WantBed) || !isMet(p, arrivals.WantPickup):
		return travel.NotReady
	}
	switch check, _ := s.travel.of(p.Arrival); {
	case !check.Applies:
		return notChecked
	case !check.IsReady():
		return check.Missing[0].Label
	}
	return travel.Ready
}

// corrected returns one need of someone who is on the screen. A bed or pickup is not settled if their pack shows a problem with it.
func (c *checker) corrected(p *roster.Person, want arrivals.Want, need arrivals.Provided) arrivals.Provided {
	inPack := want == arrivals.WantBed || want == arrivals.WantPickup
	if inPack && need.State == arrivals.ProvisionDone && core.LandedBy(p.Lands) >= core.InstantOf(c.desk.Now()) {
		check, _ := c.of(p.Arrival)
		return check.Need(want, need)
	}
	return need
}

// mayBeReady reports whether only the pack's contents can tell if someone is ready to travel.
func (s *screen) mayBeReady(p *roster.Person) bool {
	return isMet(p, arrivals.WantPack) && !p.Closed && core.LandedBy(p.Lands) >= core.InstantOf(s.desk.Now())
}

func isMet(p *roster.Person, want arrivals.Want) bool {
	state := p.Ready[want].State
	return state == arrivals.ProvisionDone || state == arrivals.ProvisionNotNeeded
}

// checked returns the people with their packs checked, and notes the results. A pack is only “Sent” once it is known to be
// complete.
func (s *screen) checked() []*roster.Person {
	people := slices.Clone(s.list.People)
	s.checks = map[core.ID]travel.Check{}
	order := s.filter()
	for i, p := range people {
		if !s.mayBeReady(p) {
			continue
		}
		check, known := s.travel.of(p.Arrival)
		p = new(*p)
		p.Person, people[i] = check.Correct(p.Person), p
		switch pack := p.Ready[arrivals.WantPack]; {
		case !check.Applies && pack.State == arrivals.ProvisionDone:
			pack = arrivals.Provided{State: arrivals.ProvisionNotNeeded, Label: notChecked, Note: "Marked as sent"}
			if !known {
				pack.Label = checking
			}
			p.Ready[arrivals.WantPack] = pack
		case !check.IsReady() || isMet(p, arrivals.WantBed) && isMet(p, arrivals.WantPickup):
			s.checks[p.Arrival] = check
		}
		if len(check.Missing) > 0 && order.Sort == "" {
			moveUp(people[:i+1])
		}
	}
	if roster.IsByNeed(order.Sort) {
		roster.Sort(people, order.Sort, order.Descending)
	}
	return people
}

// moveUp puts the last person, who has turned out not to be ready, before those who land later.
func moveUp(people []*roster.Person) {
	last := people[len(people)-1]
	if at := slices.IndexFunc(people, func(p *roster.Person) bool { return p.Lands > last.Lands }); at >= 0 {
		copy(people[at+1:], people[at:])
		people[at] = last
	}
}

func (s *screen) countReady() (n int) {
	for _, p := range s.shown {
		if s.checks[p.Arrival].IsReady() {
			n++
		}
	}
	return n
}
