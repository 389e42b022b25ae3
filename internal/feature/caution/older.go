package caution

import (
	"settle.example/settle/internal/feature/older"
	"settle.example/settle/marketplace"
)

// olderVersions names the colleagues whose computers may get the drafts wrong. It never holds a command back, because an
// absent colleague cannot update.
func (c *checker) olderVersions(drafts []marketplace.Draft) error {
	for _, draft := range drafts {
		warning, err := c.whoIsBehind(draft)
		if err != nil {
			return err
		}
		c.add(Read, warning.String())
	}
	return nil
}

func (c *checker) whoIsBehind(draft marketplace.Draft) (none older.Warning, _ error) {
	switch fact := draft.Fact.(type) {
	case *marketplace.KeeperCovered:
		room, err := c.Room(draft.Subject)
		if err != nil {
			return none, err
		}
		return older.Before(c.View, older.Cover, room.HostPerson())
	case *marketplace.OfferCovered:
		offer, err := c.Offer(draft.Subject)
		if err != nil {
			return none, err
		}
		return older.Before(c.View, older.Cover, offer.Facts.Volunteer)
	case *marketplace.MemberRenamed:
		return older.Before(c.View, older.Renames)
	case *marketplace.RoomListed:
		return c.forWomen(fact.Facts.Features)
	case *marketplace.RoomChanged:
		room, err := c.Room(draft.Subject)
		if err != nil {
			return none, err
		}
		return c.forWomen(fact.Facts.Features &^ room.Facts.Features)
	}
	return none, nil
}

func (c *checker) forWomen(added marketplace.Features) (older.Warning, error) {
	if !added.Has(marketplace.WomenGuests) {
		return older.Warning{}, nil
	}
	return older.Before(c.View, older.WomenGuests)
}

func (c *checker) cappingHomesOnly([]marketplace.Draft) error {
	warning, err := older.Before(c.View, older.HomesOnlyCap)
	c.add(Read, warning.String())
	return err
}
