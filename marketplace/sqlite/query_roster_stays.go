package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/today"
)

// priceStays adds the room or hotel and its price to each stay. As on the guest's page, these are only for their leads.
func (q *rosterQuery) priceStays(ctx context.Context, people []*roster.Person) error {
	var booked []*roster.Stay
	for _, p := range people {
		stay := &p.Private.Stay
		switch {
		case !q.actsFor(p.Org):
		case !stay.Booking.IsZero():
			booked = append(booked, stay)
		case !stay.Outside.IsZero():
			fields, err := q.open(ctx)(stay.Outside)
			if err != nil {
				return err
			}
			stay.Place = guests.PlaceIn(fields)
		}
	}
	return q.priceRooms(ctx, booked)
}

func (q *rosterQuery) priceRooms(ctx context.Context, stays []*roster.Stay) error {
	if len(stays) == 0 {
		return nil
	}
	ids := make([]core.ID, len(stays))
	for i, stay := range stays {
		ids[i] = stay.Booking
	}

	var repriced []*roster.Stay
	const rents = `SELECT j.key, b.week, t.value, r.outcode, EXISTS (SELECT 1 FROM change c WHERE c.booking = b.booking AND c.rent_from > :today)
		FROM json_each(:bookings) j CROSS JOIN booking b ON b.id = unhex(j.value)` + bookingJoin
	err := q.each(ctx, rents, params{"today": q.today, "bookings": list(ids)}.Args(), func(scan scanner) error {
		var i int
		var week core.Pence
		var title, outcode string
		var changesLater bool
		if err := scan(&i, &week, &title, &outcode, &changesLater); err != nil {
			return err
		}
		stays[i].Week = week
		stays[i].Room = readableTitle(title, outcode)
		if changesLater {
			repriced = append(repriced, stays[i])
		}
		return nil
	})
	if err != nil {
		return err
	}

	for _, stay := range repriced {
		_, b, err := bookings.BookingOf(trialView{ctx, q.asking}, stay.Booking)
		if err != nil {
			return err
		}
		stay.Week = roster.WeekOn(b, max(q.today, stay.Nights.From))
	}
	return nil
}

// hasBedOutsideBetween chooses the arrivals a with a bed that ends after one day and starts before another. It reads the lines
// of their arrangements as JSON.
const hasBedOutsideBetween = `a.arranged <> '' AND EXISTS (
	SELECT 1 FROM json_each('[[' || replace(replace(rtrim(a.arranged, char(10)), ' ', ','), char(10), '],[') || ']]') x
	WHERE json_extract(x.value, '$[0]') = {gap: bed} AND json_extract(x.value, '$[2]') > ? AND json_extract(x.value, '$[1]') < ?)`

// OutsideStays returns the stays in hotels and the like that a lead's list may name, by their first nights.
func (s *Store) OutsideStays(ctx context.Context, f roster.OutsideFilter) ([]roster.OutsideStay, error) {
	return get(ctx, s.ask, func(a *asking) ([]roster.OutsideStay, error) {
		w := landingOn(core.Range{From: f.Nights.From - core.MaxNoteAge})
		w.and(hasBedOutsideBetween, f.Nights.From, f.Nights.To)
		a.onlyAt(ctx, &w, f.Org)
		people, err := a.travellersWhere(ctx, "1", w.String(), w.args)
		if err != nil {
			return nil, err
		}
		people = slices.DeleteFunc(people, func(p traveller) bool { return a.mask.hides(p.id) })
		journeys, err := a.briefJourneys(ctx, people, journeyScope{withGaps: true})
		if err != nil {
			return nil, err
		}

		var all []roster.OutsideStay
		for _, j := range journeys {
			stays, err := a.outsideStaysOf(ctx, j, f)
			if err != nil {
				return nil, err
			}
			all = append(all, stays...)
		}
		slices.SortStableFunc(all, func(x, y roster.OutsideStay) int { return cmp.Compare(x.Nights.From, y.Nights.From) })
		return all, nil
	})
}

func (a *asking) outsideStaysOf(ctx context.Context, j today.Journey, f roster.OutsideFilter) ([]roster.OutsideStay, error) {
	var all []roster.OutsideStay
	for _, run := range j.ListedStaysOutside(f.Nights) {
		guest, err := a.newcomer(ctx, j.Arrival)
		if err != nil {
			return nil, err
		}
		fields, err := a.open(ctx)(run.Outside.Said)
		if err != nil {
			return nil, err
		}
		place := guests.PlaceIn(fields)
		if f.Text == "" || written.Holds(written.Fold(guest+" "+place.Name()), f.Text) {
			all = append(all, roster.OutsideStay{OtherPlace: place, Arrival: j.Arrival, Guest: guest, Nights: run.Nights})
		}
	}
	return all, nil
}
