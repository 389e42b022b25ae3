package sqlite

import (
	"encoding/binary"
	"errors"

	"settle.example/settle/marketplace"
)

var errPacked = errors.New("packed stays do not unpack")

// unpacker reads what packStays wrote into a room that it uses again for the next.
type unpacker struct {
	rest     []byte
	bad      bool
	words    map[string]string // texts that came before
	people   []marketplace.ID  // of all rooms: stays keep parts of it
	bookings []*marketplace.Booking
}

// room fills r with a room and its bookings, whose cap policies are named by their rows.
func (u *unpacker) room(packed []byte, policies map[int64]marketplace.Ref, r *marketplace.Room) error {
	u.rest, u.bad = packed, false
	r.ID, r.Facts.Home, r.Facts.Host = u.id(), u.id(), u.id()
	r.Facts.Supply = marketplace.Supply(u.number())
	r.Facts.HostOrg = u.text()
	n := 0
	for ; len(u.rest) > 0 && !u.bad; n++ {
		if n == len(u.bookings) {
			u.bookings = append(u.bookings, &marketplace.Booking{})
		}
		u.booking(policies, u.bookings[n])
	}
	r.Bookings = u.bookings[:n]
	if u.bad {
		return errPacked
	}
	return nil
}

func (u *unpacker) booking(policies map[int64]marketplace.Ref, b *marketplace.Booking) {
	b.ID = u.id()
	b.Dates.From, b.Dates.To = u.date(), u.date()
	b.Held.From, b.Held.To = u.date(), u.date()
	b.ArrivedOn, b.LeftOn = u.date(), u.date()
	b.State, b.ConfirmBy = marketplace.BookingState(u.number()), marketplace.Instant(u.number())
	b.Week = marketplace.Pence(u.number())
	b.Cap = policies[u.number()]
	b.Included = marketplace.Included(u.number())
	b.Area = u.text()
	b.Facts.GuestOrg = u.text()
	b.Facts.Groups = append(b.Facts.Groups[:0], u.text())
	first := len(u.people)
	for ids := u.take(uint64(len(marketplace.ID{}))); len(ids) > 0; ids = ids[len(marketplace.ID{}):] {
		u.people = append(u.people, marketplace.ID(ids[:len(marketplace.ID{})]))
	}
	b.Facts.People = u.people[first:len(u.people):len(u.people)]
	b.Noted = u.notes()
	b.Earlier, b.Late = nil, nil
	for n := u.number(); n > 0 && !u.bad; n-- {
		b.Earlier = append(b.Earlier, marketplace.EarlierRent{Until: u.date(), Week: marketplace.Pence(u.number()), Cap: policies[u.number()]})
	}
	for n := u.number(); n > 0 && !u.bad; n-- {
		b.Late = append(b.Late, marketplace.LateNights{Range: marketplace.Range{From: u.date(), To: u.date()}, On: u.date()})
	}
}

// notes is what was noted of a stay; nil where nothing was.
func (u *unpacker) notes() *marketplace.StayNotes {
	on := u.number()
	if on == 0 {
		return nil
	}
	notes := &marketplace.StayNotes{On: marketplace.Date(on)}
	for n := u.number(); n > 0 && !u.bad; n-- {
		notes.Nights = append(notes.Nights, marketplace.Range{From: u.date(), To: u.date()})
	}
	return notes
}

func (u *unpacker) date() marketplace.Date { return marketplace.Date(u.number()) }

func (u *unpacker) number() int64 {
	v, n := binary.Varint(u.rest)
	if n <= 0 {
		u.bad, u.rest = true, nil
		return 0
	}
	u.rest = u.rest[n:]
	return v
}

// take is the next bytes: as many as their length says, times size.
func (u *unpacker) take(size uint64) []byte {
	v, n := binary.Uvarint(u.rest)
	if n <= 0 || v > uint64(len(u.rest)-n)/size {
		u.bad, u.rest = true, nil
		return nil
	}
	b := u.rest[n : uint64(n)+v*size]
	u.rest = u.rest[uint64(n)+v*size:]
	return b
}

func (u *unpacker) id() (id marketplace.ID) {
	if len(u.rest) < len(id) {
		u.bad, u.rest = true, nil
		return id
	}
	u.rest = u.rest[copy(id[:], u.rest):]
	return id
}

func (u *unpacker) text() string {
	b := u.take(1)
	if word, ok := u.words[string(b)]; ok {
		return word
	}
	word := string(b)
	u.words[word] = word
	return word
}
