package markettest

import (
	"maps"
	"slices"
	"time"

	"settle.example/settle/marketplace"
)

// View returns what a command sees at this device now.
func (d *Device) View() marketplace.View { return view{d, d.replica()} }

type view struct {
	d *Device
	r *replica
}

var _ marketplace.PastView = view{}

func (v view) Now() time.Time              { return v.d.world.now }
func (v view) System() *marketplace.System { return v.r.sys }

func (v view) Actor() marketplace.Actor {
	a, _ := v.r.sys.ActorOf(v.d.ID)
	return a
}

func (v view) Home(id marketplace.ID) (*marketplace.Home, error) { return found(v.r.homes, id, "home") }

func (v view) Room(id marketplace.ID) (*marketplace.Room, error) { return found(v.r.rooms, id, "room") }

func (v view) Arrival(id marketplace.ID) (*marketplace.Arrival, error) {
	return found(v.r.arrivals, id, "arrival")
}

func (v view) Offer(id marketplace.ID) (*marketplace.Offer, error) {
	return found(v.r.offers, id, "offer")
}

func (v view) RoomOfBooking(id marketplace.ID) (*marketplace.Room, error) {
	return found(v.r.rooms, v.r.bookings[id], "booking")
}

func (v view) OfferOfPairing(id marketplace.ID) (*marketplace.Offer, error) {
	return found(v.r.offers, v.r.pairings[id], "pairing")
}

func found[T any](all map[marketplace.ID]*T, id marketplace.ID, what string) (*T, error) {
	if t := all[id]; t != nil {
		return t, nil
	}
	return nil, marketplace.Errorf(marketplace.NotFound, "This %s is not here (yet). Look at the list again.", what)
}

func (v view) LodgersIn(home marketplace.ID, dates marketplace.Range, except marketplace.ID) (int, error) {
	var held []*marketplace.Booking
	for id := range v.r.inHome[home] {
		room := v.r.rooms[id]
		if room == nil || room.Facts.Home != home {
			continue
		}
		for _, b := range room.Bookings {
			if b.ID != except && b.Held.Nights() > 0 && b.Held.Overlaps(dates) {
				held = append(held, b)
			}
		}
	}
	most := 0
	for night := dates.From; night < dates.To; night++ {
		n := 0
		for _, b := range held {
			if b.Held.From <= night && night < b.Held.To {
				n += max(1, len(b.Guests()))
			}
		}
		most = max(most, n)
	}
	return most, nil
}

func (v view) BookedElsewhere(arrival marketplace.ID, dates marketplace.Range, except marketplace.ID) (marketplace.ID, error) {
	var ids []marketplace.ID
	for id, b := range v.r.stays[arrival] {
		if b.StateAt(v.d.world.Instant()).In(marketplace.StateAccepted, marketplace.StateConfirmed, marketplace.StateArrived) {
			if id != except && b.Dates.Overlaps(dates) && b.Left(arrival) == nil {
				ids = append(ids, id)
			}
		}
	}
	if len(ids) == 0 {
		return marketplace.ID{}, nil
	}
	return slices.MinFunc(ids, compareIDs), nil
}

func (v view) Imported(key [16]byte) (marketplace.ID, error) { return v.r.imports[key], nil }

func (v view) Statements(kind string) (all []marketplace.Statement, _ error) {
	for _, id := range v.r.births(marketplace.AggregateStatement) {
		if e := v.r.entries[id][0]; e.Kind == kind && len(v.r.verdicts[id]) == 0 {
			text := v.d.world.private[e.Ref].Text
			all = append(all, marketplace.Statement{Entry: e, Text: text[marketplace.FieldDescription], LastDay: text[marketplace.FieldLastDay]})
		}
	}
	return all, nil
}

// Messages returns nil, because a world does not index letters.
func (view) Messages(marketplace.ID) ([]*marketplace.Entry, error) { return nil, nil }

func (v view) History(subject marketplace.ID) ([]*marketplace.Entry, error) {
	return slices.Clone(v.r.entries[subject]), nil
}

func (v view) Written(device marketplace.DeviceID, from, to uint64) ([]*marketplace.Entry, error) {
	var all []*marketplace.Entry
	for _, w := range v.d.world.written {
		if ref := w.Entry.Ref; ref.Device == device && ref.Seq >= from && ref.Seq <= min(to, v.r.heads[device]) {
			all = append(all, w.Entry)
		}
	}
	return all, nil
}

