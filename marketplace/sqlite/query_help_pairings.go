package sqlite

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// turnHours selects the hours of the open call that pairing p of offer o belongs to, or NULL.
const turnHours = "ifnull((SELECT hours FROM help_call c WHERE c.arrival = p.arrival AND c.kind = o.kind AND c.open), " + copiedTurnHours + ")"

// fillOpenPairing adds what a volunteer needs while a pairing is asked or accepted.
func (a *asking) fillOpenPairing(ctx context.Context, r *volunteers.PairingRow) error {
	if r.State != core.PairingAsked && r.State != core.PairingAccepted {
		return nil
	}
	var asked, answered, lands core.Instant
	var hours int
	_, err := one(ctx, a, `SELECT p.asked_at, p.answered_at, p.consent_at > 0 AND p.state = {pairing: asked}, `+turnHours+`,
			(SELECT at FROM arrival WHERE arrival = record(?)) FROM pairing p CROSS JOIN offer o ON o.offer = p.offer WHERE p.id = ?`,
		[]any{r.Arrival, r.Pairing}, &asked, &answered, &r.Consented, &hours, &lands)
	if err != nil {
		return err
	}
	if r.State == core.PairingAsked {
		if r.InPerson, err = members.AnswersInPerson(trialView{ctx, a}, r.VolunteerID); err != nil {
			return err
		}
		r.MayAnswer = r.MayAnswer && (!r.InPerson || r.VolunteerID == a.me.Person)
	}
	if r.Consented {
		offer, err := trialView{ctx, a}.Offer(r.Offer)
		if err != nil {
			return err
		}
		r.Cover = volunteers.CoverWay(trialView{ctx, a}, offer)
	}
	if r.AnswerBy = r.Deadline; hours > 0 && r.State == core.PairingAsked {
		r.AnswerBy = min(r.Deadline, match.TurnEnd(asked, hours, r.Kind.Latest(r.At)))
	}
	if r.PairingDetails, err = a.pairingDetails(ctx, r.Pairing, r.Arrival); err != nil {
		return err
	}
	if r.State != core.PairingAccepted {
		r.ContactBy = "" // like the phone number, which it may contain
	}
	if err = a.fillJobAndLead(ctx, r); err != nil {
		return err
	}
	if waiting.IsOuting(r.Kind) {
		words, err := volunteers.WordsOfOffer(trialView{ctx, a}, r.Offer)
		if err != nil {
			return err
		}
		r.OfferNote = words[core.FieldOffers]
	}
	switch {
	case !r.Kind.OneOff():
		r.Begins = max(lands, cmp.Or(answered, a.now)).Date()
	case r.Side != core.SideNone:
		r.Destination, err = a.destination(ctx, r.Pairing, r.Arrival)
	}
	return err
}

// fillJobAndLead says who the help is for, and who to ask about it. A lead who has left is not named.
func (a *asking) fillJobAndLead(ctx context.Context, r *volunteers.PairingRow) error {
	var org, site, group string
	var named, asked core.ID
	found, err := one(ctx, a, `SELECT a.org, a.site, a.staff_group, coalesce(a.lead, p.lead), p.lead FROM pairing p, arrival a
		WHERE p.id = ? AND a.arrival = record(?)`, []any{r.Pairing, r.Arrival}, &org, &site, &group, &named, &asked)
	if err != nil || !found {
		return err
	}
	ref, err := a.localReference(ctx)
	if err != nil {
		return err
	}
	role := "Works"
	if group = core.PlainGroup(group); group != "" && group != "other" {
		role = ref.StaffGroupLabel(group)
	}
	r.Job = role + " at " + cmp.Or(ref.SiteName(site), ref.OrganisationName(org))
	successor, err := leaver.ContactFor(trialView{ctx, a}, asked, org)
	if err != nil {
		return err
	}
	for _, lead := range []core.ID{named, asked, successor.Person} {
		if !lead.IsZero() && !a.sys.HasLeft(lead, 0) {
			r.Lead, err = a.person(ctx, lead)
			break
		}
	}
	return err
}

// fillLastingWishes adds the wishes to move that volunteers passed on before their help ended.
func (a *asking) fillLastingWishes(ctx context.Context, rows []volunteers.PairingRow) error {
	for i, r := range rows {
		if r.State == core.PairingAsked || r.State == core.PairingAccepted || r.Kind == core.OfferPickup {
			continue
		}
		details, err := a.pairingDetails(ctx, r.Pairing, r.Arrival)
		if err != nil {
			return err
		}
		rows[i].WantsToMove = details.WantsToMove
	}
	return nil
}

