package sqlite

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/db"
)

var stayInsert = db.NewInsert("stay", "room", "held_from", "held_to", "bookings", "packed")

// projectStays replaces a room's row in the ledger. exists means that there may be one already.
func projectStays(ctx context.Context, t *tx, room int64, exists bool, r *core.Room) error {
	held, bookings, packed, err := packStays(ctx, t, r)
	if err != nil {
		return err
	}
	var kept []byte
	if exists {
		if _, err := one(ctx, t, "SELECT packed FROM stay WHERE room = ?", []any{room}, &kept); err != nil {
			return err
		}
	}
	switch {
	case bytes.Equal(kept, packed):
		return nil
	case kept == nil:
		return t.queue(stayInsert, room, int64(held.From), int64(held.To), bookings, packed)
	case packed == nil:
		return t.exec(ctx, "DELETE FROM stay WHERE room = ?", room)
	}
	return t.exec(ctx, "INSERT OR REPLACE INTO stay (room, held_from, held_to, bookings, packed) VALUES (?, ?, ?, ?, ?)", room, held.From, held.To,
		bookings, packed)
}

// hasNights reports whether a booking has, or can have, slept or planned nights in the ledger.
func hasNights(b *core.Booking) bool {
	if b.State.In(core.StateAccepted, core.StateConfirmed, core.StateArrived) {
		return true
	}
	return !b.ArrivedOn.IsZero() && b.Held.Nights() > 0 || b.Noted != nil && len(b.Noted.Nights) > 0
}

// packStays encodes what [nights.EachStay] needs of a room and its bookings with nights. packed is nil if there are
// none. held spans all their nights.
func packStays(ctx context.Context, t *tx, r *core.Room) (held core.Range, bookings int, packed []byte, err error) {
	rowOf := func(policy core.Ref) (int64, error) { return entryRow(ctx, t, policy) }
	for _, b := range r.Bookings {
		if !hasNights(b) {
			continue
		}
		policy, err := rowOf(b.Cap)
		if err != nil {
			return held, 0, nil, err
		}
		nights := []core.Range{b.Held}
		if b.Noted != nil {
			nights = b.Noted.Nights
		}
		if packed == nil {
			packed = packRoom(r)
		}
		if packed, err = packPast(packBooking(packed, b, policy), b, rowOf); err != nil {
			return held, 0, nil, err
		}
		bookings++
		for _, n := range nights {
			if held.Nights() == 0 {
				held = n
			}
			held.From, held.To = min(held.From, n.From), max(held.To, n.To)
		}
	}
	return held, bookings, packed, nil
}

// Numbers are packed as varints and ids as raw bytes. Strings and lists have a length prefix.

func packRoom(r *core.Room) []byte {
	p := make([]byte, 0, 256)
	for _, id := range [...]core.ID{r.ID, r.Facts.Home, r.HostPerson()} {
		p = append(p, id[:]...)
	}
	return packText(binary.AppendVarint(p, int64(r.Facts.Supply)), r.Facts.HostOrg)
}

// packBooking appends a booking. policy is the row of the cap policy under which its rent was set.
func packBooking(p []byte, b *core.Booking, policy int64) []byte {
	p = append(p, b.ID[:]...)
	p = packNumbers(p,
		int64(b.Dates.From), int64(b.Dates.To), int64(b.Held.From), int64(b.Held.To), int64(b.ArrivedOn), int64(b.LeftOn), int64(b.State),
		int64(b.ConfirmBy), int64(b.Week), policy, int64(b.Included))
	for _, text := range [...]string{b.Area, b.Facts.GuestOrg, b.StaffGroup()} {
		p = packText(p, text)
	}
	p = binary.AppendUvarint(p, uint64(len(b.Facts.People)))
	for _, id := range b.Facts.People {
		p = append(p, id[:]...)
	}
	p = packNumbers(p, int64(len(b.GuestsLeft)))
	for _, left := range b.GuestsLeft {
		p = packNumbers(p, int64(slices.Index(b.Facts.People, left.Arrival)), int64(left.On))
	}
	if b.Noted == nil {
		return binary.AppendVarint(p, 0)
	}
	p = binary.AppendVarint(binary.AppendVarint(p, int64(b.Noted.On)), int64(len(b.Noted.Nights)))
	for _, n := range b.Noted.Nights {
		p = binary.AppendVarint(binary.AppendVarint(p, int64(n.From)), int64(n.To))
	}
	return p
}

// packPast appends a booking's earlier rents and its late nights.
func packPast(p []byte, b *core.Booking, rowOf func(core.Ref) (int64, error)) ([]byte, error) {
	p = packNumbers(p, int64(len(b.Earlier)))
	for _, was := range b.Earlier {
		policy, err := rowOf(was.Cap)
		if err != nil {
			return nil, err
		}
		p = packNumbers(p, int64(was.Until), int64(was.Week), policy)
	}
	p = packNumbers(p, int64(len(b.Late)))
	for _, l := range b.Late {
		p = packNumbers(p, int64(l.From), int64(l.To), int64(l.On))
	}
	return p, nil
}