func (v view) AskedFor(arrival marketplace.ID) (last marketplace.Clock, err error) {
	for _, entries := range v.r.entries {
		for _, e := range entries {
			switch fact := e.Fact.(type) {
			case *marketplace.BookingDrafted:
				if slices.Contains(fact.Facts.People, arrival) {
					last = max(last, e.Clock)
				}
			case *marketplace.BookingRequested:
				if slices.Contains(fact.Facts.People, arrival) {
					last = max(last, e.Clock)
				}
			case *marketplace.PairingAskedFor:
				if fact.Arrival == arrival {
					last = max(last, e.Clock)
				}
			}
		}
	}
	return last, nil
}

func (v view) Next(n int) marketplace.Ref {
	return marketplace.Ref{Device: v.d.ID, Seq: v.r.heads[v.d.ID] + 1 + uint64(n)}
}

func (v view) Complete(ref marketplace.Ref) bool { return v.r.heads[ref.Device] >= ref.Seq }

// Lost returns nil, because a world has no forks.
func (v view) Lost([]marketplace.ID) []marketplace.ID { return nil }

func (v view) Head(id marketplace.DeviceID) uint64 { return v.r.heads[id] }

func (v view) Text(ref marketplace.Ref) (map[marketplace.Field]string, error) {
	return maps.Clone(v.d.world.private[ref].Text), nil
}

// Opened returns the fields whose audience this person belongs to, or that this device sealed itself.
func (v view) Opened(ref marketplace.Ref) (map[marketplace.Field]string, error) {
	all := map[marketplace.Field]string{}
	for _, s := range v.d.world.private[ref].Seal {
		if ref.Device == v.d.ID || v.isSealedFor(v.Actor(), s) {
			maps.Copy(all, s.Fields)
		}
	}
	return all, nil
}

func (v view) isSealedFor(a marketplace.Actor, s marketplace.Seal) bool {
	return slices.ContainsFunc(s.To, func(to marketplace.Audience) bool { return v.inAudience(a, to) })
}

func (v view) inAudience(a marketplace.Actor, to marketplace.Audience) bool {
	switch to.Ring {
	case marketplace.RingPerson:
		return to.Person == a.Person
	case marketplace.RingLeads:
		return to.Org == a.Org && a.Roles.Has(marketplace.RoleLead) || v.d.world.keysGranted && a.Speaks(to.Org)
	case marketplace.RingCoordinator:
		return a.Roles.Has(marketplace.RoleCoordinator)
	case marketplace.RingGuardian:
		return to.Org == a.Org && a.Roles.Has(marketplace.RoleGuardian)
	}
	return false
}

// Parts returns every private part that was drafted about the subject: nothing is ever erased in a world.
func (v view) Parts(about marketplace.ID) ([]*marketplace.Entry, error) {
	subjects := map[marketplace.ID]bool{about: true}
	for id, room := range v.r.rooms {
		subjects[id] = subjects[id] || room != nil && (room.Facts.Host == about || slices.ContainsFunc(room.Bookings, func(b *marketplace.Booking) bool {
			return slices.Contains(b.Facts.People, about)
		}))
	}
	for id, home := range v.r.homes {
		subjects[id] = subjects[id] || home != nil && home.Facts.Host == about
	}
	for id, offer := range v.r.offers {
		subjects[id] = subjects[id] || offer != nil && (offer.Facts.Volunteer == about || slices.ContainsFunc(offer.Pairings, func(p *marketplace.Pairing) bool {
			return p.Facts.Arrival == about
		}))
	}
	p := v.r.sys.Persons[about]
	var all []*marketplace.Entry
	for _, w := range v.d.world.written {
		_, letter := w.Entry.Fact.(*marketplace.LetterWritten)
		d := v.r.sys.Devices[w.Entry.Ref.Device]
		mine := subjects[w.Entry.Subject] || p != nil && slices.Contains(p.Names(), w.Entry.Ref) || letter && d != nil && d.Person == about
		if mine && !w.Private.Empty() && w.Entry.Ref.Seq <= v.r.heads[w.Entry.Ref.Device] {
			all = append(all, w.Entry)
		}
	}
	return all, nil
}
