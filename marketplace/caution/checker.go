package caution

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// checker collects the cautions of one command. It is a view that folds each record once, because several rules read it.
type checker struct {
	command.View
	found  List
	guests string // their names, once a rule has read them

	arrivals map[core.ID]*core.Arrival
	rooms    map[core.ID]*core.Room // by booking
	offers   map[core.ID]*core.Offer
}

func newChecker(v command.View) *checker {
	return &checker{
		View: v, arrivals: map[core.ID]*core.Arrival{}, rooms: map[core.ID]*core.Room{},
		offers: map[core.ID]*core.Offer{},
	}
}

func (c *checker) add(level Level, sentences ...string) {
	for _, text := range sentences {
		c.addOnce(Caution{Level: level, Text: text, Guests: c.guests})
	}
}

func (c *checker) addOnce(caution Caution) {
	isSame := func(found Caution) bool {
		found.Question = 0
		return found == caution
	}
	if caution.Text != "" && !slices.ContainsFunc(c.found, isSame) {
		c.found = append(c.found, caution)
	}
}

func (c *checker) now() core.Instant    { return core.InstantOf(c.Now()) }
func (c *checker) today() core.Date     { return core.DateOf(c.Now()) }
func (c *checker) Unwrap() command.View { return c.View }

func (c *checker) Arrival(id core.ID) (_ *core.Arrival, err error) {
	if c.arrivals[id] == nil {
		c.arrivals[id], err = c.View.Arrival(id)
	}
	return c.arrivals[id], err
}

func (c *checker) RoomOfBooking(id core.ID) (_ *core.Room, err error) {
	if c.rooms[id] == nil {
		c.rooms[id], err = c.View.RoomOfBooking(id)
	}
	return c.rooms[id], err
}

func (c *checker) Offer(id core.ID) (_ *core.Offer, err error) {
	if c.offers[id] == nil {
		c.offers[id], err = c.View.Offer(id)
	}
	return c.offers[id], err
}
