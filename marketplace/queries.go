package marketplace

import (
	"context"
	"strings"

	"settle.example/settle/assets"
)

// Queries reads the folded state. Each result comes from one consistent snapshot, and lists are paged. Names and other
// sealed fields are empty unless this device may read them. Package visibility decides which records each member sees.
type Queries interface {
	Me(ctx context.Context) (Me, error)
	// Today returns what needs this person now, most urgent first.
	Today(ctx context.Context) (Today, error)

	// FindRooms returns the free live rooms, nearest first where a place is given, else cheapest first.
	FindRooms(ctx context.Context, s RoomSearch) ([]RoomHit, error)
	Rooms(ctx context.Context, f RoomFilter) ([]RoomRow, error)
	CountRooms(ctx context.Context, f RoomFilter) (int, error)
	RoomDetail(ctx context.Context, id ID) (RoomDetail, error)
	Homes(ctx context.Context) ([]HomeRow, error) // this person's, and those that they manage
	Photo(ctx context.Context, id BlobID) ([]byte, error)

	// Bookings hides drafts from everyone except their lead and that lead's organisation.
	Bookings(ctx context.Context, f BookingFilter) ([]BookingRow, error)
	CountBookings(ctx context.Context, f BookingFilter) (int, error)
	BookingDetail(ctx context.Context, id ID) (BookingDetail, error)
	Thread(ctx context.Context, about ID) ([]Letter, error)

	Arrivals(ctx context.Context, f ArrivalFilter) ([]ArrivalRow, error)
	ArrivalDetail(ctx context.Context, id ID) (ArrivalDetail, error)

	Offers(ctx context.Context, f OfferFilter) ([]OfferRow, error)
	OfferDetail(ctx context.Context, id ID) (OfferDetail, error)
	Pairings(ctx context.Context, f PairingFilter) ([]PairingRow, error)

	// Nights returns the ledger grouped by the filter. Stays lists the stays behind a figure.
	Nights(ctx context.Context, f NightsFilter) ([]NightsRow, error)
	Stays(ctx context.Context, f NightsFilter) ([]Stay, error)
	// HostYears returns a host's income by tax year against the Rent a Room limit. A zero person means the user.
	HostYears(ctx context.Context, person ID) ([]HostYear, error)

	Organisations(ctx context.Context) ([]OrgRow, error)
	Members(ctx context.Context) ([]MemberRow, error)
	CapPolicies(ctx context.Context) ([]CapPolicy, error)
	// Audit returns the entries that wait, are void or need a newer Settle.
	Audit(ctx context.Context) ([]AuditRow, error)
}

// Me is the person at this device and the system that it belongs to.
type Me struct {
	Actor
	Name      string
	OrgName   string
	System    string
	Rehearsal bool
	Removed   bool // this computer knows that it has been removed, so it has no roles and shows no records
	OneTrust  bool // every member, room and guest is at their own organisation, so pages need not say whose each is
}

// SeesSeveralTrusts reports whether their lists of guests need a filter for trusts.
func (m Me) SeesSeveralTrusts() bool { return m.Roles.Has(RoleCoordinator) && !m.OneTrust }

// The tasks.
const (
	TaskAnswerRequest  TaskKind = "answer_request"  // a host: accept or decline
	TaskConfirmBooking TaskKind = "confirm_booking" // a lead: confirm what a host accepted
	TaskReleaseNights  TaskKind = "release_nights"  // a host: not confirmed in time; release?
	TaskPlaceArrival   TaskKind = "place_arrival"   // a lead: arrives within 21 days without a bed
	TaskMarkArrived    TaskKind = "mark_arrived"    // the first night is past and nobody said that they came
	TaskMarkLeft       TaskKind = "mark_left"       // the last night is past
	TaskRightToRent    TaskKind = "right_to_rent"   // a host: the window for the check is open
	TaskCompleteRoom   TaskKind = "complete_room"   // a host: guards pending
	TaskReprice        TaskKind = "reprice"         // a host: over the cap in force
	TaskReconfirm      TaskKind = "reconfirm"       // a host: is the listing still true
	TaskAnswerChange   TaskKind = "answer_change"   // either side: a change was proposed
	TaskAnswerPairing  TaskKind = "answer_pairing"  // a volunteer: asked for an arrival
	TaskFinishPairing  TaskKind = "finish_pairing"  // a volunteer: was it done?
	TaskConflict       TaskKind = "conflict"        // both sides: a booking in conflict
	TaskMeetArrival    TaskKind = "meet_arrival"    // a lead: nobody meets them, or at another time
	TaskTwoBeds        TaskKind = "two_beds"        // a lead: one of two rooms is to be given back
	TaskGiveBack       TaskKind = "give_back"       // a lead: will not come, and is still booked or met
	TaskTypeAddress    TaskKind = "type_address"    // a host: guests are coming, and the address went with a lost computer
	TaskAwaitAddress   TaskKind = "await_address"   // a lead: somebody comes soon, and the address is not known yet
	TaskNameLead       TaskKind = "name_lead"       // a coordinator or registrar: a trust with newcomers has no lead
	TaskSeeReplaced    TaskKind = "see_replaced"    // a lead: somebody replaced what they wrote without having seen it

	TaskSeeRoomReplaced  TaskKind = "see_room_replaced"  // the same of a room or its home
	TaskSeeOfferReplaced TaskKind = "see_offer_replaced" // and of an offer
	TaskSeeBooking       TaskKind = "see_booking"        // either side: the other ended it, or noted other nights
	TaskSeePairing       TaskKind = "see_pairing"        // a volunteer: not needed after all
	TaskAwaitKeeper      TaskKind = "await_keeper"       // a host or registrar: a consent waits for the keeper
	TaskRenewCheck       TaskKind = "renew_check"        // a host: a safety check runs out
	TaskCorrectStay      TaskKind = "correct_stay"       // a lead: a night counts in two rooms
	TaskImportedTwice    TaskKind = "imported_twice"     // a lead: one room has two guests, or one guest two beds
)

