package markettest

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
)

func (v view) Index() command.Index { return memoryIndex{view: v, Stubs: Stubs{HasNone: v.hasNone}} }

type memoryIndex struct {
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

func (x memoryIndex) inEffect(offers []core.ID) ([]core.ID, error) {
	return slices.DeleteFunc(slices.Clone(offers), func(id core.ID) bool { return x.r.offers[id] == nil }), nil
}

func (x memoryIndex) OffersBy(person core.ID) ([]core.ID, error) {
	return x.inEffect(x.r.offersBy[person])
}

func (x memoryIndex) OffersAskedFor(arrival core.ID) ([]core.ID, error) {
	return x.inEffect(x.r.askedFor[arrival])
}

func (x memoryIndex) OffersOfKind(kind core.OfferKind) ([]core.ID, error) {
	return idsWhere(x.r.offers, func(o *core.Offer) bool { return o.Facts.Kind == kind && o.State == core.OfferOpen }), nil
}

func (x memoryIndex) Descriptions(person core.ID) ([]*core.Entry, error) {
	return x.statementsAbout(person, core.VolunteerDescribed{}.Kind())
}

func (x memoryIndex) Contacts(person core.ID) ([]*core.Entry, error) {
	return x.statementsAbout(person, core.MemberContact{}.Kind())
}

func (x memoryIndex) RoomsOf(person core.ID) ([]core.ID, error) {
	return idsWhere(x.r.rooms, func(r *core.Room) bool { return r.HostPerson() == person }), nil
}

func (x memoryIndex) HomesOf(person core.ID) ([]core.ID, error) {
	return idsWhere(x.r.homes, func(h *core.Home) bool { return cmp.Or(h.Facts.Host, h.Owner) == person }), nil
}

func (x memoryIndex) RoomsIn(home core.ID) ([]core.ID, error) {
	return idsWhere(x.r.rooms, func(r *core.Room) bool { return r.Facts.Home == home }), nil
}

func (x memoryIndex) HostsIn(home core.ID) (hosts []core.ID, _ error) {
	rooms, err := x.RoomsIn(home)
	for _, id := range rooms {
		room := x.r.rooms[id]
		if room.State != core.RoomRetired && !slices.Contains(hosts, room.HostPerson()) {
			hosts = append(hosts, room.HostPerson())
		}
	}
	return hosts, err
}

func (x memoryIndex) Merges() (command.Merges, error) {
	return members.MergesIn(x.r.sys, x.r.safety[safety.ListMerges]), nil
}

func (x memoryIndex) Moved() ([]core.ID, error) {
	moved := idsWhere(x.r.arrivals, func(a *core.Arrival) bool { return a.MovingTo != "" || len(a.Former) > 0 })
	slices.SortStableFunc(moved, x.byLanding)
	return moved, nil
}

func (x memoryIndex) byLanding(a, b core.ID) int {
	return cmp.Compare(x.r.arrivals[a].Facts.At, x.r.arrivals[b].Facts.At)
}

func (x memoryIndex) IsUnreadable(entry core.Ref) (bool, error) {
	fields, err := x.Opened(entry)
	return len(fields) == 0 && len(x.d.world.private[entry].Seal) > 0, err
}

func (x memoryIndex) Addresses(host core.ID) (all []command.AddressEntry, _ error) {
	for _, id := range idsWhere(x.r.homes, func(h *core.Home) bool { return h.Facts.Host.IsZero() || h.Facts.Host == host }) {
		all = append(all, command.AddressEntry{Home: id, In: x.r.homes[id].Last})
	}
	return all, nil
}

func (x memoryIndex) Links(kind string, record core.ID) ([]*core.Entry, error) {
	return x.statementsAbout(record, kind)
}

func (x memoryIndex) statementsAbout(person core.ID, kind string) (all []*core.Entry, _ error) {
	for _, id := range x.r.described[person] {
		if len(x.r.verdicts[id]) == 0 && x.r.entries[id][0].Kind == kind {
			all = insert(all, x.r.entries[id][0])
		}
	}
	return all, nil
}

func (x memoryIndex) LandingSince(at core.Instant) ([]core.ID, error) {
	ids := idsWhere(x.r.arrivals, func(a *core.Arrival) bool { return !a.Closed && !a.Resident && a.Facts.At >= at })
	slices.SortStableFunc(ids, x.byLanding)
	return ids, nil
}

func (x memoryIndex) ArrivalsOf(person core.ID) (all []command.OpenArrival, _ error) {
	open, err := x.LandingSince(0)
	for _, id := range slices.Backward(open) {
		if a := x.r.arrivals[id]; person == a.Lead() || person == a.Pastoral() {
			all = append(all, command.OpenArrival{ID: id, Lead: a.Lead(), Pastoral: a.Pastoral(), Org: a.Facts.Org})
		}
	}
	return all, err
}

func (x memoryIndex) Colleagues() ([]core.ID, error) {
	return idsWhere(x.r.arrivals, func(a *core.Arrival) bool { return !a.Closed && a.Resident }), nil
}

// Searching returns everyone for whom a volunteer was ever asked.
func (x memoryIndex) Searching() ([]core.ID, error) {
	return idsWhere(x.r.arrivals, func(a *core.Arrival) bool { return len(x.r.askedFor[a.ID]) > 0 }), nil
}

func (memoryIndex) IsPartial() bool { return false }

// IsCatchingUp is only true if a test says so, because these computers have no backups.
func (x memoryIndex) IsCatchingUp() bool { return x.d.IsCatchingUp }

func (memoryIndex) Reference() (*assets.Reference, error) { return assets.Builtin() }

func (x memoryIndex) BedsOf(guest core.ID) (all []command.PlannedBed, _ error) {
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
func (x memoryIndex) JourneysBegun(landed core.Span) ([]core.ID, error) {
	ids, err := x.LandingSince(landed.From)
	return slices.DeleteFunc(ids, func(id core.ID) bool { return x.r.arrivals[id].Facts.At >= landed.Until }), err
}

// GuestNames has no corrections.
func (x memoryIndex) GuestNames(b *core.Booking) ([]string, error) {
	fields, err := x.Opened(b.NamesIn())
	return strings.FieldsFunc(fields[core.FieldName], func(r rune) bool { return r == '\n' }), err
}

func (x memoryIndex) LeavesOut(entry core.Ref, person core.ID) (bool, error) {
	p, writer, seals := x.r.sys.Persons[person], x.r.sys.Devices[entry.Device], x.d.world.private[entry].Seal
	if p == nil || len(seals) == 0 || writer != nil && writer.Person == person {
		return false, nil
	}
	reader := core.Actor{Person: person, Org: p.Org, Roles: p.Roles}
	return !slices.ContainsFunc(seals, func(s core.Seal) bool { return x.isSealedFor(reader, s) }), nil
}

func (x memoryIndex) OwnColumns(guest core.ID) ([]*core.Entry, error) {
	return slices.DeleteFunc(slices.Clone(x.r.entries[guest]), func(e *core.Entry) bool { return !guests.IsOwnColumns(e) }), nil
}
