package caution

import (
	"slices"

	"settle.example/settle/marketplace"
)

// checker collects the cautions of one command. It is a view that folds each record once, because several rules read it.
type checker struct {
	marketplace.View
	found  List
	guests string // their names, once a rule has read them

	arrivals map[marketplace.ID]*marketplace.Arrival
	rooms    map[marketplace.ID]*marketplace.Room // by booking
	offers   map[marketplace.ID]*marketplace.Offer
}

func newChecker(v marketplace.View) *checker {
	return &checker{
		View: v, arrivals: map[marketplace.ID]*marketplace.Arrival{}, rooms: map[marketplace.ID]*marketplace.Room{},
		offers: map[marketplace.ID]*marketplace.Offer{},
	}
}

func (c *checker) add(level Level, sentences ...string) {
	for _, text := range sentences {
		caution := Caution{Level: level, Text: text, Guests: c.guests}
		if text != "" && !slices.Contains(c.found, caution) {
			c.found = append(c.found, caution)
		}
	}
}

func (c *checker) now() marketplace.Instant { return marketplace.InstantOf(c.Now()) }
func (c *checker) today() marketplace.Date  { return marketplace.DateOf(c.Now()) }
func (c *checker) Unwrap() marketplace.View { return c.View }

func (c *checker) Arrival(id marketplace.ID) (_ *marketplace.Arrival, err error) {
	if c.arrivals[id] == nil {
		c.arrivals[id], err = c.View.Arrival(id)
	}
	return c.arrivals[id], err
}

func (c *checker) RoomOfBooking(id marketplace.ID) (_ *marketplace.Room, err error) {
	if c.rooms[id] == nil {
		c.rooms[id], err = c.View.RoomOfBooking(id)
	}
	return c.rooms[id], err
}

func (c *checker) Offer(id marketplace.ID) (_ *marketplace.Offer, err error) {
	if c.offers[id] == nil {
		c.offers[id], err = c.View.Offer(id)
	}
	return c.offers[id], err
}
