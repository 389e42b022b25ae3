package region

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// Room is a listed room, as far as its rental area matters.
type Room struct {
	ID, Host      core.ID
	Title         string
	Outcode, Area string
	Week          core.Pence
	Included      core.Included
	OverCap       bool // of the area that its outcode suggests; set by [Mismatches]
	Supply        core.Supply
}

// Mismatch is the rooms of one outcode that are listed in the same unexpected rental area.
type Mismatch struct {
	Outcode, Area string
	Expected      assets.AreaGuess // zero if the outcode has no known area
	Rooms         []Room
	OverCap       int // rooms whose rent the expected area does not allow
}

// Fits reports whether an area is the expected one for an outcode.
func Fits(ref *assets.Reference, outcode, area string) bool {
	expected, _ := ref.MappedArea(outcode)
	return expected.Area == area
}

// Mismatches groups the rooms whose area does not fit and has not been confirmed. Those that avoid the cap come first.
func Mismatches(ref *assets.Reference, policy *core.Cap, rooms []Room, confirmations []command.Statement) []Mismatch {
	confirmed := map[core.AreaConfirmed]bool{}
	for _, s := range confirmations {
		if fact, ok := s.Fact.(*core.AreaConfirmed); ok {
			confirmed[*fact] = true
		}
	}
	var all []Mismatch
	dearestFirst := func(a, b Room) int { return cmp.Or(cmp.Compare(b.Week, a.Week), slices.Compare(a.ID[:], b.ID[:])) }
	for _, room := range slices.SortedFunc(slices.Values(rooms), dearestFirst) {
		if Fits(ref, room.Outcode, room.Area) || confirmed[*room.confirmation()] {
			continue
		}
		i := slices.IndexFunc(all, func(m Mismatch) bool { return m.Outcode == room.Outcode && m.Area == room.Area })
		if i < 0 {
			expected, _ := ref.MappedArea(room.Outcode)
			i, all = len(all), append(all, Mismatch{Outcode: room.Outcode, Area: room.Area, Expected: expected})
		}
		moved := core.RoomFacts{Area: all[i].Expected.Area, Included: room.Included, Supply: room.Supply, Host: room.Host}
		if policy.Forbids(room.Week, &moved) {
			room.OverCap = true
			all[i].OverCap++
		}
		all[i].Rooms = append(all[i].Rooms, room)
	}
	slices.SortFunc(all, func(a, b Mismatch) int {
		return cmp.Or(cmp.Compare(b.OverCap, a.OverCap), cmp.Compare(a.Outcode, b.Outcode), cmp.Compare(a.Area, b.Area))
	})
	return all
}

// Reason says why the rooms need a check.
func (m Mismatch) Reason() string {
	rooms := "This room is"
	if len(m.Rooms) > 1 {
		rooms = "These rooms are"
	}
	switch {
	case m.Expected.Area == "":
		return rooms + fmt.Sprintf(" listed in the %s rental area, but Settle cannot find the rental area for %s.", m.Area, m.Outcode)
	case m.Expected.Second == m.Area:
		return rooms + fmt.Sprintf(" listed in the %s rental area. This may be correct, but most of %s is in the %s "+
			"rental area.", m.Area, m.Outcode, m.Expected.Area)
	}
	return rooms + fmt.Sprintf(" listed in the %s rental area, but %s is in the %s rental area.", m.Area, m.Outcode, m.Expected.Area)
}

func (r Room) confirmation() *core.AreaConfirmed {
	return &core.AreaConfirmed{Room: r.ID, Outcode: r.Outcode, Area: r.Area}
}

// ConfirmAreas accepts the rental areas of rooms as the coordinator saw them.
type ConfirmAreas struct{ Rooms []Room }

// Decide implements [command.Command].
func (c ConfirmAreas) Decide(v command.View) (drafts []core.Draft, err error) {
	if err := requireCoordinator(v, "confirm the rental area of a room"); err != nil {
		return nil, err
	}
	for _, room := range c.Rooms {
		drafts = append(drafts, core.Draft{Fact: room.confirmation()})
	}
	return drafts, nil
}

// Move returns the command that puts the rooms in their expected area. It skips a room that only its host may change, or
// whose rent is over the cap there, and passes the reason to refused.
func (m Mismatch) Move(refused func(Room, error)) command.Command {
	batch := command.Batch{Each: func(i int, _ []core.Draft, err error) {
		if err != nil {
			refused(m.Rooms[i], err)
		}
	}}
	for _, room := range m.Rooms {
		batch.Commands = append(batch.Commands, moveToArea{room.ID, m.Expected.Area})
	}
	return batch
}

type moveToArea struct {
	room core.ID
	area string
}

func (c moveToArea) Decide(v command.View) ([]core.Draft, error) {
	room, err := v.Room(c.room)
	if err != nil {
		return nil, err
	}
	change := rooms.ChangeRoom{Room: c.room, Facts: room.Facts}
	change.Facts.Area = c.area
	return change.Decide(v)
}
