package intake

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

// trackedRoom is a room that Settle has, or that the import will list. It is known by its host and its name, so that a
// corrected postcode does not make another.
type trackedRoom struct {
	host   *trackedHost
	id     core.ID
	stored *core.Room // nil if it is new
	name   string     // as a tracker calls it, if it does
	title  string     // of a stored room
	home   homeAddress
	week   core.Pence // as it is listed, in Settle or on a sheet of hosts

	listing  *roomListing
	isNamed  bool // by this tracker
	included core.Included
	place    core.RoomFacts // the outcode, area and position of a new room
	stays    []*trackedStay
	refusal  string
}

// roomListing is a row of a sheet of hosts.
type roomListing struct {
	origin
	name     string
	home     homeAddress
	week     core.Pence
	included core.Included
	details  imports.ImportRoom
}

// roomDetailsIn reads what a row says of a room, apart from its place and rent. An unreadable cell is left out.
func roomDetailsIn(r reader) imports.ImportRoom {
	var c imports.ImportRoom
	c.Facts.Bed = r.bed()
	c.Facts.Guests = r.whole("max_guests", 1, core.MaxPeople)
	c.Facts.Bathroom, _ = r.bathroom()
	c.Facts.Features, c.Known = r.features()
	c.Words.HouseholdNotes.Pets = r.householdNotes().Pets
	r.roomChecks(&c)
	return c
}

func (t *Tracker) listRoom(h *trackedHost, listing roomListing) {
	isRepeated := slices.ContainsFunc(h.listings, func(other *roomListing) bool {
		return written.Fold(other.name) == written.Fold(listing.name) && other.home.compare(listing.home) != differs
	})
	if isRepeated {
		t.LeftOut = append(t.LeftOut, listing.line(h.name, "This row repeats a host. If they have 2 rooms, give each a name in a “Room” column."))
		return
	}
	h.listings = append(h.listings, &listing)
}

// assignRooms decides which of a host's stays share a booking, and which room each is in.
func (t *Tracker) assignRooms(h *trackedHost) {
	t.matchListings(h)
	slices.SortStableFunc(h.stays, func(a, b *trackedStay) int { return cmp.Compare(a.nights.From, b.nights.From) })
	t.joinSharers(h)

	for _, s := range h.stays {
		t.keepBookedRoom(s)
	}
	// A named room must be known before other stays can be fitted around it.
	for _, s := range h.stays {
		if s.room == nil && s.refusal == "" && s.roomName != "" {
			s.putIn(t.namedRoom(s))
		}
	}
	for _, s := range h.stays {
		if s.room == nil && s.refusal == "" {
			s.putIn(t.freeRoom(s))
		}
	}
	for _, room := range h.rooms {
		t.completeRents(room)
		t.compareAddress(room)
	}
}

func (s *trackedStay) putIn(room *trackedRoom) {
	if room == nil {
		s.refuse("Settle cannot tell which of %s’s rooms this is. Answer the question about it.", s.host.name)
		return
	}
	s.room = room
	room.stays = append(room.stays, s)
	room.included |= s.included
	if room.stored == nil {
		room.home = room.home.or(s.mention.home)
	}
}

func (t *Tracker) matchListings(h *trackedHost) {
	claim := func(room *trackedRoom, listing *roomListing) {
		room.listing, room.isNamed = listing, true
		room.name = cmp.Or(listing.name, room.name)
		room.included |= listing.included
		if room.stored == nil {
			room.home, room.week = listing.home, listing.week
		}
	}
	var others []*roomListing
	for _, listing := range h.listings {
		if room := h.roomCalled(listing.name, listing.home); room != nil && room.listing == nil {
			claim(room, listing)
		} else {
			others = append(others, listing)
		}
	}

	for _, listing := range others {
		unclaimed := slices.DeleteFunc(h.openRooms(), func(r *trackedRoom) bool { return r.isNamed })
		if room := t.chooseRoom(h, listing.origin, mainStay, listing.name, unclaimed, len(others) == 1); room != nil {
			claim(room, listing)
		} else {
			t.refused = append(t.refused, listing.line(h.name, "Settle cannot tell whether this room is already listed. Answer the question about it."))
		}
	}
}

// openRooms leaves out those that are no longer offered.
func (h *trackedHost) openRooms() []*trackedRoom {
	return slices.DeleteFunc(slices.Clone(h.rooms), func(r *trackedRoom) bool { return r.stored != nil && r.stored.State == core.RoomRetired })
}