// pairingDetails hides a wish to move from the guest's host, who may have been given the key since.
func (a *asking) pairingDetails(ctx context.Context, pairing, arrival core.ID) (d volunteers.PairingDetails, err error) {
	rows, err := collectColumn[int64](ctx, a, "SELECT j.value FROM pairing p, json_each(p.details) j WHERE p.id = ? ORDER BY j.key",
		[]any{pairing})
	refs := make([]core.Ref, len(rows))
	for i := 0; i < len(rows) && err == nil; i++ {
		refs[i], err = refOfRow(ctx, a.querier, rows[i])
	}
	if err != nil {
		return d, err
	}
	if d, err = volunteers.ReadPairingDetails(a.open(ctx), refs); err != nil || d.WantsToMove.IsZero() {
		return d, err
	}
	hosted, err := one(ctx, a, `SELECT 1 FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking WHERE p.arrival = ? AND ifnull(b.host, b.owner) = ?
		AND (b.arrived_on > 0 OR b.state IN ({booking: accepted, confirmed}))`, []any{arrival, a.me.Person}, nil)
	if hosted {
		d.WantsToMove = 0
	}
	return d, err
}

// destination names the town of a guest's room, while a pairing is open. Its address stays with the host, the guest and
// their leads.
func (a *asking) destination(ctx context.Context, pairing, arrival core.ID) (string, error) {
	if isOver, err := one(ctx, a, `SELECT 1 FROM pairing WHERE id = ? AND state <> {pairing: accepted}
		AND (state <> {pairing: asked} OR deadline < ?)`, []any{pairing, a.now}, nil); isOver || err != nil {
		return "", err
	}
	switch copied, err := a.ownPlanCopy(ctx, pairing, arrival); {
	case err != nil, copied != nil && !copied.GoingUntil.IsZero() && copied.GoingUntil < a.now:
		return "", err
	case copied != nil:
		return copied.going, nil
	}
	at, failed := a.timeOfTrip(ctx, pairing)
	plan, err := a.plan(ctx, arrival)
	if err = cmp.Or(err, failed); err != nil {
		return "", err
	}
	return a.describeDestination(ctx, plan.Destination(at))
}

// timeOfTrip is the guest's landing for a pickup, even if the driver was asked for another.
func (a *asking) timeOfTrip(ctx context.Context, pairing core.ID) (at core.Instant, _ error) {
	_, err := one(ctx, a, `SELECT iif(o.kind = {help: pickup} OR p.at = 0, ifnull(v.at, p.at), p.at) FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
		LEFT JOIN aggregate g ON g.subject = p.arrival LEFT JOIN arrival v ON v.arrival = g.id WHERE p.id = ?`, []any{pairing}, &at)
	return at, err
}

func (a *asking) describeDestination(ctx context.Context, run arrivals.Run) (string, error) {
	if run.OwnHome && run.Outside == nil {
		return "their own home (ask the lead where)", nil
	}
	if run.Outside != nil {
		return "somewhere their lead has arranged (ask the lead where)", nil
	}
	if run.Bed == nil {
		return "", nil
	}
	outcode := run.Bed.Outcode
	ref, err := a.localReference(ctx)
	if err != nil {
		return "", err
	}
	town, _ := ref.OutcodeTown(outcode)
	return strings.TrimSpace(town + " " + outcode), nil
}

// readSearches describes only the searches that may need a lead. Most are simply waiting for a volunteer's turn to end.
func (a *asking) readSearches(ctx context.Context, rows *today.Rows) error {
	if len(a.affairs(ctx).Orgs) == 0 {
		return nil
	}
	const ofCall = "FROM pairing p CROSS JOIN offer o ON o.offer = p.offer WHERE p.arrival = c.arrival AND o.kind = c.kind AND p.state = "
	people, err := a.ids(ctx, `SELECT arrival FROM pairing WHERE stopped_at > 0 AND stopped_at > ?1
		UNION SELECT arrival FROM help_call c WHERE c.at > ?1 AND (SELECT count(*) `+ofCall+`{pairing: accepted}) > 1`, a.now-match.ReplacedWithin)
	if err != nil {
		return err
	}
	err = a.each(ctx, `SELECT c.arrival, c.org, c.hours, (SELECT max(p.asked_at) `+ofCall+`{pairing: asked}), (SELECT max(p.at) `+ofCall+`{pairing: asked})
		FROM help_call c WHERE c.open`, nil, func(scan scanner) error {
		var id core.ID
		var org string
		var hours int
		var asked, at core.Instant
		err := scan(&id, &org, &hours, &asked, &at)
		waiting := !asked.IsZero() && match.TurnEnd(asked, hours, at) > a.now && (at.IsZero() || at > a.now+today.UnansweredDays*day)
		if !waiting && a.actsFor(org) && !slices.Contains(people, id) {
			people = append(people, id)
		}
		return err
	})
	if err == nil && len(people) > 0 {
		rows.Searches, err = match.Searches(trialView{ctx, a}, people)
	}
	return err
}

