package bookings

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// Two listings of one bed keep their own bookings, because a booking cannot change rooms. They act as one calendar: each
// refuses the other's nights, and the keeper of the listing on offer blocks them, which searches and older versions see.

// otherListing is another listing of a room's bed.
type otherListing struct {
	*core.BedShared
	booked []core.Range // empty once they turn out to be two beds
}

func twins(v command.View, r *core.Room) (all []otherListing, _ error) {
	links, err := v.Index().Links(core.BedShared{}.Kind(), r.ID)
	for _, e := range slices.Backward(links) {
		f := e.Fact.(*core.BedShared)
		kept, other := r, r
		if f.Kept == r.ID {
			other, err = v.Room(f.Other)
		} else {
			kept, err = v.Room(f.Kept)
		}
		if command.UnlessMissing(err) != nil {
			return nil, err
		}
		superseded := slices.ContainsFunc(all, func(t otherListing) bool { return t.Kept == f.Kept && t.Other == f.Other })
		_, author := v.System().StandingOf(e.Ref)
		// A host cannot answer for a listing that was imported for them, but may retire their own in its favour.
		answers := func(r *core.Room) bool { return r.MayAnswer(v.System(), author, e.Date()) }
		if err != nil || superseded || e.Ref.Device != kept.Keeper && !answers(kept) && !answers(other) {
			continue
		}
		t := otherListing{BedShared: f}
		switch {
		case other.State == core.RoomLive || kept.HostPerson() != other.HostPerson():
		case r == kept:
			t.booked = other.BookedFrom(core.InstantOf(v.Now()))
		default:
			t.booked = append(kept.BookedFrom(core.InstantOf(v.Now())), core.SubtractRanges(rooms.BlockedNights(kept), core.JoinRanges(f.Blocked))...)
		}
		all = append(all, t)
	}
	return all, command.UnlessMissing(err)
}

// LooksLikeTwinOf reports whether another of the host's listings has been joined with this one, or has its title and
// postcode area. Without a host, only the home shows that it is the same person's.
func LooksLikeTwinOf(v command.View, r *core.Room, other *core.Room) (bool, error) {
	twins, err := twins(v, r)
	if joined := slices.ContainsFunc(twins, func(t otherListing) bool { return t.Kept == other.ID || t.Other == other.ID }); joined || err != nil {
		return joined, err
	}
	if r.Facts.Outcode != other.Facts.Outcode || r.HostPerson().IsZero() && cmp.Or(r.Facts.Home, r.ID) != other.Facts.Home {
		return false, nil
	}
	words, err := r.Words(v.Text)
	others, otherErr := other.Words(v.Text)
	return written.Fold(words[core.FieldTitle]) == written.Fold(others[core.FieldTitle]), cmp.Or(err, otherErr)
}

// SparingTwins turns the keeper's yes into a no if the bed's other listing has taken the nights. The computer that agreed
// to them may have been offline, or too old to know of the other listing.
func SparingTwins(v command.View, r *core.Room, due []core.Draft) ([]core.Draft, error) {
	var wanted core.Range
	switch f := due[0].Fact.(type) {
	case *core.KeeperAccepted:
		wanted = f.Dates
	case *core.KeeperAdopted:
		wanted = f.Dates
	case *core.KeeperChanged:
		wanted = f.Dates
	default:
		return due, nil
	}
	twins, err := twins(v, r)
	var clashes []core.Range
	for _, t := range twins {
		for _, nights := range t.booked {
			clashes = append(clashes, nights.Clip(core.Range{From: max(wanted.From, core.DateOf(v.Now())), To: wanted.To}))
		}
	}
	if err != nil || len(clashes) == 0 {
		return due, err
	}
	clashes = core.SubtractRanges(core.JoinRanges(clashes), r.Taken())
	bed := *r
	for _, nights := range clashes {
		bed.Blocks = append(slices.Clip(bed.Blocks), core.Block{Range: nights})
	}
	due = KeeperDuties(&bed, r.Keeper, core.InstantOf(v.Now()))
	if _, change := due[0].Fact.(*core.KeeperChanged); change { // the fold fails a change only on this room's own calendar
		due = slices.Concat(rooms.CalendarDrafts(v, r, clashes, false), due, rooms.CalendarDrafts(v, r, clashes, true))
	}
	return due, nil
}

// SameBedDuties is the keeper's duty to make the room's blocked nights follow the bookings of its other listings.
func SameBedDuties(v command.View, r *core.Room) ([]core.Draft, error) {
	if !rooms.KeptBy(r, v.Actor().Device) || r.NeedsNewer || len(KeeperDuties(r, r.Keeper, core.InstantOf(v.Now()))) > 0 {
		return nil, nil // the calendar is about to change
	}
	twins, err := twins(v, r)
	past := []core.Range{{From: core.MinDate, To: core.DateOf(v.Now())}}
	for _, t := range twins {
		was, is := core.SubtractRanges(core.JoinRanges(t.Blocked), past), core.JoinRanges(t.booked)
		for _, b := range r.Bookings { // both guests' leads have a task about that
			is = core.SubtractRanges(is, core.JoinRanges([]core.Range{b.Held}))
		}
		if t.Kept != r.ID || slices.Equal(was, is) && len(core.SubtractRanges(is, rooms.BlockedNights(r))) == 0 {
			continue
		}
		return slices.Concat(rooms.CalendarDrafts(v, r, core.SubtractRanges(was, is), true), rooms.CalendarDrafts(v, r, core.SubtractRanges(is, rooms.BlockedNights(r)), false),
			[]core.Draft{{Fact: &core.BedShared{Kept: r.ID, Other: t.Other, Blocked: is}}}), nil
	}
	return nil, err
}