// roomCalled returns the only room whose name has all the words of a name, or nil.
func (h *trackedHost) roomCalled(name string, home homeAddress) *trackedRoom {
	words := foldedWords(name)
	var exact, partial []*trackedRoom
	for _, room := range h.roomsAt(home) {
		known := foldedWords(cmp.Or(room.name, room.title))
		switch {
		case written.Fold(room.name) == written.Fold(name), slices.Equal(known, words):
			exact = append(exact, room)
		case len(words) > 0 && sharedWords(words, known) == len(words):
			partial = append(partial, room)
		}
	}
	for _, found := range [][]*trackedRoom{exact, partial} {
		if len(found) == 1 {
			return found[0]
		}
	}
	return nil
}

// roomsAt leaves out the rooms in a host's other homes. If the tracker only gives her one address, that is her home.
func (h *trackedHost) roomsAt(home homeAddress) []*trackedRoom {
	all := h.openRooms()
	there := slices.DeleteFunc(slices.Clone(all), func(r *trackedRoom) bool { return r.home.compare(home) == differs })
	isOnlyCorrected := !slices.ContainsFunc(all, func(r *trackedRoom) bool {
		return r.stored == nil || slices.ContainsFunc(h.stays, func(s *trackedStay) bool { return s.mention.home.compare(r.home) == agrees })
	})
	if len(there) == 0 && isOnlyCorrected {
		return all
	}
	return there
}

func (h *trackedHost) addRoom(name string) *trackedRoom {
	room := &trackedRoom{host: h, name: name}
	h.rooms = append(h.rooms, room)
	return room
}

// anotherRoom answers [AskWhichRoom] with a new room.
const anotherRoom = "new"

// chooseRoom returns one of some rooms, or a new one. It is nil while the question has no answer.
func (t *Tracker) chooseRoom(h *trackedHost, o origin, prefix, name string, among []*trackedRoom, isOnlyOne bool) *trackedRoom {
	switch {
	case len(among) == 0:
		return h.addRoom(name)
	case len(among) == 1 && isOnlyOne:
		return among[0]
	}

	q := TrackerQuestion{Field: o.field(prefix + AskWhichRoom), Text: fmt.Sprintf("Which of %s’s rooms is on %s?", h.name, o)}
	for i, room := range among {
		label := strings.Trim(cmp.Or(room.name, room.title, "A room")+", "+room.home.String(), ", ")
		if room.week > 0 {
			label += ", " + room.week.Week()
		}
		q.Choices = append(q.Choices, Choice{strconv.Itoa(i + 1), label})
	}
	q.Choices = append(q.Choices, Choice{anotherRoom, "Another room"})

	answer := t.ask(q)
	if n, err := strconv.Atoi(answer); err == nil {
		return among[n-1]
	}
	if answer == anotherRoom {
		return h.addRoom(name)
	}
	return nil
}

func (t *Tracker) namedRoom(s *trackedStay) *trackedRoom {
	h := s.host
	room := h.roomCalled(s.roomName, s.mention.home)
	if room == nil {
		there := h.roomsAt(s.mention.home)
		unclaimed := slices.DeleteFunc(slices.Clone(there), func(r *trackedRoom) bool { return r.isNamed && r.name != "" && r.listing == nil })
		hasOneName := !slices.ContainsFunc(h.stays, func(o *trackedStay) bool { return o.roomName != "" && !strings.EqualFold(o.roomName, s.roomName) })
		room = t.chooseRoom(h, s.origin, s.prefix, s.roomName, unclaimed, hasOneName && len(there) == 1)
	}
	if room == nil {
		return nil
	}

	room.name, room.isNamed = cmp.Or(room.name, s.roomName), true
	if other := room.clash(s); other != nil {
		s.refuse("%s has this room on some of these nights, on %s. Correct the dates or the room.", other.guestNames(), other.origin)
	}
	return room
}

