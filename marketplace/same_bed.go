package marketplace

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/written"
)

// Two listings of one bed keep their own bookings, because a booking cannot change rooms. They act as one calendar: each
// refuses the other's nights, and the keeper of the listing on offer blocks them, which searches and older versions see.

// otherListing is another listing of a room's bed.
type otherListing struct {
	*BedShared
	booked []Range // empty once they turn out to be two beds
}

func (r *Room) twins(v View) (all []otherListing, _ error) {
	links, err := v.Index().Links(BedShared{}.Kind(), r.ID)
	for _, e := range slices.Backward(links) {
		f := e.Fact.(*BedShared)
		kept, other := r, r
		if f.Kept == r.ID {
			other, err = v.Room(f.Other)
		} else {
			kept, err = v.Room(f.Kept)
		}
		if unlessMissing(err) != nil {
			return nil, err
		}
		superseded := slices.ContainsFunc(all, func(t otherListing) bool { return t.Kept == f.Kept && t.Other == f.Other })
		_, author := v.System().StandingOf(e.Ref)
		// A host cannot answer for a listing that was imported for them, but may retire their own in its favour.
		answers := func(r *Room) bool { return r.mayAnswer(v.System(), author, e.date()) }
		if err != nil || superseded || e.Ref.Device != kept.Keeper && !answers(kept) && !answers(other) {
			continue
		}
		t := otherListing{BedShared: f}
		switch {
		case other.State == RoomLive || kept.HostPerson() != other.HostPerson():
		case r == kept:
			t.booked = other.BookedFrom(InstantOf(v.Now()))
		default:
			t.booked = append(kept.BookedFrom(InstantOf(v.Now())), subtractRanges(kept.blocked(), joinRanges(f.Blocked))...)
		}
		all = append(all, t)
	}
	return all, unlessMissing(err)
}

// MayShareBedWith reports whether two listings came from different records of one host, and are in the same postcode
// area. Settle cannot tell whether they are one bed.
func (r *Room) MayShareBedWith(other *Room) bool {
	host := r.HostPerson()
	return host == other.HostPerson() && r.Facts.Outcode == other.Facts.Outcode &&
		cmp.Or(r.FirstOwner, host) != cmp.Or(other.FirstOwner, host)
}

// LooksLikeTwinOf reports whether another of the host's listings has been joined with this one, or has its title and
// postcode area. Without a host, only the home shows that it is the same person's.
func (r *Room) LooksLikeTwinOf(v View, other *Room) (bool, error) {
	twins, err := r.twins(v)
	if joined := slices.ContainsFunc(twins, func(t otherListing) bool { return t.Kept == other.ID || t.Other == other.ID }); joined || err != nil {
		return joined, err
	}
	if r.Facts.Outcode != other.Facts.Outcode || r.HostPerson().IsZero() && cmp.Or(r.Facts.Home, r.ID) != other.Facts.Home {
		return false, nil
	}
	words, err := r.Words(v.Text)
	others, otherErr := other.Words(v.Text)
	return written.Fold(words[FieldTitle]) == written.Fold(others[FieldTitle]), cmp.Or(err, otherErr)
}

// BookedFrom returns the nights that each of the room's bookings holds, from a day on.
func (r *Room) BookedFrom(now Instant) (nights []Range) {
	for _, b := range r.Bookings {
		if held := b.Held.Clip(Range{now.Date(), MaxDate}); held.Nights() > 0 && b.StateAt(now).Open() {
			nights = append(nights, held)
		}
	}
	return nights
}

// sparingTwins turns the keeper's yes into a no if the bed's other listing has taken the nights. The computer that agreed
// to them may have been offline, or too old to know of the other listing.
func (r *Room) sparingTwins(v View, due []Draft) ([]Draft, error) {
	var wanted Range
	switch f := due[0].Fact.(type) {
	case *KeeperAccepted:
		wanted = f.Dates
	case *KeeperAdopted:
		wanted = f.Dates
	case *KeeperChanged:
		wanted = f.Dates
	default:
		return due, nil
	}
	twins, err := r.twins(v)
	var clashes []Range
	for _, t := range twins {
		for _, nights := range t.booked {
			clashes = append(clashes, nights.Clip(Range{max(wanted.From, DateOf(v.Now())), wanted.To}))
		}
	}
	if err != nil || len(clashes) == 0 {
		return due, err
	}
	clashes = subtractRanges(joinRanges(clashes), r.taken())
	bed := *r
	for _, nights := range clashes {
		bed.Blocks = append(slices.Clip(bed.Blocks), Block{nights})
	}
	due = bed.KeeperDuties(r.Keeper, InstantOf(v.Now()))
	if _, change := due[0].Fact.(*KeeperChanged); change { // the fold fails a change only on this room's own calendar
		due = slices.Concat(r.calendarDrafts(v, clashes, false), due, r.calendarDrafts(v, clashes, true))
	}
	return due, nil
}

// SameBedDuties is the keeper's duty to make the room's blocked nights follow the bookings of its other listings.
func (r *Room) SameBedDuties(v View) ([]Draft, error) {
	if !r.keptBy(v.Actor().Device) || r.NeedsNewer || len(r.KeeperDuties(r.Keeper, InstantOf(v.Now()))) > 0 {
		return nil, nil // the calendar is about to change
	}
	twins, err := r.twins(v)
	past := []Range{{MinDate, DateOf(v.Now())}}
	for _, t := range twins {
		was, is := subtractRanges(joinRanges(t.Blocked), past), joinRanges(t.booked)
		for _, b := range r.Bookings { // both guests' leads have a task about that
			is = subtractRanges(is, joinRanges([]Range{b.Held}))
		}
		if t.Kept != r.ID || slices.Equal(was, is) && len(subtractRanges(is, r.blocked())) == 0 {
			continue
		}
		return slices.Concat(r.calendarDrafts(v, subtractRanges(was, is), true), r.calendarDrafts(v, subtractRanges(is, r.blocked()), false),
			[]Draft{{Fact: &BedShared{Kept: r.ID, Other: t.Other, Blocked: is}}}), nil
	}
	return nil, err
}
