package travel

import (
	"context"
	"slices"
	"time"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/safety"
)

var (
	newFlight   = Missing{Want: arrivals.WantPickup, Code: "flight_reported", Label: arrivals.MessageFlight.Doubt()}
	roomRefused = Missing{Want: arrivals.WantBed, Code: "room_refused", Label: arrivals.MessageMove.Doubt()}
)

// RefusesRoom reports whether the person would like another room.
func (c Check) RefusesRoom() bool { return slices.Contains(c.Missing, roomRefused) }

// addReported adds what the person has told their leads, and nobody has dealt with.
func (c *Check) addReported(ctx context.Context, from Source, p pack.Member, now time.Time) error {
	for _, m := range p.Journey.Reported(core.InstantOf(now)) {
		if m.Topic == arrivals.MessageFlight {
			c.add(newFlight)
		} else {
			c.add(roomRefused)
		}
	}
	// A refusal by phone has no task to follow up, so it lasts until they agree or have another room. It is always a caution.
	bookings := slices.DeleteFunc(p.WithCautions(), func(booking core.ID) bool {
		return slices.ContainsFunc(p.Journey.Messages, func(m arrivals.ArrivalMessage) bool {
			return m.Topic == arrivals.MessageMove && m.IsAbout(booking)
		})
	})
	if len(bookings) == 0 {
		return nil
	}
	return from.WithView(ctx, func(v command.View) error {
		for _, booking := range bookings {
			said, err := safety.FeedbackOn(v, booking)
			if err != nil {
				return err
			}
			if said.Choice == core.WishNo {
				c.add(roomRefused)
			}
		}
		return nil
	})
}
