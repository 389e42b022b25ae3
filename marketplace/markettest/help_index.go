package markettest

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// WithView implements [match.Source].
func (d *Device) WithView(_ context.Context, read func(command.View) error) error {
	return read(d.View())
}

// TakeTurns does what a store does by itself: it advances the searches for volunteers until nothing is due.
func (d *Device) TakeTurns() {
	d.world.tb.Helper()
	for range 2 * volunteers.MaxCallList {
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
func (w *World) runVolunteerDuties(d *Device, o *core.Offer) {
	if o == nil || len(o.Pairings) == 0 {
		return
	}
	for _, id := range d.replica().offersBy[o.Facts.Volunteer] {
		keeper := w.byID[cmp.Or(d.replica().offers[id], o).Keeper]
		if keeper == nil || keeper != d && (keeper.alone != nil || d.alone != nil) {
			continue
		}
		var due []core.Draft
		volunteer, err := volunteers.VolunteerOf(keeper.View(), o.Facts.Volunteer)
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

func (v view) Index() command.Index { return helpIndex{view: v} }

type helpIndex struct {
	view
	Stubs
}

// listUnder adds an id to a sorted list, once.
func listUnder(lists map[core.ID][]core.ID, key, id core.ID) {
	if i, found := slices.BinarySearchFunc(lists[key], id, compareIDs); !found {
		lists[key] = slices.Insert(lists[key], i, id)
	}
}

func idsWhere[T any](all map[core.ID]*T, wanted func(*T) bool) (ids []core.ID) {
	for id, record := range all {
		if record != nil && wanted(record) {
			ids = append(ids, id)
		}
	}
	slices.SortFunc(ids, compareIDs)
	return ids
}

func (x helpIndex) inEffect(offers []core.ID) ([]core.ID, error) {
	return slices.DeleteFunc(slices.Clone(offers), func(id core.ID) bool { return x.r.offers[id] == nil }), nil
}

func (x helpIndex) OffersBy(person core.ID) ([]core.ID, error) {
	return x.inEffect(x.r.offersBy[person])
}

func (x helpIndex) OffersAskedFor(arrival core.ID) ([]core.ID, error) {
	return x.inEffect(x.r.askedFor[arrival])
}

func (x helpIndex) OffersOfKind(kind core.OfferKind) ([]core.ID, error) {
	return idsWhere(x.r.offers, func(o *core.Offer) bool { return o.Facts.Kind == kind && o.State == core.OfferOpen }), nil
}

func (x helpIndex) Descriptions(person core.ID) ([]*core.Entry, error) {
	return x.statementsAbout(person, core.VolunteerDescribed{}.Kind())
}

func (x helpIndex) Contacts(person core.ID) ([]*core.Entry, error) {
	return x.statementsAbout(person, core.MemberContact{}.Kind())
}

func (x helpIndex) RoomsOf(person core.ID) ([]core.ID, error) {
	return idsWhere(x.r.rooms, func(r *core.Room) bool { return r.HostPerson() == person }), nil
}

func (x helpIndex) HomesOf(person core.ID) ([]core.ID, error) {
	return idsWhere(x.r.homes, func(h *core.Home) bool { return cmp.Or(h.Facts.Host, h.Owner) == person }), nil
}

func (x helpIndex) Addresses(host core.ID) (all []command.AddressEntry, _ error) {
	for _, id := range idsWhere(x.r.homes, func(h *core.Home) bool { return h.Facts.Host.IsZero() || h.Facts.Host == host }) {
		all = append(all, command.AddressEntry{Home: id, In: x.r.homes[id].Last})
	}
	return all, nil
}

func (x helpIndex) Links(kind string, record core.ID) ([]*core.Entry, error) {
	return x.statementsAbout(record, kind)
}

func (x helpIndex) statementsAbout(person core.ID, kind string) (all []*core.Entry, _ error) {
	for _, id := range x.r.described[person] {
		if len(x.r.verdicts[id]) == 0 && x.r.entries[id][0].Kind == kind {
			all = insert(all, x.r.entries[id][0])
		}
	}
	return all, nil
}

func (x helpIndex) LandingSince(at core.Instant) ([]core.ID, error) {
	ids := idsWhere(x.r.arrivals, func(a *core.Arrival) bool { return !a.Closed && !a.Resident && a.Facts.At >= at })
	slices.SortStableFunc(ids, func(a, b core.ID) int { return cmp.Compare(x.r.arrivals[a].Facts.At, x.r.arrivals[b].Facts.At) })
	return ids, nil
}

func (x helpIndex) Colleagues() ([]core.ID, error) {
	return idsWhere(x.r.arrivals, func(a *core.Arrival) bool { return !a.Closed && a.Resident }), nil
}

// Searching returns everyone for whom a volunteer was ever asked.
func (x helpIndex) Searching() ([]core.ID, error) {
	return idsWhere(x.r.arrivals, func(a *core.Arrival) bool { return len(x.r.askedFor[a.ID]) > 0 }), nil
}

func (helpIndex) Reference() (*assets.Reference, error) { return assets.Builtin() }

func (x helpIndex) BedsOf(guest core.ID) (all []command.PlannedBed, _ error) {
	v := x.d.View()
	for id, b := range x.r.stays[guest] {
		room, err := v.RoomOfBooking(id)
		if err != nil {
			return nil, err
		}
		if b.Left(guest) == nil {
			all = append(all, guests.BedOf(room, v.System(), b))
		}
	}
	return all, nil
}

// JourneysBegun leaves nobody out.
func (x helpIndex) JourneysBegun(landed core.Span) ([]core.ID, error) {
	ids, err := x.LandingSince(landed.From)
	return slices.DeleteFunc(ids, func(id core.ID) bool { return x.r.arrivals[id].Facts.At >= landed.Until }), err
}

// GuestNames has no corrections.
func (x helpIndex) GuestNames(b *core.Booking) ([]string, error) {
	fields, err := x.Opened(b.NamesIn())
	return strings.FieldsFunc(fields[core.FieldName], func(r rune) bool { return r == '\n' }), err
}

func (x helpIndex) LeavesOut(entry core.Ref, person core.ID) (bool, error) {
	p, writer, seals := x.r.sys.Persons[person], x.r.sys.Devices[entry.Device], x.d.world.private[entry].Seal
	if p == nil || len(seals) == 0 || writer != nil && writer.Person == person {
		return false, nil
	}
	reader := core.Actor{Person: person, Org: p.Org, Roles: p.Roles}
	return !slices.ContainsFunc(seals, func(s core.Seal) bool { return x.isSealedFor(reader, s) }), nil
}
