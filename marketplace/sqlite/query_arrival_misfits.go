package sqlite

import (
	"context"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// The queries of misfits only choose what is worth checking, because checking means folding and decrypting.
const (
	misfitArrival = "v.closed = 0 AND (:isCoordinator OR v.org IN list(:trusts))"
	// No comparison with the time of the request, because an earlier edit can get here later.
	wasEdited = `EXISTS (SELECT 1 FROM entry e WHERE e.aggregate = v.arrival
		AND e.clock < (SELECT clock FROM entry WHERE id = v.last_entry))`

	isBlocked = "EXISTS (SELECT 1 FROM block k WHERE k.room = b.room AND k.starts < b.ends AND k.ends > b.starts)"

	misfitBookings = "FROM booking b" + misfitGuests + " ORDER BY b.id"
	// Without NOT INDEXED, SQLite reads every agreed booking by its state.
	misfitBookingsOfOne = "FROM booking b NOT INDEXED" + misfitGuests +
		" AND b.booking IN (SELECT booking FROM booking_person WHERE arrival = :guest) ORDER BY b.id"

	misfitGuests = ` CROSS JOIN booking_person p ON p.booking = b.booking
			CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id CROSS JOIN room r ON r.room = b.room
		WHERE b.state IN ({booking: requested, accepted, confirmed, arrived}) AND b.ends > :today AND (b.deadline = 0 OR b.deadline >= :now)
			AND p.left_on IS NULL AND (b.state = {booking: requested} OR NOT r.host_left AND r.state <> {room: suspended})
			AND ` + misfitArrival

	misfitPairings = `FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
			CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id
		WHERE ((p.state = {pairing: accepted} OR p.state = {pairing: asked} AND p.deadline >= :now) AND (p.at > :now OR p.at = 0 OR p.at = :anyTimeToday)
				AND (o.kind <> {help: buddy} OR max(v.at, p.asked_at) > :buddySince
					OR EXISTS (SELECT 1 FROM contact t WHERE t.pairing = p.pairing AND t.happened > :contactSince))
			OR p.state = {pairing: declined} AND iif(p.at > 0, p.at > :now OR p.at = :anyTimeToday, p.answered_at > :since)
				AND NOT EXISTS (SELECT 1 FROM help_call c WHERE c.arrival = p.arrival AND c.kind = o.kind AND (c.open OR c.at >= p.asked_at))
				AND (o.kind <> {help: pickup} OR EXISTS (SELECT 1 FROM gap x WHERE x.arrival = v.arrival AND x.kind = {gap: pickup}
					AND x.holds <= :now AND x.held > :now))
				AND NOT EXISTS (SELECT 1 FROM pairing n CROSS JOIN offer f ON f.offer = n.offer WHERE n.arrival = p.arrival
					AND f.kind = o.kind AND n.id <> p.id AND (n.state IN ({pairing: accepted, done})
						OR n.state = {pairing: asked} AND n.deadline >= p.answered_at
						OR n.state = {pairing: declined} AND (n.answered_at, n.id) > (p.answered_at, p.id))))
			AND ` + misfitArrival
)

// misfitCandidate is a booking or pairing that may no longer fit one of its guests.
type misfitCandidate struct {
	id, guest core.ID
	changed   bool // the room or home has, or the request was declined
	edited    bool // the guest's record has been
	last      int64
	needs     core.Needs

	room     command.RoomPlace
	features core.Features
	staying  bool

	offer             core.OfferFacts
	state             core.OfferState
	left              bool
	airports, airport string
	begins            core.Instant
}

func misfitRoomColumns(c *misfitCandidate) []column {
	return []column{
		{"b.id", &c.id},
		{"v.id", &c.guest},
		{`b.room_changed OR b.site <> v.site OR b.guest_org <> v.org
		OR r.state IN ({room: retired, suspended}) OR r.host_left OR r.checked_until BETWEEN 1 AND :today - 1
		OR (SELECT count(*) FROM change c WHERE c.booking = b.booking) > 1
		OR v.elsewhere > b.starts AND v.elsewhere < b.ends OR ` + isBlocked + ` OR ifnull((
			SELECT h.lodger_limit < (SELECT sum(guests) FROM room WHERE home = h.id)
				AND EXISTS (SELECT 1 FROM entry WHERE aggregate = h.home AND id <> h.last_entry)
			FROM home h WHERE h.home = (SELECT id FROM aggregate WHERE subject = r.home)), 0)`, &c.changed},
		{wasEdited, &c.edited},
		{"v.last_entry", &c.last},
		{"v.needs", &c.needs},
		{"r.id", &c.room.ID},
		{"r.home", &c.room.Home},
		{"ifnull(r.host, r.owner)", &c.room.Host},
		{"r.outcode", &c.room.Outcode},
		{"r.supply", &c.room.Supply},
		{"r.features", &c.features},
		{"b.state = {booking: arrived}", &c.staying},
	}
}

func misfitHelpColumns(c *misfitCandidate) []column {
	return []column{
		{"p.id", &c.id},
		{"v.id", &c.guest},
		{"p.state = {pairing: declined}", &c.changed},
		{"o.kind = {help: pickup} AND " + wasEdited, &c.edited},
		{"v.last_entry", &c.last},
		{"v.needs", &c.needs},
		{"o.volunteer", &c.offer.Volunteer},
		{"o.kind", &c.offer.Kind},
		{"o.state", &c.state},
		{"o.volunteer_left", &c.left},
		{"o.airports", &c.airports},
		{"o.days", &c.offer.Days},
		{"o.starts", &c.offer.From},
		{"o.until", &c.offer.Until},
		{"iif(o.kind = {help: pickup}, v.airport, '')", &c.airport},
		{"iif(p.at > 0, p.at, max(v.at, p.asked_at))", &c.begins},
	}
}

type gapsByGuest = map[core.ID][]command.Gap

// misfits asks the rules for rooms and help again, for one arrival or, if that is zero, all whom the user acts for.
func (a *asking) misfits(ctx context.Context, arrival core.ID) (gapsByGuest, error) {
	args := params{
		"guest":         arrival,
		"isCoordinator": a.me.Roles.Has(core.RoleCoordinator),
		"trusts":        list(a.myOrgs()),
		"now":           a.now,
		"today":         a.today,
		"since":         a.now - today.NewsDays*day,
		"anyTimeToday":  core.LandingOn(a.today),
		"buddySince":    a.now - (volunteers.BuddyDays+1)*day,
		"contactSince":  a.today - volunteers.BuddyDays,
	}.Args()
	bookings, pairings := misfitBookings, misfitPairings
	if !arrival.IsZero() {
		bookings, pairings = misfitBookingsOfOne, misfitPairings+" AND p.arrival = :guest"
	}

	all := gapsByGuest{}
	if err := a.misfitRooms(ctx, bookings, args, all); err != nil {
		return nil, err
	}
	return all, a.misfitHelp(ctx, pairings+" ORDER BY +p.id", args, all)
}

// mayHaveLostApproval is false for someone who never had one, if none is required.
func mayHaveLostApproval(c command.Clearance) bool {
	return c.Barred() || !c.ApprovedUntil.IsZero()
}

func (a *asking) misfitRooms(ctx context.Context, query string, args []any, all gapsByGuest) error {
	found, err := a.misfitCandidates(ctx, misfitRoomColumns, query, args)
	if err != nil || len(found) == 0 {
		return err
	}
	away, err := a.hostsAway(ctx, nil)
	if err != nil {
		return err
	}
	incidents, err := safety.Guards{}.LastIncidents(trialView{ctx, a})
	if err != nil {
		return err
	}
	var checked core.ID
	for _, c := range found {
		clearance, err := a.roomClearance(ctx, c.room)
		if err != nil {
			return err
		}
		guestChanged := c.edited && (c.needs != 0 || c.features.ExcludesMen())
		hostChanged := c.changed || mayHaveLostApproval(clearance)
		beforeMovingIn := !c.staying && (away[c.room.ID] > a.today || !incidents[c.guest].IsZero())
		if !c.staying && !beforeMovingIn {
			if beforeMovingIn, err = a.hasDaysAway(ctx, c.room.Host); err != nil {
				return err
			}
		}
		if c.id == checked || clearance.Stopped || !guestChanged && !hostChanged && !beforeMovingIn {
			continue
		}
		checked = c.id
		if err := a.addRoomMisfit(ctx, c.id, all); err != nil {
			return err
		}
	}
	return nil
}

func (a *asking) addRoomMisfit(ctx context.Context, booking core.ID, all gapsByGuest) error {
	r, b, err := a.keptBooking(ctx, booking)
	if b == nil {
		return err
	}
	g, guests, err := bookings.MisfitOf(trialView{ctx, a}, r, b)
	for _, guest := range guests {
		all[guest] = append(all[guest], g)
	}
	return err
}

func (a *asking) misfitHelp(ctx context.Context, query string, args []any, all gapsByGuest) error {
	found, err := a.misfitCandidates(ctx, misfitHelpColumns, query, args)
	if err != nil {
		return err
	}
	view, everAway := trialView{ctx, a}, map[core.ID]bool{}
	for _, c := range found {
		who := c.offer.Volunteer
		if _, known := everAway[who]; !known && (c.begins.Date() >= a.today || c.offer.Kind == core.OfferBuddy) {
			if everAway[who], err = a.hasDaysAway(ctx, who); err != nil {
				return err
			}
		}
		clearance, err := a.helpClearance(ctx, who, c.offer.Kind)
		if err != nil {
			return err
		}
		if !c.changed && !everAway[who] && c.needs.Heads(1) == 1 && !mayHaveLostApproval(clearance) && c.isStillOffered() {
			continue
		}
		o, err := view.OfferOfPairing(c.id)
		if err != nil {
			return err
		}
		if p, ok := o.PairingByID(c.id); ok {
			if g, err := volunteers.MisfitOf(view, o, p); err != nil {
				return err
			} else if g.Kind != 0 {
				all[c.guest] = append(all[c.guest], g)
			}
		}
	}
	return nil
}

// isStillOffered asks the rule for help about the offer's row.
func (c *misfitCandidate) isStillOffered() bool {
	c.offer.Airports = strings.FieldsFunc(c.airports, func(r rune) bool { return r == ',' })
	h := volunteers.Helping{
		Offer: &core.Offer{Facts: c.offer}, State: c.state, Volunteer: &volunteers.Volunteer{}, HasLeft: c.left,
		Wanted: &volunteers.Commitment{Kind: c.offer.Kind, Airport: c.airport}, Day: c.begins.Date(),
	}
	return h.Check(volunteers.Rechecking) == 0
}

// hasDaysAway reports whether a host or volunteer has days away that are not over.
func (a *asking) hasDaysAway(ctx context.Context, person core.ID) (bool, error) {
	days, err := volunteers.DaysAwayOf(trialView{ctx, a}, person)
	return len(days) > 0, err
}

// misfitCandidates runs one of the queries, and adds the encrypted needs of the guests whose records have been edited.
func (a *asking) misfitCandidates(ctx context.Context, columns func(*misfitCandidate) []column, query string, args []any) ([]misfitCandidate, error) {
	found, err := collectRows(ctx, a, columns, query, args)
	var lasts []int64
	var edited []*misfitCandidate
	for i := range found {
		if c := &found[i]; c.edited {
			lasts, edited = append(lasts, c.last), append(edited, c)
		}
	}
	if err != nil || len(edited) == 0 {
		return found, err
	}
	opened, err := a.personalAll(ctx, lasts)
	if err != nil {
		return nil, err
	}
	for i, c := range edited {
		c.needs |= core.NeedsOf(opened[i])
	}
	return found, nil
}
