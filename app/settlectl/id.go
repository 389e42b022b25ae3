package main

import (
	"fmt"
	"strings"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

// minIDDigits is the shortest id prefix accepted.
const minIDDigits = 6

// pageRows is how many rows of a list are read at a time.
const pageRows = 1000

// resolver finds the id that starts with what was typed.
type resolver func(s *sqlite.Store, typed string) (marketplace.ID, error)

// withID is [env.with] for a command about one record.
func (e *env) withID(resolve resolver, typed string, f func(s *sqlite.Store, id marketplace.ID) error) error {
	return e.with(func(s *sqlite.Store, _ marketplace.Me) error {
		id, err := resolve(s, typed)
		if err != nil {
			return err
		}
		return f(s, id)
	})
}

// pick resolves an id prefix against a list, page by page.
func pick(what, typed string, page func(offset int) ([]marketplace.ID, error)) (marketplace.ID, error) {
	typed = strings.ToLower(strings.TrimSpace(typed))
	if id, err := marketplace.ParseID(typed); err == nil {
		return id, nil
	}
	if len(typed) < minIDDigits || len(typed) > 32 || strings.Trim(typed, "0123456789abcdef") != "" {
		return marketplace.ID{}, marketplace.Errorf(marketplace.Invalid,
			"%q is not a valid ID for %s. Find the ID in the list and enter at least the first %d characters.", line(clip(typed)), what, minIDDigits)
	}
	var found marketplace.ID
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
		return found, marketplace.Errorf(marketplace.NotFound, "There is no %s with an ID that starts with %s. "+
			"Check the ID and try again.", strings.TrimPrefix(strings.TrimPrefix(what, "a "), "an "), typed)
	}
	return found, nil
}

// pickAny resolves an id prefix against several lists.
func pickAny(s *sqlite.Store, what, typed string, lists ...resolver) (marketplace.ID, error) {
	return pick(what, typed, func(int) (found []marketplace.ID, _ error) {
		for _, resolve := range lists {
			if id, err := resolve(s, typed); err == nil {
				found = append(found, id)
			} else if marketplace.CodeOf(err) != marketplace.NotFound {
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
			return found, marketplace.Errorf(marketplace.Invalid, "More than one ID starts with %s. "+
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
func ids[T any](rows []T, err error, id func(T) marketplace.ID) ([]marketplace.ID, error) {
	all := make([]marketplace.ID, len(rows))
	for i, r := range rows {
		all[i] = id(r)
	}
	return all, err
}

func (e *env) room(s *sqlite.Store, typed string) (marketplace.ID, error) {
	return pick("a room", typed, func(offset int) ([]marketplace.ID, error) {
		rows, err := s.Rooms(e.ctx, marketplace.RoomFilter{Offset: offset, Limit: pageRows})
		return ids(rows, err, func(r marketplace.RoomRow) marketplace.ID { return r.Room })
	})
}

func (e *env) arrival(s *sqlite.Store, typed string) (marketplace.ID, error) {
	return pick("an arrival", typed, func(offset int) ([]marketplace.ID, error) {
		rows, err := s.Arrivals(e.ctx, marketplace.ArrivalFilter{Closed: true, Offset: offset, Limit: pageRows})
		return ids(rows, err, func(r marketplace.ArrivalRow) marketplace.ID { return r.Arrival })
	})
}

func (e *env) booking(s *sqlite.Store, typed string) (marketplace.ID, error) {
	return pick("a booking", typed, func(offset int) ([]marketplace.ID, error) {
		rows, err := s.Bookings(e.ctx, marketplace.BookingFilter{Offset: offset, Limit: pageRows})
		return ids(rows, err, func(r marketplace.BookingRow) marketplace.ID { return r.Booking })
	})
}

func (e *env) offer(s *sqlite.Store, typed string) (marketplace.ID, error) {
	return pick("an offer", typed, func(offset int) ([]marketplace.ID, error) {
		rows, err := s.Offers(e.ctx, marketplace.OfferFilter{Offset: offset, Limit: pageRows})
		return ids(rows, err, func(r marketplace.OfferRow) marketplace.ID { return r.Offer })
	})
}

func (e *env) pairing(s *sqlite.Store, typed string) (marketplace.ID, error) {
	return pick("a match", typed, func(offset int) ([]marketplace.ID, error) {
		if offset > 0 { // they come all at once
			return nil, nil
		}
		rows, err := s.Pairings(e.ctx, marketplace.PairingFilter{IDPrefix: strings.TrimSpace(typed)})
		return ids(rows, err, func(r marketplace.PairingRow) marketplace.ID { return r.Pairing })
	})
}

func (e *env) person(s *sqlite.Store, typed string) (marketplace.ID, error) {
	return pick("a person", typed, func(offset int) ([]marketplace.ID, error) {
		if offset > 0 { // they come all at once
			return nil, nil
		}
		rows, err := s.Members(e.ctx)
		return ids(rows, err, func(r marketplace.MemberRow) marketplace.ID { return r.Person.ID })
	})
}

// device finds a device by id or prefix.
func (e *env) device(s *sqlite.Store, typed string) (found marketplace.DeviceID, err error) {
	typed = strings.ToLower(strings.TrimSpace(typed))
	if len(typed) < minIDDigits || len(typed) > 64 || strings.Trim(typed, "0123456789abcdef") != "" {
		return found, marketplace.Errorf(marketplace.Invalid,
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
		return found, marketplace.Errorf(marketplace.NotFound, "There is no computer with an ID that starts with %s. "+
			"Check the ID with settlectl members.", clip(typed))
	}
	return found, nil
}

// devices returns all active, revoked and pending devices.
func (e *env) devices(s *sqlite.Store) ([]marketplace.DeviceID, error) {
	rows, err := s.Computers(e.ctx)
	all := make([]marketplace.DeviceID, len(rows))
	for i, r := range rows {
		all[i] = r.Device
	}
	return all, err
}
