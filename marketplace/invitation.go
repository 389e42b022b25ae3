package marketplace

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
	counted := i.counted()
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

// counted returns the uses that count. A device is admitted if it is the only one.
func (i *Invitation) counted() []DeviceID {
	if i.Withdrawn {
		return i.Upheld
	}
	return i.Uses
}

// usedBy returns the invitation that the device used.
func (s *System) usedBy(id DeviceID) (*Invitation, bool) {
	for n := range s.Invitations {
		if slices.Contains(s.Invitations[n].Uses, id) {
			return &s.Invitations[n], true
		}
	}
	return nil, false
}

// WithdrawInvitation cancels an invitation that reached the wrong person. No device that uses it is admitted, whatever
// the time of its entry. An invitation that is known to be used cannot be withdrawn: revoke the device instead. One
// that two devices used can be, until somebody chooses. Registrars and coordinators may do it.
type WithdrawInvitation struct {
	Invitation Ref
}

// Decide implements [Command].
func (c WithdrawInvitation) Decide(v View) ([]Draft, error) {
	sys := v.System()
	if !v.Actor().manages() {
		return nil, Errorf(NotAllowed, "Only a Settle registrar (who manages access) or a coordinator can withdraw an "+
			"invitation. Ask one of them.")
	}
	i, ok := sys.InvitationByRef(c.Invitation)
	switch {
	case !ok:
		return nil, Errorf(NotFound, "Settle cannot find this invitation. This computer may not be up to date. "+
			"Check the list of invitations.")
	case i.Withdrawn:
		return nil, Errorf(Refused, "This invitation has already been withdrawn.")
	case len(i.Uses) == 1:
		return nil, Errorf(Refused, "This invitation has already been used. Remove the computer that used it instead.")
	}
	return []Draft{{Subject: sys.ID, Fact: &MemberUninvited{Invitation: c.Invitation}}}, nil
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
