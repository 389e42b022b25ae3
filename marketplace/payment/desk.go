package payment

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/privacy/visibility"
)

// Desk answers the questions about rent, from a store's plain rows. The desk_ files have a question each.
type Desk struct {
	command.Desk
	store Records
}

// NewDesk returns a desk for one query.
func NewDesk(store Records) *Desk { return &Desk{command.DeskOf(store.View()), store} }

// Records is the store. Statements are oldest first.
type Records interface {
	command.Lookups

	// StatementsOf returns every organisation's statements of some kinds.
	StatementsOf(kinds ...core.Fact) []*core.Entry
	// StatementsNaming returns those of one kind that name a booking.
	StatementsNaming(kind core.Fact, booking core.ID) []*core.Entry
	// TermsAround returns the statements of some kinds, and any that set one booking's terms.
	TermsAround(booking core.ID, kinds ...core.Fact) []*core.Entry
	// WithoutOthersTerms drops the statements about bookings that the user may not see.
	WithoutOthersTerms([]*core.Entry) []*core.Entry
	// WhenPaid is [bookings.PaymentFacts.WhenPaid].
	WhenPaid(org string) string
	// HasTermsToSend reports whether a list has been sent, or could be for a stay that began by a day.
	HasTermsToSend(begunBy core.Date) bool
	// HasStaysWithRent reports whether one of some organisations' guests began such a stay by a day.
	HasStaysWithRent(orgs []string, begunBy core.Date) bool

	// BookingsOfSameGuests returns some bookings, and all the others that their guests are on.
	BookingsOfSameGuests(bookings ...core.ID) []Booking
	// BookingsOfGuests returns those of some guests, at some organisations.
	BookingsOfGuests(guests []core.ID, orgs []string) []Booking
	// BookingsAt returns the bookings of some organisations' guests. With a host or room, it only returns those of that
	// host's guests, in any room. EachRoomAt reads their rooms, each into the same variable, and passes over the mask.
	BookingsAt(orgs []string, host core.ID) []Booking
	EachRoomAt(orgs []string, host core.ID, take func(*core.Room))
	// PayeesAt returns each such booking's room, with only what [Books.Rooms] needs.
	PayeesAt(orgs []string) []BookedRoom
	// Dues returns when the guests of some bookings come. LateLandings is [Books.Landings].
	Dues(bookings ...core.ID) map[core.ID][]core.Due
	LateLandings() map[core.ID]core.Instant
	SeesAll(visibility.Topic) bool
	// IsMasked reports whether a stop keeps the user from seeing a booking as it is now.
	IsMasked(booking core.ID) bool

	// RoomsEverOf returns a room itself, or the rooms that a member hosts or may have hosted.
	RoomsEverOf(host core.ID) []core.ID
	// StaysWith returns the ledger's stays in a member's rooms.
	StaysWith(host core.ID) []nights.Stay
	// ListedName returns the host's name in the listing of a home or room.
	ListedName(home core.ID) string
	// UntoldDeparture is zero unless a guest has left early, and no lead has told the host.
	UntoldDeparture(booking core.ID) bookings.EarlyDeparture

	ImportedStays() []nights.Stay
	// MergedGuests returns all the records of each guest who has more than one.
	MergedGuests() [][]core.ID
	EntriesOf(records []core.ID) []*core.Entry
	// KeptNights returns what workOut last returned for an organisation, unless the records have changed since.
	KeptNights(org string, workOut func() OtherNights) OtherNights

	// ReadsStatedRent reports whether the user lacks other people's stays, and so relies on copies from a lead.
	ReadsStatedRent() bool
	// Copies returns an organisation's copies of one kind.
	Copies(kind core.Fact, org string) []*core.Entry
}

// BookedRoom is a booking's room.
type BookedRoom struct {
	Booking       core.ID
	Room          core.Room
	HasFormerHost bool
}

func (d *Desk) merges() command.Merges {
	merges, err := d.View.Index().Merges()
	d.store.Keep(err)
	return merges
}

func (d *Desk) room(id core.ID) *core.Room {
	room, err := d.View.Room(id)
	d.store.Keep(err)
	return room
}
