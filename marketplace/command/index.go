package command

import (
	"sync"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
)

// Index finds records by something other than their id, in the same snapshot as its [View].
type Index interface {
	MemberIndex
	RoomIndex
	GuestIndex
	HelpIndex
	SafetyIndex
	TieIndex
	SealedIndex
	AccessIndex

	// IsPartial reports whether this computer holds only its owner's records, so that the other lookups may miss things.
	IsPartial() bool
	// IsCatchingUp reports whether this computer was restored from a backup, and another full one may know of later
	// bookings. Until it has heard from one, it gives no nights away.
	IsCatchingUp() bool
	// Reference includes the workplaces that coordinators have added.
	Reference() (*assets.Reference, error)
	// Links returns the statements of a kind that join a record to others, oldest first.
	Links(kind string, record core.ID) ([]*core.Entry, error)
}

// MemberIndex finds what is held about members and their computers. Statements are oldest first.
type MemberIndex interface {
	MemberName(person core.ID) (string, error)
	// Merges returns the merges in force.
	Merges() (Merges, error)
	// Contacts returns a person's statements of kind member.contact.
	Contacts(person core.ID) ([]*core.Entry, error)
	// EverReachedBy returns the members with matching details that the user can read, even if they have been replaced.
	EverReachedBy(matches func(phone, email string) bool) ([]core.ID, error)
	// NoticesTo returns a person's statements of kinds notice.given and notice.unanswered.
	NoticesTo(person core.ID) ([]*core.Entry, error)
	// Erasures returns a person's statements of kind member.erased, or all of them for zero.
	Erasures(person core.ID) ([]*core.Entry, error)
	// Left returns a person's statements of kind member.left from a time on, or all of them for zero.
	Left(person core.ID, since core.Instant) ([]*core.Entry, error)
	// ArrivalsOf returns the open arrivals whose lead or pastoral contact a person is, the latest landing first.
	ArrivalsOf(person core.ID) ([]OpenArrival, error)
	// AgreementsOf returns the current bookings and pairings that a person requested, hosts or volunteers for.
	AgreementsOf(person core.ID) ([]OpenAgreement, error)
	// UnsentRent returns the first month for which finance has not been sent all of a host's rent, or zero.
	UnsentRent(host core.ID) (core.Date, error)
	// Keeper describes a computer that decides a room's nights.
	Keeper(core.DeviceID) (KeeperRow, error)
	// KeptOn returns the rooms and offers in use that some computers keep.
	KeptOn(devices []core.DeviceID) ([]KeptRecords, error)
}

// RoomIndex finds rooms and homes.
type RoomIndex interface {
	// Rooms returns each host's in the order in which they were listed.
	Rooms(RoomSet) ([]RoomPlace, error)
	// RoomsOf and HomesOf return those that a person hosts or that leads manage for them, in the order of their ids.
	RoomsOf(person core.ID) ([]core.ID, error)
	HomesOf(person core.ID) ([]core.ID, error)
	RoomsIn(home core.ID) ([]core.ID, error)
	// HostsOf returns the members who host some rooms. A room stands for a host who is not a member.
	HostsOf(rooms []core.ID) ([]core.ID, error)
	// HostsIn returns whose rooms are in a home, apart from retired ones. Zero stands for a room without a host.
	HostsIn(home core.ID) ([]core.ID, error)
	// Addresses returns where to read the addresses of a person's homes and of those without a host, by home.
	Addresses(host core.ID) ([]AddressEntry, error)
	// House returns [core.Home.House].
	House(home core.ID) (core.ID, error)
	// HomeChanges returns the entries in effect of at least the homes that have been changed, each home's oldest first.
	HomeChanges() ([]*core.Entry, error)
	// HostAwayUntil is [core.Room.HostAwayUntil] for all the rooms of the same home or private host.
	HostAwayUntil(*core.Room) (core.Date, error)
	// Untold returns the nights that a room's host does not know are free.
	Untold(*core.Room) ([]UntoldNights, error)
	// MaybeTaken returns the nights that are booked in the listings that may be for a room's bed.
	MaybeTaken(room, host core.ID) ([]core.Range, error)
}

// GuestIndex finds arrivals and their stays.
type GuestIndex interface {
	// ArrivalName returns the alias if the user cannot read the name.
	ArrivalName(core.ID) (string, error)
	// GuestNames returns the names in a booking's request, with any corrections that this computer can read.
	GuestNames(*core.Booking) ([]string, error)
	BedsOf(guest core.ID) ([]PlannedBed, error)
	// BookedUntil returns the last leaving date of a guest's confirmed bookings, or zero.
	BookedUntil(records []core.ID) (core.Date, error)
	// OwnColumns returns the entries that change a guest's cells in the lead's own columns, oldest first.
	OwnColumns(guest core.ID) ([]*core.Entry, error)
	// Lodgings returns each guest of each stay that took place, or is still confirmed, for any of the nights.
	Lodgings(nights core.Range) ([]Lodging, error)
	// LandingSince returns the open arrivals who land at or after an instant, by landing.
	LandingSince(core.Instant) ([]core.ID, error)
	// JourneysBegun does the same for a span, but leaves out those who cannot have asked for anything.
	JourneysBegun(landed core.Span) ([]core.ID, error)
	// LandingElsewhere returns the open arrivals who land at one of some instants, and for whom the actor does not act.
	LandingElsewhere([]core.Instant) ([]OtherLanding, error)
	// Moved returns the arrivals that have changed organisation, or are about to.
	Moved() ([]core.ID, error)
	// Colleagues returns the open records made by [arrivals.RecordColleague].
	Colleagues() ([]core.ID, error)
}

