package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
)

// This file says which rows are a member's own. Package visibility says who sees more than those.

// seesAll reports whether the user sees everyone's records of a topic. A store that only follows a system has no user
// to hide them from.
func (a *asking) seesAll(t visibility.Topic) bool { return a.self.IsZero() || t.OpenTo(a.me.Roles) }

// askAbout is ask for a query in which nothing is a member's own.
func (s *Store) askAbout(ctx context.Context, t visibility.Topic, f func(a *asking) error) error {
	return s.ask(ctx, func(a *asking) error {
		if !a.seesAll(t) {
			return t.Refusal()
		}
		return f(a)
	})
}

// requireShown refuses a record that the condition hides. from is the table and the condition that finds the record by
// its id. An unknown record is left for the caller to report.
func (a *asking) requireShown(ctx context.Context, t visibility.Topic, only func(*where), from string, id core.ID) error {
	var w where
	if only(&w); len(w.conditions) == 0 {
		return nil
	}
	shown := true
	query := "SELECT EXISTS (SELECT 1" + w.String() + ") FROM " + from
	if _, err := one(ctx, a, query, append(w.args, id), &shown); err != nil || shown {
		return err
	}
	return t.Refusal()
}

// supported selects the arrivals to whom someone gives pastoral support. Its arguments are that person and their old guests.
const supported = "(SELECT v.id FROM arrival v WHERE v.pastoral = ? AND v.id NOT IN ids(?))"

// supports is [supported] for one arrival.
func (a *asking) supports(guest *core.Arrival) bool {
	return a.me.Roles != 0 && guest.Pastoral() == a.me.Person && !slices.Contains(a.guestsGone, guest.ID)
}

// onlyOwnArrivals limits the arrivals a to those whom the user supports.
func (a *asking) onlyOwnArrivals(w *where) {
	if !a.seesAll(visibility.Arrivals) {
		w.and("a.pastoral = ? AND ? AND a.id NOT IN ids(?)", a.me.Person, a.me.Roles != 0, list(a.guestsGone))
	}
}

func (a *asking) requireArrival(ctx context.Context, id core.ID) error {
	return a.requireShown(ctx, visibility.Arrivals, a.onlyOwnArrivals, "arrival a WHERE a.arrival = record(?)", id)
}

// shownPlans drops the plans of arrivals whom the user may not see, or all of them if that cannot be checked.
func (s *Store) shownPlans(ctx context.Context, plans []brokenPlan) (shown []brokenPlan) {
	_ = s.ask(ctx, func(a *asking) error { // the command is already committed
		shown = slices.DeleteFunc(plans, func(p brokenPlan) bool { return a.requireArrival(ctx, p.arrival) != nil })
		return nil
	})
	return shown
}

// onlyOwnBeds limits the bookings b to those of the user's rooms and of the people whom they support.
func (a *asking) onlyOwnBeds(w *where) {
	if !a.seesAll(visibility.Stays) {
		w.and("(? IN (b.host, b.owner) OR ? AND b.booking IN (SELECT booking FROM booking_person WHERE arrival IN "+supported+"))",
			a.me.Person, a.me.Roles != 0, a.me.Person, list(a.guestsGone))
	}
}

func (a *asking) requireBooking(ctx context.Context, id core.ID) error {
	return a.requireShown(ctx, visibility.Stays, a.onlyOwnBeds, "booking b WHERE b.id = ?", id)
}

// onlyOwnPayments drops the statements about other people's bookings.
func (a *asking) onlyOwnPayments(ctx context.Context, entries []*core.Entry) ([]*core.Entry, error) {
	var w where
	if a.onlyOwnBeds(&w); len(w.conditions) == 0 {
		return entries, nil
	}
	own, err := a.ids(ctx, "SELECT b.id FROM booking b"+w.String(), w.args...)
	if err != nil {
		return nil, err
	}
	guests, err := a.ids(ctx, "SELECT g.arrival FROM booking b CROSS JOIN booking_person g ON g.booking = b.booking"+w.String(), w.args...)
	return slices.DeleteFunc(entries, func(e *core.Entry) bool {
		switch set := e.Fact.(type) {
		case *core.PaymentSet:
			return !slices.Contains(own, set.Booking)
		case *core.TermsCarried:
			return !slices.Contains(own, set.Booking)
		case *core.GuestPayerSet:
			return !slices.Contains(guests, set.Arrival)
		}
		return false
	}), err
}

// onlyOwnMatches limits the pairings p, of the offers o, to the user's and those of the people whom they support.
func (a *asking) onlyOwnMatches(w *where) {
	if !a.seesAll(visibility.Matches) {
		w.and("(o.volunteer = ? OR ? AND p.arrival IN "+supported+")", a.me.Person, a.me.Roles != 0, a.me.Person, list(a.guestsGone))
	}
}

// ownRooms returns the condition that limits the rooms r to the user's, and those booked for the people whom they
// support. It is empty for someone who sees everyone's.
func (a *asking) ownRooms(ctx context.Context) (where, error) {
	return a.ownListings(ctx, "ifnull(r.host, r.owner)", `r.room IN (SELECT b.room FROM booking_person g
		CROSS JOIN booking b ON b.booking = g.booking WHERE b.state <> {booking: draft} AND g.arrival IN `+supported+")")
}

