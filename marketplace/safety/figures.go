package safety

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Period selects the records for [FiguresOf].
type Period struct {
	Org  string // empty is the whole system
	Days core.Range

	FirstDays arrivals.FirstDays
}

// Figures are exact counts of what the actor can read. Hide small numbers before they leave the computer.
type Figures struct {
	Hosts, ApprovedHosts int // today. A host who is stopped, or is only a name on an imported room, is not approved
	Opened, Closed       int // incidents
	Guests, FeltSafe     int // guests who answered, and those of them who never said that they felt unsafe
	Unread               int // sets of answers from before this computer's owner could read them

	Unanswered      int // other guests who stayed, or were confirmed to, and have no answer in the period that the actor can read
	StillOpen       int // incidents that are open today, whenever they began
	UnreadIncidents int // opened in the period or still open, and not passed on to this computer

	Stayed, WithUnapproved int // guests, and those of them whose host was not approved on every night of their stay

	HostsWithGuests, UnapprovedHosts int // the hosts of those guests, and those of them who lacked that approval for any stay

	// Inherited has the guests with nights before Settle in the period. The figures for stays leave those nights out.
	Inherited []core.ID
}

// FiguresOf counts approvals, incidents and guests' answers. Only a coordinator or a lead of the trust may ask.
func FiguresOf(v command.View, p Period) (Figures, error) {
	return withDesk(v, func(d *desk) (Figures, error) {
		if !d.isCoordinator() && (p.Org == "" || !d.actsFor(d.me, p.Org)) {
			return Figures{}, core.Errorf(core.NotAllowed, "Only a coordinator, or a lead at the trust, can see these figures.")
		}
		c := counter{desk: d, period: p, unsafe: map[core.ID]bool{}}
		c.readAllApprovals()
		c.countHosts()
		c.countIncidents()
		c.countAnswers()
		c.countStays()
		return c.figures, nil
	})
}

// counter works out the [Figures] of one period.
type counter struct {
	*desk
	period  Period
	figures Figures
	unsafe  map[core.ID]bool // has every guest who answered
}

func (c *counter) coversOrg(org string) bool {
	return c.period.Org == "" || c.sys.OrgOn(org, c.today) == c.sys.OrgOn(c.period.Org, c.today)
}

func (c *counter) coversTime(at core.Instant) bool {
	return c.period.Days.From <= at.Date() && at.Date() < c.period.Days.To
}

func addIf(count *int, applies bool) {
	if applies {
		*count++
	}
}

// isUnread is false for an event that has expired, or is kept from the actor on purpose.
func (c *counter) isUnread(e *event) bool {
	expired := !e.until.IsZero() && e.until < c.today
	return !expired && !e.lists(c.me.Device) && !c.openEvent(e)
}

func (c *counter) countHosts() {
	for _, a := range c.approvals(func(person *core.Person) bool { return c.coversOrg(person.Org) }) {
		addIf(&c.figures.Hosts, a.Host)
		addIf(&c.figures.ApprovedHosts, a.Host && a.State == Approved && !c.stops().people[a.Person])
	}
}

func (c *counter) countIncidents() {
	for _, x := range c.incidents() {
		if !c.coversOrg(x.thread.org) || x.reporterOnly || x.mistake == originRefiled {
			continue
		}
		addIf(&c.figures.Opened, c.coversTime(x.opened()))
		addIf(&c.figures.Closed, x.closed != nil && c.coversTime(x.closed.clock.Instant()))
		addIf(&c.figures.StillOpen, x.closed == nil)
	}
	for _, t := range c.threads(core.NoteIncident, core.ID{}) {
		report := t.events[0]
		matters := c.coversTime(report.entries[0].Clock.Instant()) || !c.ended(t, nil)
		addIf(&c.figures.UnreadIncidents, c.coversOrg(t.org) && matters && !isHeld(report) && c.isUnread(report))
	}
}

func (c *counter) countAnswers() {
	for _, t := range c.threads(core.NoteAnswers, core.ID{}) {
		for _, e := range t.events {
			if !c.coversOrg(t.org) || !c.coversTime(e.entries[0].Clock.Instant()) {
				continue
			}
			if !c.openEvent(e) {
				addIf(&c.figures.Unread, c.isUnread(e))
				continue
			}
			a := answersIn(t.id, e)
			if e.fields[fieldAct] == actAnswers && a.From == core.SideGuest && isStaff(c.authorOf(e.entries[0])) && !c.isMarkedMisfiled(t, e) {
				c.unsafe[a.Guest] = c.unsafe[a.Guest] || a.Safe == core.WishNo
			}
		}
	}
	for _, unsafe := range c.unsafe {
		c.figures.Guests++
		addIf(&c.figures.FeltSafe, !unsafe)
	}
}

