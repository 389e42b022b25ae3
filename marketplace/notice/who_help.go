package notice

import (
	"strconv"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// helpAgreements returns the pairings in a scope that a volunteer may have to hear about.
func (d *Desk) helpAgreements(s *Scope) (all []Agreement) {
	rows := d.store.PairingRows(s)
	for i := range rows {
		if p := &rows[i]; d.isHelpWorthReading(s, p) {
			all = append(all, d.helpAgreement(p))
		}
	}
	return all
}

// isHelpWorthReading reports whether a pairing can have a notice that the user should see.
func (d *Desk) isHelpWorthReading(s *Scope, p *PairingRow) bool {
	isCancelledAhead := !p.TakenBackAt.IsZero() && p.Meeting > d.Now
	switch {
	case !d.concernsUser(s, p.Lead, p.Volunteer, p.GuestOrg, p.Org):
		return false
	case p.VolunteerHasLeft && !isCancelledAhead: // a former member only hears that a trip is off
		return false
	case !s.About.IsZero():
		return true
	case max(p.Deadline, p.Meeting, p.TakenBackAt) > d.since:
		return true
	case !p.CalledOffAt.IsZero() && core.InstantOf(p.FinishedOn.Time()) > d.since:
		return true
	case p.State != core.PairingAccepted:
		return false
	}
	hasNewDetails := p.Briefed.Instant() > d.since || s.hasLeaver(p.Lead, p.Guest.Arrival)
	isOngoing := p.Meeting.IsZero()
	return p.Guest.Lands > d.since || isOngoing && hasNewDetails
}

// helpAgreement works out what a volunteer has to hear.
func (d *Desk) helpAgreement(p *PairingRow) Agreement {
	g := Agreement{
		ID: p.ID, Arrival: p.Guest.Arrival, Lead: p.Lead, Person: d.ToBeTold(p.Volunteer), Org: p.Org, GuestOrg: p.GuestOrg,
		Offer: p.Offer, Help: p.Help, Meeting: p.Meeting,
		Deadline: p.Deadline, AnswerBy: p.Deadline, AskedAt: p.AskedAt, Since: max(p.AskedAt, p.AnsweredAt, p.CalledOffAt),
	}
	if p.TurnHours > 0 {
		g.AnswerBy = min(p.Deadline, match.TurnEnd(p.AskedAt, p.TurnHours, p.Help.Latest(p.Meeting)))
	}
	g.takeVolunteersLanding(p)
	d.stagePairing(&g, p)
	d.chooseIntroduction(&g, p.Briefed)

	hasNewLanding := g.Stage == Confirmed && g.Moved >= g.Since
	isUpset := g.Stage == Cancelled || g.Stage == Withdrawn || hasNewLanding
	if isUpset && !g.Meeting.IsZero() {
		d.addSameTrip(&g)
	}
	d.addFlightAskedIfChanged(&g)
	return g
}

// ToBeTold returns who hears about a volunteer's match. Someone with a computer cannot answer for the offers of a merged
// record, so leads go on contacting them by that record's details.
func (d *Desk) ToBeTold(volunteer core.ID) core.ID {
	merges, err := d.View.Index().Merges()
	d.store.Keep(err)
	if kept := merges.Kept(volunteer); !d.Sys.Reachable(kept) {
		return kept
	}
	return volunteer
}

// chooseIntroduction decides how a volunteer learns who their guest is.
func (d *Desk) chooseIntroduction(g *Agreement, briefed core.Clock) {
	switch {
	case d.Sys.Reachable(g.Person): // they can look in Settle
		g.Delivery = map[core.Instant]computer.Delivery{}
		if g.Stage == Confirmed && g.Lands > d.Now {
			d.introduceIfUnheard(g, briefed.Instant())
		}
	case g.Stage != Confirmed:
	case g.Help == core.OfferPickup: // a driver is briefed again for a new name, flight or number
		g.Introduction = Introduction{Version: strconv.FormatUint(uint64(briefed), 10), Since: briefed.Instant()}
	default:
		g.Introduction.Version = "help"
		d.addBriefedDetails(g, briefed.Instant())
	}
}

// introduceIfUnheard treats a driver as if they had no computer, while it lacks a guest's new details or destination.
func (d *Desk) introduceIfUnheard(g *Agreement, briefed core.Instant) {
	changed := max(briefed, d.redirected(g.ID, g.Arrival, g.Lands, g.Since))
	hasOwnNews := changed <= max(g.Since, g.Moved)
	if hasOwnNews || !d.store.Tracker().Follows(g.Person, changed) {
		return
	}

	entries := d.store.WrittenAt(changed, Subjects{Agreement: g.ID, RoomsOf: g.Arrival})
	if d.Progress(g.Person, changed, entries).IsOverdue(changed, g.Lands, d.Now) {
		g.Introduction = Introduction{Version: strconv.FormatInt(int64(changed), 10), Since: changed}
	}
}

// redirected returns when a guest's bed changed, if that was after her pickup was agreed.
func (d *Desk) redirected(pairing, guest core.ID, meeting, agreed core.Instant) core.Instant {
	if copied := d.store.OwnPlanCopy(pairing, guest); copied != nil {
		return copied.Redirected
	}
	return d.store.PublicPlan(guest).Redirected(meeting, agreed)
}

// addSameTrip counts the other people whom a volunteer has agreed to help on the same trip.
func (d *Desk) addSameTrip(g *Agreement) {
	others := map[core.ID]bool{}
	for _, n := range d.store.PairingsOfOffer(g.Offer) {
		if n.Guest != g.Arrival && n.State == core.PairingAccepted && g.sharesTripAt(n.Meeting) {
			others[n.Guest] = true
			g.OthersAt = max(g.OthersAt, n.Meeting)
		}
	}
	g.Others = len(others)
}

func (a *Agreement) sharesTripAt(meeting core.Instant) bool {
	if waiting.IsOuting(a.Help) { // or one that has moved by an hour would seem to have lost a guest
		return meeting == a.Meeting
	}
	if a.Help == core.OfferPickup { // someone whose time is not known could be with anyone who lands that day
		noTime := core.LandingOn(a.Meeting.Date())
		if a.Meeting == noTime || meeting == noTime {
			return meeting.Date() == a.Meeting.Date()
		}
	}
	return meeting > a.Meeting-guests.SameTrip && meeting < a.Meeting+guests.SameTrip
}