// ownOffers is ownRooms for the offers o.
func (a *asking) ownOffers(ctx context.Context) (where, error) {
	return a.ownListings(ctx, "o.volunteer", "o.offer IN (SELECT p.offer FROM pairing p WHERE p.arrival IN "+supported+")")
}

func (a *asking) ownListings(ctx context.Context, owner, forSupported string) (w where, _ error) {
	if a.seesAll(visibility.Published) {
		return w, nil
	}
	records, err := a.withDuplicates(ctx, a.me.Person)
	w.and("("+owner+" IN ids(?) OR ? AND "+forSupported+")", records, a.me.Roles != 0, a.me.Person, list(a.guestsGone))
	return w, err
}

// requireOwn refuses a listing that ownRooms or ownOffers hides.
func (a *asking) requireOwn(ctx context.Context, own func(context.Context) (where, error), from string, id core.ID) error {
	only, err := own(ctx)
	if err != nil {
		return err
	}
	return a.requireShown(ctx, visibility.Published, func(w *where) { *w = only }, from, id)
}

func (a *asking) requireOffer(ctx context.Context, id core.ID) error {
	const from = "offer o WHERE o.offer = record(?)"
	if err := a.requireOwn(ctx, a.ownOffers, from, id); err != nil {
		return err
	}
	return a.requireShown(ctx, visibility.Listings, a.onlyPublishedOffers, from, id)
}

// onlyPublishedOffers limits the offers o to published ones and the user's own.
func (a *asking) onlyPublishedOffers(w *where) {
	if !a.seesAll(visibility.Listings) {
		w.and("(o.volunteer = ? OR "+offerStateAt+" IN ({offer: open, full, lapsed}))", a.me.Person, a.today, a.today, a.today)
	}
}

// noOthersDrafts hides a draft room r from everyone except its host or, if it has none, those who manage it.
// Once a list has put a guest in it, leads need it for her pack and rent.
func (a *asking) noOthersDrafts(w *where) {
	if !a.seesAll(visibility.Drafts) {
		w.and(`(r.state <> {room: draft} OR ifnull(r.host, r.owner) IS ?
			OR EXISTS (SELECT 1 FROM booking WHERE room = r.room AND state <> {booking: draft})
			OR (r.host IS NULL OR r.offered_at > 0) AND (? OR r.host_org IN list(?)))`,
			a.me.Person, a.me.Roles.Has(core.RoleCoordinator), list(a.myOrgs()))
	}
}

// onlyPublishedRooms limits the rooms r to published ones and the user's own.
func (a *asking) onlyPublishedRooms(w *where) {
	if !a.seesAll(visibility.Listings) {
		w.and("(ifnull(r.host, r.owner) IS ? OR "+roomStateAt+" = {room: live})", a.me.Person, a.today)
	}
}

// shownRooms returns the conditions on the rooms r that the user may see.
func (a *asking) shownRooms(ctx context.Context) (where, error) {
	w, err := a.ownRooms(ctx)
	a.noOthersDrafts(&w)
	a.onlyPublishedRooms(&w)
	return w, err
}

func (a *asking) requireRoom(ctx context.Context, id core.ID) error {
	const from = "room r WHERE r.room = record(?)"
	if err := a.requireOwn(ctx, a.ownRooms, from, id); err != nil {
		return err
	}
	if err := a.requireShown(ctx, visibility.Drafts, a.noOthersDrafts, from, id); err != nil {
		return err
	}
	return a.requireShown(ctx, visibility.Listings, a.onlyPublishedRooms, from, id)
}

// seesCalendarOf reports whether the user may see the stays and blocked nights in a host's rooms.
func (a *asking) seesCalendarOf(host core.ID) bool {
	return a.seesAll(visibility.Stays) || host == a.me.Person
}

// hidesLastSeen reports whether the user may not know when a person's computer last connected.
func (a *asking) hidesLastSeen(person core.ID, alwaysOn bool) bool {
	return !a.self.IsZero() && !visibility.ShowsLastSeen(a.me.Roles, person == a.me.Person, alwaysOn)
}

// requireKeeper refuses to list what someone else's computer manages.
func (a *asking) requireKeeper(device core.DeviceID) error {
	if d := a.sys.Devices[device]; a.seesAll(visibility.Access) || d != nil && d.Person == a.me.Person {
		return nil
	}
	return visibility.Access.Refusal()
}

// listingOf returns the part of a room that is its published listing. It copies what may be shown, so that a field
// added to Room stays hidden until it is added here.
func listingOf(r *core.Room) *core.Room {
	return &core.Room{
		ID: r.ID, Facts: r.Facts, Week: r.Week, Cap: r.Cap, State: r.State, ListedAt: r.ListedAt, ConfirmedOn: r.ConfirmedOn,
		CheckedUntil: r.CheckedUntil, Keeper: r.Keeper, Epoch: r.Epoch, Instant: r.Instant, Text: r.Text, Photos: r.Photos,
		Owner: r.Owner, Declarations: r.Declarations, Merged: r.Merged, Commutes: r.Commutes,
	}
}
