// Package safetyrows is what package safety and the store tell each other, such as where a statement is listed.
package safetyrows

import (
	"cmp"

	"settle.example/settle/marketplace"
)

// The lists.
const (
	Stops     = marketplace.SafetyList(marketplace.NoteStop)
	Incidents = marketplace.SafetyList(marketplace.NoteIncident)
	Answers   = marketplace.SafetyList(marketplace.NoteAnswers)

	Approvals marketplace.SafetyList = 100
	Policies  marketplace.SafetyList = 101
	Updates   marketplace.SafetyList = 102
	Merges    marketplace.SafetyList = 103 // of members
)

// KeyOf returns where an entry is listed, if it is one of package safety's.
func KeyOf(e *marketplace.Entry) (marketplace.SafetyKey, bool) {
	switch f := e.Fact.(type) {
	case *marketplace.LeadsNoted:
		return marketplace.SafetyKey{List: marketplace.SafetyList(f.Topic), About: cmp.Or(f.Thread, e.Subject)}, true
	case *marketplace.MemberChecked:
		return marketplace.SafetyKey{List: Approvals, About: f.Person}, true
	case *marketplace.MemberMerged:
		return marketplace.SafetyKey{List: Merges, About: f.Person}, true
	case *marketplace.ChecksSet:
		return marketplace.SafetyKey{List: Policies}, true
	case *marketplace.DeviceUpdated, *marketplace.DeviceReads:
		return marketplace.SafetyKey{List: Updates, About: marketplace.ID(e.Ref.Device[:])}, true
	}
	return marketplace.SafetyKey{}, false
}

// RoomOf returns the row of a folded room.
func RoomOf(r *marketplace.Room) marketplace.RoomPlace {
	return marketplace.RoomPlace{
		ID: r.ID, Home: r.Facts.Home, Host: r.HostPerson(), Outcode: r.Facts.Outcode, Supply: r.Facts.Supply, State: r.State,
	}
}

// Changes is what has changed since the duties were last done.
type Changes struct {
	Acted        bool // the user has saved something
	NewRoles     bool // this computer has just joined, or its user's roles have changed
	Members      bool
	Lists        []marketplace.SafetyKey
	Answered     []marketplace.ID // bookings, which Lists leaves out
	Rooms, Homes []marketplace.ID
	Labelled     bool // an entry has arrived that a stop kept from a lead
	PlainConcern bool // a room has a booking whose plain reason is a safety concern
}

// NoteRoom records that a room was folded.
func (c *Changes) NoteRoom(r *marketplace.Room) {
	c.Rooms = append(c.Rooms, r.ID)
	for _, b := range r.Bookings {
		c.PlainConcern = c.PlainConcern || b.Reason == marketplace.ReasonSafety
	}
}

// OwnStop is a stop that the user made recently.
type OwnStop struct {
	Subject    marketplace.ID
	Name       string
	Since      marketplace.Instant
	Entries    []marketplace.Ref
	HiddenFrom []marketplace.ID
}
