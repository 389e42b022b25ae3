package sqlite

import (
	"context"
	"math"
	"slices"

	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// KnownStays implements [probable.Source].
func (s *Store) KnownStays(ctx context.Context, bookings []core.ID) (map[core.ID]*probable.Stay, error) {
	return get(ctx, s.ask, func(a *asking) (map[core.ID]*probable.Stay, error) {
		return a.knownStays(ctx, bookings)
	})
}

func (a *asking) knownStays(ctx context.Context, bookings []core.ID) (map[core.ID]*probable.Stay, error) {
	news, err := a.stayNews(ctx)
	if err != nil {
		return nil, err
	}
	type row struct {
		probable.Stay
		guest core.ID
	}
	var shown where
	shown.and("b.id IN ids(?) AND p.left_on IS NULL", list(bookings))
	a.onlyOwnBeds(&shown)
	rows, err := collect(ctx, a, `SELECT b.id, r.id, ifnull(b.host, b.owner), b.guest_org, b.starts, b.ends, p.arrival
		FROM booking b CROSS JOIN room r ON r.room = b.room CROSS JOIN booking_person p ON p.booking = b.booking`+
		shown.String()+" ORDER BY b.booking, p.place", shown.args,
		func(r *row) []any {
			return []any{&r.Booking, &r.Room, &r.Host, &r.Org, &r.Dates.From, &r.Dates.To, &r.guest}
		})
	if err != nil {
		return nil, err
	}
	stays, staysOf := map[core.ID]*probable.Stay{}, map[core.ID][]*probable.Stay{}
	var guests []core.ID
	for i, r := range rows {
		if stays[r.Booking] == nil {
			rows[i].News = news
			stays[r.Booking] = &rows[i].Stay
		}
		stays[r.Booking].Guests++
		guests, staysOf[r.guest] = append(guests, r.guest), append(staysOf[r.guest], stays[r.Booking])
	}
	var people where
	people.and("a.arrival IN (SELECT id FROM aggregate WHERE subject IN ids(?))", list(guests))
	a.onlyOwnArrivals(&people)
	journeys, err := a.journeysWhere(ctx, people)
	for _, j := range journeys {
		for _, stay := range staysOf[j.Arrival] {
			stay.Journeys = append(stay.Journeys, j.Journey)
		}
	}
	return stays, err
}

// journeysWhere returns the brief journeys of some arrivals a, whether or not they are under way.
func (a *asking) journeysWhere(ctx context.Context, w where) ([]today.Journey, error) {
	people, err := a.travellersWhere(ctx, "1", w.String(), w.args)
	if err != nil || len(people) == 0 {
		return nil, err
	}
	return a.briefJourneys(ctx, slices.DeleteFunc(people, func(p traveller) bool { return a.mask.hides(p.id) }), journeyScope{})
}

// StayNews implements [probable.Source].
func (s *Store) StayNews(ctx context.Context) (*probable.News, error) {
	return get(ctx, s.ask, func(a *asking) (*probable.News, error) { return a.stayNews(ctx) })
}

// stayNews reads what raises Home's tasks, whichever lead they are for.
func (a *asking) stayNews(ctx context.Context) (*probable.News, error) {
	var rows today.Rows
	if err := a.readMessages(ctx, &rows); err != nil {
		return nil, err
	}
	denials, err := probable.Denials(trialView{ctx, a})
	if err != nil {
		return nil, err
	}
	incidents, err := safety.Incidents(trialView{ctx, a})
	if err != nil {
		return nil, err
	}
	upgraded, err := a.upgradedFor(ctx, settingHappenedFrom)
	if err != nil {
		return nil, err
	}
	reminders, err := diary.Reminders(trialView{ctx, a}, math.MaxInt)
	return &probable.News{
		Reader: a.me.Person, Now: a.now, Upgraded: upgraded,
		Incidents: incidents, Reminders: reminders, Messages: rows.Messages, NotMovedIn: denials,
	}, err
}

// readClosedGuests reads the people whom journeysUnderWay leaves out, although they may be in their room or have sent an email.
func (a *asking) readClosedGuests(ctx context.Context, rows *today.Rows) (err error) {
	upgraded, err := a.upgradedFor(ctx, settingHappenedFrom)
	if err != nil {
		return err
	}
	if !upgraded.IsZero() {
		rows.AskedFrom = upgraded.Date()
	}
	if rows.CallsFrom, _, err = a.callsFrom(ctx); err != nil {
		return err
	}
	var closed where
	closed.and("a.closed AND a.at >= ?", startOf(a.today-guests.JourneyLasts))
	closed.and("(a.org IN list(?) OR ? IN (a.lead, a.pastoral))", list(a.affairs(ctx).Orgs), a.me.Person)
	closed.and(`(a.begun AND a.joined_to IS NULL OR EXISTS (SELECT 1 FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking
		WHERE p.arrival = a.id AND p.left_on IS NULL AND b.state IN ({booking: confirmed, arrived}) AND b.ends > ?))`, rows.CallsFrom)
	rows.ClosedGuests, err = a.journeysWhere(ctx, closed)
	return err
}

// hearAnswers counts a guest's answers about their stay as word from them. It only decrypts those that could matter.
func (a *asking) hearAnswers(ctx context.Context, journeys []today.Journey) error {
	unheard := map[core.ID]bool{}
	for _, j := range journeys {
		if j.InCare && j.Heard.IsZero() && j.Lands.Date() <= a.today {
			for _, b := range j.Beds() {
				unheard[b.Booking] = true
			}
		}
	}
	if len(unheard) == 0 {
		return nil
	}
	answered, err := a.ids(ctx, "SELECT DISTINCT about FROM safety WHERE list = ?", int(safety.ListAnswers))
	if err != nil {
		return err
	}
	answered = slices.DeleteFunc(answered, func(booking core.ID) bool { return !unheard[booking] })
	last, err := safety.LastAnswered(trialView{ctx, a}, answered)
	for i, j := range journeys {
		if at := last[j.Arrival]; j.Heard.IsZero() && at >= j.AnswersFrom {
			heard := *j.Journey // the original may be kept for other queries
			heard.Heard, journeys[i].Journey = at.Date(), &heard
		}
	}
	return err
}
