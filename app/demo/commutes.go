package demo

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// commutes states the journey to work from the rooms nearest to each main hospital. The others are left to be checked.
func (s *stage) commutes() {
	const royalSurrey, eastSurrey, stPeters = "RA201", "RTP04", "RTK01"
	s.on(-20, 12, func() error {
		var all []command.Command
		state := func(site, by string, minutes int, keys ...string) {
			journey := core.Commute{Site: site, By: by, Minutes: minutes}
			for _, key := range keys {
				all = append(all, rooms.StateCommute{Room: s.rooms[key].id, Commute: journey})
			}
		}
		state(royalSurrey, rooms.TravelWalk, 5, "tannery", "tannery2", "gardenview", "gardenview2", "gardenview3")
		state(royalSurrey, rooms.TravelWalk, 10, "stag1", "stag2", "stag3", "stag4", "stag5")
		state(royalSurrey, rooms.TravelBus, 25, "attic", "lark", "orchard")
		state(royalSurrey, rooms.TravelTrain, 45, "weyside", "weyside2")
		state(eastSurrey, rooms.TravelWalk, 5, "canada", "canada2")
		state(eastSurrey, rooms.TravelBus, 20, "colliers", "colliers2", "heath")
		state(stPeters, rooms.TravelWalk, 5, "holloway", "abbey", "abbey2", "abbey3")
		state(stPeters, rooms.TravelBus, 15, "ferry", "crouch", "crouch2")
		_, err := s.founder.do(s.ctx, all...)
		return err
	})
}
