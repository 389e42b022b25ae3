package query

import (
	"context"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// Queries reads the folded state. Each result comes from one consistent snapshot, and lists are paged. Names and other
// sealed fields are empty unless this device may read them. Package visibility decides which records each member sees.
type Queries interface {
	Me(ctx context.Context) (command.Me, error)
	// Today returns what needs this person now, most urgent first.
	Today(ctx context.Context) (Today, error)

	// FindRooms returns the free live rooms, nearest first where a place is given, else cheapest first.
	FindRooms(ctx context.Context, s core.RoomSearch) ([]bookings.RoomHit, error)
	Rooms(ctx context.Context, f rooms.RoomFilter) ([]rooms.RoomRow, error)
	CountRooms(ctx context.Context, f rooms.RoomFilter) (int, error)
	RoomDetail(ctx context.Context, id core.ID) (rooms.RoomDetail, error)
	Homes(ctx context.Context) ([]rooms.HomeRow, error) // this person's, and those that they manage
	Photo(ctx context.Context, id core.BlobID) ([]byte, error)

	// Bookings hides drafts from everyone except their lead and that lead's organisation.
	Bookings(ctx context.Context, f bookings.BookingFilter) ([]bookings.BookingRow, error)
	CountBookings(ctx context.Context, f bookings.BookingFilter) (int, error)
	BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error)
	Thread(ctx context.Context, about core.ID) ([]bookings.Letter, error)

	Arrivals(ctx context.Context, f guests.ArrivalFilter) ([]guests.ArrivalRow, error)
	ArrivalDetail(ctx context.Context, id core.ID) (arrivals.ArrivalDetail, error)

	Offers(ctx context.Context, f volunteers.OfferFilter) ([]volunteers.OfferRow, error)
	OfferDetail(ctx context.Context, id core.ID) (volunteers.OfferDetail, error)
	Pairings(ctx context.Context, f volunteers.PairingFilter) ([]volunteers.PairingRow, error)

	// Nights returns the ledger grouped by the filter. Stays lists the stays behind a figure.
	Nights(ctx context.Context, f nights.NightsFilter) ([]nights.NightsRow, error)
	Stays(ctx context.Context, f nights.NightsFilter) ([]bookings.Stay, error)
	// HostYears returns a host's income by tax year against the Rent a Room limit. A zero person means the user.
	HostYears(ctx context.Context, person core.ID) ([]nights.HostYear, error)

	Organisations(ctx context.Context) ([]members.OrgRow, error)
	Members(ctx context.Context) ([]MemberRow, error)
	CapPolicies(ctx context.Context) ([]rooms.CapPolicy, error)
	// Audit returns the entries that wait, are void or need a newer Settle.
	Audit(ctx context.Context) ([]AuditRow, error)
}

// The reasons for a task to be quiet.
const (
	QuietCovered command.Quiet = "covered" // another task answers it
	QuietNotYet  command.Quiet = "not_yet" // it cannot be done yet, or is waiting for someone
	QuietOld     command.Quiet = "old"     // it is routine, and long past its day
)

// Today is the home page.
type Today struct {
	Tasks       []command.Task
	TotalTasks  int // Tasks holds at most 50
	ArrivingIn7 int // arrivals of this lead's organisation within seven days
	StayingNow  int // guests in this person's rooms or of this organisation
	FreeTonight int // live rooms with nothing on their calendar tonight
	NightsMonth int // nights slept this month, in the whole system
}

