package safety

import (
	"cmp"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// The lists in which the store keeps this package's entries.
const (
	SafetyrowsStops     = command.SafetyList(core.NoteStop)
	SafetyrowsIncidents = command.SafetyList(core.NoteIncident)
	SafetyrowsAnswers   = command.SafetyList(core.NoteAnswers)

	SafetyrowsApprovals command.SafetyList = 100
	Policies            command.SafetyList = 101
	Updates             command.SafetyList = 102
	Merges              command.SafetyList = 103 // of members
)

// KeyOf returns where an entry is listed, if it is one of this package's.
func KeyOf(e *core.Entry) (command.SafetyKey, bool) {
	switch f := e.Fact.(type) {
	case *core.LeadsNoted:
		return command.SafetyKey{List: command.SafetyList(f.Topic), About: cmp.Or(f.Thread, e.Subject)}, true
	case *core.MemberChecked:
		return command.SafetyKey{List: SafetyrowsApprovals, About: f.Person}, true
	case *core.MemberMerged:
		return command.SafetyKey{List: Merges, About: f.Person}, true
	case *core.ChecksSet:
		return command.SafetyKey{List: Policies}, true
	case *core.DeviceUpdated, *core.DeviceReads:
		return command.SafetyKey{List: Updates, About: core.ID(e.Ref.Device[:])}, true
	}
	return command.SafetyKey{}, false
}

// RoomOf returns the row of a folded room.
func RoomOf(r *core.Room) command.RoomPlace {
	return command.RoomPlace{
		ID: r.ID, Home: r.Facts.Home, Host: r.HostPerson(), Outcode: r.Facts.Outcode, Supply: r.Facts.Supply, State: r.State,
	}
}

// Changes is what has changed since the duties were last done.
type Changes struct {
	Acted        bool // the user has saved something
	NewRoles     bool // this computer has just joined, or its user's roles have changed
	Members      bool
	Lists        []command.SafetyKey
	Answered     []core.ID // bookings, which Lists leaves out
	Rooms, Homes []core.ID
	Labelled     bool // an entry has arrived that a stop kept from a lead
	PlainConcern bool // a room has a booking whose plain reason is a safety concern
}

// NoteRoom records that a room was folded.
func (c *Changes) NoteRoom(r *core.Room) {
	c.Rooms = append(c.Rooms, r.ID)
	for _, b := range r.Bookings {
		c.PlainConcern = c.PlainConcern || b.Reason == core.ReasonSafety
	}
}

// OwnStop is a stop that the user made recently.
type OwnStop struct {
	Subject    core.ID
	Name       string
	Since      core.Instant
	Entries    []core.Ref
	HiddenFrom []core.ID
}
