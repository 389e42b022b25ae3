package markettest

import (
	"context"
	"maps"
	"slices"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// View returns what a command sees at this device now.
func (d *Device) View() command.View { return view{d, d.replica()} }

type view struct {
	d *Device
	r *replica
}

var _ command.PastView = view{}

func (v view) Now() time.Time       { return v.d.world.now }
func (v view) System() *core.System { return v.r.sys }

func (v view) Actor() core.Actor {
	a, _ := v.r.sys.ActorOf(v.d.ID)
	return a
}

func (v view) Home(id core.ID) (*core.Home, error) { return found(v.r.homes, id, "home") }

func (v view) Room(id core.ID) (*core.Room, error) { return found(v.r.rooms, id, "room") }

func (v view) Arrival(id core.ID) (*core.Arrival, error) {
	return found(v.r.arrivals, id, "arrival")
}

func (v view) Offer(id core.ID) (*core.Offer, error) {
	return found(v.r.offers, id, "offer")
}

func (v view) RoomOfBooking(id core.ID) (*core.Room, error) {
	return found(v.r.rooms, v.r.bookings[id], "booking")
}

func (v view) OfferOfPairing(id core.ID) (*core.Offer, error) {
	return found(v.r.offers, v.r.pairings[id], "pairing")
}

func found[T any](all map[core.ID]*T, id core.ID, what string) (*T, error) {
	if t := all[id]; t != nil {
		return t, nil
	}
	return nil, core.Errorf(core.NotFound, "This %s is not here (yet). Look at the list again.", what)
}

func (v view) LodgersIn(home core.ID, dates core.Range, except core.ID) (int, error) {
	var held []*core.Booking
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

func (v view) BookedElsewhere(arrival core.ID, dates core.Range, except core.ID) (core.ID, error) {
	var ids []core.ID
	for id, b := range v.r.stays[arrival] {
		if b.StateAt(v.d.world.Instant()).In(core.StateAccepted, core.StateConfirmed, core.StateArrived) {
			if id != except && b.Dates.Overlaps(dates) && b.Left(arrival) == nil {
				ids = append(ids, id)
			}
		}
	}
	if len(ids) == 0 {
		return core.ID{}, nil
	}
	return slices.MinFunc(ids, compareIDs), nil
}

func (v view) Imported(key [16]byte) (core.ID, error) { return v.r.imports[key], nil }

func (v view) Statements(kind string) (all []command.Statement, _ error) {
	for _, id := range v.r.births(core.AggregateStatement) {
		if e := v.r.entries[id][0]; e.Kind == kind && len(v.r.verdicts[id]) == 0 {
			text := v.d.world.private[e.Ref].Text
			all = append(all, command.Statement{Entry: e, Text: text[core.FieldDescription], LastDay: text[core.FieldLastDay]})
		}
	}
	return all, nil
}

// Messages returns nil, because a world does not index letters.
func (view) Messages(core.ID) ([]*core.Entry, error) { return nil, nil }

func (v view) History(subject core.ID) ([]*core.Entry, error) {
	return slices.Clone(v.r.entries[subject]), nil
}

func (v view) Written(device core.DeviceID, from, to uint64) ([]*core.Entry, error) {
	var all []*core.Entry
	for _, w := range v.d.world.written {
		if ref := w.Entry.Ref; ref.Device == device && ref.Seq >= from && ref.Seq <= min(to, v.r.heads[device]) {
			all = append(all, w.Entry)
		}
	}
	return all, nil
}

func (v view) AskedFor(arrival core.ID) (last core.Clock, err error) {
	for _, entries := range v.r.entries {
		for _, e := range entries {
			switch fact := e.Fact.(type) {
			case *core.BookingDrafted:
				if slices.Contains(fact.Facts.People, arrival) {
					last = max(last, e.Clock)
				}
			case *core.BookingRequested:
				if slices.Contains(fact.Facts.People, arrival) {
					last = max(last, e.Clock)
				}
			case *core.PairingAskedFor:
				if fact.Arrival == arrival {
					last = max(last, e.Clock)
				}
			}
		}
	}
	return last, nil
}

func (v view) Next(n int) core.Ref {
	return core.Ref{Device: v.d.ID, Seq: v.r.heads[v.d.ID] + 1 + uint64(n)}
}

func (v view) Complete(ref core.Ref) bool { return v.r.heads[ref.Device] >= ref.Seq }

// Lost returns nil, because a world has no forks.
func (v view) Lost([]core.ID) []core.ID { return nil }

func (v view) Head(id core.DeviceID) uint64 { return v.r.heads[id] }

func (v view) Text(ref core.Ref) (map[core.Field]string, error) {
	return maps.Clone(v.d.world.private[ref].Text), nil
}

// Opened returns the fields whose audience this person belongs to, or that this device sealed itself.
func (v view) Opened(ref core.Ref) (map[core.Field]string, error) {
	all := map[core.Field]string{}
	for _, s := range v.d.world.private[ref].Seal {
		if ref.Device == v.d.ID || v.isSealedFor(v.Actor(), s) {
			maps.Copy(all, s.Fields)
		}
	}
	return all, nil
}

func (v view) isSealedFor(a core.Actor, s core.Seal) bool {
	return slices.ContainsFunc(s.To, func(to core.Audience) bool { return v.inAudience(a, to) })
}

func (v view) inAudience(a core.Actor, to core.Audience) bool {
	switch to.Ring {
	case core.RingPerson:
		return to.Person == a.Person
	case core.RingLeads:
		return to.Org == a.Org && a.Roles.Has(core.RoleLead) || v.d.world.keysGranted && a.Speaks(to.Org)
	case core.RingCoordinator:
		return a.Roles.Has(core.RoleCoordinator)
	case core.RingGuardian:
		return to.Org == a.Org && a.Roles.Has(core.RoleGuardian)
	}
	return false
}

// Parts returns every private part that was drafted about the subject: nothing is ever erased in a world.
func (v view) Parts(about core.ID) ([]*core.Entry, error) {
	subjects := map[core.ID]bool{about: true}
	for id, room := range v.r.rooms {
		subjects[id] = subjects[id] || room != nil && (room.Facts.Host == about || slices.ContainsFunc(room.Bookings, func(b *core.Booking) bool {
			return slices.Contains(b.Facts.People, about)
		}))
	}
	for id, home := range v.r.homes {
		subjects[id] = subjects[id] || home != nil && home.Facts.Host == about
	}
	for id, offer := range v.r.offers {
		subjects[id] = subjects[id] || offer != nil && (offer.Facts.Volunteer == about || slices.ContainsFunc(offer.Pairings, func(p *core.Pairing) bool {
			return p.Facts.Arrival == about
		}))
	}
	p := v.r.sys.Persons[about]
	var all []*core.Entry
	for _, w := range v.d.world.written {
		_, letter := w.Entry.Fact.(*core.LetterWritten)
		d := v.r.sys.Devices[w.Entry.Ref.Device]
		mine := subjects[w.Entry.Subject] || p != nil && slices.Contains(p.Names(), w.Entry.Ref) || letter && d != nil && d.Person == about
		if mine && !w.Private.Empty() && w.Entry.Ref.Seq <= v.r.heads[w.Entry.Ref.Device] {
			all = append(all, w.Entry)
		}
	}
	return all, nil
}

// WithView implements [match.Source].
func (d *Device) WithView(_ context.Context, read func(command.View) error) error {
	return read(d.View())
}
