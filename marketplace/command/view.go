package command

import (
	"time"

	"settle.example/settle/marketplace/core"
)

// View is the state that a command reads while it decides: a consistent snapshot inside the transaction that will write
// its entries.
type View interface {
	// Now returns the transaction's fixed time.
	Now() time.Time
	// Actor returns the person at this device.
	Actor() core.Actor
	// System is never nil.
	System() *core.System
	// Home, Room, Arrival and Offer return ErrNotFound for an unknown id.
	Home(core.ID) (*core.Home, error)
	Room(core.ID) (*core.Room, error)
	Arrival(core.ID) (*core.Arrival, error)
	Offer(core.ID) (*core.Offer, error)
	// RoomOfBooking and OfferOfPairing find the aggregate that a booking or pairing belongs to.
	RoomOfBooking(core.ID) (*core.Room, error)
	OfferOfPairing(core.ID) (*core.Offer, error)
	// LodgersIn returns the largest number of guests that the home has at one time within dates, leaving one booking out.
	LodgersIn(home core.ID, dates core.Range, except core.ID) (int, error)
	// BookedElsewhere returns a booking of the arrival that overlaps dates and is accepted (and not lapsed), confirmed or
	// staying, leaving one booking out; zero when there is none.
	BookedElsewhere(arrival core.ID, dates core.Range, except core.ID) (core.ID, error)
	// Imported returns the subject that an import key made before, or zero.
	Imported(key [16]byte) (core.ID, error)
	// Next returns the reference that the n-th draft of this command (from 0) will get, so that drafts can name each other.
	Next(n int) core.Ref
	// Head returns the last stored seq of a device's log. For this device, that excludes the command's entries.
	Head(core.DeviceID) uint64
	// Complete reports whether the log of ref's device is here up to ref, or up to the proven fork at which it ends.
	Complete(ref core.Ref) bool
	// Lost returns the bookings whose first entry lies after a proven fork point and so will never arrive. A booking that
	// is merely late is not lost.
	Lost(bookings []core.ID) []core.ID
	// Opened returns the fields of a sealed part that this device may open, merged; empty where there are none.
	Opened(ref core.Ref) (map[core.Field]string, error)
	// Parts returns the entries about a subject whose private parts are not erased. For a person, these include the entry
	// with their name and their homes, rooms, offers and letters. For an arrival, they include the rooms and offers in
	// which it has a booking or pairing.
	Parts(about core.ID) ([]*core.Entry, error)
	// Text returns the class A text of the entry at ref.
	Text(ref core.Ref) (map[core.Field]string, error)
	// Statements returns all of one kind, oldest first.
	Statements(kind string) ([]Statement, error)
	// Messages returns the readable letters about an arrival's bookings and pairings.
	Messages(arrival core.ID) ([]*core.Entry, error)
	// Index has every other lookup.
	Index() Index
}
