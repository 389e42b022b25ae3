package command

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

// Awaits reports whether an entry has details for the user that only their other computers can open so far.
func Awaits(v View, ref core.Ref) (bool, error) {
	if ref.IsZero() {
		return false, nil
	}
	return v.Index().Awaits(ref)
}

// OwedDevice returns the device for which a host or volunteer is still owed their guest's details, or zero. That is the
// replacement of a lost one, or their first if the details were sealed before they joined or claimed their room.
func OwedDevice(v View, b *core.Briefing, person core.ID, namesIn core.Ref, replacement core.DeviceID) (core.DeviceID, error) {
	if b.OwedTo(replacement) {
		return replacement, nil
	}
	if len(b.Devices) > 0 || !v.System().Reachable(person) {
		return core.DeviceID{}, nil
	}
	if leftOut, err := v.Index().LeavesOut(namesIn, person); err != nil || !leftOut {
		return core.DeviceID{}, err
	}
	return AnyDeviceOf(v.System(), person), nil
}

// AwaitsBriefing reports whether the user took the room over after a booking was requested, and cannot yet read the
// guest's name, needs or note.
func AwaitsBriefing(v View, r *core.Room, b *core.Booking) (bool, error) {
	if r.ClaimedOn.IsZero() || r.Facts.Host != v.Actor().Person || !b.Promised() && b.State != core.StateRequested ||
		b.Dates.To < core.DateOf(v.Now()) {
		return false, nil
	}
	if fields, err := v.Opened(b.NamesIn()); err != nil || len(fields) > 0 {
		return false, err
	}
	return v.Index().LeavesOut(b.NamesIn(), r.Facts.Host) // erased details will never come
}

// RefuseUnread stops a host from accepting a request whose note may set a condition that they have not seen.
func RefuseUnread(v View, r *core.Room, b *core.Booking) error {
	if waiting, err := AwaitsBriefing(v, r, b); err != nil || !waiting {
		return err
	}
	return core.Errorf(core.Refused, "The guest’s name, their needs and any note from their lead have not reached this computer. "+
		"Read them after the lead’s computer has connected, then accept. If you cannot wait, phone the lead.")
}

// What a member's later computer says about details that it cannot open yet.
const (
	// WaitingName follows the description that stands in for a guest's name.
	WaitingName = " (waiting for their name)"
	// WaitingForGuest is about a booking or pairing.
	WaitingForGuest = "This computer is waiting for the guest’s details and any earlier messages. " +
		"They will appear after a recruitment lead’s computer, or your other computer, has connected."
	// WaitingForHome is about a host's own address, phone number or safety dates.
	WaitingForHome = "Some of your details are saved, but have not reached this computer yet. " +
		"They will appear after your other computer has connected. If you no longer have it, enter them again."
	// WaitingForContact is about the user's own email address or phone number.
	WaitingForContact = "Saved, but waiting for a recruitment lead’s computer or your other computer to connect"
)

// AccessAdvice tells someone who invites a person with these roles who must open Settle afterwards. It is empty if
// nobody must.
func AccessAdvice(inviter, invited core.Roles) string {
	const why = " Until then, they can start work but cannot read earlier names, addresses or messages."
	switch {
	case !invited.Has(core.RoleLead | core.RoleCoordinator):
		return ""
	case inviter.Has(core.RoleCoordinator):
		return "After this person has joined, open Settle on this computer and let it share changes." + why
	}
	return "Once this person is using Settle in this role, ask a coordinator to open Settle and let it share changes." + why
}

func AnyDeviceOf(s *core.System, person core.ID) (first core.DeviceID) {
	for id, d := range s.Devices {
		if d.Person == person && !d.Revoked && (first.IsZero() || slices.Compare(id[:], first[:]) < 0) {
			first = id
		}
	}
	return first
}
