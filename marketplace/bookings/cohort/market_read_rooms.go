package cohort

import (
	"math"
	"slices"

	"settle.example/settle/internal/assign"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// How many of the rooms nearest to a place of work are considered.
const (
	maxRoomsASite   = 2000
	maxDormantASite = 50 // more hosts than a lead would phone
)

// roomBackground is what is read once, for every room.
type roomBackground struct {
	away    map[core.ID]core.Date
	avoided map[core.ID][]core.ID // the guests who must not be placed, by host or room
}

func (r *marketReader) roomBackground() roomBackground {
	avoided, err := safety.Guards{}.Avoided(r.View)
	r.store.Keep(err)
	return roomBackground{away: r.store.HostsAway(), avoided: avoided}
}

func (b roomBackground) roomOf(listing *core.Room) Room {
	return Room{Room: listing, AwayUntil: b.away[listing.ID], Avoided: slices.Concat(b.avoided[listing.HostPerson()], b.avoided[listing.ID])}
}

// listing returns nil if it cannot be read.
func (r *marketReader) listing(id core.ID) (*core.Room, command.Clearance) {
	listing, err := r.View.Room(id)
	if err != nil {
		r.store.Keep(err)
		return nil, command.Clearance{}
	}
	clearance, err := command.RoomClearance(r.View, listing)
	r.store.Keep(err)
	return listing, clearance
}

func (r *marketReader) addLiveRooms() {
	near := r.nearest(r.store.LiveRooms(), maxRoomsASite)
	isOverCap, background := r.store.OverLocalCap(near), r.roomBackground()
	for _, id := range near {
		listing, clearance := r.listing(id)
		if listing == nil {
			return
		}
		room := background.roomOf(listing)
		room.Free = r.withoutUntold(listing, bookings.Vacancies(listing, r.Sys, r.Now))
		room.OverLocalCap, room.Unapproved = isOverCap[id], clearance.Unapproved

		switch {
		case clearance.Stopped:
		case clearance.Barred():
			r.market.Unapproved = append(r.market.Unapproved, room)
		case len(room.Free) > 0:
			r.addOffered(room)
		}
	}
}

// withoutUntold leaves out the nights that a host does not know are free, because asking for them would tell her.
func (r *marketReader) withoutUntold(listing *core.Room, free []core.Range) (rest []core.Range) {
	untold, err := r.View.Index().Untold(listing)
	r.store.Keep(err)
	var hidden []core.Range
	for _, u := range untold {
		hidden = append(hidden, u.Nights)
	}
	for _, nights := range free {
		rest = append(rest, nights.Without(hidden...)...)
	}
	return rest
}

// addOffered adds a room that can be proposed.
func (r *marketReader) addOffered(room Room) {
	listing := room.Room
	if listing.Facts.NoticeDays > 0 {
		atOnce := *listing
		atOnce.Facts.NoticeDays = 0
		room.Empty = bookings.Vacancies(&atOnce, r.Sys, r.Now)
	}
	r.addWords(&room)

	warnings, err := caution.About(r.View, caution.InList(listing.ID))
	r.store.Keep(err)
	room.Warning = warnings.Titles()
	if warnings.WouldNotHostAgain() {
		room.AwayUntil = core.MaxDate
	}
	room.DaysAway = r.store.DaysAway(listing.HostPerson())
	room.MaybeTaken, err = r.market.MaybeTaken(r.View, listing)
	r.store.Keep(err)
	r.market.Rooms = append(r.market.Rooms, room)

	home := listing.Facts.Home
	if _, isKnown := r.market.Homes[home]; !isKnown && !home.IsZero() {
		r.store.Keep(r.addHome(home))
	}
}

func (r *marketReader) addWords(room *Room) {
	text, err := room.Words(r.View.Text)
	r.store.Keep(err)
	room.Household = rooms.HouseholdIn(text[core.FieldHousehold], room.Facts.Features)
	room.Title = r.store.RoomName(text[core.FieldTitle], room.Facts.Outcode, room.HostPerson())
}

// MaybeTaken returns the nights that are booked in another listing that may be for the same bed. It includes those that the
// market already offers in one, so that a plan never uses both.
func (m *Market) MaybeTaken(v command.View, listing *core.Room) ([]core.Range, error) {
	isDoubtful, err := members.MayBeListedTwice(v, listing.HostPerson())
	if err != nil || !isDoubtful {
		return nil, err
	}
	nights, err := v.Index().MaybeTaken(listing.ID, listing.HostPerson())
	for _, other := range m.Rooms {
		if rooms.MayShareBed(v, listing, other.Room) {
			nights = append(nights, other.Free...)
		}
	}
	return nights, err
}

// addHome adds a home's limit, and who stays or asks to stay in any of its rooms.
func (r *marketReader) addHome(id core.ID) error {
	folded, err := r.View.Home(id)
	switch {
	case core.CodeOf(err) == core.NotFound: // a room can get here before its home
		return nil
	case err != nil:
		return err
	case !folded.Facts.Limited():
		r.market.Homes[id] = assign.Home{Limit: math.MaxInt32}
		return nil
	}

	home := assign.Home{Limit: folded.Facts.LodgerLimit}
	for _, room := range r.store.RoomsBookedIn(id) {
		listing, err := r.View.Room(room)
		if err != nil {
			return err
		}
		for _, b := range listing.Bookings {
			if nights := b.Claimed(r.Now); nights.To > r.Today {
				home.Taken = append(home.Taken, assign.Stay{From: int(nights.From), To: int(nights.To), People: len(b.Facts.People)})
			}
		}
	}
	r.market.Homes[id] = home
	return nil
}

// AddDormant adds the nearest paused and lapsed rooms, with the nights that they would have if they were live.
func (m *Market) AddDormant(store Records) {
	r := marketReader{command.DeskOf(store.View()), store, m}
	near := r.nearest(store.DormantRooms(), maxDormantASite)
	if len(near) == 0 {
		return
	}

	background := r.roomBackground()
	for _, id := range near {
		listing, clearance := r.listing(id)
		if listing == nil || clearance.Stopped || r.saidNotAgain(listing) {
			continue
		}
		live := *listing
		live.State = core.RoomLive
		live.ConfirmedOn, live.CheckedUntil = r.Today, 0

		room := background.roomOf(listing)
		room.Free = bookings.Vacancies(&live, r.Sys, r.Now)
		r.addWords(&room)
		m.Dormant = append(m.Dormant, room)
	}
}

// saidNotAgain reports whether the user can read that the host's last stay put them off hosting.
func (r *marketReader) saidNotAgain(listing *core.Room) bool {
	for _, b := range slices.Backward(listing.Bookings) {
		if !b.ArrivedOn.IsZero() && !b.Facts.People[0].IsZero() { // zero if the user is kept from the guest
			said, err := safety.FeedbackOn(r.View, b.ID)
			r.store.Keep(err)
			return said.HostsLatest().Again == core.WishNo
		}
	}
	return false
}
