package notice

import (
	"maps"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// Notices returns the described notices of one agreement. For a zero ID it returns the current ones that concern the
// user. Only the host or volunteer, the leads of either side and the node see them.
func (d *Desk) Notices(about core.ID) []Notice {
	trusts := d.store.Affairs().Orgs
	if d.IsNamedNode() {
		trusts = slices.Concat(trusts, d.CodesOf(d.Me.Org))
	}

	all := d.forUser(d.Agreements(trusts, about))
	for i, n := range all {
		if i == 0 || n.Agreement != all[i-1].Agreement {
			d.describe(n.Agreement)
		}
		if n.Call != "" {
			d.introduceByLead(n.Agreement)
		}
	}
	return all
}

// Requests returns the notices of each agreement, followed by the request that began it.
func (d *Desk) Requests(ids []core.ID) map[core.ID][]Notice {
	all := map[core.ID][]Notice{}
	for _, id := range ids {
		found := d.Agreements(d.store.Affairs().Orgs, id)
		if len(found) != 1 {
			continue
		}
		g := &found[0]
		notices := d.forUser(found)
		request := g.Request()
		d.describe(request.Agreement)
		g.Details = request.Details
		all[id] = append(notices, request)

		hasNewPlans := !g.Moved.IsZero() || len(g.Changes) > 0
		if g.Stage == Confirmed && hasNewPlans { // a reply may quote names and numbers
			d.store.Keep(g.Describe(d.View))
			d.introduceByLead(g)
		}
	}
	return all
}

// Current returns the notices that concern the user, without their texts, and their agreements.
func (d *Desk) Current() ([]Notice, []Agreement) {
	agreements := d.Agreements(d.store.Affairs().Orgs, core.ID{})
	return d.forUser(agreements), agreements
}

// CallsToMake counts the people whom the user has to phone.
func (d *Desk) CallsToMake() int {
	if len(d.store.Affairs().Orgs) == 0 {
		return 0
	}
	notices, _ := d.Current()
	return CountPeople(CallSheet(notices), (*Notice).NeedsCall)
}

// describe adds all the details, for a lead's page or draft.
func (d *Desk) describe(g *Agreement) {
	d.store.Keep(g.Describe(d.View))
	d.addEmailTerms(g)
	d.addLeadsNumber(g)
	g.Guest = d.store.GuestName(g.ID, g.Arrival)
	g.Needs = d.store.BookingRow(g.ID).Needs
}

// UntoldNeed returns the need that an agreement meets, if its host or driver has yet to be told who is coming and when.
func (d *Desk) UntoldNeed(agreement core.ID, guestOrg string) (_ arrivals.Want, isUntold bool) {
	found := d.Agreements([]string{guestOrg}, agreement)
	d.forUser(found) // marks those who are stopped
	switch {
	case len(found) == 0 || !found[0].IsUntold(d.Now):
		return "", false
	case found[0].Room.IsZero():
		return arrivals.WantPickup, true
	}
	return arrivals.WantBed, true
}

// IsNamedNode reports whether this computer sends its trust's emails.
func (d *Desk) IsNamedNode() bool {
	node := d.Sys.NodeOf(d.Me.Org, d.Today)
	return node.Active && node.Device == d.store.Device()
}

// Scope says which agreements are wanted. The store narrows by it, and the desk then decides.
type Scope struct {
	About  core.ID // only this one; the other fields do not narrow then
	Trusts []string

	Changed []core.ID // the stays that have news from elsewhere, such as a new payer or phone number
	Leavers []core.ID // the leads who have lately left, with their successors and guests
}

// Agreements returns one agreement, or else those of some trusts that may have a current notice.
func (d *Desk) Agreements(trusts []string, about core.ID) []Agreement {
	outside := d.outsideNews(about)
	scope := &Scope{About: about, Trusts: trusts, Changed: outside.stays(), Leavers: d.recentLeavers()}
	all := slices.Concat(d.bookingAgreements(scope, &outside), d.helpAgreements(scope))
	if len(all) == 0 {
		return nil
	}

	d.nameNewLeads(all)
	d.replaceStoppedLeads(all)
	d.addGiven(all)

	reaches := map[core.ID]Reach{}
	for i := range all {
		g := &all[i]
		if _, isKnown := reaches[g.Person]; !isKnown {
			reaches[g.Person] = d.reach(g.Person)
		}
		g.Reach = reaches[g.Person]
		g.LeadNumberAt = outside.leadNumbers[g.ID]

		lastMoved := g.Moved
		d.keepLandingNews(g)
		d.addIntroduction(g)
		d.addHeard(g, lastMoved)
		d.addDelivery(g)
	}
	return all
}

// outsideNews is the recent changes that leave no mark on an agreement's own row. Each is by agreement.
type outsideNews struct {
	leadNumbers map[core.ID]core.Instant
	payers      map[core.ID]core.Instant
	terms       map[core.ID]core.Instant // when the nights or money may have changed
	guests      map[core.ID]guestNews
}

func (d *Desk) outsideNews(about core.ID) outsideNews {
	news := outsideNews{leadNumbers: d.newLeadNumbers(), payers: d.newPayers(), guests: d.newGuestDetails(about)}
	repriced := d.restatedStays()
	for booking, at := range news.payers {
		repriced[booking] = max(repriced[booking], at)
	}
	news.terms = d.store.UnsettledStays(d.since, repriced)
	return news
}

func (n *outsideNews) stays() (all []core.ID) {
	all = slices.AppendSeq(all, maps.Keys(n.leadNumbers))
	all = slices.AppendSeq(all, maps.Keys(n.payers))
	all = slices.AppendSeq(all, maps.Keys(n.terms))
	return slices.AppendSeq(all, maps.Keys(n.guests))
}

func (n *outsideNews) isAbout(booking core.ID) bool {
	_, hasLeadNumber := n.leadNumbers[booking]
	_, hasPayer := n.payers[booking]
	_, hasTerms := n.terms[booking]
	_, hasGuest := n.guests[booking]
	return hasLeadNumber || hasPayer || hasTerms || hasGuest
}

// concernsUser reports whether the user is the lead, host or volunteer of an agreement, or acts for either of its trusts.
// A coordinator can also ask about any one agreement.
func (d *Desk) concernsUser(s *Scope, lead, person core.ID, guestOrg, org string) bool {
	asksAsCoordinator := !s.About.IsZero() && d.Me.Roles.Has(core.RoleCoordinator)
	isParty := lead == d.Me.Person || d.IsMe(person)
	return asksAsCoordinator || isParty || slices.Contains(s.Trusts, guestOrg) || slices.Contains(s.Trusts, org)
}

// hasLeaver reports whether an agreement's lead, or its guest's, has lately left or taken over.
func (s *Scope) hasLeaver(lead, guest core.ID) bool {
	return slices.Contains(s.Leavers, lead) || slices.Contains(s.Leavers, guest)
}

// forUser returns the agreements' notices. It asks nobody to phone themselves, or to chase someone who is stopped. It
// shows a host no news that is waiting for a lead, even if she is a lead too.
func (d *Desk) forUser(agreements []Agreement) []Notice {
	isOnHold := map[core.ID]bool{} // until the lead has decided whether they go ahead
	for i := range agreements {
		g := &agreements[i]
		g.Own = d.IsMe(g.Person)
		if d.isWithStopped(g) {
			d.applyStop(g)
		}
		if !g.Stopped {
			d.addNote(g)
		}
		isOnHold[g.ID] = g.Stage == Confirmed && d.store.IsRuledOut(g.ID, g.Arrival)
	}

	all := slices.DeleteFunc(Of(agreements, d.Now), func(n Notice) bool { return n.Own && n.LeftEarly })
	for i := range all {
		n := &all[i]
		if n.Stopped || isOnHold[n.ID] || n.Person == d.Me.Person {
			n.Call = ""
		}
		if n.Call == "" {
			continue
		}
		n.LeftToOthers = n.IsAwaited(d.Now) && !d.ActsFor(n.Org)
		if n.OnlyLacksNumber() && d.guestHasNoNumber(n.Agreement) { // adding one briefs the driver again
			n.Call = ""
		}
	}
	return all
}

func (d *Desk) isWithStopped(g *Agreement) bool {
	if !g.Room.IsZero() {
		return d.store.IsStopped(g.Room)
	}
	clearance, err := safety.Guards{}.HelpClearance(d.View, command.OfferedHelp{Volunteer: g.Person, Kind: g.Help})
	d.store.Keep(err)
	return clearance.Stopped
}

// applyStop is for a host or volunteer who is stopped. They must still hear that a plan is off, but only from a
// coordinator. They are not told of new plans, so no lead should read those out.
func (d *Desk) applyStop(g *Agreement) {
	g.Delivery = nil // their computer may not show what it holds
	if g.Stage == Cancelled || g.Stage == Withdrawn || g.Departure.EndsStay() {
		g.ForCoordinator = !d.Me.Roles.Has(core.RoleCoordinator)
		return
	}

	g.Stopped = true
	g.Unconfirmed = false
	g.FirstNight = bookings.FirstNight{}
	g.Lands, g.Moved = 0, 0
	g.NumberAt, g.NameAt = 0, 0
	g.Sharers = nil
	g.Heard = Heard{}
}

func (d *Desk) guestHasNoNumber(g *Agreement) bool {
	d.introduceByLead(g)
	guests := g.Introduction.Guests
	return len(guests) == 1 && guests[0].Phone == ""
}