// HelpIndex finds volunteers' offers, and the people who are looking for one.
type HelpIndex interface {
	// OffersBy returns a person's offers, with those of records merged into theirs. OffersOfKind returns the offers that
	// are not paused or closed, and OffersAskedFor the offers with a pairing for an arrival. All are in the order of their ids.
	OffersBy(person core.ID) ([]core.ID, error)
	OffersOfKind(core.OfferKind) ([]core.ID, error)
	OffersAskedFor(arrival core.ID) ([]core.ID, error)
	// OffersEverAsked returns the offers that have any pairing.
	OffersEverAsked() ([]core.ID, error)
	// Offers returns what some people offer, apart from offers that are closed.
	Offers(volunteers []core.ID) ([]OfferedHelp, error)
	// Descriptions returns the statements of kind volunteer.about for a person, oldest first.
	Descriptions(person core.ID) ([]*core.Entry, error)
	// Searching returns the arrivals and colleagues with a recent call for help, or whose volunteer recently stopped.
	Searching() ([]core.ID, error)
}

// SafetyIndex finds approvals, stops and incidents for package safety.
type SafetyIndex interface {
	Safeguards() Safeguards
	// Listed returns the statements in effect under a key, oldest first. A zero About returns the whole list.
	Listed(SafetyKey) ([]*core.Entry, error)
	// ListedSince returns those of a list that were written at or after a time.
	ListedSince(SafetyList, core.Instant) ([]*core.Entry, error)
	// EndedForSafety returns the bookings whose plain reason is a safety concern.
	EndedForSafety() ([]core.ID, error)
	// StopsMayBeAhead reports whether future-dated entries of a lead's or coordinator's computer are held back.
	StopsMayBeAhead() (bool, error)
	// Cache keeps values until the members, the reader or a list other than the guests' answers changes.
	Cache() (*sync.Map, error)
	// Memo keeps values until the query or command ends.
	Memo() map[any]any
}

// TieIndex finds who is tied to a guest, so that someone who is stopped can be kept from them.
type TieIndex interface {
	// Ties returns everyone who is tied to some guests.
	Ties(guests []core.ID) ([]Tie, error)
	// TiedGuests returns the guests who may be tied to some rooms, or to their hosts in any role.
	TiedGuests(RoomSet) ([]core.ID, error)
	// Changes returns the entries of a guest's record, bookings and pairings, and of who pays for them.
	Changes(guest core.ID) ([]GuestChange, error)
	// Encode returns a fact as it would be stored.
	Encode(core.Fact) ([]byte, error)
}

// SealedIndex knows who can read sealed details, and finds the messages and notes whose subjects are sealed.
type SealedIndex interface {
	// Awaits reports whether an entry has details for the user that only their other computers can open so far.
	Awaits(entry core.Ref) (bool, error)
	// LeavesOut reports whether an entry has sealed details, and none of them is for a key of the person.
	LeavesOut(entry core.Ref, person core.ID) (bool, error)
	// IsUnreadable reports whether an entry has sealed details, neither erased nor expired, that this computer cannot read.
	IsUnreadable(entry core.Ref) (bool, error)
	// WasErased reports whether someone erased an entry's details. Those that expired do not count.
	WasErased(entry core.Ref) (bool, error)
	// UnreadMessages returns those of one booking, oldest first.
	UnreadMessages(booking core.ID) ([]UnreadMessage, error)
	// OpenNotes returns the notes that this computer can decrypt, whether or not its user may still read them.
	OpenNotes() (*OpenNotes, error)
	// OpenNotesFrom is OpenNotes without the lines that were stored before a note.
	OpenNotesFrom(note core.ID) (*OpenNotes, error)
	// KeptFromNotes returns who must not read the notes on a person's records.
	KeptFromNotes(records []core.ID) (Exclusion, error)
}

// AccessIndex finds the entries that the access log is made from. Every list is oldest first. It includes void entries
// that may once have been in effect, because removing a computer from an earlier date must not hide what was done on it.
type AccessIndex interface {
	// Membership returns the entries that change who has access, or their name. The list is shared and must not be changed.
	Membership() ([]AccessRow, error)
	// Stated returns the statements of one kind. For contact details, about selects the member.
	Stated(kind string, about core.ID) ([]AccessRow, error)
	// AboutArrivals returns the erasures, merges and moves of arrivals, and the contacts that outsiders have chosen for
	// them, at some organisations or, with nil, at all.
	AboutArrivals(orgs []string) ([]AccessRow, error)
	// ErasedParts returns the erasures, with their Targets.
	ErasedParts() ([]AccessRow, error)
	// FirstArrival returns when the first arrival of some organisations was recorded, or zero.
	FirstArrival(orgs []string) (core.Clock, error)
	// Upgraded returns the latest clock that this computer had seen before it first had an access log, or zero.
	Upgraded() (core.Clock, error)
}
