package markettest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// newcomer is somebody who comes from overseas, as they really are.
type newcomer struct {
	n       int
	name    string
	id      core.ID // once recorded
	org     string
	lands   core.Instant
	airport string
	nights  int // that they want
	comes   bool
	habit   habit
	until   core.Date // an end that was not planned
	booking core.ID   // under which they sleep
	came    core.Date
	barred  core.ID   // the room that they had to leave
	fled    []core.ID // the bookings that they gave up because of a stop or a concern

	recorded   core.Date
	sharesWith *newcomer // see drawSharing

	firstOrg       string
	hosts, drivers []*colleague // who were asked for them
	confirmed      []*colleague // the hosts who get their phone number
	edited         bool         // two leads edited their record concurrently
}

// habit is how somebody's stay goes.
type habit uint8

const (
	asBooked habit = iota
	afterMidnight
	dayEarly
	daysLate
	endsEarly
	putOut
	byTelephone // a night before the landing that was recorded, in whatever room is free
)

// draw generates all the year's events in advance.
func (y *year) draw() {
	r := rand.New(rand.NewPCG(y.seed, 1))
	first := y.Today()
	add := func(on core.Date, text string, happen func(*year, *rand.Rand)) {
		y.events = append(y.events, event{n: len(y.events), on: on, text: text, happen: happen})
	}
	for i := range y.scaled(max(10, 26*y.days/yearDays), 5) {
		n := y.newcomer(r, i, first)
		recorded := n.lands.Date() - core.Date(14+r.IntN(36))
		n.recorded = max(recorded, first+2)
		add(n.recorded, fmt.Sprintf("%s of %s is to land on %s and wants %d nights", n.name, n.org, n.lands, n.nights), func(y *year, _ *rand.Rand) { y.record(n) })
		before := func() core.Date { return max(n.lands.Date()-core.Date(1+r.IntN(12)), recorded+1) }
		switch p := r.IntN(100); {
		case p < 20:
			hours := 1 + r.IntN(20)
			add(before(), fmt.Sprintf("%s’s flight moves by %d hours", n.name, hours), func(y *year, _ *rand.Rand) { y.moveFlight(n, time.Duration(hours)*time.Hour) })
		case p < 30:
			days := r.IntN(20) - 5
			add(before(), fmt.Sprintf("%s’s flight moves by %d days", n.name, days), func(y *year, _ *rand.Rand) { y.moveFlight(n, time.Duration(days)*24*time.Hour) })
		case p < 36:
			add(before(), n.name+" will not come", func(y *year, _ *rand.Rand) { y.stayAway(n) })
		case p < 39:
			add(before(), n.name+" goes to another trust", func(y *year, r *rand.Rand) { y.transfer(n, oneOf(r, trusts)) })
		case p < 46:
			add(before(), "Two leads who are apart change the record of "+n.name, func(y *year, _ *rand.Rand) { y.editConcurrently(n) })
		}
	}
	for i := range len(y.hosts) {
		on := y.anyDay(r)
		add(on, "A host goes on holiday", func(y *year, r *rand.Rand) { y.leaveFor(y.someone(r, core.RoleHost), 7+r.IntN(14)) })
		if i%3 == 0 {
			add(on+20, "A host falls ill and takes nobody for two weeks", func(y *year, r *rand.Rand) { y.fallIll(y.someone(r, core.RoleHost)) })
		}
	}
	for range y.scaled(2, 1) {
		on := y.anyDay(r)
		add(on, "A laptop is lost", func(y *year, r *rand.Rand) { y.loseLaptop(r) })
		add(on+9, "A colleague leaves", func(y *year, r *rand.Rand) { y.quit(r) })
		add(on+17, "A room is suspended", func(y *year, r *rand.Rand) { y.suspend(r) })
		add(on+25, "A lead goes to another trust", func(y *year, r *rand.Rand) { y.moveLead(r) })
		add(on+31, "A lead goes on holiday", func(y *year, r *rand.Rand) { y.leaveFor(y.someone(r, core.RoleLead), 14) })
	}
	for range 40 * y.days / yearDays {
		on, days := y.anyDay(r), 1+r.IntN(10)
		add(on, fmt.Sprintf("A computer is cut off for %d days", days), func(y *year, r *rand.Rand) {
			if c := oneOf(r, y.staff); !c.gone {
				c.offlineUntil = y.Today() + core.Date(days)
			}
		})
	}
	if y.matching {
		y.drawHelp(r, add)
	}
	if y.safety {
		y.drawSafety(r, add)
	}
	if y.sharing {
		y.drawSharing(r, add)
	}
	if y.corrections {
		y.drawCorrections(r, add)
	}
	slices.SortStableFunc(y.events, func(a, b event) int { return int(a.on - b.on) })
}

