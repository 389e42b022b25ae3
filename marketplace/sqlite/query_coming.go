package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// namedLead selects the lead of arrival v, unless they have moved to another trust than that of booking b.
const namedLead = "iif(v.org = b.guest_org, v.lead, NULL)"

// planLead is the lead whom a host or volunteer deals with.
type planLead struct {
	person  core.ID      // zero if nobody is left
	changed core.Instant // when it became this person, if that was since the plan was agreed
	contact core.Ref     // the entry that says how the guest can contact them
}

// leadOf prefers a lead who was named for the guest, then the one who asked, then whoever entered the arrival. named is
// from the arrival's row, which does not say whether they were named or only entered it. It passes over anyone who is
// no longer a lead, or whom the helper must not contact about the guest.
func (a *asking) leadOf(
	ctx context.Context, helper, arrival, named, asked core.ID, agreed core.Instant,
) (lead planLead, _ error) {
	rule, err := safety.Guards{}.KeptAway(trialView{ctx, a})
	if err != nil {
		return lead, err
	}
	var entries []storedEntry
	if !named.IsZero() {
		entries, err = entriesWhere(ctx, a.querier, "aggregate = record(?) AND outcome = {outcome: applied} AND instr(body, ?)",
			arrival, []byte(core.TeamNamed{}.Kind()))
	}
	order, was := []core.ID{asked, named}, asked
	for _, e := range entries {
		if f, ok := e.entry.Fact.(*core.TeamNamed); ok && f.Role == core.TeamLead {
			order, lead = []core.ID{named, asked}, planLead{changed: e.entry.Clock.Instant()}
			if f.Sealed {
				lead.contact = e.entry.Ref
			}
			if lead.changed <= agreed {
				was = cmp.Or(f.Person, asked)
			}
		}
	}
	if i := slices.IndexFunc(order, func(id core.ID) bool {
		return !id.IsZero() && !a.sys.HasLeft(id, core.RoleLead|core.RoleCoordinator) && !rule.HidesContact(arrival, id, helper, a.me)
	}); i >= 0 {
		lead.person = order[i]
	}
	if lead.person != named {
		lead.contact = core.Ref{}
	}
	if lead.changed = max(lead.changed, agreed); agreed.IsZero() || lead.person == was {
		lead.changed = 0
	}
	return lead, err
}

// phoneIn returns the entry with the lead's number: the one given for this guest, or else their own.
func (l planLead) phoneIn(v command.View) (core.Ref, error) {
	contact, err := members.ContactChoicesOf(v, l.person)
	return cmp.Or(l.contact, contact.AsLead().PhoneIn), err
}

// Plan implements [coming.Source]. It is empty for someone who is on neither side of the booking, or is not the volunteer.
func (s *Store) Plan(ctx context.Context, id core.ID) (p coming.Plan, err error) {
	err = s.ask(ctx, func(a *asking) (err error) {
		if p, err = a.ownHelp(ctx, id); err != nil || !p.ID.IsZero() {
			return err
		}
		if r, _, err := a.managedBooking(ctx, id); err != nil || r == nil {
			return err
		}
		all, err := a.stayPlans(ctx, "b.id = ?", id)
		if err != nil || len(all) == 0 {
			return err
		}
		p = all[0]
		if p.Person == a.me.Person {
			if p.Untold, err = a.beforeUntoldDeparture(ctx, id); err != nil {
				return err
			}
		}
		return a.describePlan(ctx, &p)
	})
	return p, err
}

// ownHelp returns the described plan of help that the user has accepted or is asked for. Otherwise it is empty.
func (a *asking) ownHelp(ctx context.Context, pairing core.ID) (coming.Plan, error) {
	all, err := a.helpPlans(ctx, "p.state IN ({pairing: asked, accepted}) AND p.id = ? AND o.volunteer = ?", pairing, a.me.Person)
	if err != nil || len(all) == 0 {
		return coming.Plan{}, err
	}
	err = a.describePlan(ctx, &all[0])
	return all[0], err
}

