package marketplace

// awaits reports whether an entry has details for the user that only their other computers can open so far.
func awaits(v View, ref Ref) (bool, error) {
	if ref.IsZero() {
		return false, nil
	}
	return v.Index().Awaits(ref)
}

// owedDevice returns the device for which a host or volunteer is still owed their guest's details, or zero. That is the
// replacement of a lost one, or their first if the details were sealed before they joined or claimed their room.
func (b *briefing) owedDevice(v View, person ID, namesIn Ref, replacement DeviceID) (DeviceID, error) {
	if b.owedTo(replacement) {
		return replacement, nil
	}
	if len(b.devices) > 0 || !v.System().Reachable(person) {
		return DeviceID{}, nil
	}
	if leftOut, err := v.Index().LeavesOut(namesIn, person); err != nil || !leftOut {
		return DeviceID{}, err
	}
	return v.System().anyDeviceOf(person), nil
}

// AwaitsBriefing reports whether the user took the room over after a booking was requested, and cannot yet read the
// guest's name, needs or note.
func (r *Room) AwaitsBriefing(v View, b *Booking) (bool, error) {
	if r.ClaimedOn.IsZero() || r.Facts.Host != v.Actor().Person || !b.promised() && b.State != StateRequested ||
		b.Dates.To < DateOf(v.Now()) {
		return false, nil
	}
	if fields, err := v.Opened(b.NamesIn()); err != nil || len(fields) > 0 {
		return false, err
	}
	return v.Index().LeavesOut(b.NamesIn(), r.Facts.Host) // erased details will never come
}

// refuseUnread stops a host from accepting a request whose note may set a condition that they have not seen.
func (r *Room) refuseUnread(v View, b *Booking) error {
	if waiting, err := r.AwaitsBriefing(v, b); err != nil || !waiting {
		return err
	}
	return Errorf(Refused, "The guest’s name, their needs and any note from their lead have not reached this computer. "+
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

// AccessAdvice is like the function of that name, for a change of roles. A coordinator's computer gives access at once.
func (c ChangeRoles) AccessAdvice(by Roles, was Person) string {
	if by.Has(RoleCoordinator) || c.Org == was.Org && !(c.Roles&^was.Roles).Has(RoleLead|RoleCoordinator) {
		return ""
	}
	return AccessAdvice(by, c.Roles)
}

// AccessAdvice tells someone who invites a person with these roles who must open Settle afterwards. It is empty if
// nobody must.
func AccessAdvice(inviter, invited Roles) string {
	const why = " Until then, they can start work but cannot read earlier names, addresses or messages."
	switch {
	case !invited.Has(RoleLead | RoleCoordinator):
		return ""
	case inviter.Has(RoleCoordinator):
		return "After this person has joined, open Settle on this computer and let it share changes." + why
	}
	return "Once this person is using Settle in this role, ask a coordinator to open Settle and let it share changes." + why
}