func (y *year) newcomer(r *rand.Rand, i int, first core.Date) *newcomer {
	names := []string{"Adaeze", "Anju", "Jomar", "Thiri", "Ewa", "Kwame", "Li", "Maria", "Noor", "Omar", "Pilar", "Ravi", "Sana"}
	day := first + core.Date(y.scaled(yearStart+20, 17)+r.IntN(y.days-y.scaled(yearStart+60, 35)))
	n := &newcomer{n: i, name: fmt.Sprintf("%s %c.", names[i%len(names)], 'A'+rune(i)), org: oneOf(r, trusts), nights: oneOf(r, []int{7, 14, 28, 28, 56}), comes: true}
	hour := 6 + r.IntN(16)
	switch p := r.IntN(100); {
	case p < 15:
		n.habit, hour = afterMidnight, r.IntN(4)
	case p < 19:
		n.habit = dayEarly
	case p < 27:
		n.habit = daysLate
	case p < 37:
		n.habit = endsEarly
	case p < 39:
		n.habit = putOut
	case p < 45:
		n.habit = byTelephone
	}
	n.firstOrg, n.airport = n.org, "LHR"
	y1, m, d := day.Time().Date()
	n.lands = core.InstantOf(time.Date(y1, m, d, hour, 10*r.IntN(6), 0, 0, core.London))
	if y.matching && i > 0 && chance(r, 60) { // a cohort lands together
		n.lands, n.airport = y.newcomers[i-1].lands, oneOf(r, []string{"LHR", "LHR", "LGW"})
	}
	y.newcomers = append(y.newcomers, n)
	return n
}

// someone returns a colleague with a role who still works there; nil where there is none.
func (y *year) someone(r *rand.Rand, role core.Roles) *colleague {
	var all []*colleague
	for _, c := range y.staff {
		if a, ok := y.System().ActorOf(c.d.ID); ok && !c.gone && a.Roles.Has(role) && !a.Roles.Has(core.RoleRegistrar) {
			all = append(all, c)
		}
	}
	if len(all) == 0 {
		return nil
	}
	return oneOf(r, all)
}

// leadOf returns a present colleague who is responsible for a trust, and can see all its guests.
func (y *year) leadOf(org string) *colleague {
	for _, c := range y.staff {
		a, ok := c.d.replica().sys.ActorOf(c.d.ID)
		if ok && y.here(c) && !y.isStopped(c) && slices.Contains(c.d.replica().sys.StandsFor(a, y.Today()).Orgs, org) {
			return c
		}
	}
	return y.staff[0]
}

func (y *year) record(n *newcomer) {
	lead := y.leadOf(n.org)
	y.Later()
	r, err := lead.d.Try(arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: n.org, Group: "nurse", Route: core.RouteInternational, At: n.lands, Airport: n.airport, Nights: n.nights},
		Personal: core.Personal{Given: n.name, Phone: n.phone()},
	})
	if err != nil {
		y.breaks("record", "%s cannot record %s: %s", lead.name, n.name, core.Sentence(err))
	}
	n.id = r.Began[0]
}

// knows reports whether the newcomer is recorded on a colleague's computer.
func (c *colleague) knows(n *newcomer) bool {
	return !n.id.IsZero() && c.d.replica().arrivals[n.id] != nil
}

// isHere reports whether a newcomer has already come, so that their travel plans can no longer change.
func (y *year) isHere(n *newcomer) bool { return !y.slept[night{y.Today() - 1, n.n}].IsZero() }

func (y *year) moveFlight(n *newcomer, by time.Duration) {
	if y.isHere(n) {
		return
	}
	n.lands += core.Instant(by / time.Second)
	if lead := y.leadOf(n.org); lead.knows(n) {
		f := lead.d.replica().arrivals[n.id].Facts
		f.At = n.lands
		y.try(lead, arrivals.ChangeArrival{Arrival: n.id, Facts: f})
	}
}

func (y *year) stayAway(n *newcomer) {
	if y.isHere(n) {
		return
	}
	n.comes = false
	if lead := y.leadOf(n.org); lead.knows(n) {
		y.try(lead, arrivals.CloseArrival{Arrival: n.id, Reason: core.ReasonArrivalCancelled})
	}
}

func (y *year) leaveFor(c *colleague, days int) {
	if c != nil {
		c.away = y.Today() + core.Date(days)
		y.narrate("%s is away for %d days", c.name, days)
	}
}

// fallIll has a host cancel the guests of the next two weeks.
func (y *year) fallIll(c *colleague) {
	if c == nil {
		return
	}
	y.narrate("It is %s", c.name)
	for _, id := range sorted(c.d.replica().rooms) {
		room := c.d.replica().rooms[id]
		if room == nil || room.Facts.Host != c.d.Person {
			continue
		}
		for _, b := range slices.Clone(room.Bookings) {
			if b.State == core.StateConfirmed && b.Dates.From < y.Today()+14 {
				y.try(c, bookings.CancelBooking{Booking: b.ID, Side: core.SideHost, Reason: core.ReasonHostUnwell})
			}
		}
		y.try(c, rooms.BlockDates{Room: id, Ranges: []core.Range{{From: y.Today(), To: y.Today() + 14}}})
	}
	c.away = y.Today() + 14
}

