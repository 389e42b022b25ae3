package caution

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup/offering"
)

// NewListing is a command that lists a room along with other things, such as its photos.
type NewListing interface{ Listing() rooms.ListRoom }

const howToJoin = "To join 2 listings, whoever manages them can select “Join with a duplicate” in Our rooms, or run settlectl member same-bed."

// lookalikes returns a private host's other listings with the same title and postcode area.
func (c *checker) lookalikes(r *core.Room, title string) (all []*core.Room, _ error) {
	if r.HostPerson().IsZero() || r.Facts.Supply != core.SupplyHome {
		return nil, nil
	}
	ids, err := c.Index().RoomsOf(r.HostPerson())
	for _, id := range ids {
		if id == r.ID {
			continue
		}
		other, err := c.Room(id)
		if err != nil {
			return nil, err
		}
		words, err := other.Words(c.Text)
		if err != nil {
			return nil, err
		}
		if other.Facts.Outcode == r.Facts.Outcode && written.Fold(words[core.FieldTitle]) == written.Fold(title) {
			all = append(all, other)
		}
	}
	return all, err
}

// listingAgain asks before a host gets a second listing with the same title.
func (c *checker) listingAgain(cmd rooms.ListRoom) error {
	outcode := strings.ToUpper(strings.TrimSpace(cmd.Facts.Outcode))
	r := &core.Room{
		Facts: core.RoomFacts{Host: cmd.Facts.Host, Supply: cmd.Facts.Supply, Outcode: outcode},
		Owner: cmp.Or(cmd.For, c.Actor().Person),
	}
	title := strings.TrimSpace(cmd.Words.Title)
	others, err := c.lookalikes(r, title)
	if slices.ContainsFunc(others, func(r *core.Room) bool { return r.State != core.RoomRetired }) {
		c.ask(AnotherRoom, "There is already a listing for “"+title+"” with the same host. A bed that is listed twice can be booked twice.")
	}
	return err
}

func (c *checker) offeringAgain(offer offering.Offer) error {
	ref, err := c.Index().Reference()
	if err != nil {
		return err
	}
	outcode, _, _ := written.Postcode(offer.Postcode)
	return c.listingAgain(rooms.ListRoom{Facts: core.RoomFacts{Outcode: outcode}, Words: rooms.RoomWords{Title: offer.Title(ref)}})
}

// bookedInLookalike covers a bed that was listed on 2 computers, where nobody could be asked. The host may have 2 rooms.
func (c *checker) bookedInLookalike(r *core.Room, b *core.Booking) error {
	words, err := r.Words(c.Text)
	if err != nil {
		return err
	}
	others, err := c.lookalikes(r, words[core.FieldTitle])
	for _, other := range others {
		// Listings from merged records have their own warning.
		if !r.MayShareBedWith(other) && slices.ContainsFunc(other.BookedFrom(c.now()), b.Dates.Overlaps) {
			c.add(CheckFirst, "This host has another listing with the same title, and it is booked on some of these nights. "+
				"Ask the host whether they have 2 beds. "+howToJoin)
		}
	}
	return err
}
