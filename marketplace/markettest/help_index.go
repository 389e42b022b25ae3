package markettest

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
)

// WithView implements [match.Source].
func (d *Device) WithView(_ context.Context, read func(marketplace.View) error) error {
	return read(d.View())
}

// TakeTurns does what a store does by itself: it advances the searches for volunteers until nothing is due.
func (d *Device) TakeTurns() {
	d.world.tb.Helper()
	for range 2 * marketplace.MaxCallList {
		people, _ := d.View().Index().Searching() // it never fails
		due := make(match.Advance, len(people))
		for i, id := range people {
			due[i].Arrival = id
		}
		if len(d.Do(due).Refs) == 0 {
			return
		}
	}
	d.world.tb.Fatalf("the searches for volunteers never come to rest")
}

// runVolunteerDuties lets each keeper that can hear from d act on the volunteer of an offer.
func (w *World) runVolunteerDuties(d *Device, o *marketplace.Offer) {
	if o == nil || len(o.Pairings) == 0 {
		return
	}
	for _, id := range d.replica().offersBy[o.Facts.Volunteer] {
		keeper := w.byID[cmp.Or(d.replica().offers[id], o).Keeper]
		if keeper == nil || keeper != d && (keeper.alone != nil || d.alone != nil) {
			continue
		}
		var due []marketplace.Draft
		volunteer, err := marketplace.VolunteerOf(keeper.View(), o.Facts.Volunteer)
		if err == nil {
			due, err = volunteer.Duties(keeper.View())
		}
		if err != nil {
			w.tb.Fatalf("the volunteer's duties: %v", err)
		}
		if len(due) > 0 {
			keeper.Write(due...)
		}
	}
}

func (v view) Index() marketplace.Index { return helpIndex{view: v} }

type helpIndex struct {
	view
	Stubs
}

// listUnder adds an id to a sorted list, once.
func listUnder(lists map[marketplace.ID][]marketplace.ID, key, id marketplace.ID) {
	if i, found := slices.BinarySearchFunc(lists[key], id, compareIDs); !found {
		lists[key] = slices.Insert(lists[key], i, id)
	}
}

func idsWhere[T any](all map[marketplace.ID]*T, wanted func(*T) bool) (ids []marketplace.ID) {
	for id, record := range all {
		if record != nil && wanted(record) {
			ids = append(ids, id)
		}
	}
	slices.SortFunc(ids, compareIDs)
	return ids
}

func (x helpIndex) inEffect(offers []marketplace.ID) ([]marketplace.ID, error) {
	return slices.DeleteFunc(slices.Clone(offers), func(id marketplace.ID) bool { return x.r.offers[id] == nil }), nil
}

func (x helpIndex) OffersBy(person marketplace.ID) ([]marketplace.ID, error) {
	return x.inEffect(x.r.offersBy[person])
}

func (x helpIndex) OffersAskedFor(arrival marketplace.ID) ([]marketplace.ID, error) {
	return x.inEffect(x.r.askedFor[arrival])
}

func (x helpIndex) OffersOfKind(kind marketplace.OfferKind) ([]marketplace.ID, error) {
	return idsWhere(x.r.offers, func(o *marketplace.Offer) bool { return o.Facts.Kind == kind && o.State == marketplace.OfferOpen }), nil
}

func (x helpIndex) Descriptions(person marketplace.ID) ([]*marketplace.Entry, error) {
	return x.statementsAbout(person, marketplace.VolunteerDescribed{}.Kind())
}

func (x helpIndex) Contacts(person marketplace.ID) ([]*marketplace.Entry, error) {
	return x.statementsAbout(person, marketplace.MemberContact{}.Kind())
}

func (x helpIndex) RoomsOf(person marketplace.ID) ([]marketplace.ID, error) {
	return idsWhere(x.r.rooms, func(r *marketplace.Room) bool { return r.HostPerson() == person }), nil
}

