// Package safetyrows is what package safety reads from a store. It is internal so that it can change freely.
package safetyrows

import (
	"cmp"
	"sync"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/accessrows"
)

// Index finds the records that package safety needs. A [marketplace.HelpIndex] may implement it.
type Index interface {
	// Listed returns the statements in effect under a key, oldest first. A zero About returns the whole list.
	Listed(Key) ([]*marketplace.Entry, error)
	// ListedSince returns those of a list that were written at or after a time.
	ListedSince(List, marketplace.Instant) ([]*marketplace.Entry, error)
	// Statements is as in [marketplace.StatementView].
	Statements(kind string) ([]marketplace.Statement, error)
	// Rooms returns rooms, each host's in the order in which they were listed.
	Rooms(RoomFilter) ([]Room, error)
	// House returns [marketplace.Home.House].
	House(home marketplace.ID) (marketplace.ID, error)
	// HomeChanges returns the entries in effect of at least the homes that have been changed, each home's oldest first.
	HomeChanges() ([]*marketplace.Entry, error)
	// Offers returns some people's offers that are not closed.
	Offers(volunteers []marketplace.ID) ([]Offer, error)
	// EndedForSafety returns the bookings whose plain reason is a safety concern.
	EndedForSafety() ([]marketplace.ID, error)
	// Membership is as in [accessrows.Index].
	Membership() ([]accessrows.Row, error)
	// Cache keeps values until the members, the reader or a list other than Answers changes.
	Cache() (*sync.Map, error)
}

// Snapshot is an [Index] that serves one query or command.
type Snapshot interface {
	// Memo keeps values until that ends.
	Memo() map[any]any
}

// Ahead is an [Index] that holds back future-dated entries.
type Ahead interface {
	// StopsMayBeAhead reports whether a lead's or coordinator's computer has such entries.
	StopsMayBeAhead() (bool, error)
}

// Lodgings is an [Index] that knows who stayed where.
type Lodgings interface {
	// Lodgings returns each guest of each stay that took place, or is still confirmed, for any of the nights.
	Lodgings(nights marketplace.Range) ([]Lodging, error)
}

// Lodging is one guest's stay.
type Lodging struct {
	Guest             marketplace.ID
	GuestOrg, HostOrg string
	UnclaimedHome     marketplace.ID // the private home, or else its room, if no member is its host
	Host              marketplace.ID
	Nights            marketplace.Range // the guest's own, in all periods
	InHome, Imported  bool
}

// List is a group of statements that are read together.
type List uint8

// The lists.
const (
	Stops     = List(marketplace.NoteStop)
	Incidents = List(marketplace.NoteIncident)
	Answers   = List(marketplace.NoteAnswers)

	Approvals List = 100
	Policies  List = 101
	Updates   List = 102
	Merges    List = 103 // of members
)

// Key says where a statement is listed.
type Key struct {
	List  List
	About marketplace.ID // a thread, a booking, a person or the start of a device's key
}

// KeyOf returns where an entry is listed, if it is one of package safety's.
func KeyOf(e *marketplace.Entry) (Key, bool) {
	switch f := e.Fact.(type) {
	case *marketplace.LeadsNoted:
		return Key{List(f.Topic), cmp.Or(f.Thread, e.Subject)}, true
	case *marketplace.MemberChecked:
		return Key{Approvals, f.Person}, true
	case *marketplace.MemberMerged:
		return Key{Merges, f.Person}, true
	case *marketplace.ChecksSet:
		return Key{List: Policies}, true
	case *marketplace.DeviceUpdated, *marketplace.DeviceReads:
		return Key{Updates, marketplace.ID(e.Ref.Device[:])}, true
	}
	return Key{}, false
}

// RoomFilter selects the rooms that match any of its fields.
type RoomFilter struct {
	Hosts, Homes, IDs []marketplace.ID
	Outcodes          []string
	Booked            bool // of those, only the rooms that have had a booking
}

// Room is where a room is and whose it is.
type Room struct {
	ID, Home, Host marketplace.ID // Host is as in [marketplace.Room.HostPerson]
	Outcode        string
	Supply         marketplace.Supply
	State          marketplace.RoomState
}

// RoomOf returns the row of a folded room.
func RoomOf(r *marketplace.Room) Room {
	return Room{r.ID, r.Facts.Home, r.HostPerson(), r.Facts.Outcode, r.Facts.Supply, r.State}
}

// Offer is who offers which help.
type Offer struct {
	Volunteer marketplace.ID
	Kind      marketplace.OfferKind
}

// Changes is what has changed since the duties were last done.
type Changes struct {
	Acted        bool // the user has saved something
	NewRoles     bool // this computer has just joined, or its user's roles have changed
	Members      bool
	Lists        []Key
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
