package cli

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

// MinIDDigits is the shortest id prefix accepted.
const MinIDDigits = 6

// PageRows is how many rows of a list are read at a time.
const PageRows = 1000

// resolver finds the id that starts with what was typed.
type resolver func(s *sqlite.Store, typed string) (core.ID, error)

// WithID is [Env.WithStore] for a command about one record.
func (e *Env) WithID(resolve resolver, typed string, f func(s *sqlite.Store, id core.ID) error) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		id, err := resolve(s, typed)
		if err != nil {
			return err
		}
		return f(s, id)
	})
}

// Pick resolves an id prefix against a list, page by page.
func Pick(what, typed string, page func(offset int) ([]core.ID, error)) (core.ID, error) {
	typed = strings.ToLower(strings.TrimSpace(typed))
	if id, err := core.ParseID(typed); err == nil {
		return id, nil
	}
	if len(typed) < MinIDDigits || len(typed) > 32 || strings.Trim(typed, "0123456789abcdef") != "" {
		return core.ID{}, core.Errorf(core.Invalid,
			"%q is not a valid ID for %s. Find the ID in the list and enter at least the first %d characters.", OneLine(Clip(typed)), what, MinIDDigits)
	}
	var found core.ID
	for offset := 0; ; offset += PageRows {
		ids, err := page(offset)
		if err != nil {
			return found, err
		}
		if found, err = withPrefix(found, typed, ids); err != nil {
			return found, err
		}
		if len(ids) < PageRows {
			break
		}
	}
	if found.IsZero() {
		return found, core.Errorf(core.NotFound, "There is no %s with an ID that starts with %s. "+
			"Check the ID and try again.", strings.TrimPrefix(strings.TrimPrefix(what, "a "), "an "), typed)
	}
	return found, nil
}

// PickAny resolves an id prefix against several lists.
func PickAny(s *sqlite.Store, what, typed string, lists ...resolver) (core.ID, error) {
	return Pick(what, typed, func(int) (found []core.ID, _ error) {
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

// Clip cuts text after 40 bytes and marks the cut with an ellipsis.
func Clip(s string) string {
	if len(s) > 40 {
		return s[:40] + "…"
	}
	return s
}

// IDs returns what one column of a page holds.
func IDs[T any](rows []T, err error, id func(T) core.ID) ([]core.ID, error) {
	all := make([]core.ID, len(rows))
	for i, r := range rows {
		all[i] = id(r)
	}
	return all, err
}

// Room returns a room's full ID from its first characters.
func (e *Env) Room(s *sqlite.Store, typed string) (core.ID, error) {
	return Pick("a room", typed, func(offset int) ([]core.ID, error) {
		rows, err := s.Rooms(e.Ctx, rooms.RoomFilter{Offset: offset, Limit: PageRows})
		return IDs(rows, err, func(r rooms.RoomRow) core.ID { return r.Room })
	})
}

// Arrival returns an arrival's full ID from its first characters, even if the arrival is closed.
func (e *Env) Arrival(s *sqlite.Store, typed string) (core.ID, error) {
	return Pick("an arrival", typed, func(offset int) ([]core.ID, error) {
		rows, err := s.Arrivals(e.Ctx, guests.ArrivalFilter{Closed: true, Offset: offset, Limit: PageRows})
		return IDs(rows, err, func(r guests.ArrivalRow) core.ID { return r.Arrival })
	})
}

// Booking returns a booking's full ID from its first characters.
func (e *Env) Booking(s *sqlite.Store, typed string) (core.ID, error) {
	return Pick("a booking", typed, func(offset int) ([]core.ID, error) {
		rows, err := s.Bookings(e.Ctx, bookings.BookingFilter{Offset: offset, Limit: PageRows})
		return IDs(rows, err, func(r bookings.BookingRow) core.ID { return r.Booking })
	})
}

// Offer returns an offer's full ID from its first characters.
func (e *Env) Offer(s *sqlite.Store, typed string) (core.ID, error) {
	return Pick("an offer", typed, func(offset int) ([]core.ID, error) {
		rows, err := s.Offers(e.Ctx, volunteers.OfferFilter{Offset: offset, Limit: PageRows})
		return IDs(rows, err, func(r volunteers.OfferRow) core.ID { return r.Offer })
	})
}

// Pairing returns a match's full ID from its first characters.
func (e *Env) Pairing(s *sqlite.Store, typed string) (core.ID, error) {
	return Pick("a match", typed, func(offset int) ([]core.ID, error) {
		if offset > 0 { // they come all at once
			return nil, nil
		}
		rows, err := s.Pairings(e.Ctx, volunteers.PairingFilter{IDPrefix: strings.TrimSpace(typed)})
		return IDs(rows, err, func(r volunteers.PairingRow) core.ID { return r.Pairing })
	})
}

// Person returns a member's full ID from its first characters.
func (e *Env) Person(s *sqlite.Store, typed string) (core.ID, error) {
	return Pick("a person", typed, func(offset int) ([]core.ID, error) {
		if offset > 0 { // they come all at once
			return nil, nil
		}
		rows, err := s.Members(e.Ctx)
		return IDs(rows, err, func(r query.MemberRow) core.ID { return r.Person.ID })
	})
}

// Device finds a device by id or prefix.
func (e *Env) Device(s *sqlite.Store, typed string) (found core.DeviceID, err error) {
	typed = strings.ToLower(strings.TrimSpace(typed))
	if len(typed) < MinIDDigits || len(typed) > 64 || strings.Trim(typed, "0123456789abcdef") != "" {
		return found, core.Errorf(core.Invalid,
			"%q is not a valid ID for a computer. Find the ID with settlectl members and enter at least the first %d characters.", OneLine(Clip(typed)), MinIDDigits)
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
			"Check the ID with settlectl members.", Clip(typed))
	}
	return found, nil
}

// devices returns all active, revoked and pending devices.
func (e *Env) devices(s *sqlite.Store) ([]core.DeviceID, error) {
	rows, err := s.Computers(e.Ctx)
	all := make([]core.DeviceID, len(rows))
	for i, r := range rows {
		all[i] = r.Device
	}
	return all, err
}

// ResolveEach returns an ID for each typed text, and stops at the first error.
func ResolveEach(s *sqlite.Store, typed []string, resolve resolver) (all []core.ID, _ error) {
	for _, text := range typed {
		id, err := resolve(s, text)
		if err != nil {
			return nil, err
		}
		all = append(all, id)
	}
	return all, nil
}
