package core

import "slices"

// ID names the invitation in lists.
func (i *Invitation) ID() ID { return SubjectOf(i.Ref) }

// InvitationState is the state of an invitation.
type InvitationState uint8

// The states of an invitation.
const (
	InvitationOpen InvitationState = iota
	InvitationUsed
	InvitationUsedTwice // nobody is admitted until a registrar chooses
	InvitationRunOut
	InvitationWithdrawn // no device that used it is admitted
)

var invitationStates = []string{"open", "used", "used twice", "run out", "withdrawn"}

// String returns the state's display name.
func (s InvitationState) String() string {
	return invitationStates[min(int(s), len(invitationStates)-1)]
}

// MarshalText is String, for JSON.
func (s InvitationState) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// StateAt returns the invitation's state at a time.
func (i *Invitation) StateAt(now Instant) InvitationState {
	counted := i.CountedUses()
	switch {
	case len(counted) > 1:
		return InvitationUsedTwice
	case len(counted) == 1:
		return InvitationUsed
	case i.Withdrawn:
		return InvitationWithdrawn
	case !i.Until.IsZero() && now > i.Until:
		return InvitationRunOut
	}
	return InvitationOpen
}

// CountedUses returns the uses that count. A device is admitted if it is the only one.
func (i *Invitation) CountedUses() []DeviceID {
	if i.Withdrawn {
		return i.Upheld
	}
	return i.Uses
}

// InvitationUsedBy returns the invitation that the device used.
func (s *System) InvitationUsedBy(id DeviceID) (*Invitation, bool) {
	for n := range s.Invitations {
		if slices.Contains(s.Invitations[n].Uses, id) {
			return &s.Invitations[n], true
		}
	}
	return nil, false
}

// InvitationByRef returns the invitation in the entry at ref.
func (s *System) InvitationByRef(ref Ref) (*Invitation, bool) {
	for n := range s.Invitations {
		if s.Invitations[n].Ref == ref {
			return &s.Invitations[n], true
		}
	}
	return nil, false
}