// manage runs a command as the registrar, after bringing their computer online. An offline removal would need LogHeld
// statements, which an in-memory world does not write.
func (y *year) manage(c command.Command) {
	y.staff[0].d.Online()
	y.try(y.staff[0], c)
}

// loseLaptop takes somebody's computer away; a registrar removes it, and they get another one a week later.
func (y *year) loseLaptop(r *rand.Rand) {
	c := y.someone(r, core.RoleHost|core.RoleLead)
	if c == nil {
		return
	}
	y.narrate("It is %s’s", c.name)
	y.revoke(c, core.ReasonLost)
	c.away = y.Today() + core.Date(7)
}

func (y *year) revoke(c *colleague, why core.Reason) {
	c.d.Online()
	c.d.Offline()
	c.revoked, c.lost = true, true
	y.manage(members.RevokeDevice{Device: c.d.ID, Reason: why})
}

// newLaptop invites somebody again. Their calendars have to follow without anybody's help.
func (y *year) newLaptop(c *colleague) {
	y.staff[0].d.Online()
	var refusal error
	y.staff[0].d.look(func(v command.View) {
		_, refusal = members.InvitePerson{Person: c.d.Person, Key: madeUpKey(-c.n, true)}.Decide(v)
	})
	if refusal != nil && y.isStopped(c) { // they wait until placements are resumed
		return
	}
	y.narrate("%s has a new laptop", c.name)
	y.Later()
	c.d, c.revoked = y.admit(members.InvitePerson{Person: c.d.Person}), false
	for _, id := range append(sorted(y.hosts), sorted(y.offers)...) {
		if y.hosts[id] != c && (y.offers[id] != c || y.Offer(id).Keeper == y.staff[1].d.ID) {
			continue
		}
		if due, _ := y.shared.keeps(id); y.cluster == nil { // in memory only keepers do their duties unasked
			drafts, _ := due(c.d.View())
			c.d.Write(drafts...)
		}
		if _, keeper := y.shared.keeps(id); keeper != c.d.ID {
			y.breaks("keeper", "a room or offer of %s is still kept by the lost laptop", c.name)
		}
	}
	if !c.home.IsZero() {
		y.Later()
		c.d.Do(rooms.GiveAddress{Home: c.home, Address: c.address()})
	}
}

func (y *year) transfer(n *newcomer, org string) {
	y.staff[0].d.Online()
	if a := y.shared.arrivals[n.id]; a != nil {
		facts := a.Facts
		facts.Org, n.org = org, org
		y.manage(arrivals.ChangeArrival{Arrival: n.id, Facts: facts, Personal: &core.Personal{Given: n.name, Phone: n.phone()}})
	}
}

// editConcurrently has one lead add a budget while another, offline, adds a site.
func (y *year) editConcurrently(n *newcomer) {
	one, two := y.leadOf(n.org), y.staff[1]
	if one == two {
		two = y.staff[0]
	}
	if !one.knows(n) || !two.knows(n) || one.d.alone != nil {
		return
	}
	two.d.Offline()
	a, b := one.d.replica().arrivals[n.id].Facts, two.d.replica().arrivals[n.id].Facts
	a.Budget, b.Site = 12000, "RA201"
	who := &core.Personal{Given: n.name, Phone: n.phone()}
	n.edited = y.try(one, arrivals.ChangeArrival{Arrival: n.id, Facts: a, Personal: who}) && y.try(two, arrivals.ChangeArrival{Arrival: n.id, Facts: b, Personal: who})
}

// quit has a colleague leave the trust.
func (y *year) quit(r *rand.Rand) {
	c := y.someone(r, core.RoleHost|core.RoleLead|core.RoleVolunteer)
	if c == nil {
		return
	}
	y.narrate("It is %s", c.name)
	c.gone = true
	y.revoke(c, core.ReasonLeft)
}

func (y *year) suspend(r *rand.Rand) {
	id := oneOf(r, sorted(y.hosts))
	y.narrate("It is %s’s", y.hosts[id].name)
	y.manage(rooms.SetListingState{Room: id, To: core.RoomSuspended, Reason: core.ReasonSafety})
}

func (y *year) moveLead(r *rand.Rand) {
	c := y.someone(r, core.RoleLead)
	if c == nil || !c.home.IsZero() {
		return
	}
	c.org = oneOf(r, trusts)
	y.narrate("%s is at %s now", c.name, c.org)
	y.manage(members.ChangeRoles{Person: c.d.Person, Org: c.org, Roles: core.RoleLead})
}