// readPlans reads what the user has agreed to.
func (a *asking) readPlans(ctx context.Context, rows *today.Rows) error {
	stays, err := a.stayPlans(ctx, `b.room IN (SELECT room FROM room WHERE host = ?1 UNION ALL SELECT room FROM room WHERE owner = ?1 AND host IS NULL)
		AND b.ends > ?2 AND b.state IN ({booking: accepted, confirmed}) AND r.state <> {room: suspended}`, a.me.Person, a.today)
	if err != nil {
		return err
	}
	help, err := a.helpPlans(ctx, `p.state = {pairing: accepted} AND (p.at > 0 OR o.kind = {help: buddy})
		AND o.volunteer = ? AND max(p.at, ifnull(v.at, 0)) > ?`,
		a.me.Person, a.now-day)
	rows.Plans = coming.Ahead(append(stays, joinOutings(help)...), a.now)
	return err
}

var planStates = map[core.BookingState]coming.State{
	core.StateRequested: coming.Asked, core.StateAccepted: coming.Accepted, core.StateConfirmed: coming.Confirmed,
	core.StateArrived: coming.Started, core.StateCancelled: coming.Cancelled, core.StateWithdrawn: coming.Cancelled,
}

// planRow is a plan with what its lead is worked out from.
type planRow struct {
	coming.Plan
	arrival, named, asked core.ID
}

// stayPlans returns the plans, without texts, of the bookings b in rooms r that meet a condition.
func (a *asking) stayPlans(ctx context.Context, condition string, args ...any) (all []coming.Plan, _ error) {
	type row struct {
		planRow
		state    core.BookingState
		deadline core.Instant
	}
	rows, err := collect(ctx, a, `SELECT b.id, ifnull(b.host, b.owner), b.guest_org, b.accepted_at, r.id,
			iif(b.arrived_on > 0, b.arrived_on, b.starts), iif(b.left_on > b.arrived_on, b.left_on, b.ends), b.week,
			b.arrival, `+namedLead+`, b.lead, b.state, b.deadline
		FROM booking b CROSS JOIN room r ON r.room = b.room LEFT JOIN aggregate g ON g.subject = b.arrival LEFT JOIN arrival v ON v.arrival = g.id
		WHERE `+condition, args, func(r *row) []any {
		return []any{
			&r.ID, &r.Person, &r.GuestOrg, &r.Agreed, &r.Room, &r.Dates.From, &r.Dates.To, &r.Week,
			&r.arrival, &r.named, &r.asked, &r.state, &r.deadline,
		}
	})
	for i := 0; i < len(rows) && err == nil; i++ {
		r := &rows[i]
		if r.deadline.IsZero() || r.deadline >= a.now {
			r.State = planStates[r.state]
		}
		r.AgreedDates, r.AgreedWeek = r.Dates, r.Week
		err = a.fillPlanLead(ctx, &r.planRow)
		if err == nil {
			err = a.fillPlanGuests(ctx, &r.Plan)
		}
		all = append(all, r.Plan)
	}
	return all, err
}

// landingFor returns zero instead of a landing that does not affect a host, because the guest stays somewhere else first
// or it is only their first working day.
func (a *asking) landingFor(ctx context.Context, booking, guest core.ID, lands core.Instant, firstNight core.Date) (
	core.Instant, error,
) {
	if forWork, err := a.onlyStartsWork(ctx, guest, lands); err != nil || forWork {
		return 0, err
	}
	if lands.IsZero() || guests.NightOf(lands) >= firstNight { // no other bed can come first
		return lands, nil
	}
	if elsewhere, err := a.sleepsElsewhereFirst(ctx, booking, guest, firstNight); err != nil || elsewhere {
		return 0, err
	}
	return lands, nil
}

func (a *asking) sleepsElsewhereFirst(ctx context.Context, booking, guest core.ID, firstNight core.Date) (bool, error) {
	if copied, err := a.ownPlanCopy(ctx, booking, guest); copied != nil || err != nil {
		return copied != nil && copied.Elsewhere && (copied.GoingUntil.IsZero() || a.now <= copied.GoingUntil), err
	}
	plan, err := a.publicPlan(ctx, guest)
	return err == nil && plan.SleepsElsewhereFirst(firstNight), err
}

