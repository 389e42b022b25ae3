package query

import (
	"context"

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
	FindRooms(ctx context.Context, s bookings.RoomSearch) ([]bookings.RoomHit, error)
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
	Nights(ctx context.Context, f nights.Filter) ([]nights.Row, error)
	Stays(ctx context.Context, f nights.Filter) ([]nights.Stay, error)
	// HostYears returns a host's income by tax year against the Rent a Room limit. A zero person means the user.
	HostYears(ctx context.Context, person core.ID) ([]nights.HostYear, error)

	Organisations(ctx context.Context) ([]members.OrgRow, error)
	Members(ctx context.Context) ([]MemberRow, error)
	CapPolicies(ctx context.Context) ([]rooms.CapPolicy, error)
	// Audit returns the entries that wait, are void or need a newer Settle.
	Audit(ctx context.Context) ([]AuditRow, error)
}

// Today is the home page.
type Today struct {
	Tasks       []command.Task
	TotalTasks  int // Tasks holds at most 50
	ArrivingIn7 int // arrivals of this lead's organisation within seven days
	StayingNow  int // guests in this person's rooms or of this organisation
	FreeTonight int // live rooms with nothing on their calendar tonight
	NightsMonth int // nights slept this month, in the whole system
}

// AuditRow is an entry that is not in effect.
type AuditRow struct {
	core.Verdict
	Kind    string
	At      core.Instant
	By      string
	Subject core.ID
}
