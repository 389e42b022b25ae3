package sqlite

import (
	"cmp"
	"reflect"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
)

// The copies of guests' plans come from the code that a host's or volunteer's own pages use. None is written once an
// agreement has ended or its guest has moved in, because a change would then date a move.

// openAgreement is one guest of a booking or pairing that has yet to happen.
type openAgreement struct {
	core.PlanCopied // without values
	isStay          bool
}

func (c *copier) plansDue() (due []core.Draft, _ error) {
	guests := map[core.ID]bool{}
	for _, id := range c.changed.guests {
		guests[id] = true
	}
	open, err := c.openAgreements()
	for _, g := range open {
		if g.Reader, err = c.readerOf(g.Reader); err != nil {
			return nil, err
		}
		isChanged := c.changed.plans || c.changed.all || slices.Contains(c.changed.readers, g.Reader) || guests[g.Guest]
		if !isChanged || g.Reader.IsZero() || !c.actsFor(g.Org) {
			continue
		}
		drafts, err := c.planDue(g)
		if err != nil {
			return nil, err
		}
		due = append(due, drafts...)
	}
	return due, err
}

// openAgreements also returns a stay that has begun, if nothing has been copied about it yet.
func (c *copier) openAgreements() ([]openAgreement, error) {
	whose := "p.arrival IN ids(:guests)"
	if c.changed.plans || c.changed.all || len(c.changed.readers) > 0 {
		whose = "TRUE"
	} else if len(c.changed.guests) == 0 {
		return nil, nil
	}
	return collect(c.ctx, c, `SELECT b.guest_org, b.id, p.arrival, ifnull(b.host, b.owner), 1
		FROM booking b JOIN booking_person p ON p.booking = b.booking
		WHERE `+whose+` AND b.state IN ({booking: requested, accepted, confirmed, arrived}) AND p.left_on IS NULL
			AND b.ends > :today AND (b.deadline = 0 OR b.deadline >= :now)
			AND (b.arrived_on = 0 OR NOT EXISTS (SELECT 1 FROM copied WHERE about = b.id AND kind = :planCopied))
		UNION ALL SELECT p.guest_org, p.id, p.arrival, o.volunteer, 0
		FROM pairing p CROSS JOIN offer o ON o.offer = p.offer LEFT JOIN aggregate g ON g.subject = p.arrival LEFT JOIN arrival v ON v.arrival = g.id
		WHERE `+whose+` AND (p.state = {pairing: asked} AND p.deadline >= :now
			OR p.state = {pairing: accepted} AND p.at > 0 AND max(p.at, ifnull(v.at, 0)) > :now - 86400)
		ORDER BY 2, 3`, params{"guests": list(c.changed.guests), "today": c.today, "now": c.now, "planCopied": core.PlanCopied{}.Kind()}.Args(),
		func(g *openAgreement) []any { return []any{&g.Org, &g.About, &g.Guest, &g.Reader, &g.isStay} })
}

// planDue drafts a copy if its values have changed. A confirmed stay always gets one, so that its host can tell that there
// is no driver.
func (c *copier) planDue(g openAgreement) ([]core.Draft, error) {
	now := planCopy{PlanCopied: g.PlanCopied}
	var isNeeded bool
	var lastDay core.Date
	var err error
	if g.isStay {
		if isOldHost, err := hasNewsEnded(c.ctx, c.asking, g.About, g.Guest); isOldHost || err != nil {
			return nil, err
		}
		isNeeded, err = c.readHostsPlan(&now)
	} else {
		// An earlier copy may name the guest's other record, from before a merge. Its turn must not outlive the search.
		earlier, failed := c.copiesAbout(c.ctx, core.PlanCopied{}, g.About)
		lastDay, err = c.readVolunteersPlan(&now)
		isNeeded, err = len(earlier) > 0, cmp.Or(failed, err)
	}
	if err != nil {
		return nil, err
	}
	was, err := c.lastPlanCopy(c.ctx, g.About, g.Guest)
	if err != nil || was == nil && !isNeeded && reflect.DeepEqual(now, planCopy{PlanCopied: g.PlanCopied}) || reflect.DeepEqual(was, &now) {
		return nil, err
	}
	drafts := command.StatementDraft(&now.PlanCopied, now.going)
	drafts[0].DeleteAfter = lastDay
	return drafts, nil
}

func (c *copier) readHostsPlan(into *planCopy) (isConfirmed bool, _ error) {
	src := c.lookups(c.ctx)
	desk := src.Notices()
	p := desk.PlanOf(into.About)
	if p.ID.IsZero() {
		return false, src.err
	}
	if i := slices.IndexFunc(p.Guests, func(g coming.Guest) bool { return g.Arrival == into.Guest }); i >= 0 {
		// Every lead can read a copy, so it must not show a stop. The host's computer applies its own orders.
		into.Pickups = desk.PickupRequests(&p, &p.Guests[i])
	}
	if p.State == coming.Asked {
		row := bookings.BookingRow{Booking: into.About, Arrival: into.Guest, State: core.StateRequested}
		src.Keep(c.fillTurn(c.ctx, &row))
		into.TurnEnds = row.TurnEnds
	}
	into.Elsewhere, into.GoingUntil = src.PublicPlan(into.Guest).EarlierBed(p.Dates.From)
	return p.State == coming.Confirmed, src.err
}

// readVolunteersPlan also returns the last day on which the destination is needed.
func (c *copier) readVolunteersPlan(into *planCopy) (core.Date, error) {
	_, err := one(c.ctx, c, `SELECT `+turnHours+` FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
		WHERE p.id = ? AND p.state = {pairing: asked}`, []any{into.About}, &into.TurnHours)
	if err != nil {
		return 0, err
	}
	src := c.lookups(c.ctx)
	p := src.Notices().PlanOf(into.About)
	if p.ID.IsZero() || !p.Help.OneOff() {
		return 0, src.err
	}
	at, err := c.timeOfTrip(c.ctx, into.About)
	plan := src.PublicPlan(into.Guest) // a volunteer must not be able to tell that a room is stopped
	if err = cmp.Or(err, src.err); err != nil {
		return 0, err
	}
	run := plan.Destination(at)
	if run.Bed != nil && run.Bed.State == core.StateAccepted {
		into.GoingUntil = run.Bed.Deadline
	}
	into.Redirected = p.Guests[0].Redirected
	into.going, err = c.describeDestination(c.ctx, run)
	return min(max(at, p.Meeting).Date()+1, core.MaxDate), err
}