func (a *asking) fillPlanGuests(ctx context.Context, p *coming.Plan) (err error) {
	p.Guests, err = collect(ctx, a, `SELECT p.arrival, ifnull(v.closed, 0) <> 0, v.airport, max(v.lands_since, v.airport_since), v.at
		FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
			LEFT JOIN aggregate g ON g.subject = p.arrival LEFT JOIN arrival v ON v.arrival = g.id
		WHERE b.id = ? AND p.left_on IS NULL ORDER BY p.place`, []any{p.ID},
		func(g *coming.Guest) []any { return []any{&g.Arrival, &g.Closed, &g.Airport, &g.Moved, &g.Lands} })
	for i := 0; i < len(p.Guests) && err == nil; i++ {
		g := &p.Guests[i]
		if g.Lands, err = a.landingFor(ctx, p.ID, g.Arrival, g.Lands, p.Dates.From); err != nil {
			return err
		}
		order := notice.Agreement{ID: p.ID, Arrival: g.Arrival, Room: p.Room, Stage: notice.Confirmed, Since: p.Agreed, Lands: g.Lands, Moved: g.Moved}
		if g.Moved = 0; !p.Agreed.IsZero() && !g.Lands.IsZero() {
			err = a.fillLandingNews(ctx, &order)
			if order.Arrival == g.Arrival {
				g.Moved = order.Moved
			}
		}
		if g.Moved.IsZero() && g.Lands.Date() < p.Dates.From-1 { // they will have landed long before
			g.Lands = 0
		}
		if err == nil && p.State == coming.Confirmed && !g.Lands.IsZero() {
			err = a.fillPickup(ctx, p, g)
		}
	}
	if err == nil && len(p.Guests) > 0 {
		p.FirstNight, err = a.firstNight(ctx, p.ID, p.Dates, p.Guests[0].Lands, 0)
	}
	return err
}

// redirected is [arrivals.GuestPlan.Redirected] for a pickup.
func (a *asking) redirected(ctx context.Context, pairing, guest core.ID, at, agreed core.Instant) (core.Instant, error) {
	if copied, err := a.ownPlanCopy(ctx, pairing, guest); copied != nil {
		return copied.Redirected, err
	} else if err != nil {
		return 0, err
	}
	plan, err := a.publicPlan(ctx, guest)
	if err != nil {
		return 0, err
	}
	return plan.Redirected(at, agreed), nil
}

// helpPlans returns the plans, without texts, of the open one-off or buddy pairings p, of offers o for arrivals v, that meet
// a condition.
func (a *asking) helpPlans(ctx context.Context, condition string, args ...any) (all []coming.Plan, _ error) {
	type row struct {
		planRow
		guest    coming.Guest
		accepted bool
	}
	rows, err := collect(ctx, a, `SELECT p.id, o.volunteer, p.guest_org, p.answered_at, o.kind, iif(p.at > 0, p.at, v.at), p.arrival,
			iif(v.org = p.guest_org, v.lead, NULL), p.lead, ifnull(v.closed, 0) <> 0, ifnull(v.at, p.at), v.airport,
			max(iif(v.lands_since >= p.asked_at AND v.at <> p.at, v.lands_since, 0), iif(v.airport_since > p.asked_at, v.airport_since, 0)),
			p.state = {pairing: accepted}, ifnull(v.airport_since > p.asked_at, 0), o.id
		FROM offer o CROSS JOIN pairing p ON p.offer = o.offer LEFT JOIN aggregate g ON g.subject = p.arrival LEFT JOIN arrival v ON v.arrival = g.id
		WHERE o.volunteer_left = 0 AND `+condition, args, func(r *row) []any {
		return []any{
			&r.ID, &r.Person, &r.GuestOrg, &r.Agreed, &r.Help, &r.Meeting, &r.arrival,
			&r.named, &r.asked, &r.guest.Closed, &r.guest.Lands, &r.guest.Airport, &r.guest.Moved, &r.accepted, &r.guest.NewAirport, &r.Offer,
		}
	})
	for i := 0; i < len(rows) && err == nil; i++ {
		r := &rows[i]
		if r.guest.Arrival, r.guest.Pairing = r.arrival, r.ID; r.Help != core.OfferPickup {
			r.guest.Lands, r.guest.Moved = 0, 0
		}
		if r.accepted && r.Help == core.OfferPickup {
			if r.guest.Redirected, err = a.redirected(ctx, r.ID, r.arrival, r.Meeting, r.Agreed); err != nil {
				return nil, err
			}
		}
		if r.State, r.Guests = coming.Asked, []coming.Guest{r.guest}; r.accepted {
			r.State = coming.Confirmed
		}
		err = a.fillPlanLead(ctx, &r.planRow)
		all = append(all, r.Plan)
	}
	return all, err
}

