package notice

import (
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// bookingAgreements returns the bookings in a scope that a host may have to hear about.
func (d *Desk) bookingAgreements(s *Scope, outside *outsideNews) (all []Agreement) {
	rows := d.store.BookingRows(s)
	for i := range rows {
		b := candidate{BookingRow: &rows[i], isAskedFor: !s.About.IsZero()}
		b.isUnconfirmed = d.beganUnconfirmed(b.BookingRow)
		b.hasOutsideNews = b.isUnconfirmed || outside.isAbout(b.ID)
		b.hasNewLead = s.hasLeaver(b.Lead, b.Guest.Arrival)
		if !d.isWorthReading(s, &b) {
			continue
		}
		if g, isNeeded := d.bookingAgreement(&b, outside); isNeeded {
			all = append(all, g)
		}
	}
	return all
}

// candidate is a booking that may have news for its host.
type candidate struct {
	*BookingRow
	isAskedFor     bool // by its ID, so its age does not matter
	isUnconfirmed  bool // see [Agreement.Unconfirmed]
	hasOutsideNews bool
	hasNewLead     bool
}

// isWorthReading reports whether a booking can have a notice that the user should see.
func (d *Desk) isWorthReading(s *Scope, b *candidate) bool {
	leftEarly := !b.departure().On.IsZero()
	concernsUser := d.concernsUser(s, b.Lead, b.Host, b.GuestOrg, b.HostOrg)
	switch {
	case !concernsUser && !(leftEarly && d.overseesHost(b.Host)):
		return false
	case b.HostHasLeft && b.State != core.StateCancelled: // a former member only hears that a booking is off
		return false
	case b.isAskedFor:
		return true
	case d.hasLostItsNights(b.BookingRow), !d.isCurrent(b):
		return false
	}
	return d.hasNews(b) || leftEarly || d.mayNeedIntroduction(b.BookingRow)
}

// overseesHost lets a coordinator tell a host who is also a lead, because she may be her trust's only one.
func (d *Desk) overseesHost(host core.ID) bool {
	person := d.Sys.Persons[host]
	hostLeads := person != nil && person.Roles.Has(core.RoleLead|core.RoleCoordinator)
	return hostLeads && d.Me.Roles.Has(core.RoleCoordinator)
}

// hasLostItsNights reports whether a request is for nights that someone else has. Once it has expired, a mere hold on
// them does not count, because that booking may never be confirmed.
func (d *Desk) hasLostItsNights(b *BookingRow) bool {
	if b.Deadline < d.Now {
		return b.IsGivenAway
	}
	return b.IsOvertaken
}

// isCurrent reports whether a booking is open or ahead, or something has lately happened to it.
func (d *Desk) isCurrent(b *candidate) bool {
	staysWithNewLead := b.hasNewLead && b.State == core.StateArrived && b.Dates.To > d.Today
	if b.hasOutsideNews || staysWithNewLead || d.hasNewChange(b.BookingRow) {
		return true
	}
	return d.isOpenOrAhead(b.BookingRow) || d.wasLatelyNoted(b.BookingRow) || d.hasRecentDeparture(b.BookingRow)
}

// LateDays is how long after its first night a booking that nobody has moved in to can have news.
const LateDays = 28

func (d *Desk) isOpenOrAhead(b *BookingRow) bool {
	hasNightsAhead := b.Dates.To > d.Today
	wasAccepted := !b.AcceptedAt.IsZero()
	switch b.State {
	case core.StateRequested, core.StateAccepted:
		if b.Deadline.IsZero() || b.Deadline >= d.Now {
			return true
		}
		return hasNightsAhead && (wasAccepted || d.hostKnewOfLapsedRequest(b))

	case core.StateConfirmed, core.StateCancelled, core.StateWithdrawn, core.StateMoved, core.StateExpired, core.StateNoShow:
		isOldEnding := !b.EndedAt.IsZero() && b.EndedAt <= d.since
		mayStillExpectGuest := wasAccepted && hasNightsAhead && b.ArrivedOn.IsZero()
		return b.Dates.From >= d.Today-LateDays && (!isOldEnding || mayStillExpectGuest)

	case core.StateDeclined: // she said yes, but the nights may have gone to someone else
		return !b.ConsentedAt.IsZero() && b.Dates.From >= d.Today-1

	default:
		return false
	}
}

func (d *Desk) hostKnewOfLapsedRequest(b *BookingRow) bool {
	return b.Deadline > d.since && (d.IsMe(b.Host) || d.hasAnyNotice(b.ID))
}

// wasLatelyNoted leaves out a stay that has merely finished.
func (d *Desk) wasLatelyNoted(b *BookingRow) bool {
	wasCorrected := max(b.GuestsAt, b.CorrectedAt) > d.since
	hasFinished := b.State != core.StateArrived && !b.ArrivedOn.IsZero()
	return b.NewsAt > d.since && (wasCorrected || !hasFinished)
}

func (d *Desk) hasNewChange(b *BookingRow) bool { return b.LatestChangeDeadline > d.since }

// hasNews is false for a booking that was confirmed some time ago, and has not been touched since.
func (d *Desk) hasNews(b *candidate) bool {
	if b.isAskedFor || b.State != core.StateConfirmed || b.People > 1 {
		return true
	}
	lastTouched := max(b.ConfirmedAt, b.Guest.moved(), b.GuestsAt, b.NewsAt, b.LatestChangeDeadline)
	return lastTouched > d.since || b.hasOutsideNews || b.hasNewLead
}

// mayNeedIntroduction reports whether a guest is still to come to a room that has a host.
func (d *Desk) mayNeedIntroduction(b *BookingRow) bool {
	isStillToCome := b.Dates.From >= d.Today-1 || b.Guest.Lands >= d.Now-day
	return isStillToCome && !b.isOfTrust()
}

func (b *BookingRow) isOfTrust() bool { return b.Host.IsZero() && b.Supply != core.SupplyHome }

// lastStep returns when the booking reached its stored state.
func (b *BookingRow) lastStep() core.Instant {
	return max(b.AskedAt, b.AcceptedAt, b.ConfirmedAt, b.EndedAt)
}

// beganUnconfirmed reports whether a new stay began before its host heard the confirmation. An imported stay that was
// already under way, or a guest's second booking of a room, is no news.
func (d *Desk) beganUnconfirmed(b *BookingRow) bool {
	hasBegun := b.Dates.From < d.Today
	if !b.ArrivedOn.IsZero() {
		hasBegun = b.ArrivedOn >= b.Dates.From
	}
	isUnderWay := hasBegun && b.State.In(core.StateConfirmed, core.StateArrived) && b.Dates.To > d.Today
	if !isUnderWay || b.ConfirmedAt < max(d.since, d.upgraded().Promises) {
		return false
	}

	confirms := func(n LoggedNotice) bool {
		return n.Key.Kind == kindConfirmed && (n.Outcome == core.NoticeMailed || n.Outcome == core.NoticePhoned)
	}
	isEarlierStay := func(other GuestsBooking) bool {
		return other.ID != b.ID && other.Room == b.Room && !other.ArrivedOn.IsZero()
	}
	return !slices.ContainsFunc(d.store.NoticeLog(b.ID), confirms) &&
		!slices.ContainsFunc(d.store.BookingsOfGuest(b.Guest.Arrival), isEarlierStay)
}

// bookingAgreement works out what a host has to hear. It is not needed if that turns out to be nothing.
func (d *Desk) bookingAgreement(b *candidate, outside *outsideNews) (_ Agreement, isNeeded bool) {
	g := d.plainAgreement(b.BookingRow)
	g.PayerAt = outside.payers[g.ID]
	g.TermsAt = outside.terms[g.ID]
	d.stageBooking(&g, b.BookingRow)
	g.Departure = d.departureToTell(b.BookingRow, g.Since)
	hasDeparture := !g.Departure.On.IsZero()
	if d.isReinstated(b.BookingRow) { // the new booking has the news
		g.CorrectedAt, g.Staying = 0, false
	}

	seesGuests := d.Sys.Reachable(g.Person) && (b.IsClaimed || d.isLead(g.Person))
	switch {
	case seesGuests:
		g.Delivery = map[core.Instant]computer.Delivery{}
	case !b.IsSuspended:
		g.NumberAt = outside.guests[g.ID].number
		g.NameAt = outside.guests[g.ID].name
		g.Unconfirmed = b.isUnconfirmed && !hasDeparture && !members.FormerUsers(d.View)[g.Person] // who saw it in Settle
	}

	hasNews := d.hasNews(b) || hasDeparture
	if !hasNews {
		hasNews = d.addDelivery(&g) // it stays news until it has reached her
	}
	mustBeToldWhoIsComing := g.Stage == Confirmed && !g.OfTrust && !seesGuests && !b.IsSuspended
	if mustBeToldWhoIsComing {
		g.Introduction.Version = "stay"
	} else if !hasNews {
		return Agreement{}, false
	}

	if d.hasNewChange(b.BookingRow) {
		d.addChanges(&g)
	}
	d.addHostsLandings(&g, seesGuests)
	return g, true
}

// plainAgreement has only what the row says.
func (d *Desk) plainAgreement(b *BookingRow) Agreement {
	g := Agreement{
		ID: b.ID, Arrival: b.Guest.Arrival, Lead: b.Lead, Person: b.Host, Org: b.HostOrg, GuestOrg: b.GuestOrg,
		Room: b.Room, OfTrust: b.isOfTrust(), Dates: b.Dates, Week: b.Week, People: b.People,
		Lands: b.Guest.Lands, Airport: b.Guest.Airport, Moved: b.Guest.moved(),
		Deadline: b.Deadline, AnswerBy: b.Deadline, AskedAt: b.AskedAt, AcceptedAt: b.AcceptedAt, Since: b.lastStep(),
		ByThem: b.EndedBy == core.SideHost, Clashed: b.Clashed, GuestCame: !b.ArrivedOn.IsZero(),
	}
	// An import requests and confirms a booking at the same moment. So does a phone call, but its host counts as told.
	g.ImportUndone = b.Reason == core.ReasonAddedByMistake && b.ConfirmedAt == b.AskedAt
	if b.State.In(core.StateAccepted, core.StateConfirmed, core.StateArrived) {
		g.GuestsAt = b.GuestsAt
	}
	if b.CorrectedAt > d.since {
		g.CorrectedAt = b.CorrectedAt
	}
	return g
}

func (d *Desk) isReinstated(b *BookingRow) bool { return b.ReinstatedUntil >= d.Now }

// answerBy returns the end of a host's turn, if that is before the request's deadline.
func (d *Desk) answerBy(g *Agreement) core.Instant {
	answerBy := g.Deadline
	for _, call := range d.store.OpenCalls()[g.Arrival] {
		if slices.ContainsFunc(call.Requests, func(x bookings.CallRequest) bool { return x.Booking.ID == g.ID }) {
			answerBy = min(g.Deadline, call.TurnEnd(g.Since))
		}
	}
	return answerBy
}