// Tasks about membership, for registrars and coordinators.
const (
	TaskChooseInvitee core.TaskKind = "choose_invitee" // two computers used one invitation
	TaskRecovered     core.TaskKind = "recovered"      // somebody was made a registrar by the recovery file
	TaskDateRemoval   core.TaskKind = "date_removal"   // a removal left out work that others had

	TaskSecondRegistrar  core.TaskKind = "second_registrar"  // there is only one
	TaskRegistrarRemoved core.TaskKind = "registrar_removed" // a registrar's computer was removed
	TaskDoAgain          core.TaskKind = "do_again"          // a removed computer invited, named or removed somebody, and that is void
	TaskLeftOut          core.TaskKind = "left_out"          // a device's work has no effect
	TaskStillCalls       core.TaskKind = "still_calls"       // a removed device tries to connect
	TaskKeeperGone       core.TaskKind = "keeper_gone"       // a removed computer keeps calendars or offers
	TaskNodeSilent       core.TaskKind = "node_silent"       // a node has not answered for two days
)

// Tasks about a device, for any user.
const (
	TaskClock        core.TaskKind = "clock"         // this computer's clock is off
	TaskWrittenAgain core.TaskKind = "written_again" // this device reissued its work automatically
	TaskWriteAgain   core.TaskKind = "write_again"   // a fork removed work that nobody has reissued
)

// MemberRow is a member with their devices.
type MemberRow struct {
	Person  core.Person
	Name    string
	Devices []core.Device
	This    bool

	FormerNames []string                  // so that an old list still finds them
	AlwaysOn    bool                      // it is not a person: see [core.System.IsAlwaysOn]
	Duplicates  []members.DuplicateRecord // merged into this record, and not listed themselves
}

// AuditRow is an entry that is not in effect.
type AuditRow struct {
	core.Verdict
	Kind    string
	At      core.Instant
	By      string
	Subject core.ID
}

// ComputerRow is a device in a list: a current or former member, one of several that used one invitation, or a
// successor of a revoked device.
type ComputerRow struct {
	Device   core.DeviceID
	Person   core.ID // its owner; zero if it is not admitted
	Here     bool
	AlwaysOn bool // as the device claims
	Named    bool // its organisation's node; see [members.NameNode]
	Lost     bool // removed as lost: an invitation may say that it is found
	Revoked  bool
	Joined   core.Instant // by its own clock
	Seen     core.Instant // when it was last seen; zero for never
	Linked   bool         // connected with this computer now

	SeenHidden bool // the user may not know when it was last seen
}

// SeenAt describes when it was last seen: "Last connected 2 hours ago", "Connected now".
func (c ComputerRow) SeenAt(now core.Instant) string {
	switch {
	case c.Here:
		return "This computer"
	case c.SeenHidden:
		return "Their computer"
	case c.Linked:
		return "Connected now"
	case c.Seen.IsZero():
		return "Has not connected yet"
	}
	s := strings.TrimPrefix(command.Seen(now, c.Seen, c.Linked), ", ")
	return strings.ToUpper(s[:1]) + s[1:]
}

// InvitationRow is an invitation in a list.
type InvitationRow struct {
	core.Invitation
	Name   string // of the invited person
	Org    string
	Roles  core.Roles
	ByName string
	State  core.InvitationState // as of now
	// Again lists the attempts to reuse it that this device saw, the latest first. They are not replicated, so other
	// devices may have seen more.
	Again []InvitationTry
}

// InvitationTry is a device that was refused because its invitation had been used.
type InvitationTry struct {
	Device core.DeviceID
	From   string // address that it called from, or was called at; empty: not known
	At     core.Instant
}

// ReferenceSource hands out the reference data with a system's corrections. The store is one.
type ReferenceSource interface {
	Reference(ctx context.Context) (*assets.Reference, error)
}

// Store persists the marketplace. It is safe for concurrent use, but must not be called from the UI goroutine.
type Store interface {
	// Do decides a command, appends its entries to the local log and folds them, in one transaction. On success they are
	// durable.
	Do(ctx context.Context, c command.Command) (command.Receipt, error)
	Queries
	// Subscribe calls f after each change, also by another process on the same folder (within 250 ms). f must only copy
	// and enqueue. The returned function ends the subscription.
	Subscribe(f func(core.Change)) (cancel func())
}