func (a *asking) fillPlanLead(ctx context.Context, r *planRow) error {
	lead, err := a.leadOf(ctx, r.Person, r.arrival, r.named, r.asked, r.Agreed)
	if r.Lead, r.LeadChanged = lead.person, lead.changed; err == nil {
		r.LeadPhoneIn, err = lead.phoneIn(trialView{ctx, a})
	}
	return err
}

// reminders returns the unsent reminders for the hosts and drivers of some organisations.
func (a *asking) reminders(ctx context.Context, orgs []string) (all []notice.Prompt, _ error) {
	if !command.IsCivilHour(a.now) {
		return nil, nil
	}
	const members = " IN (SELECT id FROM person WHERE org IN list(?2))"
	stays, err := a.stayPlans(ctx, `b.state = {booking: confirmed} AND b.starts <= ?1 + 1 AND b.ends > ?1
		AND (b.starts >= ?1 OR v.at >= ?3 OR b.people > 1) AND r.state <> {room: suspended} AND r.host_left = 0
		AND ifnull(b.host, b.owner)`+members, a.today, list(orgs), startOf(a.today))
	if err != nil {
		return nil, err
	}
	pickups, err := a.helpPlans(ctx, `p.state = {pairing: accepted} AND o.kind = {help: pickup}
		AND (p.at BETWEEN ?1 AND ?3 OR v.at BETWEEN ?1 AND ?3) AND o.volunteer`+members,
		startOf(a.today), list(orgs), startOf(a.today+2))
	if err != nil {
		return nil, err
	}
	for _, p := range coming.Ahead(append(stays, pickups...), a.now) {
		if p.Person, err = a.toBeTold(ctx, p.Person); err != nil {
			return nil, err
		}
		key, due := notice.ReminderKey(&p, a.now)
		if !due {
			continue
		}
		if sent, err := a.wasMailed(ctx, key); err != nil {
			return nil, err
		} else if sent {
			continue
		}
		reminder, err := a.reminder(ctx, &p)
		if err != nil {
			return nil, err
		}
		all = append(all, reminder)
	}
	return all, nil
}

func (a *asking) reminder(ctx context.Context, p *coming.Plan) (notice.Prompt, error) {
	if err := a.describeOpenly(ctx, p, true); err != nil {
		return notice.Prompt{}, err
	}
	stay := notice.Agreement{ID: p.ID, Room: p.Room, Person: p.Person}
	err := a.fillWhoPays(ctx, &stay)
	p.Stay = stay.Stay
	if stay.OnlyRoom {
		p.RoomTitle = ""
	}
	reminder := notice.Reminder(p, a.now)
	if err != nil || a.overTLS == nil {
		return reminder, err
	}
	found, err := a.agreements(ctx, []string{p.GuestOrg}, p.ID)
	if err != nil || len(found) == 0 {
		return reminder, err
	}
	err = a.fillEmailTerms(ctx, &found[0])
	if err == nil {
		err = a.introduceByEmail(ctx, &found[0])
	}
	return reminder.Introducing(&found[0]), err
}

func (a *asking) wasMailed(ctx context.Context, key core.NoticeKey) (bool, error) {
	given, err := a.noticesGiven(ctx, []core.ID{key.About})
	return slices.ContainsFunc(given[key.About], func(g notice.Given) bool { return g.Key == key && g.Outcome == core.NoticeMailed }), err
}

// addPrompts adds the unsent reminders and announcements to what the node's recipients get.
func (a *asking) addPrompts(ctx context.Context, people []notice.Recipient, began core.Instant) ([]notice.Recipient, error) {
	orgs := a.orgCodes(a.me.Org)
	prompts, err := a.reminders(ctx, orgs)
	if err != nil {
		return nil, err
	}
	messages, err := a.messagePrompts(ctx, orgs, began)
	if err != nil {
		return nil, err
	}
	for _, p := range messages {
		if sent, err := a.wasMailed(ctx, p.Key); err != nil {
			return nil, err
		} else if !sent {
			prompts = append(prompts, p)
		}
	}
	for _, p := range prompts {
		i := slices.IndexFunc(people, func(r notice.Recipient) bool { return r.Contact.Person == p.Key.Person })
		if i < 0 {
			reach, err := a.reach(ctx, p.Key.Person)
			if err != nil {
				return nil, err
			}
			i, people = len(people), append(people, notice.Recipient{Reach: reach})
		}
		people[i].Prompts = append(people[i].Prompts, p)
	}
	return people, nil
}
