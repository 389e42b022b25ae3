package safety

import (
	"cmp"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// The lists in which the store keeps this package's entries.
const (
	ListStops     = command.SafetyList(core.NoteStop)
	ListIncidents = command.SafetyList(core.NoteIncident)
	ListAnswers   = command.SafetyList(core.NoteAnswers)

	ListApprovals command.SafetyList = 100
	ListPolicies  command.SafetyList = 101
	ListUpdates   command.SafetyList = 102
	ListMerges    command.SafetyList = 103 // of members
	ListLeads     command.SafetyList = 104 // who can read a report about a match
)

// ListKeyOf returns where an entry is listed, if it is one of this package's.
func ListKeyOf(e *core.Entry) (command.SafetyKey, bool) {
	switch f := e.Fact.(type) {
	case *core.LeadsNoted:
		return command.SafetyKey{List: command.SafetyList(f.Topic), About: cmp.Or(f.Thread, e.Subject)}, true
	case *core.MemberChecked:
		return command.SafetyKey{List: ListApprovals, About: f.Person}, true
	case *core.MemberMerged:
		return command.SafetyKey{List: ListMerges, About: f.Person}, true
	case *core.LeadsCopied:
		return command.SafetyKey{List: ListLeads, About: f.Pairing}, true
	case *core.ChecksSet:
		return command.SafetyKey{List: ListPolicies}, true
	case *core.DeviceUpdated, *core.DeviceReads:
		return command.SafetyKey{List: ListUpdates, About: core.ID(e.Ref.Device[:])}, true
	}
	return command.SafetyKey{}, false
}

// RoomPlaceOf returns the row of a folded room.
func RoomPlaceOf(r *core.Room) command.RoomPlace {
	return command.RoomPlace{
		ID: r.ID, Home: r.Facts.Home, Host: r.HostPerson(), Outcode: r.Facts.Outcode, Supply: r.Facts.Supply, State: r.State,
	}
}
