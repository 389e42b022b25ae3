package main

import (
	"fmt"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

// minIDDigits is the shortest id prefix accepted.
const minIDDigits = 6

// pageRows is how many rows of a list are read at a time.
const pageRows = 1000

// resolver finds the id that starts with what was typed.
type resolver func(s *sqlite.Store, typed string) (core.ID, error)

// withID is [env.with] for a command about one record.
func (e *env) withID(resolve resolver, typed string, f func(s *sqlite.Store, id core.ID) error) error {
	return e.with(func(s *sqlite.Store, _ command.Me) error {
		id, err := resolve(s, typed)
		if err != nil {
			return err
		}
		return f(s, id)
	})
}

// pick resolves an id prefix against a list, page by page.
func pick(what, typed string, page func(offset int) ([]core.ID, error)) (core.ID, error) {
	typed = strings.ToLower(strings.TrimSpace(typed))
	if id, err := core.ParseID(typed); err == nil {
		return id, nil
	}
	if len(typed) < minIDDigits || len(typed) > 32 || strings.Trim(typed, "0123456789abcdef") != "" {
		return core.ID{}, core.Errorf(core.Invalid,
			"%q is not a valid ID for %s. Find the ID in the list and enter at least the first %d characters.", line(clip(typed)), what, minIDDigits)
	}
	var found core.ID
	for offset := 0; ; offset += pageRows {
		ids, err := page(offset)
		if err != nil {
			return found, err
		}
		if found, err = withPrefix(found, typed, ids); err != nil {
			return found, err
		}
		if len(ids) < pageRows {
			break
		}
	}
	if found.IsZero() {
		return found, core.Errorf(core.NotFound, "There is no %s with an ID that starts with %s. "+
			"Check the ID and try again.", strings.TrimPrefix(strings.TrimPrefix(what, "a "), "an "), typed)
	}
	return found, nil
}

// pickAny resolves an id prefix against several lists.
func pickAny(s *sqlite.Store, what, typed string, lists ...resolver) (core.ID, error) {
	return pick(what, typed, func(int) (found []core.ID, _ error) {
		for _, resolve := range lists {
			if id, err := resolve(s, typed); err == nil {
				found = append(found, id)
			} else if core.CodeOf(err) != core.NotFound {
				return nil, err
			}
		}
		return found, nil
	})
}

// withPrefix returns the one id with the prefix, among these ids and an earlier match.
func withPrefix[T interface {
	comparable
	fmt.Stringer
}](found T, typed string, ids []T) (T, error) {
	var none T
	for _, id := range ids {
		switch {
		case id == found || !strings.HasPrefix(id.String(), typed):
		case found != none:
			return found, core.Errorf(core.Invalid, "More than one ID starts with %s. "+
				"Enter more characters of the ID.", typed)
		default:
			found = id
		}
	}
	return found, nil
}

func clip(s string) string {
	if len(s) > 40 {
		return s[:40] + "…"
	}
	return s
}

// ids returns what one column of a page holds.
func ids[T any](rows []T, err error, id func(T) core.ID) ([]core.ID, error) {
	all := make([]core.ID, len(rows))
	for i, r := range rows {
		all[i] = id(r)
	}
	return all, err
}

func (e *env) room(s *sqlite.Store, typed string) (core.ID, error) {
	return pick("a room", typed, func(offset int) ([]core.ID, error) {
		rows, err := s.Rooms(e.ctx, rooms.RoomFilter{Offset: offset, Limit: pageRows})
		return ids(rows, err, func(r rooms.RoomRow) core.ID { return r.Room })
	})
}

func (e *env) arrival(s *sqlite.Store, typed string) (core.ID, error) {
	return pick("an arrival", typed, func(offset int) ([]core.ID, error) {
		rows, err := s.Arrivals(e.ctx, guests.ArrivalFilter{Closed: true, Offset: offset, Limit: pageRows})
		return ids(rows, err, func(r guests.ArrivalRow) core.ID { return r.Arrival })
	})
}

func (e *env) booking(s *sqlite.Store, typed string) (core.ID, error) {
	return pick("a booking", typed, func(offset int) ([]core.ID, error) {
		rows, err := s.Bookings(e.ctx, bookings.BookingFilter{Offset: offset, Limit: pageRows})
		return ids(rows, err, func(r bookings.BookingRow) core.ID { return r.Booking })
	})
}

func (e *env) offer(s *sqlite.Store, typed string) (core.ID, error) {
	return pick("an offer", typed, func(offset int) ([]core.ID, error) {
		rows, err := s.Offers(e.ctx, volunteers.OfferFilter{Offset: offset, Limit: pageRows})
		return ids(rows, err, func(r volunteers.OfferRow) core.ID { return r.Offer })
	})
}

func (e *env) pairing(s *sqlite.Store, typed string) (core.ID, error) {
	return pick("a match", typed, func(offset int) ([]core.ID, error) {
		if offset > 0 { // they come all at once
			return nil, nil
		}
		rows, err := s.Pairings(e.ctx, volunteers.PairingFilter{IDPrefix: strings.TrimSpace(typed)})
		return ids(rows, err, func(r volunteers.PairingRow) core.ID { return r.Pairing })
	})
}

func (e *env) person(s *sqlite.Store, typed string) (core.ID, error) {
	return pick("a person", typed, func(offset int) ([]core.ID, error) {
		if offset > 0 { // they come all at once
			return nil, nil
		}
		rows, err := s.Members(e.ctx)
		return ids(rows, err, func(r query.MemberRow) core.ID { return r.Person.ID })
	})
}

// device finds a device by id or prefix.
func (e *env) device(s *sqlite.Store, typed string) (found core.DeviceID, err error) {
	typed = strings.ToLower(strings.TrimSpace(typed))
	if len(typed) < minIDDigits || len(typed) > 64 || strings.Trim(typed, "0123456789abcdef") != "" {
		return found, core.Errorf(core.Invalid,
			"%q is not a valid ID for a computer. Find the ID with settlectl members and enter at least the first %d characters.", line(clip(typed)), minIDDigits)
	}
	all, err := e.devices(s)
	if err != nil {
		return found, err
	}
	if found, err = withPrefix(found, typed, all); err != nil {
		return found, err
	}
	if found.IsZero() {
		return found, core.Errorf(core.NotFound, "There is no computer with an ID that starts with %s. "+
			"Check the ID with settlectl members.", clip(typed))
	}
	return found, nil
}

// devices returns all active, revoked and pending devices.
func (e *env) devices(s *sqlite.Store) ([]core.DeviceID, error) {
	rows, err := s.Computers(e.ctx)
	all := make([]core.DeviceID, len(rows))
	for i, r := range rows {
		all[i] = r.Device
	}
	return all, err
}
