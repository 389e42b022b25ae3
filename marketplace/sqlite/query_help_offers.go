package sqlite

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/core"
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
		if err := a.requireOffer(ctx, id); err != nil {
			return err
		}
		var w where
		w.and("o.offer = record(?)", id)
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
	w, err := a.ownOffers(ctx)
	if err != nil {
		return w, err
	}
	a.onlyPublishedOffers(&w)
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
		w.and("o.volunteer IN ids(?)", records)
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
	var row volunteers.OfferRow
	var languages, outcodes, airports string
	columns := []column{
		{"o.id", &row.Offer},
		{"o.kind", &row.Facts.Kind},
		{"o.volunteer", &row.Facts.Volunteer},
		{"o.org", &row.Facts.Org},
		{"o.languages", &languages},
		{"o.outcodes", &outcodes},
		{"o.airports", &airports},
		{"o.days", &row.Facts.Days},
		{"o.capacity", &row.Facts.Capacity},
		{"o.starts", &row.Facts.From},
		{"o.until", &row.Facts.Until},
		{"o.taken", &row.Taken},
		{offerStateAt, &row.State},
		{"t.value", &row.Title},
		{"n.value", &row.Note},
	}
	from := `FROM offer o LEFT JOIN text t ON t.entry = o.text_entry AND t.field = {field: title}
		LEFT JOIN text n ON n.entry = o.note_entry AND n.field = {field: offers}` + w.String() + " ORDER BY o.kind, o.id LIMIT ? OFFSET ?"
	args := append([]any{a.today, max(a.today, on), a.today}, w.args...)
	rows := []volunteers.OfferRow{}
	err := eachRow(ctx, a, columns, from, append(args, limit, offset), func() error {
		r := row
		f := &r.Facts
		f.Languages, f.Outcodes, f.Airports = splitCodes(languages), splitCodes(outcodes), splitCodes(airports)
		if r.Title == "" {
			r.Title = f.Kind.Label()
		}
		rows = append(rows, r)
		return nil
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
	old, err := one(ctx, a, "SELECT 1 FROM pairing WHERE offer = record(?) AND state = {pairing: accepted} AND asked_at < ?",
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