// readNotedHelp reads the recent notes that may hold a wish to move.
func (a *asking) readNotedHelp(ctx context.Context, rows *today.Rows) (err error) {
	rows.WishesToMove, err = collect(ctx, a, `SELECT p.id, p.arrival, o.volunteer, p.guest_org FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
		WHERE p.noted_at > 0 AND p.noted_at > ? AND o.kind <> {help: pickup}`, []any{a.now - volunteers.BuddyDays*day},
		func(w *today.WishToMove) []any { return []any{&w.Pairing, &w.Arrival, &w.Volunteer, &w.Org} })
	return err
}

func (a *asking) readWorkload(ctx context.Context, rows *today.Rows) error {
	described, err := one(ctx, a, "SELECT 1 FROM volunteer WHERE person = ?", []any{a.me.Person}, nil)
	if described {
		rows.Workload, err = match.WorkloadOf(trialView{ctx, a}, a.me.Person)
	}
	if err == nil {
		const silentDays = 365
		rows.SilentOffers, err = collect(ctx, a, `SELECT id, kind, volunteer, lapses - :lasts FROM offer
			WHERE state = {offer: open} AND (until = 0 OR until >= max(lapses, :today)) AND volunteer_left = 0
			AND (volunteer = :me AND lapses <= :today + :reconfirmDays OR org IN list(:trusts) AND lapses - :lasts <= :today - :silentDays)`,
			params{
				"trusts":        list(a.affairs(ctx).Orgs),
				"today":         a.today,
				"lasts":         core.OfferLasts + 1,
				"silentDays":    silentDays,
				"me":            a.me.Person,
				"reconfirmDays": today.ReconfirmDays,
			}.Args(),
			func(o *today.SilentOffer) []any { return []any{&o.ID, &o.Kind, &o.Volunteer, &o.Heard} })
	}
	return err
}

// pairingStateAt is a pairing's state as Pairing.StateAt has it, with the time as its argument.
const pairingStateAt = "iif(p.state = {pairing: asked} AND p.deadline < ?, {pairing: expired}, p.state)"

// Pairings implements [query.Queries]: the latest question first.
func (s *Store) Pairings(ctx context.Context, f volunteers.PairingFilter) ([]volunteers.PairingRow, error) {
	return get(ctx, s.ask, func(a *asking) ([]volunteers.PairingRow, error) {
		return a.pairings(ctx, f)
	})
}

func (a *asking) wherePairings(ctx context.Context, f volunteers.PairingFilter) where {
	var w where
	a.onlyOwnMatches(&w)
	if f.Mine {
		var all []where
		if !a.me.Person.IsZero() {
			var mine where
			mine.and("(o.volunteer IN ids(?) OR p.lead = ?)", list(a.affairs(ctx).People), a.me.Person)
			all = append(all, mine)
		}
		if orgs := a.myOrgs(); len(orgs) > 0 {
			var org where
			org.and("p.guest_org IN list(?)", list(orgs))
			all = append(all, org)
		}
		w.either(all...)
	}
	if !f.Arrival.IsZero() {
		w.and("p.arrival = ?", f.Arrival)
	}
	if !f.Offer.IsZero() {
		w.and("o.offer = record(?)", f.Offer)
	}
	if f.IDPrefix != "" {
		w.and("instr(hex(p.id), upper(?)) = 1", f.IDPrefix)
	}
	if f.Open {
		w.and(pairingStateAt+" IN ({pairing: asked, accepted})", a.now)
	}
	if f.Declined {
		w.and(pairingStateAt+" IN ({pairing: declined})", a.now)
	}
	if !f.DueAfter.IsZero() {
		w.and("p.deadline > ?", f.DueAfter)
	}
	return w
}

