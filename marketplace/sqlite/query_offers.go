package sqlite

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/volunteers"
)

// offerStateAt is an offer's state. Its arguments are today, the day for which a buddy is wanted, and today again.
var offerStateAt = fmt.Sprintf(`CASE WHEN o.state <> {offer: open} THEN o.state WHEN o.volunteer_left OR o.until > 0 AND ? > o.until THEN {offer: closed}
	WHEN o.taken >= o.capacity AND o.kind IN (%s)
		AND (o.kind NOT IN ({help: buddy}, {help: housing}) OR o.capacity <= (SELECT count(*) FROM pairing p
		LEFT JOIN aggregate g ON g.subject = p.arrival LEFT JOIN arrival a ON a.arrival = g.id
		WHERE p.offer = o.offer AND p.state = {pairing: accepted} AND abs(max(ifnull(a.at, 0), p.asked_at) / %d - ?) < %d)) THEN {offer: full}
	WHEN ? >= o.lapses THEN {offer: lapsed} ELSE {offer: open} END`,
	ongoingKinds(), day, volunteers.BuddyDays)

// ongoingKinds lists the kinds of offer that are not one-off, and so occupy a slot continuously.
func ongoingKinds() string {
	var kinds []string
	for _, k := range core.OfferKinds() {
		if !k.OneOff() {
			kinds = append(kinds, strconv.Itoa(int(k)))
		}
	}
	return strings.Join(kinds, ", ")
}

// Offers implements [query.Queries], sorted by kind. In the filter, Mine selects the user's offers; in a row, it
// means that they may change it.
func (s *Store) Offers(ctx context.Context, f volunteers.OfferFilter) ([]volunteers.OfferRow, error) {
	var rows []volunteers.OfferRow
	err := s.ask(ctx, func(a *asking) error {
		limit, offset := page(f.Limit, f.Offset)
		w, err := a.whereOffers(ctx, f)
		if err == nil {
			rows, err = a.offers(ctx, w, max(f.On, f.Begins), limit, offset)
		}
		return err
	})
	return rows, err
}

// OfferDetail implements [query.Queries].
func (s *Store) OfferDetail(ctx context.Context, id core.ID) (volunteers.OfferDetail, error) {
	var d volunteers.OfferDetail
	err := s.ask(ctx, func(a *asking) error {
		if err := a.requireShown(ctx, visibility.Listings, a.onlyShownOffers, "offer o WHERE o.offer = "+numberOf, id); err != nil {
			return err
		}
		var w where
		w.and("o.offer = "+numberOf, id)
		rows, err := a.offers(ctx, w, 0, 1, 0)
		if err != nil {
			return err
		}
		if len(rows) == 0 {
			return notHere("offer")
		}
		d.OfferRow = rows[0]
		if d.Pairings, err = a.pairings(ctx, volunteers.PairingFilter{Offer: id}); err != nil {
			return err
		}
		f, err := a.fold(ctx, id, core.AggregateOffer)
		if err != nil || f.offer == nil {
			return err
		}
		d.Epoch, d.Facts.Volunteer = f.offer.Epoch, f.offer.Facts.Volunteer // a change must repeat it, even after a merge
		d.KeptBy, err = a.keeper(ctx, f.offer.Keeper, core.ID{})
		return err
	})
	return d, err
}

func (a *asking) whereOffers(ctx context.Context, f volunteers.OfferFilter) (where, error) {
	var w where
	a.onlyShownOffers(&w)
	if f.Kind != nil {
		w.and("o.kind = ?", *f.Kind)
	}
	if f.Mine {
		w.and("o.volunteer = ?", a.me.Person)
	}
	if !f.Volunteer.IsZero() {
		records, err := a.withDuplicates(ctx, f.Volunteer)
		if err != nil {
			return w, err
		}
		w.and("o.volunteer IN (SELECT unhex(value) FROM json_each(?))", records)
	}
	if f.Language != "" {
		w.and("instr(o.languages, ?) > 0", joinCodes([]string{f.Language}))
	}
	if f.Outcode != "" {
		w.and("(o.outcodes = '' OR instr(o.outcodes, ?) > 0)", joinCodes([]string{strings.ToUpper(f.Outcode)}))
	}
	if f.Airport != "" {
		w.and("(o.airports = '' OR instr(o.airports, ?) > 0)", joinCodes([]string{strings.ToUpper(f.Airport)}))
	}
	if !f.On.IsZero() {
		w.and("o.starts <= ? AND (o.until = 0 OR o.until >= ?) AND (o.days = 0 OR o.days & ? <> 0)", f.On, f.On, weekdayBit(f.On))
	}
	if f.OpenOnly {
		w.and(offerStateAt+" IN ({offer: open, lapsed})", a.today, max(a.today, f.On, f.Begins), a.today)
	}
	return w, nil
}

// weekdayBit returns the day of the week within [core.Weekdays]: Monday is the lowest bit. 1 January 1970 was a
// Thursday.
func weekdayBit(d core.Date) core.Weekdays {
	return 1 << (((int(d)+3)%7 + 7) % 7)
}

