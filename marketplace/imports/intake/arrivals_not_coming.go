package intake

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

// A setback is a row's news that a guest is not coming as planned.
type setback struct {
	line int
	who  person
	kind string // withdrawn or postponed
	said string // the rest of a sentence about the row

	isUndated bool
}

// setbacks finds those rows, whether they were imported, rejected or left out.
func (p *Plan) setbacks(read func(*Row) *arrivalReader) (all []setback) {
	s := newScreener(p.table, p.Reading)
	unread := map[int]bool{}
	for _, r := range p.Rejected {
		unread[r.Line] = r.Field == landingDate
	}
	for i := range p.table.Rows {
		source := &p.table.Rows[i]
		kind, said := s.setbackIn(source)
		wasRead := !unread[source.Line] && strings.ContainsFunc(p.mapping.cell(source, landingDate), unicode.IsDigit)
		isUndated := !wasRead && read(source).hasLostLanding(unread[source.Line])
		if kind == "" && isUndated {
			kind, said = postponed, "has no landing date"
		}
		if kind == "" {
			continue
		}
		if s.crossedOut(source) {
			source = new(*source)
			source.markup.Struck = nil
		}
		c := read(source).arrival()
		who := personOf(&c.Personal, c.Facts.Org, c.Facts.At, c.Facts.Import)
		if isUndated = isUndated || c.Facts.At.IsZero(); isUndated {
			who.at, who.anyDay = core.DateOf(p.Reading.today), true
		}
		all = append(all, setback{source.Line, who, kind, said, isUndated})
	}
	return all
}

// hasLostLanding is true of an empty cell or "TBC", but not of a date that is only mistyped.
func (r *arrivalReader) hasLostLanding(wasUnread bool) bool {
	cell := r.text(landingDate)
	if strings.ContainsFunc(cell, unicode.IsDigit) {
		return wasUnread && saysUnsettled.MatchString(cell)
	}
	isSpoilt := r.reason != "" || strings.HasPrefix(r.m.cell(r.row, landingDate), "#")
	return r.m.has(landingDate) && !isSpoilt && !saysInUK(r.text)
}

// planReminders follows the dry run. It cancels nothing, because the list may be wrong.
func (p *Plan) planReminders(ctx context.Context, store Store, all []setback) error {
	if len(all) == 0 {
		return nil
	}
	if p.arrivals == nil {
		known, err := store.KnownArrivals(ctx)
		if err != nil {
			return err
		}
		p.arrivals = indexArrivals(known)
	}
	for _, s := range all {
		guest := p.arrivals.recordOf(&s)
		if guest == nil || guest.Closed || guest.Sealed {
			continue
		}
		plans, err := standingPlans(ctx, store, guest.Arrival, s.isUndated && s.kind == postponed)
		if err == nil && len(plans) > 0 {
			err = inspect(ctx, store, func(v command.View) error { return p.planReminder(v, guest, &s, plans) })
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// recordOf returns nil if another row is about the same guest, because a list may cross out her old row and add a new one.
func (d *arrivalIndex) recordOf(s *setback) *amend.KnownArrival {
	if k, ok := d.byLine[s.line]; ok {
		return &d.known[d.keptOf(k)]
	}
	for _, rule := range arrivalRules[:len(arrivalRules)-1] { // the last needs an answer
		if k, ok := rule(d, &s.who); ok && !d.taken[k] && !d.taken[d.keptOf(k)] {
			d.taken[k] = true
			return &d.known[d.keptOf(k)]
		}
	}
	return nil
}

// standingPlans names the beds and volunteers of a guest who is not known to have arrived.
func standingPlans(ctx context.Context, store Store, guest core.ID, needsFlight bool) (plans []string, _ error) {
	j, err := store.Journey(ctx, guest)
	movedIn := slices.ContainsFunc(j.Beds(), func(b arrivals.JourneyBed) bool { return !b.ArrivedOn.IsZero() })
	wasMet := slices.ContainsFunc(j.Pairings(), func(h arrivals.JourneyPairing) bool {
		return h.Kind == core.OfferPickup && h.State == core.PairingDone
	})
	if err != nil || j.Stopped || movedIn || wasMet || j.Called >= j.Lands.Date() || needsFlight && j.InUK {
		return nil, err
	}
	d, err := store.ArrivalDetail(ctx, guest)
	for _, b := range d.Bookings {
		if b.State.In(core.StateAccepted, core.StateConfirmed) {
			plans = append(plans, "a bed with "+cmp.Or(b.HostName, command.OrgLabel(b.HostOrg))+" from "+b.Dates.From.Long())
		}
	}
	if j.HasBedOutside() {
		plans = append(plans, "a bed outside Settle")
	}
	for _, h := range d.Pairings {
		if h.State == core.PairingAccepted {
			plans = append(plans, "help from "+cmp.Or(h.Volunteer, "a volunteer")+" ("+strings.ToLower(h.Kind.Label())+")")
		}
	}
	if len(plans) > 0 && d.PickupArranged {
		plans = append(plans, "a pickup outside Settle")
	}
	return plans, err
}

// planReminder ties the news to the landing in the list. So it is only news again after the list has given another date.
func (p *Plan) planReminder(v command.View, guest *amend.KnownArrival, s *setback, plans []string) (err error) {
	day := s.who.at
	if s.isUndated {
		day, err = p.memory.Row(v, guest.Arrival, 0).ListedLanding(guest.Arrival)
	}
	news := "The row for " + nameOf(&guest.Personal) + " in the list " + s.said + ". They still have " + plural.And(plans) + "."
	why, advice := core.ReasonArrivalCancelled, " If they are not coming, close their record, which cancels these."
	if s.kind == postponed {
		why, advice = core.ReasonArrivalDelayed, " If you know their new landing, enter it. Otherwise close their record until you do."
	}
	reminder := diary.FromList(guest.Arrival, why, day, news+advice, core.DateOf(v.Now()))
	switch drafts, refusal := reminder.Decide(v); {
	case refusal != nil:
		p.caution("%s %s", news, core.Sentence(refusal))
	case len(drafts) > 0:
		p.caution("%s This import saves a reminder, due today.", news)
		p.Reminders = append(p.Reminders, reminder)
	}
	return err
}

// remind saves the reminders. One that is already saved writes nothing.
func (p *Plan) remind(ctx context.Context, store Store) error {
	for _, reminder := range p.Reminders {
		if _, err := store.Do(ctx, reminder); err != nil {
			return err
		}
	}
	return nil
}
