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

// The queries of misfits share their arguments: one arrival or NULL, the user's organisations or NULL for all, now and the
// oldest news. They only choose what is worth checking, because checking means folding and decrypting.
const (
	misfitArrival = "v.closed = 0 AND (?2 IS NULL OR v.org IN " + myTrusts + ")"
	// No comparison with the time of the request, because an earlier edit can get here later.
	wasEdited = `EXISTS (SELECT 1 FROM entry e WHERE e.aggregate = v.arrival
		AND e.clock < (SELECT clock FROM entry WHERE id = v.last_entry))`

	isBlocked = "EXISTS (SELECT 1 FROM block k WHERE k.room = b.room AND k.starts < b.ends AND k.ends > b.starts)"

	misfitBookings = misfitColumns + " FROM booking b" + misfitGuests + " ORDER BY b.id"
	// Without NOT INDEXED, SQLite reads every agreed booking by its state.
	misfitBookingsOfOne = misfitColumns + " FROM booking b NOT INDEXED" + misfitGuests +
		" AND b.booking IN (SELECT booking FROM booking_person WHERE arrival = ?1) ORDER BY b.id"

	misfitColumns = `SELECT b.id, v.id, b.room_changed OR b.site <> v.site OR b.guest_org <> v.org
		OR r.state IN ({room: retired, suspended}) OR r.host_left OR r.checked_until BETWEEN 1 AND ?4 - 1
		OR (SELECT count(*) FROM change c WHERE c.booking = b.booking) > 1
		OR v.elsewhere > b.starts AND v.elsewhere < b.ends OR ` + isBlocked + ` OR ifnull((
			SELECT h.lodger_limit < (SELECT sum(guests) FROM room WHERE home = h.id)
				AND EXISTS (SELECT 1 FROM entry WHERE aggregate = h.home AND id <> h.last_entry)
			FROM home h WHERE h.home = (SELECT id FROM aggregate WHERE subject = r.home)), 0),
		` + wasEdited + `, v.last_entry, v.needs, r.id, r.home, ifnull(r.host, r.owner), r.outcode, r.supply, r.features,
		b.state = {booking: arrived}`
	misfitGuests = ` CROSS JOIN booking_person p ON p.booking = b.booking
			CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id CROSS JOIN room r ON r.room = b.room
		WHERE b.state IN ({booking: requested, accepted, confirmed, arrived}) AND b.ends > ?4 AND (b.deadline = 0 OR b.deadline >= ?3)
			AND p.left_on IS NULL AND (b.state = {booking: requested} OR NOT r.host_left AND r.state <> {room: suspended})
			AND ` + misfitArrival

	misfitPairings = `SELECT p.id, v.id, p.state = {pairing: declined}, o.kind = {help: pickup} AND ` + wasEdited + `,
			v.last_entry, v.needs, o.volunteer, o.kind, o.state, o.volunteer_left, o.airports, o.days, o.starts, o.until,
			iif(o.kind = {help: pickup}, v.airport, ''), iif(p.at > 0, p.at, max(v.at, p.asked_at))
		FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
			CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id
		WHERE ((p.state = {pairing: accepted} OR p.state = {pairing: asked} AND p.deadline >= ?3) AND (p.at > ?3 OR p.at = 0 OR p.at = ?5)
				AND (o.kind <> {help: buddy} OR max(v.at, p.asked_at) > ?6
					OR EXISTS (SELECT 1 FROM contact t WHERE t.pairing = p.pairing AND t.happened > ?7))
			OR p.state = {pairing: declined} AND iif(p.at > 0, p.at > ?3 OR p.at = ?5, p.answered_at > ?4)
				AND NOT EXISTS (SELECT 1 FROM help_call c WHERE c.arrival = p.arrival AND c.kind = o.kind AND (c.open OR c.at >= p.asked_at))
				AND (o.kind <> {help: pickup} OR EXISTS (SELECT 1 FROM gap x WHERE x.arrival = v.arrival AND x.kind = {gap: pickup}
					AND x.holds <= ?3 AND x.held > ?3))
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

type gapsByGuest = map[core.ID][]command.Gap

// misfits asks the rules for rooms and help again, for one arrival or, if that is zero, all whom the user acts for.
func (a *asking) misfits(ctx context.Context, arrival core.ID) (gapsByGuest, error) {
	args := []any{orNull(arrival), list(a.myOrgs()), a.now}
	if a.me.Roles.Has(core.RoleCoordinator) {
		args[1] = nil
	}
	bookings, pairings := misfitBookings, misfitPairings+" AND ?1 IS NULL"
	if !arrival.IsZero() {
		bookings, pairings = misfitBookingsOfOne, misfitPairings+" AND p.arrival = ?1"
	}
	all := gapsByGuest{}
	if err := a.misfitRooms(ctx, bookings, append(args, a.today), all); err != nil {
		return nil, err
	}
	args = append(args, a.now-today.NewsDays*day, core.LandingOn(a.today))
	args = append(args, a.now-(volunteers.BuddyDays+1)*day, a.today-volunteers.BuddyDays)
	return all, a.misfitHelp(ctx, pairings+" ORDER BY +p.id", args, all)
}

// mayHaveLostApproval is false for someone who never had one, if none is required.
func mayHaveLostApproval(c command.Clearance) bool {
	return c.Barred() || !c.ApprovedUntil.IsZero()
}

func (a *asking) misfitRooms(ctx context.Context, query string, args []any, all gapsByGuest) error {
	found, err := a.misfitCandidates(ctx, query, args, func(c *misfitCandidate) []any {
		return []any{&c.room.ID, &c.room.Home, &c.room.Host, &c.room.Outcode, &c.room.Supply, &c.features, &c.staying}
	})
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
	found, err := a.misfitCandidates(ctx, query, args, func(c *misfitCandidate) []any {
		f := &c.offer
		return []any{&f.Volunteer, &f.Kind, &c.state, &c.left, &c.airports, &f.Days, &f.From, &f.Until, &c.airport, &c.begins}
	})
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
func (a *asking) misfitCandidates(ctx context.Context, query string, args []any, more func(*misfitCandidate) []any) ([]misfitCandidate, error) {
	found, err := collect(ctx, a, query, args, func(c *misfitCandidate) []any {
		return append([]any{&c.id, &c.guest, &c.changed, &c.edited, &c.last, &c.needs}, more(c)...)
	})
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
