package sqlite

import (
	"bytes"
	"context"
	"slices"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/today"
)

// keeper describes the keeper of a room or offer. owner is the room's host, if any.
func (a *asking) keeper(ctx context.Context, id core.DeviceID, owner core.ID) (command.KeeperRow, error) {
	k := command.KeeperRow{Device: id, Here: id == a.self && !a.self.IsZero()}
	d := a.sys.Devices[id]
	if d == nil {
		k.Revoked = admissionOf(a.sys, id) == AdmissionRevoked
		return k, nil
	}
	k.Revoked = d.Revoked
	k.Hosts = !owner.IsZero() && d.Person == owner
	var err error
	if k.Person, err = a.person(ctx, d.Person); err != nil {
		return k, err
	}
	if p := a.sys.Persons[d.Person]; p != nil {
		if k.OrgName, err = a.org(ctx, p.Org); err != nil {
			return k, err
		}
	}
	if k.Seen, k.AlwaysOn, err = a.seen(ctx, id); err != nil {
		return k, err
	}
	receipt, err := readNote[computer.Receipt](ctx, a, settingReceipt+id.String())
	if receipt.What.Route.UsesFiles() { // such a computer is never seen on the network
		k.Seen = max(k.Seen, min(core.Instant(receipt.What.Heard), a.now))
	}
	if a.hidesLastSeen(d.Person, k.AlwaysOn) {
		k.Seen, k.SeenHidden = 0, true
	}
	return k, err
}

// lastActive returns the later of a device's last contact and its newest entry, and whether it claims to be always on.
func (a *asking) lastActive(ctx context.Context, id core.DeviceID) (at core.Instant, alwaysOn bool, err error) {
	at, alwaysOn, err = a.lastContact(ctx, id)
	if err != nil || id == a.self {
		return at, alwaysOn, err
	}
	var newest core.Clock
	if _, err = one(ctx, a, `SELECT clock FROM device WHERE key = ?`, []any{id}, &newest); newest.Instant() <= a.now {
		at = max(at, newest.Instant())
	}
	return at, alwaysOn, err
}

// seen is like lastActive, but zero without any contact. By entries alone, a host who only reads would look absent.
func (a *asking) seen(ctx context.Context, id core.DeviceID) (core.Instant, bool, error) {
	if at, alwaysOn, err := a.lastContact(ctx, id); err != nil || at.IsZero() {
		return at, alwaysOn, err
	}
	return a.lastActive(ctx, id)
}

// lastContact returns when the device was last seen on the network, and whether it claims to be always on.
func (a *asking) lastContact(ctx context.Context, id core.DeviceID) (at core.Instant, alwaysOn bool, err error) {
	_, err = one(ctx, a, `SELECT coalesce(max(at), 0), coalesce(max(always_on), 0) FROM address WHERE device = ?`, []any{id}, &at, &alwaysOn)
	return at, alwaysOn, err
}

// turn says which person or device a booking is waiting for.
func (a *asking) turn(ctx context.Context, r *core.Room, b *core.Booking) (bookings.Turn, error) {
	s := bookings.Turn{For: r.WaitsFor(a.sys, b, a.now)}
	var err error
	if s.Keeper, err = a.keeper(ctx, r.Keeper, r.Facts.Host); err != nil {
		return s, err
	}
	if s.For == core.WaitsForHost {
		if _, err := one(ctx, a, "SELECT "+overtaken+" FROM booking b WHERE b.id = ?", []any{b.ID}, &s.Overtaken); err != nil {
			return s, err
		}
	}
	if s.For == core.WaitsForKeeper {
		s.Cover = rooms.CoverWay(trialView{ctx, a}, r)
	}
	if host, guest := r.Sides(a.sys, b, a.me, a.today); s.For == core.WaitsForHost && guest && !host && !a.sys.Reachable(r.Facts.Host) {
		s.Ask = rooms.LeadsToAsk(trialView{ctx, a}, r.Facts.HostOrg)
	}
	if r.Facts.Host.IsZero() {
		return s, nil
	}
	if s.HostName, err = a.person(ctx, r.Facts.Host); err != nil {
		return s, err
	}
	if s.For == core.WaitsForHost {
		if s.HostOnly, err = members.AnswersInPerson(trialView{ctx, a}, r.Facts.Host); err != nil {
			return s, err
		}
	}
	for id, d := range a.sys.Devices {
		if d.Person != r.Facts.Host {
			continue
		}
		s.HostHere, s.HostDevices = s.HostHere || id == a.self, append(s.HostDevices, id)
		if a.hidesLastSeen(d.Person, false) {
			continue
		}
		at, _, err := a.seen(ctx, id)
		if err != nil {
			return s, err
		}
		s.HostSeen = max(s.HostSeen, at)
	}
	slices.SortFunc(s.HostDevices, func(a, b core.DeviceID) int { return bytes.Compare(a[:], b[:]) })
	return s, nil
}