// countStays adds the guests and hosts about whom nothing has been recorded.
func (c *counter) countStays() {
	nights := core.Range{From: c.period.Days.From, To: min(c.period.Days.To, c.today)}
	lodgings, err := c.index.Lodgings(nights)
	c.found(err)
	unanswered, homes := map[core.ID]bool{}, map[core.ID]bool{}
	withUnapproved := map[core.ID]bool{}  // has every guest
	unapprovedHosts := map[core.ID]bool{} // has every host
	for _, l := range lodgings {
		if !l.UnclaimedHome.IsZero() && c.coversOrg(l.HostOrg) {
			homes[l.UnclaimedHome] = true
		}
		if !c.coversOrg(l.GuestOrg) {
			continue
		}
		if l.Nights = c.sinceSettle(l); l.Nights.Clip(nights).Nights() <= 0 {
			continue
		}

		unapproved := l.InHome && !c.wasApprovedThroughout(l.Host, l.Nights.From, min(l.Nights.To, c.today)-1)
		withUnapproved[l.Guest] = withUnapproved[l.Guest] || unapproved
		if l.InHome {
			host := cmp.Or(c.merges().Kept(l.Host), l.UnclaimedHome)
			unapprovedHosts[host] = unapprovedHosts[host] || unapproved
		}
		if _, known := c.unsafe[l.Guest]; !known && !l.Imported {
			unanswered[l.Guest] = true
		}
	}
	c.figures.Unanswered = len(unanswered)
	c.figures.Hosts += len(homes)
	for _, unapproved := range withUnapproved {
		c.figures.Stayed++
		addIf(&c.figures.WithUnapproved, unapproved)
	}
	for _, unapproved := range unapprovedHosts {
		c.figures.HostsWithGuests++
		addIf(&c.figures.UnapprovedHosts, unapproved)
	}
}

// sinceSettle returns a stay without the nights before Settle, and notes a guest who had some in the period.
func (c *counter) sinceSettle(l command.Lodging) core.Range {
	guest, err := c.Arrival(l.Guest)
	if !c.found(err) {
		return l.Nights
	}
	inherited := arrivals.InheritedOn(guest, c.period.FirstDays)
	if inherited > max(l.Nights.From, c.period.Days.From) && !slices.Contains(c.figures.Inherited, l.Guest) {
		c.figures.Inherited = append(c.figures.Inherited, l.Guest)
	}
	return core.Range{From: max(l.Nights.From, inherited), To: l.Nights.To}
}

// wasApprovedThroughout looks at the first and last nights, and at each night between them on which a gap could begin.
func (c *counter) wasApprovedThroughout(host core.ID, first, last core.Date) bool {
	nights := []core.Date{first, last}
	for _, e := range c.checked[c.merges().Kept(host)] {
		nights = append(nights, e.Clock.Instant().Date(), lastHostingDay(e.Fact.(*core.MemberChecked))+1)
	}
	return !slices.ContainsFunc(nights, func(night core.Date) bool {
		return first <= night && night <= last && !c.wasApproved(host, night)
	})
}

// wasApproved reports whether a host's approval covered a night. Withdrawing a check undoes that, but a stop does
// not. Nor does renewing it, moving house, changing trust or a new policy after that night.
func (c *counter) wasApproved(host core.ID, night core.Date) bool {
	var next *core.MemberChecked
	var replacedOn core.Date
	applies := true
	for _, e := range slices.Backward(c.checked[c.merges().Kept(host)]) {
		f := e.Fact.(*core.MemberChecked)
		until := lastHostingDay(f)
		if next != nil {
			renewed := applies && lastHostingDay(next) >= until
			hasNewRules := next.Policy != f.Policy || next.Org != f.Org
			outdatedLater := hasNewRules && replacedOn > night
			applies = renewed || outdatedLater
		}
		if checkedInTime := until <= expiryOf(night); applies && checkedInTime && until >= night {
			return true
		}
		next, replacedOn = f, e.Clock.Instant().Date()
	}
	return false
}
