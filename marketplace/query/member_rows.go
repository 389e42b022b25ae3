package query

import (
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// MemberRow is a member with their devices.
type MemberRow struct {
	Person  core.Person
	Name    string
	Devices []core.Device
	This    bool

	FormerNames []string                  // so that an old list still finds them
	AlwaysOn    bool                      // it is not a person: see [members.IsComputer]
	Duplicates  []members.DuplicateRecord // merged into this record, and not listed themselves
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
	s := strings.TrimPrefix(members.LastSeenWords(now, c.Seen, c.Linked), ", ")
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