// Turns returns, by booking id, whom each booking is waiting for. It omits those that wait for nobody. Each room is
// folded, so ask only for the bookings on screen.
func (s *Store) Turns(ctx context.Context, ids []core.ID) (map[core.ID]bookings.Turn, error) {
	turns := map[core.ID]bookings.Turn{}
	err := s.ask(ctx, func(a *asking) error {
		rooms := map[core.ID]*core.Room{}
		for _, id := range ids {
			if err := a.requireBooking(ctx, id); core.CodeOf(err) == core.NotAllowed {
				continue
			} else if err != nil {
				return err
			}
			at, err := roomOfBooking(ctx, a.querier, id)
			if err != nil {
				return err
			}
			if _, known := rooms[at]; !known {
				f, err := a.fold(ctx, at, core.AggregateRoom)
				if err != nil {
					return err
				}
				rooms[at] = f.room
			}
			room := rooms[at]
			if room == nil {
				continue
			}
			b, ok := room.BookingByID(id)
			if !ok {
				continue
			}
			turn, err := a.turn(ctx, room, b)
			if err != nil {
				return err
			}
			if turn.For != core.WaitsForNobody {
				turns[id] = turn
			}
		}
		return nil
	})
	return turns, err
}

// KeptBy returns the rooms and offers in use that a device keeps, as the command that takes them over.
func (s *Store) KeptBy(ctx context.Context, device core.DeviceID) (kept amend.TakeKept, err error) {
	err = s.ask(ctx, func(a *asking) error {
		if err := a.requireKeeper(device); err != nil {
			return err
		}
		all, err := a.keptBy(ctx, []core.DeviceID{device})
		if len(all) > 0 {
			kept = amend.TakeKept(all[0])
		}
		return err
	})
	return kept, err
}

func (a *asking) keptBy(ctx context.Context, devices []core.DeviceID) (all []command.KeptRecords, err error) {
	const kept = `keeper IN ids(:devices)`
	err = a.each(ctx, `SELECT keeper, id, 1 FROM room WHERE state <> :roomRetired AND `+kept+` UNION ALL SELECT keeper, id, 0 FROM offer WHERE state <> :offerClosed AND `+kept+` ORDER BY 1, 2`,
		params{"devices": list(devices), "roomRetired": core.RoomRetired, "offerClosed": core.OfferClosed}.Args(), func(scan scanner) error {
			var keeper core.DeviceID
			var id core.ID
			var room bool
			err := scan(&keeper, &id, &room)
			if len(all) == 0 || all[len(all)-1].Device != keeper {
				all = append(all, command.KeptRecords{Device: keeper})
			}
			if k := &all[len(all)-1]; room {
				k.Rooms = append(k.Rooms, id)
			} else {
				k.Offers = append(k.Offers, id)
			}
			return err
		})
	return all, err
}

func (a *asking) readWaitingMatches(ctx context.Context, rows *today.Rows) (err error) {
	rows.WaitingMatches, err = collect(ctx, a, `SELECT p.id, p.arrival, p.consent_at, p.deadline
		FROM pairing p CROSS JOIN offer o ON o.offer = p.offer
		WHERE p.consent_at > 0 AND p.state = {pairing: asked} AND p.deadline >= :now
			AND (o.org IN list(:trusts) OR p.guest_org IN list(:trusts))`,
		params{"now": a.now, "trusts": list(a.affairs(ctx).Orgs)}.Args(), func(m *today.WaitingMatch) []any {
			return []any{&m.ID, &m.Arrival, &m.Since, &m.Deadline}
		})
	return err
}