func packNumbers(p []byte, numbers ...int64) []byte {
	for _, n := range numbers {
		p = binary.AppendVarint(p, n)
	}
	return p
}

func packText(p []byte, text string) []byte {
	return append(binary.AppendUvarint(p, uint64(len(text))), text...)
}

var errPacked = errors.New("the saved details of the stays cannot be read")

// unpacker decodes the output of packStays. It reuses its memory from room to room.
type unpacker struct {
	rest     []byte
	bad      bool
	words    map[string]string // interned strings
	people   []core.ID         // shared by all rooms: stays keep slices of it
	groups   []string
	bookings []unpackedBooking
	pointers []*core.Booking // to bookings
}

// room returns a room and its bookings, whose cap policies are named by their rows. They are valid until the next call.
func (u *unpacker) room(packed []byte, policies map[int64]core.Ref) (r core.Room, _ error) {
	u.rest, u.bad = packed, false
	u.groups, u.bookings, u.pointers = u.groups[:0], u.bookings[:0], u.pointers[:0]
	r.ID, r.Facts.Home, r.Facts.Host = u.id(), u.id(), u.id()
	r.Facts.Supply = core.Supply(u.number())
	r.Facts.HostOrg = u.text()
	for len(u.rest) > 0 && !u.bad {
		u.bookings = append(u.bookings, unpackedBooking{})
		u.booking(&u.bookings[len(u.bookings)-1], policies)
	}
	for i := range u.bookings {
		u.pointers = append(u.pointers, &u.bookings[i].Booking)
	}
	r.Bookings = u.pointers
	if u.bad {
		return r, errPacked
	}
	return r, nil
}

// update gives the last room's bookings what is not packed: their state now, and when their guests are due.
func (u *unpacker) update(now core.Instant, dues map[core.ID][]core.Due) {
	for i := range u.bookings {
		u.bookings[i].State = u.bookings[i].StateAt(now) // an acceptance that lapsed earlier today plans no nights
		u.bookings[i].Dues = dues[u.bookings[i].ID]
	}
}

// unpackedBooking is the unpacker's own, and not a fold's. It is filled in place, because copying slows a report by a tenth.
type unpackedBooking struct{ core.Booking }

func (u *unpacker) booking(b *unpackedBooking, policies map[int64]core.Ref) {
	b.ID = u.id()
	b.Dates.From, b.Dates.To = u.date(), u.date()
	b.Held.From, b.Held.To = u.date(), u.date()
	b.ArrivedOn, b.LeftOn = u.date(), u.date()
	b.State, b.ConfirmBy = core.BookingState(u.number()), core.Instant(u.number())
	b.Week = core.Pence(u.number())
	b.Cap = policies[u.number()]
	b.Included = core.Included(u.number())
	b.Area = u.text()
	b.Facts.GuestOrg = u.text()
	u.groups = append(u.groups, u.text())
	b.Facts.Groups = slices.Clip(u.groups[len(u.groups)-1:])
	first := len(u.people)
	for ids := u.take(uint64(len(core.ID{}))); len(ids) > 0; ids = ids[len(core.ID{}):] {
		u.people = append(u.people, core.ID(ids[:len(core.ID{})]))
	}
	b.Facts.People = u.people[first:len(u.people):len(u.people)]
	for n := u.number(); n > 0 && !u.bad; n-- {
		if place, on := u.number(), u.date(); place >= 0 && place < int64(len(b.Facts.People)) {
			b.GuestsLeft = append(b.GuestsLeft, core.GuestLeft{Arrival: b.Facts.People[place], On: on})
		}
	}
	b.Noted = u.notes()
	for n := u.number(); n > 0 && !u.bad; n-- {
		b.Earlier = append(b.Earlier, core.EarlierRent{Until: u.date(), Week: core.Pence(u.number()), Cap: policies[u.number()]})
	}
	for n := u.number(); n > 0 && !u.bad; n-- {
		b.Late = append(b.Late, core.LateNights{Range: core.Range{From: u.date(), To: u.date()}, On: u.date()})
	}
}

// notes reads a stay's notes, or returns nil if it has none.
func (u *unpacker) notes() *core.StayNotes {
	on := u.number()
	if on == 0 {
		return nil
	}
	notes := core.StayNotes{On: core.Date(on)}
	for n := u.number(); n > 0 && !u.bad; n-- {
		notes.Nights = append(notes.Nights, core.Range{From: u.date(), To: u.date()})
	}
	return &notes
}

func (u *unpacker) date() core.Date { return core.Date(u.number()) }

func (u *unpacker) number() int64 {
	v, n := binary.Varint(u.rest)
	if n <= 0 {
		u.bad, u.rest = true, nil
		return 0
	}
	u.rest = u.rest[n:]
	return v
}

// take reads a count and returns that many elements of size bytes.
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

func (u *unpacker) id() (id core.ID) {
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