func (a *asking) pairings(ctx context.Context, f volunteers.PairingFilter) ([]volunteers.PairingRow, error) {
	w := a.wherePairings(ctx, f)
	limit, _ := page(f.Limit, 0)
	type hidden struct {
		pairing, asked int64
		guestOrg, org  string
		volunteer      core.ID
	}
	rows := []volunteers.PairingRow{}
	var more []hidden
	var r volunteers.PairingRow
	var h hidden
	columns := []column{
		{"p.pairing", &h.pairing},
		{"p.id", &r.Pairing},
		{"o.id", &r.Offer},
		{"o.kind", &r.Kind},
		{"o.volunteer", &h.volunteer},
		{"o.org", &h.org},
		{"p.arrival", &r.Arrival},
		{"p.guest_org", &h.guestOrg},
		{pairingStateAt, &r.State},
		{"p.reason", &r.Reason},
		{"p.at", &r.At},
		{"p.deadline", &r.Deadline},
		{"p.asked_entry", &h.asked},
	}
	err := eachRow(ctx, a, columns, "FROM pairing p JOIN offer o ON o.offer = p.offer"+w.String()+" ORDER BY p.asked_at DESC, p.id LIMIT ?",
		append(append([]any{a.now}, w.args...), limit), func() error {
			rows, more = append(rows, r), append(more, h)
			return nil
		})
	for i := range rows {
		if err != nil {
			return nil, err
		}
		r, h := &rows[i], more[i]
		r.Side = a.pairingSide(h.volunteer, h.org, h.guestOrg)
		if err = a.guardPairing(ctx, r, h.volunteer); err != nil {
			return nil, err
		}
		if r.Volunteer, err = a.person(ctx, h.volunteer); err != nil {
			return nil, err
		}
		if r.Guest, err = a.guest(ctx, h.asked, r.Arrival); err != nil {
			return nil, err
		}
		if err = a.fillMeeting(ctx, r, h.asked); err != nil {
			return nil, err
		}
		r.VolunteerID, r.WithoutSettle = h.volunteer, !a.sys.Reachable(h.volunteer) && !a.sys.HasLeft(h.volunteer, 0)
		r.MayAnswer = h.volunteer == a.me.Person || a.actsFor(h.org)
		if err = a.fillOpenPairing(ctx, r); err != nil {
			return nil, err
		}
		r.Contacts, err = a.contacts(ctx, h.pairing, r.Pairing)
		r.Over = r.IsOverAt(a.now)
	}
	return rows, err
}

// pairingSide returns the user's side. In order of priority: the volunteer is the host; those who act for the guest's
// organisation are the guest; those who act for the volunteer's are the host.
func (a *asking) pairingSide(volunteer core.ID, org, guestOrg string) core.Side {
	switch {
	case a.me.Person.IsZero():
		return core.SideNone
	case volunteer == a.me.Person:
		return core.SideHost
	case a.actsFor(guestOrg):
		return core.SideGuest
	case a.actsFor(org):
		return core.SideHost
	}
	return core.SideNone
}

// fillMeeting adds the flight and contact details: from the arrival if readable, otherwise from the volunteer's copy.
func (a *asking) fillMeeting(ctx context.Context, r *volunteers.PairingRow, asked int64) error {
	shared, err := a.opened(ctx, asked)
	if err != nil {
		return err
	}
	var last int64
	if _, err := one(ctx, a, "SELECT last_entry, airport FROM arrival WHERE arrival = record(?)", []any{r.Arrival}, &last, &r.Airport); err != nil {
		return err
	}
	if r.Lands, err = a.missedLanding(ctx, r); err != nil {
		return err
	}
	current, err := a.personal(ctx, last)
	field := func(f core.Field) string { return cmp.Or(current[f], shared[f]) }
	r.Flight, r.Terminal, r.Note = field(core.FieldFlight), field(core.FieldTerminal), shared[core.FieldNote]
	if r.State == core.PairingAccepted {
		if len(current) == 0 { // otherwise an empty value has been removed
			current = shared
		}
		r.Phone, r.Email = current[core.FieldPhone], current[core.FieldEmail]
	}
	return err
}

// missedLanding returns the guest's landing if a driver still expects another.
func (a *asking) missedLanding(ctx context.Context, r *volunteers.PairingRow) (core.Instant, error) {
	if r.Kind != core.OfferPickup {
		return 0, nil
	}
	var h core.PlannedPickup
	_, err := one(ctx, a, `SELECT p.state, p.deadline, p.at, p.asked_at, o.volunteer_left
		FROM pairing p CROSS JOIN offer o ON o.offer = p.offer WHERE p.id = ?`, []any{r.Pairing}, &h.State, &h.Deadline, &h.At, &h.Asked, &h.Gone)
	if err != nil || !h.Expects(core.Span{From: a.now}) {
		return 0, err
	}
	guest, row, err := plannedArrival(ctx, a, r.Arrival)
	if row == 0 || guest.Closed || !(&guests.Plan{Arrival: &guest}).Elsewhere(&h) {
		return 0, err
	}
	return guest.Facts.At, err
}

func (a *asking) contacts(ctx context.Context, pairing int64, id core.ID) ([]core.ContactLogged, error) {
	var all []core.ContactLogged
	err := a.each(ctx, "SELECT happened, how FROM contact WHERE pairing = ? ORDER BY place", []any{pairing}, func(scan scanner) error {
		c := core.ContactLogged{Pairing: id}
		err := scan(&c.On, &c.How)
		all = append(all, c)
		return err
	})
	return all, err
}
