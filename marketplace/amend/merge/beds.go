package merge

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// Listing is a room of a member.
type Listing struct {
	Room     core.ID
	Title    string
	Outcode  string
	Week     core.Pence
	Bookings int // that hold nights from today on

	ListedFor core.ID // the record that it came from
	ListedAt  core.Instant
}

// Pair is two listings that may be for one bed.
type Pair struct{ Own, Other Listing }

// maxPairs bounds a list that grows with the square of a host's rooms.
const maxPairs = 12

// SameBeds pairs the listings of a merged member for which [core.Room.MayShareBedWith] is true.
// Those with the same title come first. It is empty for anyone but the
// member's leads and the coordinators.
func SameBeds(v command.View, person core.ID) ([]Pair, error) {
	return pairsOf(v, person, (*core.Room).MayShareBedWith)
}

// AllPairs is [SameBeds] for any two listings of a host, for a lead who knows that a room was listed twice.
func AllPairs(v command.View, person core.ID) ([]Pair, error) {
	return pairsOf(v, person, func(_, _ *core.Room) bool { return true })
}

func pairsOf(v command.View, person core.ID, wanted func(a, b *core.Room) bool) (pairs []Pair, _ error) {
	merges, err := v.Index().Merges()
	p := v.System().Persons[merges.Kept(person)]
	if err != nil || p == nil || !actsFor(v, p.Org) {
		return nil, err
	}
	records, err := amend.RecordsOfMember(v, p.ID)
	if err != nil {
		return nil, err
	}
	name, err := v.Text(p.Name)
	if err != nil {
		return nil, err
	}
	var offered []*core.Room
	var listings []Listing
	for _, r := range records.Rooms {
		if r.State == core.RoomRetired || r.State == core.RoomPaused {
			continue
		}
		words, err := r.Words(v.Text)
		if err != nil {
			return nil, err
		}
		title := rooms.RoomName(cmp.Or(words[core.FieldTitle], "Room in "+r.Facts.Outcode), name[core.FieldName])
		offered = append(offered, r)
		listings = append(listings, Listing{r.ID, title, r.Facts.Outcode, r.Week, len(heldNights(v, r)), cmp.Or(r.FirstOwner, p.ID), r.ListedAt})
	}
	for i, a := range listings {
		for k, b := range listings[:i] {
			switch {
			case !wanted(offered[i], offered[k]):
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
func heldNights(v command.View, r *core.Room) []core.Range {
	return r.BookedFrom(core.InstantOf(v.Now()))
}

// KeepListing leaves one of two listings for the same bed on offer. The other is retired or, while it has bookings,
// paused. From then on they share one calendar, home and home visit. The kept listing gains the details that it lacks.
type KeepListing struct {
	Keep, Other core.ID
	Choices     *amend.MergeChoices // optional
}

// Decide implements [command.Command].
func (c KeepListing) Decide(v command.View) ([]core.Draft, error) {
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
		return nil, core.Errorf(core.Invalid, "Choose 2 different listings that have the same host.")
	case keep.State == core.RoomRetired:
		return nil, refuse("The listing that you want to keep has been retired. Keep the other listing instead.")
	}
	end := rooms.SetListingState{Room: c.Other, To: core.RoomRetired}
	if len(heldNights(v, other)) > 0 {
		end.To = core.RoomPaused
	}
	var taken []core.Range // if both listings have a guest on a night, their leads get a task instead
	for _, held := range heldNights(v, other) {
		taken = append(taken, held.Without(heldNights(v, keep)...)...)
	}
	nights := slices.Concat(taken, blockedNights(v, other))
	for _, booked := range heldNights(v, keep) {
		if slices.ContainsFunc(nights, booked.Overlaps) {
			return nil, core.Errorf(core.Refused, "A guest is booked from %s, but the other listing is "+
				"blocked on some of those nights. Check with the host. Then move the guest or unblock the nights, and try again.", booked)
		}
	}
	details, err := imports.TakeRoomDetails(v, keep, other, c.Choices)
	if err != nil {
		return nil, err
	}
	if err := compareAddresses(v, keep, other, c.Choices); err != nil {
		return nil, err
	}
	commands := []command.Command{decided(details), safety.CarryVisit{From: c.Other, To: c.Keep}}
	if !keep.Facts.Home.IsZero() && keep.Facts.Home != other.Facts.Home && keep.Facts.Outcode == other.Facts.Outcode {
		commands = append(commands, intoHome(c.Other, keep.Facts.Home))
	}
	if other.State != end.To {
		commands = append(commands, end)
	}
	if len(nights) > 0 {
		commands = append(commands, rooms.BlockDates{Room: c.Keep, Ranges: nights})
	}
	drafts, err := command.Batch{Commands: commands}.Decide(v)
	link := &core.BedShared{Kept: c.Keep, Other: c.Other, Blocked: taken}
	return append(drafts, core.Draft{Fact: link}), err
}

func blockedNights(v command.View, r *core.Room) (nights []core.Range) {
	for _, b := range r.Blocks {
		if ahead := b.Clip(core.Range{From: core.DateOf(v.Now()), To: core.MaxDate}); ahead.Nights() > 0 {
			nights = append(nights, ahead)
		}
	}
	return nights
}
