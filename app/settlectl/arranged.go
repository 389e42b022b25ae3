package main

import (
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

// arrangedCmd records an arrangement made outside Settle.
type arrangedCmd struct {
	Arrival string           `arg:"" help:"The ID of the arrival. You can enter just the first 6 characters."`
	What    string           `arg:"" enum:"bed,pickup,dates" help:"What has been arranged: bed, pickup or dates. Use dates to confirm that the booking dates are correct, even though they do not match the flight."`
	From    marketplace.Date `placeholder:"DATE" help:"The first night of the stay. Default: the first night needed."`
	To      marketplace.Date `placeholder:"DATE" help:"The leaving date. Default: the day after the last night needed."`
	Undo    bool             `help:"Remove the record of this arrangement."`
}

var arrangedWords = map[marketplace.GapKind]string{marketplace.GapBed: "bed", marketplace.GapPickup: "pickup", marketplace.GapAstray: "dates"}

// Run records it and shows the arrival.
func (c *arrangedCmd) Run(e *env) error {
	var gap marketplace.GapKind
	for kind, word := range arrangedWords {
		if word == c.What {
			gap = kind
		}
	}
	return e.with(func(s *sqlite.Store, _ marketplace.Me) error {
		id, err := e.arrival(s, c.Arrival)
		if err != nil {
			return err
		}
		var command marketplace.Command = marketplace.Arrange{Arrival: id, Gap: gap, Nights: marketplace.Range{From: c.From, To: c.To}}
		if c.Undo {
			command = marketplace.Unarrange{Arrival: id, Gap: gap}
		}
		if _, err := e.do(s, command); err != nil {
			return err
		}
		return e.showArrival(s, id)
	})
}