// freeRoom only asks which room a stay is in if that would change its rent or address.
func (t *Tracker) freeRoom(s *trackedStay) *trackedRoom {
	h := s.host
	free := slices.DeleteFunc(h.roomsAt(s.mention.home), func(r *trackedRoom) bool { return r.clash(s) != nil })
	if len(free) == 0 {
		name := ""
		if len(h.rooms) > 0 {
			name = fmt.Sprint("Room ", len(h.rooms)+1)
		}
		return h.addRoom(name)
	}

	prefer := func(wanted func(*trackedRoom) bool) {
		if slices.ContainsFunc(free, wanted) {
			free = slices.DeleteFunc(free, func(r *trackedRoom) bool { return !wanted(r) })
		}
	}
	prefer(func(r *trackedRoom) bool { return r.otherBooking(s, t.now()) == nil })
	prefer(func(r *trackedRoom) bool { return r.week == s.week })
	matters := slices.ContainsFunc(free, func(r *trackedRoom) bool {
		return r.home.compare(free[0].home) == differs || s.week == 0 && r.week != free[0].week
	})
	if !matters {
		return free[0]
	}
	return t.chooseRoom(h, s.origin, s.prefix, "", free, false)
}

// clash returns another of the tracker's stays that has the room on one of the nights.
func (r *trackedRoom) clash(s *trackedStay) *trackedStay {
	for _, other := range r.stays {
		if other != s && other.refusal == "" && other.nights.Overlaps(s.nights) {
			return other
		}
	}
	return nil
}

// completeRents gives a stay without a rent that of its room, if there is only one that it could be.
func (t *Tracker) completeRents(r *trackedRoom) {
	usual := r.week
	if r.listing != nil {
		usual = cmp.Or(r.listing.week, usual)
	}
	if rents := r.rents(); usual == 0 && len(rents) == 1 {
		usual = rents[0]
	}
	for _, s := range r.stays {
		switch {
		case s.week > 0 || s.booking != nil:
		case usual == 0:
			s.refuse("This stay has no rent. Enter the weekly rent.")
		default:
			s.week = usual
			if r.listing == nil {
				t.remark(s.origin, "This stay has no rent, so Settle has used the room’s rent of "+usual.Week()+".")
			}
		}
	}
}

// rents returns the different rents of the stays that the import would book or change, with the latest last.
func (r *trackedRoom) rents() []core.Pence {
	var all []core.Pence
	stays := slices.SortedStableFunc(slices.Values(r.stays), func(a, b *trackedStay) int { return cmp.Compare(a.nights.From, b.nights.From) })
	for _, s := range stays {
		if s.refusal == "" && s.week > 0 && s.booking == nil {
			all = append(slices.DeleteFunc(all, func(week core.Pence) bool { return week == s.week }), s.week)
		}
	}
	return all
}

func (t *Tracker) compareAddress(r *trackedRoom) {
	if r.stored == nil {
		if len(r.host.homes) == 1 {
			r.home = r.home.or(r.host.homes[0])
		}
		return
	}
	if home, o := r.listedHome(); home.compare(r.home) == differs {
		t.remark(o, "Settle has another address for “"+r.host.name+"”, and has kept it. If the tracker is right, change the address in Our rooms.")
	}
}

// listedHome returns the room's address as the tracker last gives it.
func (r *trackedRoom) listedHome() (homeAddress, origin) {
	if r.listing != nil {
		return r.listing.home, r.listing.origin
	}
	for _, s := range slices.Backward(r.stays) {
		if s.mention.home != (homeAddress{}) {
			return s.mention.home, s.origin
		}
	}
	return homeAddress{}, r.host.first
}

// isInUse reports whether the tracker lists the room, or has a stay in it that can be imported.
func (r *trackedRoom) isInUse() bool {
	return r.refusal == "" && (r.listing != nil || slices.ContainsFunc(r.stays, func(s *trackedStay) bool { return s.refusal == "" }))
}

func (t *Tracker) hostsInUse() []*trackedHost {
	return slices.DeleteFunc(slices.Clone(t.hosts), func(h *trackedHost) bool { return !slices.ContainsFunc(h.rooms, (*trackedRoom).isInUse) })
}

func (t *Tracker) roomsInUse() []*trackedRoom {
	var all []*trackedRoom
	for _, h := range t.hosts {
		all = append(all, h.rooms...)
	}
	return slices.DeleteFunc(all, func(r *trackedRoom) bool { return !r.isInUse() })
}

func (t *Tracker) refuseRoom(r *trackedRoom, why string) {
	r.refusal = why
	for _, s := range r.stays {
		s.refuse("%s", why)
	}
	if r.listing != nil {
		t.refused = append(t.refused, r.listing.line(r.host.name, why))
	}
}