func (a *asking) offers(ctx context.Context, w where, on core.Date, limit, offset int) ([]volunteers.OfferRow, error) {
	query := `SELECT o.id, o.kind, o.volunteer, o.org, o.languages, o.outcodes, o.airports, o.days, o.capacity, o.starts, o.until, o.taken, ` + offerStateAt +
		`, t.value, n.value FROM offer o LEFT JOIN text t ON t.entry = o.text_entry AND t.field = {field: title} LEFT JOIN text n ON n.entry = o.note_entry AND n.field = {field: offers}` +
		w.String() + " ORDER BY o.kind, o.id LIMIT ? OFFSET ?"
	args := append([]any{a.today, max(a.today, on), a.today}, w.args...)
	rows := []volunteers.OfferRow{}
	err := a.each(ctx, query, append(args, limit, offset), func(scan scanner) error {
		var r volunteers.OfferRow
		var languages, outcodes, airports string
		f := &r.Facts
		err := scan(&r.Offer, &f.Kind, &f.Volunteer, &f.Org, &languages, &outcodes, &airports, &f.Days, &f.Capacity, &f.From, &f.Until, &r.Taken,
			&r.State, &r.Title, &r.Note)
		f.Languages, f.Outcodes, f.Airports = splitCodes(languages), splitCodes(outcodes), splitCodes(airports)
		if r.Title == "" {
			r.Title = f.Kind.Label()
		}
		rows = append(rows, r)
		return err
	})
	for i := range rows {
		if err != nil {
			return nil, err
		}
		r := &rows[i]
		offer := core.Offer{Facts: r.Facts}
		r.Mine = !a.me.Person.IsZero() && offer.MayChange(a.sys, a.me, a.today)
		r.HideContacts()
		if r.Volunteer, err = a.person(ctx, r.Facts.Volunteer); err != nil {
			return nil, err
		}
		if r.Facts.Volunteer, err = a.kept(ctx, r.Facts.Volunteer); err != nil {
			return nil, err
		}
		if r.Clearance, err = a.helpClearance(ctx, r.Facts.Volunteer, r.Facts.Kind); err != nil {
			return nil, err
		}
		if err = a.freeFinishedPlaces(ctx, r); err != nil {
			return nil, err
		}
		r.OrgName, err = a.org(ctx, r.Facts.Org)
	}
	return rows, err
}

// freeFinishedPlaces stops counting matches that are over, although nobody has ended them.
func (a *asking) freeFinishedPlaces(ctx context.Context, r *volunteers.OfferRow) error {
	ends := r.Facts.Kind == core.OfferBuddy || r.Facts.Kind == core.OfferHousing
	if !ends || r.Taken == 0 {
		return nil
	}
	old, err := one(ctx, a, "SELECT 1 FROM pairing WHERE offer = "+numberOf+" AND state = {pairing: accepted} AND asked_at < ?",
		[]any{r.Offer, startOf(a.today + 1 - volunteers.BuddyDays)}, nil)
	if !old {
		return err
	}
	v := trialView{ctx, a}
	o, err := v.Offer(r.Offer)
	if err != nil {
		return err
	}
	for _, p := range o.Pairings {
		if volunteers.IsOver(v, o, p) {
			r.Taken--
		}
	}
	return nil
}

// splitCodes reverses joinCodes.
func splitCodes(codes string) []string {
	codes = strings.Trim(codes, ",")
	if codes == "" {
		return nil
	}
	return strings.Split(codes, ",")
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
			mine.and("(o.volunteer IN (SELECT unhex(value) FROM json_each(?)) OR p.lead = ?)", list(a.affairs(ctx).People), a.me.Person)
			all = append(all, mine)
		}
		if orgs := a.myOrgs(); len(orgs) > 0 {
			var org where
			org.and("p.guest_org IN (SELECT value FROM json_each(?))", list(orgs))
			all = append(all, org)
		}
		w.either(all...)
	}
	if !f.Arrival.IsZero() {
		w.and("p.arrival = ?", f.Arrival)
	}
	if !f.Offer.IsZero() {
		w.and("o.offer = "+numberOf, f.Offer)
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
	err := a.each(ctx, "SELECT p.pairing, p.id, o.id, o.kind, o.volunteer, o.org, p.arrival, p.guest_org, "+pairingStateAt+`, p.reason, p.at, p.deadline, p.asked_entry
		FROM pairing p JOIN offer o ON o.offer = p.offer`+w.String()+" ORDER BY p.asked_at DESC, p.id LIMIT ?",
		append(append([]any{a.now}, w.args...), limit), func(scan scanner) error {
			var r volunteers.PairingRow
			var h hidden
			err := scan(&h.pairing, &r.Pairing, &r.Offer, &r.Kind, &h.volunteer, &h.org, &r.Arrival, &h.guestOrg, &r.State, &r.Reason, &r.At, &r.Deadline, &h.asked)
			rows, more = append(rows, r), append(more, h)
			return err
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
	if _, err := one(ctx, a, `SELECT last_entry, airport, iif(EXISTS (SELECT 1 FROM gap g WHERE g.arrival = a.arrival AND g.about = ? AND g.cause = ?), at, 0)
		FROM arrival a WHERE arrival = `+numberOf, []any{r.Pairing, command.CauseMoved, r.Arrival}, &last, &r.Airport, &r.Lands); err != nil {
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
