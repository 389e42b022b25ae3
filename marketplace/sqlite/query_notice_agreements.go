package sqlite

import (
	"context"
	"maps"
	"slices"
	"strconv"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers/match"
)

// agreements returns one booking or pairing, or else those of some organisations that may have a current notice.
func (a *asking) agreements(ctx context.Context, orgs []string, about core.ID) ([]notice.Agreement, error) {
	anyOrg := !about.IsZero() && a.me.Roles.Has(core.RoleCoordinator)
	args := []any{a.me.Person, list(orgs), a.now, a.now - notice.NewsDays*day, a.today, orNull(about), anyOrg}
	leadNumbers, err := a.newLeadNumbers(ctx)
	if err != nil {
		return nil, err
	}
	bookings, err := a.bookingAgreements(ctx, about, args, slices.Collect(maps.Keys(leadNumbers)))
	if err != nil {
		return nil, err
	}
	pairings, err := a.pairingAgreements(ctx, args)
	all := slices.Concat(bookings, pairings)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	if err := a.fillNewLeads(ctx, all); err != nil {
		return nil, err
	}
	if err := a.replaceStoppedLeads(ctx, all); err != nil {
		return nil, err
	}
	if err := a.fillGiven(ctx, all); err != nil {
		return nil, err
	}
	reaches := map[core.ID]notice.Reach{{}: {}}
	for i := range all {
		g := &all[i]
		if _, known := reaches[g.Person]; !known {
			if reaches[g.Person], err = a.reach(ctx, g.Person); err != nil {
				return nil, err
			}
		}
		g.Reach, g.LeadNumberAt = reaches[g.Person], leadNumbers[g.ID]
		moved := g.Moved
		if err := a.fillLandingNews(ctx, g); err != nil {
			return nil, err
		}
		if err := a.fillIntroduction(ctx, g); err != nil {
			return nil, err
		}
		if err := a.fillHeard(ctx, g, moved); err != nil {
			return nil, err
		}
		if _, err := a.fillDelivery(ctx, g); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// fillGiven adds what the log says that each person has been told.
func (a *asking) fillGiven(ctx context.Context, all []notice.Agreement) error {
	ids := make([]core.ID, len(all))
	for i := range all {
		ids[i] = all[i].ID
	}
	misled, err := a.lateCancellations(ctx, ids)
	if err != nil {
		return err
	}
	upgraded, err := a.upgraded(ctx)
	if err != nil {
		return err
	}
	compared, err := a.upgradedFor(ctx, settingCallsFrom)
	if err != nil {
		return err
	}
	promised, err := a.upgradedFor(ctx, settingPromisesFrom)
	if err != nil {
		return err
	}
	expected, err := a.upgradedFor(ctx, settingHappenedFrom)
	if err != nil {
		return err
	}
	given, tries, err := a.noticesAndTries(ctx, ids)
	for i := range all {
		g := &all[i]
		g.ExpectedFrom = expected
		g.HeardCancelled, g.Upgraded, g.ComparedFrom, g.PromisedFrom = misled[g.ID], upgraded, compared, promised
		g.Given, g.Unanswered = given[g.ID], tries[g.ID]
		g.LeftEarly = g.HasUntoldDeparture()
	}
	return err
}

// replaceStoppedLeads names the guest's own lead, or nobody, instead of a lead who is kept from her.
func (a *asking) replaceStoppedLeads(ctx context.Context, all []notice.Agreement) error {
	rule, err := safety.Guards{}.KeptAway(trialView{ctx, a})
	for i := 0; i < len(all) && err == nil; i++ {
		g := &all[i]
		if !rule.HidesContact(g.Arrival, g.Lead, g.Person, a.me) {
			continue
		}
		var named core.ID
		var lead planLead
		if _, err = one(ctx, a, "SELECT lead FROM arrival WHERE arrival = record(?)", []any{g.Arrival}, &named); err == nil {
			lead, err = a.leadOf(ctx, g.Person, g.Arrival, named, g.Lead, 0)
		}
		g.Lead, g.LeadPhone, g.LeadChanged = lead.person, "", 0
	}
	return err
}

// The queries of agreements share their arguments: the user, organisations, now, the oldest news, today, one id, and
// whether any organisation will do. Bookings also take the stays that have a new payer or number, the supply that has hosts,
// the oldest day of a departure, and the roles of hosts whose departures concern the user at any trust.
const (
	changeIsNews = "c.deadline > ?4"
	hasNewChange = "EXISTS (SELECT 1 FROM change c WHERE c.booking = b.booking AND " + changeIsNews + ")"

	// An import requests and confirms a booking at the same moment. So does a phone call, but its host counts as told.
	importUndone = "ifnull(b.reason = {reason: added_by_mistake} AND b.confirmed_at = b.asked_at, 0)"

	agreementBookings = `SELECT b.id, b.arrival, b.lead, ifnull(b.host, b.owner), b.host_org, b.guest_org, r.id, r.supply,
		b.starts, b.ends, b.week, b.people, iif(b.state = {booking: moved} AND b.left_on = 0, {booking: cancelled}, b.state),
		b.deadline, b.asked_at, b.accepted_at, b.ended_by = {side: host},
		max(b.asked_at, b.accepted_at, b.confirmed_at, b.ended_at), v.airport, max(v.lands_since, v.airport_since),
		v.at, r.state = {room: suspended}, ` + hasNewChange + `,
		iif(b.state IN ({booking: accepted, confirmed, arrived}), b.guests_at, 0), b.host IS NOT NULL, ` + importUndone + `,
		iif(b.corrected_at > ?4, b.corrected_at, 0), b.reinstated_until >= ?3, ` + bookingClashed + `, b.arrived_on > 0,
		` + earlyDeparture + ` AS departure, NOT ` + endedEarly + `,
		ifnull(b.id = ?6 OR b.state <> {booking: confirmed} OR b.confirmed_at > ?4 OR max(v.lands_since, v.airport_since) > ?4
			OR b.id IN ids(?8) OR b.people > 1 OR max(b.guests_at, b.news_at) > ?4 OR ` + hasNewChange + `
			OR EXISTS (` + recentLeavers + ` AND (instr(e.body, b.lead) OR instr(e.body, b.arrival))), 0) AS news
	FROM booking b CROSS JOIN room r ON r.room = b.room
		LEFT JOIN aggregate g ON g.subject = b.arrival LEFT JOIN arrival v ON v.arrival = g.id
	WHERE b.booking IN (SELECT booking FROM booking WHERE id = ?6
		UNION ALL SELECT booking FROM booking WHERE ?6 IS NULL AND state IN ({booking: requested, accepted})
			AND (deadline >= ?3 OR deadline = 0 OR ends > ?5 AND (accepted_at > 0
				OR deadline > ?4 AND (?1 = ifnull(host, owner) OR EXISTS (SELECT 1 FROM notice WHERE about = booking.id))))
		UNION ALL SELECT booking FROM booking WHERE ?6 IS NULL AND state IN ({booking: confirmed, cancelled, withdrawn, moved, expired, no_show})
			AND starts >= ?5 - 28 AND (ended_at = 0 OR ended_at > ?4 OR accepted_at > 0 AND ends > ?5 AND arrived_on = 0)
		UNION ALL SELECT booking FROM booking WHERE ?6 IS NULL AND state = {booking: declined} AND starts >= ?5 - 1 AND consent_at > 0
		UNION ALL SELECT booking FROM booking WHERE ?6 IS NULL AND news_at > 0 AND news_at > ?4
			AND (max(guests_at, corrected_at) > ?4 OR state = {booking: arrived} OR arrived_on = 0)
		UNION ALL SELECT booking FROM booking b WHERE ?6 IS NULL AND news_at > 0 AND max(news_at / 86400, ends) >= ?10
			AND ` + earlyDeparture + ` > 0
		UNION ALL SELECT booking FROM booking WHERE ?6 IS NULL AND id IN ids(?8)
		UNION ALL SELECT k.booking FROM (` + recentLeavers + `) x CROSS JOIN booking k
			WHERE ?6 IS NULL AND k.state = {booking: arrived} AND k.ends > ?5 AND (instr(x.body, k.lead) OR instr(x.body, k.arrival))
		UNION ALL SELECT booking FROM change c WHERE ?6 IS NULL AND ` + changeIsNews + `)
	AND (?7 OR b.guest_org IN list(?2) OR b.host_org IN list(?2) OR ?1 IN (b.lead, ifnull(b.host, b.owner))
		OR departure > 0 AND EXISTS (SELECT 1 FROM person h WHERE h.id = ifnull(b.host, b.owner) AND h.roles & ?11))
	AND (r.host_left = 0 OR b.state = {booking: cancelled})
	AND (news OR departure > 0 OR (b.starts >= ?5 - 1 OR v.at >= ?3 - 86400) AND (r.supply = ?9 OR ifnull(b.host, b.owner) IS NOT NULL))
	AND (?6 IS NOT NULL OR NOT iif(b.deadline < ?3, ` + givenAway + `, ` + overtaken + `)) ORDER BY b.asked_at, b.id`

	// calledOffAt also counts help that ended with its colleague's removal. That is not withdrawn, so that reports count it.
	// A day in summer starts an hour before its UTC date.
	calledOffAt = `iif(p.state <> {pairing: ended} OR p.arrival IN (SELECT id FROM colleague), p.called_off,
		(SELECT ifnull(max(instant(e.clock)), p.called_off) FROM aggregate x CROSS JOIN entry e ON e.aggregate = x.id
			WHERE x.subject = p.arrival AND x.id NOT IN (SELECT arrival FROM arrival)
				AND instant(e.clock) - p.finished_on * 86400 BETWEEN -3600 AND 86400))`

	agreementPairings = `SELECT p.id, p.arrival, p.lead, o.volunteer, o.org, p.guest_org, o.kind, p.at, p.state, p.deadline,
		p.consent_at > 0, ` + calledOffAt + ` > 0, p.ended_by = {side: guest}, p.reason,
		max(p.asked_at, p.answered_at, ` + calledOffAt + `), p.asked_at,
		v.at, v.airport, max(v.lands_since, v.airport_since), ` + turnHours + `,
		(SELECT clock FROM entry WHERE id = p.asked_entry), o.id
	FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
		LEFT JOIN aggregate g ON g.subject = p.arrival LEFT JOIN arrival v ON v.arrival = g.id
	WHERE p.pairing IN (SELECT pairing FROM pairing WHERE id = ?6
		UNION ALL SELECT pairing FROM pairing p WHERE ?6 IS NULL
			AND (max(deadline, at, called_off) > ?4 OR finished_on * 86400 > ?4 AND ` + calledOffAt + ` > 0)
		UNION ALL SELECT q.pairing FROM arrival w CROSS JOIN pairing q ON q.arrival = w.id
			WHERE ?6 IS NULL AND w.at > ?4 AND q.state = {pairing: accepted}
		UNION ALL SELECT q.pairing FROM pairing q CROSS JOIN entry e ON e.id = q.asked_entry
			WHERE ?6 IS NULL AND q.state = {pairing: accepted} AND q.at = 0 AND instant(e.clock) > ?4
		UNION ALL SELECT q.pairing FROM (` + recentLeavers + `) x CROSS JOIN pairing q
			WHERE ?6 IS NULL AND q.state = {pairing: accepted} AND q.at = 0 AND (instr(x.body, q.lead) OR instr(x.body, q.arrival)))
	AND (?7 OR p.guest_org IN list(?2) OR o.org IN list(?2) OR ?1 IN (p.lead, o.volunteer))
	AND (o.volunteer_left = 0 OR p.called_off > 0 AND p.at > ?3)
	ORDER BY p.asked_at, p.id`
)

func (a *asking) bookingAgreements(ctx context.Context, about core.ID, args []any, changed []core.ID) (all []notice.Agreement, err error) {
	payers, err := a.newPayers(ctx)
	if err != nil {
		return nil, err
	}
	numbers, err := a.newGuestNumbers(ctx, about)
	if err != nil {
		return nil, err
	}
	unsettled, err := a.readUnsettled(ctx, payers)
	if err != nil {
		return nil, err
	}
	changed = slices.Concat(changed, slices.Collect(maps.Keys(payers)), slices.Collect(maps.Keys(numbers)), slices.Collect(maps.Keys(unsettled)))
	unconfirmed, err := a.readUnconfirmed(ctx)
	if err != nil {
		return nil, err
	}
	changed = slices.AppendSeq(changed, maps.Keys(unconfirmed))
	var overseen core.Roles
	if a.me.Roles.Has(core.RoleCoordinator) { // a trust's only lead may be the host
		overseen = core.RoleLead | core.RoleCoordinator
	}
	args = append(slices.Clip(args), list(changed), core.SupplyHome, a.today-notice.DepartureDays, overseen)
	err = a.each(ctx, agreementBookings, args, func(scan scanner) error {
		var g notice.Agreement
		var supply core.Supply
		var state core.BookingState
		var facts notice.Circumstances
		var changing, claimed, hasNews, suspended bool
		err := scan(&g.ID, &g.Arrival, &g.Lead, &g.Person, &g.Org, &g.GuestOrg, &g.Room, &supply, &g.Dates.From, &g.Dates.To,
			&g.Week, &g.People, &state, &g.Deadline, &g.AskedAt, &g.AcceptedAt, &g.ByThem, &g.Since, &g.Airport, &g.Moved, &g.Lands,
			&suspended, &changing, &g.GuestsAt, &claimed, &g.ImportUndone, &g.CorrectedAt, &facts.AskedAgain, &g.Clashed,
			&facts.GuestCame, &g.Departure.On, &g.Departure.Sharer, &hasNews)
		g.OfTrust, g.AnswerBy, g.PayerAt = g.Person.IsZero() && supply != core.SupplyHome, g.Deadline, payers[g.ID]
		if err != nil {
			return err
		}
		g.TermsAt, facts.Agreed = unsettled[g.ID], !g.AcceptedAt.IsZero()
		if err := a.stageBooking(ctx, &g, state, facts); err != nil {
			return err
		}
		if err := a.fillDeparture(ctx, &g); err != nil {
			return err
		}
		hasNews = hasNews || !g.Departure.On.IsZero()
		if facts.AskedAgain { // it was reinstated, and the new booking has the news
			g.CorrectedAt, g.Staying = 0, false
		}
		seesGuests := a.sys.Reachable(g.Person) && (claimed || a.sys.Persons[g.Person].Roles.Has(core.RoleLead|core.RoleCoordinator))
		if seesGuests {
			g.Delivery = map[core.Instant]computer.Delivery{}
		} else if !suspended {
			g.NumberAt, g.NameAt = numbers[g.ID].number, numbers[g.ID].name
			g.Unconfirmed = unconfirmed[g.ID] && g.Departure.On.IsZero() && !a.formerUsers()[g.Person] // who saw it in Settle
		}
		if !hasNews { // it stays news until it has reached them
			hasNews, err = a.fillDelivery(ctx, &g)
		}
		if g.Stage == notice.Confirmed && !g.OfTrust && !seesGuests && !suspended {
			g.Introduction.Version = "stay"
		} else if !hasNews {
			return err
		}
		if changing {
			err = a.fillChanges(ctx, &g)
		}
		if err == nil {
			g.Lands, err = a.landingFor(ctx, g.ID, g.Arrival, g.Lands, g.Dates.From)
		}
		if err == nil && seesGuests && !g.Moved.IsZero() {
			err = a.dropKnownLanding(ctx, &g)
		}
		if err == nil && g.People > 1 && (g.Stage == notice.Accepted || g.Stage == notice.Confirmed) {
			err = a.fillLatestLanding(ctx, &g)
		}
		if err == nil && g.People > 1 {
			err = a.fillSharers(ctx, &g)
		}
		if err == nil {
			g.FirstNight, err = a.firstNight(ctx, g.ID, g.Dates, g.Lands, 0)
		}
		all = append(all, g)
		return err
	})
	return all, err
}

// dropKnownLanding needs nobody to tell a host of a new flight once they have agreed new dates for it in Settle.
func (a *asking) dropKnownLanding(ctx context.Context, g *notice.Agreement) error {
	_, b, err := a.keptBooking(ctx, g.ID)
	if b != nil && b.AgreedDatesSince(g.Person, g.Moved) && b.Dates.From == guests.NightOf(g.Lands) {
		g.Moved = 0
	}
	return err
}

func (a *asking) fillAnswerBy(ctx context.Context, g *notice.Agreement) error {
	calls, err := a.openCalls(ctx)
	for _, call := range calls[g.Arrival] {
		if slices.ContainsFunc(call.Requests, func(x bookings.CallRequest) bool { return x.Booking.ID == g.ID }) {
			g.AnswerBy = min(g.Deadline, call.TurnEnd(g.Since))
		}
	}
	return err
}

func (a *asking) pairingAgreements(ctx context.Context, args []any) (all []notice.Agreement, err error) {
	err = a.each(ctx, agreementPairings, args, func(scan scanner) error {
		var g notice.Agreement
		var p pairingState
		var hours int
		var briefed core.Clock
		err := scan(&g.ID, &g.Arrival, &g.Lead, &g.Person, &g.Org, &g.GuestOrg, &g.Help, &g.Meeting, &p.state, &g.Deadline,
			&p.consented, &p.calledOff, &p.byLead, &p.reason, &g.Since, &g.AskedAt, &g.Lands, &g.Airport, &g.Moved, &hours, &briefed, &g.Offer)
		if err == nil {
			g.Person, err = a.toBeTold(ctx, g.Person)
		}
		if g.AnswerBy = g.Deadline; hours > 0 {
			g.AnswerBy = min(g.Deadline, match.TurnEnd(g.AskedAt, hours, g.Help.Latest(g.Meeting)))
		}
		if p.calledOff && g.Moved > g.Since && g.Help == core.OfferPickup { // the driver never heard of the new flight
			g.Lands, g.Moved = g.Meeting, 0
		}
		if !g.Help.OneOff() && !g.Lands.IsZero() {
			g.Arrives = g.Lands.Date()
		}
		if g.Help != core.OfferPickup {
			g.Lands = 0
		}
		if err == nil {
			err = a.stagePairing(ctx, &g, p)
		}
		switch {
		case a.sys.Reachable(g.Person):
			g.Delivery = map[core.Instant]computer.Delivery{}
		case g.Stage != notice.Confirmed:
		case g.Help == core.OfferPickup: // a driver is briefed again for a new name, flight or number
			g.Introduction = notice.Introduction{Version: strconv.FormatUint(uint64(briefed), 10), Since: briefed.Instant()}
		default:
			g.Introduction.Version = "help"
			if err == nil {
				err = a.fillNewNumber(ctx, &g, briefed.Instant())
			}
		}
		if err == nil && g.Delivery != nil && g.Stage == notice.Confirmed && g.Lands > a.now {
			err = a.introduceIfUnheard(ctx, &g, briefed.Instant())
		}
		upset := g.Stage == notice.Cancelled || g.Stage == notice.Withdrawn || g.Stage == notice.Confirmed && g.Moved >= g.Since
		if err == nil && upset && !g.Meeting.IsZero() {
			err = a.fillSameTrip(ctx, &g)
		}
		if err == nil && g.Stage == notice.Cancelled {
			g.Replaced, err = one(ctx, a, replacingPairing, []any{g.ID, a.now}, nil)
		}
		unseen := !g.Moved.IsZero() && g.Meeting != g.Lands // the lead may have asked before hearing of the change
		if err == nil && !g.Lands.IsZero() && (g.Moved >= g.AskedAt || unseen) {
			err = a.fillFlightAsked(ctx, &g)
		}
		all = append(all, g)
		return err
	})
	return all, err
}

// clocksOf returns the first and last clocks of the entries that answer or end a booking or pairing.
func (a *asking) clocksOf(ctx context.Context, id core.ID) (first, last core.Clock, err error) {
	_, err = one(ctx, a, `SELECT min(clock), max(clock) FROM entry WHERE instr(body, ?1)
		AND aggregate IN (SELECT room FROM booking WHERE id = ?1 UNION ALL SELECT offer FROM pairing WHERE id = ?1)`,
		[]any{id}, &first, &last)
	return first, last, err
}

// fillLandingNews keeps a change of landing that came after the latest stage, or that the lead had not heard of.
// Versions before 0.6.0 did not record the landing that they gave, so their notices and keys stay as they were.
func (a *asking) fillLandingNews(ctx context.Context, g *notice.Agreement) error {
	mayHaveMoved := !g.Lands.IsZero() && (!g.Moved.IsZero() || g.People > 1)
	err := a.orderEvents(ctx, g)
	if err != nil || !mayHaveMoved || !g.Moved.IsZero() || g.Stage != notice.Confirmed {
		return err
	}
	err = a.each(ctx, `SELECT t.value, v.id, v.at, v.airport, max(v.lands_since, v.airport_since) AS moved FROM (
			SELECT p.arrival, b.room AS record, b.confirmed_at AS given FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
				WHERE b.id = :id AND p.left_on IS NULL
			UNION ALL SELECT arrival, offer, asked_at FROM pairing WHERE id = :id
		) x CROSS JOIN aggregate g ON g.subject = x.arrival CROSS JOIN arrival v ON v.arrival = g.id
			CROSS JOIN entry e ON e.aggregate = x.record CROSS JOIN text t ON t.entry = e.id
		WHERE moved > 0 AND moved < x.given AND instant(e.clock) = x.given AND t.field = :fieldLandings
		ORDER BY moved, v.id`, params{"id": g.ID, "fieldLandings": guests.FieldLandings}.Args(), func(scan scanner) error {
		var given string
		var guest core.ID
		var now core.ArrivalFacts
		var moved core.Instant
		err := scan(&given, &guest, &now.At, &now.Airport, &moved)
		if guests.GaveOtherLanding(given, guest, &now) {
			g.Arrival, g.Lands, g.Airport, g.Moved, g.Crossed = guest, now.At, now.Airport, moved, true
		}
		return err
	})
	if err == nil && g.Crossed && g.Room.IsZero() { // the driver may have agreed to it since
		err = a.fillFlightAsked(ctx, g)
	}
	return err
}

// orderEvents compares the latest stage with the naming of the node and the last move of the landing. Projections have
// whole seconds, so clocks settle a tie.
func (a *asking) orderEvents(ctx context.Context, g *notice.Agreement) error {
	named := g.Node.Since
	if g.BeforeNode = g.Since < named.Instant(); g.Moved < g.Since {
		g.Moved = 0
	}
	if g.Since != named.Instant() && g.Since != g.Moved {
		return nil
	}
	first, last, err := a.clocksOf(ctx, g.ID)
	if g.BeforeNode = g.BeforeNode || last < named; err != nil || g.Since != g.Moved {
		return err
	}
	var changed core.Clock
	_, err = one(ctx, a, "SELECT e.clock FROM arrival v CROSS JOIN entry e ON e.id = v.last_entry WHERE v.arrival = record(?)",
		[]any{g.Arrival}, &changed)
	if changed < first {
		g.Moved = 0
	}
	return err
}
