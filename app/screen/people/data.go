package people

import (
	"context"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/held"
	"settle.example/settle/marketplace/profile"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// Data is what the page reads, and how it invites.
type Data interface {
	forms.FolderSource
	held.MemberSource
	profile.Source
	listing.HostSource
	payment.IncomeSource
	thanks.Source
	ui.ContactSource
	Organisations(ctx context.Context) ([]members.OrgRow, error)
	Invitations(ctx context.Context) ([]query.InvitationRow, error)
	// KeptRooms is the rooms whose calendar a computer keeps; WrittenBefore how many of its entries had come here by a moment.
	KeptRooms(ctx context.Context, device core.DeviceID) ([]rooms.RoomRow, error)
	WrittenBefore(ctx context.Context, device core.DeviceID, at core.Instant) (uint64, error)
	// Reachable is where somebody who joins can reach the system, such as "node.trust.example:7946", best first.
	Reachable(ctx context.Context) ([]string, error)
	// Invitation creates an invitation and generates the command's key. at lists the addresses for the joiner.
	Invitation(ctx context.Context, c members.InvitePerson, at []string) (Invitation, error)
	Arrivals(ctx context.Context, f guests.ArrivalFilter) ([]guests.ArrivalRow, error)
	Offers(ctx context.Context, f volunteers.OfferFilter) ([]volunteers.OfferRow, error)
	Rooms(ctx context.Context, f rooms.RoomFilter) ([]rooms.RoomRow, error)
	RoomDetail(ctx context.Context, id core.ID) (rooms.RoomDetail, error)
	Words(ctx context.Context, org string) (command.Words, error)
	// Listens reports whether other computers can connect to this one.
	Listens() bool
	// AddAddress connects to another computer.
	AddAddress(ctx context.Context, address string) error
}

// Invitation is what to hand to somebody: the only copy of its secret, which no list holds.
type Invitation struct {
	Grouped string // the code in lines and groups, to read out and to type
	// Save writes the one file to send, with a note at the top.
	Save func(ctx context.Context, path, note string, progress func(done, total int)) error
	// NoNode says that no always-on computer can be reached, so Save includes the shared records unless there is a shared
	// folder. With a note it always does, because a new always-on computer may be replacing the only one that could be reached.
	NoNode bool
	// Bundle saves a bundle that lets whoever has the invitation join without a network, and returns a sentence on what
	// is in it.
	Bundle func(ctx context.Context, path string, progress func(done, total int)) (string, error)
}