// Task is one thing that needs this person.
type Task struct {
	Kind    TaskKind
	About   ID      // the booking, arrival, room, pairing
	Due     Instant // deadline; zero when there is none
	Title   string  // a sentence: "Amara asks for your room from 7 December to 4 January"
	Detail  string
	Also    string // what else is missing, in a sentence
	Why     string // the explanation, for a reader who asks for it
	Overdue bool
	Outing  bool   `json:"-"` // it also covers other people on the same outing
	ForHost bool   `json:"-"` // the reader records a host's answer to a change
	Host    ID     `json:"-"` // who to approve, if About is their room
	Quiet   Quiet  `json:",omitempty"`
	Short   Short  `json:"-"`
	ways    *[]Way // a pointer, so that tasks can be compared
}

// Short is a task's wording beside a button that opens the rest. An empty field leaves the usual words.
type Short struct{ Title, Detail, Button string }

// Quiet is why a task is left off Home and out of its counts. It is empty for a task to do now.
type Quiet string

// The reasons.
const (
	QuietCovered Quiet = "covered" // another task answers it
	QuietNotYet  Quiet = "not_yet" // it cannot be done yet, or is waiting for someone
	QuietOld     Quiet = "old"     // it is routine, and long past its day
)

// Ways returns the commands that resolve the task, the best first.
func (t *Task) Ways() []Way {
	if t.ways == nil {
		return nil
	}
	return *t.ways
}

// MendedBy sets the commands that resolve the task.
func (t *Task) MendedBy(ways []Way) {
	t.ways = nil
	if len(ways) > 0 {
		t.ways = &ways
	}
}

// Today is the home page.
type Today struct {
	Tasks       []Task
	TotalTasks  int // Tasks holds at most 50
	ArrivingIn7 int // arrivals of this lead's organisation within seven days
	StayingNow  int // guests in this person's rooms or of this organisation
	FreeTonight int // live rooms with nothing on their calendar tonight
	NightsMonth int // nights slept this month, in the whole system
}

// Tasks about membership, for registrars and coordinators.
const (
	TaskChooseInvitee TaskKind = "choose_invitee" // two computers used one invitation
	TaskRecovered     TaskKind = "recovered"      // somebody was made a registrar by the recovery file
	TaskDateRemoval   TaskKind = "date_removal"   // a removal left out work that others had

	TaskSecondRegistrar  TaskKind = "second_registrar"  // there is only one
	TaskRegistrarRemoved TaskKind = "registrar_removed" // a registrar's computer was removed
	TaskDoAgain          TaskKind = "do_again"          // a removed computer invited, named or removed somebody, and that is void
	TaskLeftOut          TaskKind = "left_out"          // a device's work has no effect
	TaskStillCalls       TaskKind = "still_calls"       // a removed device tries to connect
	TaskKeeperGone       TaskKind = "keeper_gone"       // a removed computer keeps calendars or offers
	TaskNodeSilent       TaskKind = "node_silent"       // a node has not answered for two days
)

// Tasks about a device, for any user.
const (
	TaskClock        TaskKind = "clock"         // this computer's clock is off
	TaskWrittenAgain TaskKind = "written_again" // this device reissued its work automatically
	TaskWriteAgain   TaskKind = "write_again"   // a fork removed work that nobody has reissued
)

// OrgRow is an organisation in a list.
type OrgRow struct {
	Org
	NameText string
	KeptDays int // see System.Retention
}

// MemberRow is a member with their devices.
type MemberRow struct {
	Person  Person
	Name    string
	Devices []Device
	This    bool

	FormerNames []string          // so that an old list still finds them
	AlwaysOn    bool              // it is not a person: see [System.IsAlwaysOn]
	Duplicates  []DuplicateRecord // merged into this record, and not listed themselves
}

// AuditRow is an entry that is not in effect.
type AuditRow struct {
	Verdict
	Kind    string
	At      Instant
	By      string
	Subject ID
}

// ComputerRow is a device in a list: a current or former member, one of several that used one invitation, or a
// successor of a revoked device.
type ComputerRow struct {
	Device   DeviceID
	Person   ID // its owner; zero if it is not admitted
	Here     bool
	AlwaysOn bool // as the device claims
	Named    bool // its organisation's node; see NameNode
	Lost     bool // removed as lost: an invitation may say that it is found
	Revoked  bool
	Joined   Instant // by its own clock
	Seen     Instant // when it was last seen; zero for never
	Linked   bool    // connected with this computer now

	SeenHidden bool // the user may not know when it was last seen
}

// SeenAt describes when it was last seen: "Last connected 2 hours ago", "Connected now".
func (c ComputerRow) SeenAt(now Instant) string {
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
	s := strings.TrimPrefix(seen(now, c.Seen, c.Linked), ", ")
	return strings.ToUpper(s[:1]) + s[1:]
}

// InvitationRow is an invitation in a list.
type InvitationRow struct {
	Invitation
	Name   string // of the invited person
	Org    string
	Roles  Roles
	ByName string
	State  InvitationState // as of now
	// Again lists the attempts to reuse it that this device saw, the latest first. They are not replicated, so other
	// devices may have seen more.
	Again []InvitationTry
}

// InvitationTry is a device that was refused because its invitation had been used.
type InvitationTry struct {
	Device DeviceID
	From   string // address that it called from, or was called at; empty: not known
	At     Instant
}

// ReferenceSource hands out the reference data with a system's corrections. The store is one.
type ReferenceSource interface {
	Reference(ctx context.Context) (*assets.Reference, error)
}
