package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
)

// landing is an arrival as its row gives it.
type landing struct {
	traveller
	org    string
	at     core.Instant
	closed bool
	noShow bool // for any booking
}

// Arrived returns the people who came in a period, for reports. Someone who may not see arrivals is not told who they are.
func (s *Store) Arrived(ctx context.Context, f support.Filter) (all support.People, err error) {
	err = s.askAbout(ctx, visibility.Totals, func(a *asking) error {
		landings, err := a.landings(ctx, f)
		if err != nil {
			return err
		}
		var toFold []traveller
		for _, l := range landings {
			l.inCare = f.Detail == support.Wishes || f.Detail == support.Private
			switch {
			case l.inCare && (!a.actsFor(l.org) || a.mask.hides(l.id)):
			case f.Detail == support.Private && !a.sys.IsLeadAt(a.me, l.org, a.today):
			case f.Detail == support.DatesOnly && !l.closed && !l.noShow:
				all = append(all, &support.Person{Arrival: l.id, Org: a.sys.OrgOn(l.org, a.today), Landed: l.at.Date()})
			default:
				toFold = append(toFold, l.traveller)
			}
		}
		others, err := a.thoseWhoCame(ctx, toFold, f.Detail)
		all = append(all, others...)
		if !a.seesAll(visibility.Arrivals) {
			for _, p := range all {
				p.Arrival = core.ID{}
			}
		}
		return err
	})
	slices.SortStableFunc(all, func(x, y *support.Person) int { return int(x.Landed) - int(y.Landed) })
	return all, err
}

func (a *asking) landings(ctx context.Context, f support.Filter) ([]landing, error) {
	const stayEnded = `SELECT p.arrival FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
		WHERE b.state IN ({booking: confirmed, arrived, completed, ended_early})
			AND coalesce(p.left_on, nullif(b.left_on, 0), b.ends) BETWEEN :firstDay AND :lastDay`
	columns := func(l *landing) []column {
		return []column{
			{"a.arrival", &l.row},
			{"a.id", &l.id},
			{"g.revision", &l.revision},
			{"hex(g.state)", &l.state},
			{"a.org", &l.org},
			{"a.at", &l.at},
			{"a.closed", &l.closed},
			{"EXISTS (SELECT 1 FROM booking_person WHERE arrival = a.id)", &l.booked},
			{"EXISTS (SELECT 1 FROM pairing WHERE arrival = a.id)", &l.paired},
			{"a.id IN (SELECT p.arrival FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking WHERE b.state = {booking: no_show})", &l.noShow},
		}
	}
	return collectRows(ctx, a, columns, `FROM arrival a CROSS JOIN aggregate g ON g.id = a.arrival
		WHERE a.at < :until AND (a.at >= :from OR :withSteps AND a.id IN (`+stayEnded+`))`,
		params{
			"from":      startOf(f.Landed.From),
			"until":     startOf(f.Landed.To),
			"withSteps": f.Detail == support.Steps,
			"firstDay":  f.Landed.From,
			"lastDay":   f.Landed.To - 1,
		}.Args())
}

func (a *asking) thoseWhoCame(ctx context.Context, people []traveller, detail support.Detail) (all support.People, err error) {
	if err := a.prepareJourneys(ctx, people); err != nil {
		return nil, err
	}
	for _, t := range people {
		if a.folded[t.id] == nil {
			continue
		}
		record := support.Record{JourneyInput: arrivals.JourneyInput{System: a.sys, Now: a.now, Arrival: a.folded[t.id], Beds: t.beds}}
		missedBed := slices.ContainsFunc(t.beds, func(b arrivals.JourneyBed) bool { return b.State == core.StateNoShow })
		if detail != support.DatesOnly || missedBed { // the whole input checks every plan again, which is slow
			if record.JourneyInput, err = a.journeyInput(ctx, t); err != nil {
				return nil, err
			}
		}
		record.OpenDetails = a.open(ctx)
		if err := a.readClosing(ctx, t, &record); err != nil {
			return nil, err
		}
		noShow, err := record.IsNoShow()
		if err != nil {
			return nil, err
		}
		if noShow || !record.Came() {
			continue
		}
		person, err := record.Person(detail)
		if err != nil {
			return nil, err
		}
		all = append(all, &person)
	}
	return all, nil
}

// readClosing adds the dates that the fold of a closed record does not keep.
func (a *asking) readClosing(ctx context.Context, t traveller, r *support.Record) error {
	if !r.Arrival.Closed {
		return nil
	}
	err := a.each(ctx, "SELECT id, hash, body, outcome, why FROM entry WHERE aggregate = ? AND outcome = {outcome: applied}",
		[]any{t.row}, func(scan scanner) error {
			stored, err := scanEntry(ctx, a.querier, scan)
			if err != nil {
				return err
			}
			for _, e := range foldable([]storedEntry{stored}) {
				switch e.Fact.(type) {
				case *core.ArrivalRecorded:
					r.AddedOn = e.Clock.Instant().Date()
				case *core.ArrivalClosed:
					r.ClosedOn = max(r.ClosedOn, e.Clock.Instant().Date())
				}
			}
			return nil
		})
	if err != nil || !t.paired {
		return err
	}
	// If the lead who closed the record was also the volunteer, the pairing says that they stopped.
	r.CalledOff = map[core.ID]core.Date{}
	return a.each(ctx, `SELECT id, max(called_off, iif(stopped_at <= ?, stopped_at, 0)) FROM pairing
		WHERE arrival = ? AND state = {pairing: withdrawn}`, []any{a.now, t.id}, func(scan scanner) error {
		var pairing core.ID
		var at core.Instant
		err := scan(&pairing, &at)
		r.CalledOff[pairing] = at.Date()
		return err
	})
}
