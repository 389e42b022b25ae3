package sqlite

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members/leaver"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// turnHours selects the hours of the open call that pairing p of offer o belongs to, or NULL.
const turnHours = "(SELECT hours FROM help_call c WHERE c.arrival = p.arrival AND c.kind = o.kind AND c.open)"

// fillOpenPairing adds what a volunteer needs while a pairing is asked or accepted.
func (a *asking) fillOpenPairing(ctx context.Context, r *volunteers.PairingRow) error {
	if r.State != core.PairingAsked && r.State != core.PairingAccepted {
		return nil
	}
	var asked, answered, lands core.Instant
	var hours int
	_, err := one(ctx, a, `SELECT p.asked_at, p.answered_at, p.consent_at > 0 AND p.state = {pairing: asked}, `+turnHours+`,
			(SELECT at FROM arrival WHERE arrival = `+numberOf+`) FROM pairing p CROSS JOIN offer o ON o.offer = p.offer WHERE p.id = ?`,
		[]any{r.Arrival, r.Pairing}, &asked, &answered, &r.Consented, &hours, &lands)
	if err != nil {
		return err
	}
	if r.State == core.PairingAsked {
		if r.InPerson, err = volunteers.AnswersInPerson(trialView{ctx, a}, r.VolunteerID); err != nil {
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
	if r.AnswerBy = r.Deadline; hours > 0 {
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
	if waiting.Is(r.Kind) {
		words, err := a.offerWords(ctx, r.Offer)
		if err != nil {
			return err
		}
		r.OfferNote = words[core.FieldOffers]
	}
	switch {
	case !r.Kind.OneOff():
		r.Begins = max(lands, cmp.Or(answered, a.now)).Date()
	case r.Side != core.SideNone:
		r.Destination, err = a.destination(ctx, r.Arrival, r.At)
	}
	return err
}

// fillJobAndLead says who the help is for, and who to ask about it. A lead who has left is not named.
func (a *asking) fillJobAndLead(ctx context.Context, r *volunteers.PairingRow) error {
	var org, site, group string
	var named, asked core.ID
	found, err := one(ctx, a, `SELECT a.org, a.site, a.staff_group, coalesce(a.lead, p.lead), p.lead FROM pairing p, arrival a
		WHERE p.id = ? AND a.arrival = `+numberOf, []any{r.Pairing, r.Arrival}, &org, &site, &group, &named, &asked)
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

// destination names the town of a guest's room. Its address stays with the host, the guest and their leads.
func (a *asking) destination(ctx context.Context, arrival core.ID, at core.Instant) (string, error) {
	plan, err := a.plan(ctx, arrival)
	if err != nil {
		return "", err
	}
	run := plan.Destination(at)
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

// readWishesToMove opens the recent notes that may hold one.
func (a *asking) readWishesToMove(ctx context.Context, rows *today.Rows) error {
	noted, err := collect(ctx, a, `SELECT p.id, p.arrival, o.volunteer, p.guest_org FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
		WHERE p.noted_at > 0 AND p.noted_at > ? AND o.kind <> {help: pickup}`, []any{a.now - volunteers.BuddyDays*day},
		func(w *today.WishToMove) []any { return []any{&w.Pairing, &w.Arrival, &w.Volunteer, &w.Org} })
	for _, w := range noted {
		if !a.actsFor(w.Org) {
			continue
		}
		details, err := a.pairingDetails(ctx, w.Pairing, w.Arrival)
		if err != nil {
			return err
		}
		if w.On = details.WantsToMove; !w.On.IsZero() {
			rows.WishesToMove = append(rows.WishesToMove, w)
		}
	}
	return err
}

func (a *asking) readWorkload(ctx context.Context, rows *today.Rows) error {
	described, err := one(ctx, a, "SELECT 1 FROM volunteer WHERE person = ?", []any{a.me.Person}, nil)
	if described {
		rows.Workload, err = match.WorkloadOf(trialView{ctx, a}, a.me.Person)
	}
	if err == nil {
		const silentDays = 365
		rows.SilentOffers, err = collect(ctx, a, `SELECT id, kind, volunteer, lapses - ?4 FROM offer
			WHERE state = {offer: open} AND (until = 0 OR until >= max(lapses, ?3)) AND volunteer_left = 0
			AND (volunteer = ?6 AND lapses <= ?3 + ?7 OR org IN `+myTrusts+` AND lapses - ?4 <= ?3 - ?5)`,
			a.withAffairs(ctx, a.today, core.OfferLasts+1, silentDays, a.me.Person, today.ReconfirmDays),
			func(o *today.SilentOffer) []any { return []any{&o.ID, &o.Kind, &o.Volunteer, &o.Heard} })
	}
	return err
}