func (x helpIndex) HomesOf(person marketplace.ID) ([]marketplace.ID, error) {
	return idsWhere(x.r.homes, func(h *marketplace.Home) bool { return cmp.Or(h.Facts.Host, h.Owner) == person }), nil
}

func (x helpIndex) Addresses(host marketplace.ID) (all []marketplace.AddressEntry, _ error) {
	for _, id := range idsWhere(x.r.homes, func(h *marketplace.Home) bool { return h.Facts.Host.IsZero() || h.Facts.Host == host }) {
		all = append(all, marketplace.AddressEntry{Home: id, In: x.r.homes[id].Last})
	}
	return all, nil
}

func (x helpIndex) Links(kind string, record marketplace.ID) ([]*marketplace.Entry, error) {
	return x.statementsAbout(record, kind)
}

func (x helpIndex) statementsAbout(person marketplace.ID, kind string) (all []*marketplace.Entry, _ error) {
	for _, id := range x.r.described[person] {
		if len(x.r.verdicts[id]) == 0 && x.r.entries[id][0].Kind == kind {
			all = insert(all, x.r.entries[id][0])
		}
	}
	return all, nil
}

func (x helpIndex) LandingSince(at marketplace.Instant) ([]marketplace.ID, error) {
	ids := idsWhere(x.r.arrivals, func(a *marketplace.Arrival) bool { return !a.Closed && !a.Resident && a.Facts.At >= at })
	slices.SortStableFunc(ids, func(a, b marketplace.ID) int { return cmp.Compare(x.r.arrivals[a].Facts.At, x.r.arrivals[b].Facts.At) })
	return ids, nil
}

func (x helpIndex) Colleagues() ([]marketplace.ID, error) {
	return idsWhere(x.r.arrivals, func(a *marketplace.Arrival) bool { return !a.Closed && a.Resident }), nil
}

// Searching returns everyone for whom a volunteer was ever asked.
func (x helpIndex) Searching() ([]marketplace.ID, error) {
	return idsWhere(x.r.arrivals, func(a *marketplace.Arrival) bool { return len(x.r.askedFor[a.ID]) > 0 }), nil
}

func (helpIndex) Reference() (*assets.Reference, error) { return assets.Builtin() }

func (x helpIndex) BedsOf(guest marketplace.ID) (all []marketplace.PlannedBed, _ error) {
	v := x.d.View()
	for id, b := range x.r.stays[guest] {
		room, err := v.RoomOfBooking(id)
		if err != nil {
			return nil, err
		}
		if b.Left(guest) == nil {
			all = append(all, room.BedOf(v.System(), b))
		}
	}
	return all, nil
}

// JourneysBegun leaves nobody out.
func (x helpIndex) JourneysBegun(landed marketplace.Span) ([]marketplace.ID, error) {
	ids, err := x.LandingSince(landed.From)
	return slices.DeleteFunc(ids, func(id marketplace.ID) bool { return x.r.arrivals[id].Facts.At >= landed.Until }), err
}

// GuestNames has no corrections.
func (x helpIndex) GuestNames(b *marketplace.Booking) ([]string, error) {
	fields, err := x.Opened(b.NamesIn())
	return strings.FieldsFunc(fields[marketplace.FieldName], func(r rune) bool { return r == '\n' }), err
}

func (x helpIndex) LeavesOut(entry marketplace.Ref, person marketplace.ID) (bool, error) {
	p, writer, seals := x.r.sys.Persons[person], x.r.sys.Devices[entry.Device], x.d.world.private[entry].Seal
	if p == nil || len(seals) == 0 || writer != nil && writer.Person == person {
		return false, nil
	}
	reader := marketplace.Actor{Person: person, Org: p.Org, Roles: p.Roles}
	return !slices.ContainsFunc(seals, func(s marketplace.Seal) bool { return x.isSealedFor(reader, s) }), nil
}
