package membermerge

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/differ"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/written"
)

// Listing is a room of a member.
type Listing struct {
	Room     marketplace.ID
	Title    string
	Outcode  string
	Week     marketplace.Pence
	Bookings int // that hold nights from today on

	ListedFor marketplace.ID // the record that it came from
	ListedAt  marketplace.Instant
}

// Pair is two listings that may be for one bed.
type Pair struct{ Own, Other Listing }

// maxPairs bounds a list that grows with the square of a host's rooms.
const maxPairs = 12

// SameBeds pairs the listings of a merged member for which [marketplace.Room.MayShareBedWith] is true.
// Those with the same title come first. It is empty for anyone but the
// member's leads and the coordinators.
func SameBeds(v marketplace.View, person marketplace.ID) ([]Pair, error) {
	return pairsOf(v, person, (*marketplace.Room).MayShareBedWith)
}

// AllPairs is [SameBeds] for any two listings of a host, for a lead who knows that a room was listed twice.
func AllPairs(v marketplace.View, person marketplace.ID) ([]Pair, error) {
	return pairsOf(v, person, func(_, _ *marketplace.Room) bool { return true })
}

func pairsOf(v marketplace.View, person marketplace.ID, wanted func(a, b *marketplace.Room) bool) (pairs []Pair, _ error) {
	merges, err := v.Index().Merges()
	p := v.System().Persons[merges.Kept(person)]
	if err != nil || p == nil || !actsFor(v, p.Org) {
		return nil, err
	}
	records, err := marketplace.RecordsOfMember(v, p.ID)
	if err != nil {
		return nil, err
	}
	name, err := v.Text(p.Name)
	if err != nil {
		return nil, err
	}
	var rooms []*marketplace.Room
	var listings []Listing
	for _, r := range records.Rooms {
		if r.State == marketplace.RoomRetired || r.State == marketplace.RoomPaused {
			continue
		}
		words, err := r.Words(v.Text)
		if err != nil {
			return nil, err
		}
		title := marketplace.RoomName(cmp.Or(words[marketplace.FieldTitle], "Room in "+r.Facts.Outcode), name[marketplace.FieldName])
		rooms = append(rooms, r)
		listings = append(listings, Listing{r.ID, title, r.Facts.Outcode, r.Week, len(heldNights(v, r)), cmp.Or(r.FirstOwner, p.ID), r.ListedAt})
	}
	for i, a := range listings {
		for k, b := range listings[:i] {
			switch {
			case !wanted(rooms[i], rooms[k]):
			case a.ListedFor == p.ID:
				pairs = append(pairs, Pair{a, b})
			default:
				pairs = append(pairs, Pair{b, a})
			}
		}
	}
	slices.SortStableFunc(pairs, func(a, b Pair) int { return cmp.Compare(a.rank(), b.rank()) })
	return pairs[:min(len(pairs), maxPairs)], nil
}

func (p Pair) rank() int {
	if written.Fold(p.Own.Title) == written.Fold(p.Other.Title) {
		return 0
	}
	return 1
}

// heldNights returns the nights of a room's bookings, from today on.
func heldNights(v marketplace.View, r *marketplace.Room) []marketplace.Range {
	return r.BookedFrom(marketplace.InstantOf(v.Now()))
}

// KeepListing leaves one of two listings for the same bed on offer. The other is retired or, while it has bookings,
// paused. From then on they share one calendar, home and home visit. The kept listing gains the details that it lacks.
type KeepListing struct {
	Keep, Other marketplace.ID
	Choices     *differ.Choices // optional
}

// Decide implements [marketplace.Command].
func (c KeepListing) Decide(v marketplace.View) ([]marketplace.Draft, error) {
	keep, err := v.Room(c.Keep)
	if err != nil {
		return nil, err
	}
	other, err := v.Room(c.Other)
	if err != nil {
		return nil, err
	}
	switch host := keep.HostPerson(); {
	case c.Keep == c.Other || host.IsZero() || host != other.HostPerson():
		return nil, marketplace.Errorf(marketplace.Invalid, "Choose 2 different listings that have the same host.")
	case keep.State == marketplace.RoomRetired:
		return nil, refuse("The listing that you want to keep has been retired. Keep the other listing instead.")
	}
	end := marketplace.MoveRoom{Room: c.Other, To: marketplace.RoomRetired}
	if len(heldNights(v, other)) > 0 {
		end.To = marketplace.RoomPaused
	}
	var taken []marketplace.Range // if both listings have a guest on a night, their leads get a task instead
	for _, held := range heldNights(v, other) {
		taken = append(taken, held.Without(heldNights(v, keep)...)...)
	}
	nights := slices.Concat(taken, blockedNights(v, other))
	for _, booked := range heldNights(v, keep) {
		if slices.ContainsFunc(nights, booked.Overlaps) {
			return nil, marketplace.Errorf(marketplace.Refused, "A guest is booked from %s, but the other listing is "+
				"blocked on some of those nights. Check with the host. Then move the guest or unblock the nights, and try again.", booked)
		}
	}
	details, err := keep.TakeDetails(v, other, c.Choices)
	if err != nil {
		return nil, err
	}
	if err := compareAddresses(v, keep, other, c.Choices); err != nil {
		return nil, err
	}
	commands := []marketplace.Command{decided(details), safety.CarryVisit{From: c.Other, To: c.Keep}}
	if !keep.Facts.Home.IsZero() && keep.Facts.Home != other.Facts.Home && keep.Facts.Outcode == other.Facts.Outcode {
		commands = append(commands, intoHome(c.Other, keep.Facts.Home))
	}
	if other.State != end.To {
		commands = append(commands, end)
	}
	if len(nights) > 0 {
		commands = append(commands, marketplace.BlockDates{Room: c.Keep, Ranges: nights})
	}
	drafts, err := marketplace.Batch{Commands: commands}.Decide(v)
	link := &marketplace.BedShared{Kept: c.Keep, Other: c.Other, Blocked: taken}
	return append(drafts, marketplace.Draft{Fact: link}), err
}

func blockedNights(v marketplace.View, r *marketplace.Room) (nights []marketplace.Range) {
	for _, b := range r.Blocks {
		if ahead := b.Clip(marketplace.Range{From: marketplace.DateOf(v.Now()), To: marketplace.MaxDate}); ahead.Nights() > 0 {
			nights = append(nights, ahead)
		}
	}
	return nights
}
