package command

import (
	"slices"
	"sync/atomic"

	"settle.example/settle/marketplace/core"
)

// OpenArrival is someone whose journey is not over.
type OpenArrival struct {
	ID, Lead, Pastoral core.ID
	Org                string
}

// OpenAgreement is a booking or pairing that is requested, agreed or under way.
type OpenAgreement struct {
	Arrival, Lead core.ID
	Person        core.ID // its host or volunteer
	GuestOrg      string
	Asked         core.Instant
}

// KeptRecords is the rooms and offers whose calendars one computer keeps.
type KeptRecords struct {
	Device        core.DeviceID
	Rooms, Offers []core.ID
}

// RoomSet selects the rooms that match any of its fields.
type RoomSet struct {
	Hosts, Homes, IDs []core.ID
	Outcodes          []string
	Booked            bool // of those, only the rooms that have had a booking
}

// RoomPlace is where a room is and whose it is.
type RoomPlace struct {
	ID, Home, Host core.ID // Host is as in [core.Room.HostPerson]
	Outcode        string
	Supply         core.Supply
	State          core.RoomState
}

// Lodging is one guest's stay.
type Lodging struct {
	Guest             core.ID
	GuestOrg, HostOrg string
	UnclaimedHome     core.ID // the private home, or else its room, if no member is its host
	Host              core.ID
	Nights            core.Range // the guest's own, in all periods
	InHome, Imported  bool
}

// OtherLanding is another trust's arrival, without anything that is sealed.
type OtherLanding struct {
	Org, Group, Airport string
	At                  core.Instant
	Import              [16]byte
}

// OfferedHelp is who offers which help.
type OfferedHelp struct {
	Volunteer core.ID
	Kind      core.OfferKind
}

// SafetyList is a group of statements that are read together.
type SafetyList uint8

// SafetyKey says where a statement is listed.
type SafetyKey struct {
	List  SafetyList
	About core.ID // a thread, a booking, a person or the start of a device's key
}

// Tie joins a member to a guest.
type Tie struct {
	Guest, Person core.ID
	Agreement     core.ID   // a booking or pairing; zero for a lead or pastoral contact
	Room          RoomPlace // of a booking

	Open    bool // it has not ended
	Hosted  bool // it is a booking that was accepted
	MovedIn bool
	MayGrow bool // the host could add nights, by agreeing to a proposal or undoing a departure
	Drives  bool // it is a pickup
}

// GuestChange is an entry about a guest.
type GuestChange struct {
	*core.Entry
	Tie // zero for the guest's own record
}

// OpenNotes is leads' decrypted notes. Its lines never change, so queries can share it.
type OpenNotes struct {
	Lines []*OpenNote
	Book  atomic.Value // where package diary keeps the lines once it has arranged them
}

// OpenNote is a decrypted entry: a note or a change.
type OpenNote struct {
	*core.Entry
	Org      string
	Until    core.Date // its last day
	Fields   map[core.Field]string
	SealedTo []core.DeviceID
}

// Exclusion is who must not read the notes about one person, as far as this computer knows.
type Exclusion struct {
	Barred    []core.ID       // the member or the guest's hosts, with their households
	Stopped   []core.ID       // they must not learn that they are left out
	Computers []core.DeviceID // that someone else may be using
	Stops     []core.ID
	Ended     map[core.ID]bool // the stops that have been resumed
}

// AccessRow is an entry with what the store knows of it.
type AccessRow struct {
	*core.Entry
	Void    bool
	Org     string        // of the arrival that it is about; before the move, if it is one
	Targets []*core.Entry // that it erased
}

// UnreadMessage is a message about a booking that its reader has not read.
type UnreadMessage struct {
	ID, Booking, Arrival, Author core.ID
	Letter                       core.Ref
	At                           core.Instant
	To                           core.Side

	Host   core.ID   // of the room, if they have joined Settle
	Org    string    // whose leads it is for; empty if it is for the host
	Lead   core.ID   // the one of them who is responsible for the guest, if anybody is
	ReadBy []core.ID // leads who have read it only for themselves
}

// IsFor reports whether a person still has to read the message. orgs is from their [core.Affairs].
func (m *UnreadMessage) IsFor(person core.ID, orgs []string) bool {
	switch {
	case person.IsZero() || person == m.Author || slices.Contains(m.ReadBy, person):
		return false
	case m.Org == "":
		return person == m.Host
	}
	return person != m.Host && (person == m.Lead || slices.Contains(orgs, m.Org)) // a host can also be a lead
}

// UntoldNights are those that a guest gave up by leaving early, while the host has not been told. Asking for them would
// tell the host, which may not be safe.
type UntoldNights struct {
	Booking core.ID
	Nights  core.Range
}

// AddressEntry names the entry that holds a home's address.
type AddressEntry struct {
	Home core.ID
	In   core.Ref
}
