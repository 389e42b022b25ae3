package marketplace

import "slices"

// Invitation is a single-use invitation for a device.
type Invitation struct {
	Ref    Ref
	Person ID // the invited person
	By     ID // who invited
	At     Instant
	Until  Instant // zero: it does not expire
	// Uses lists, by id, the devices that used it and were not revoked from their first entry. If there are several, none
	// is admitted until somebody chooses.
	Uses []DeviceID
	// Withdrawn means that only upheld devices are admitted.
	Withdrawn bool
	Upheld    []DeviceID // a subset of Uses; if there are several, none is admitted until somebody chooses
}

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

// countUses fills in the devices that used each invitation.
func (s *System) countUses(f *systemFold) {
	for n := range s.Invitations {
		i := &s.Invitations[n]
		for _, use := range f.uses[i.Ref] {
			if id := use.Ref.Device; !f.revokedFromStart(id) && !slices.Contains(i.Uses, id) {
				i.Uses = append(i.Uses, id)
			}
		}
		slices.SortFunc(i.Uses, compareDevices)
		if i.Withdrawn = s.withdrawn[i.Ref]; !i.Withdrawn {
			continue
		}
		for _, id := range i.Uses {
			if f.upheld[id] {
				i.Upheld = append(i.Upheld, id)
			}
		}
	}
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

func (f *systemFold) uninvite(actor Actor, m *MemberUninvited) (Outcome, string) {
	switch inv := f.invitation(m.Invitation); {
	case !actor.manages():
		return Void, "not_allowed"
	case inv == nil:
		return Waiting, "invitation"
	case inv.Key == [32]byte{}:
		return Void, "invalid"
	}
	f.cur.withdrawn[m.Invitation] = true
	return Applied, ""
}

func (f *systemFold) uphold(actor Actor, m *MemberUpheld) (Outcome, string) {
	if !actor.manages() {
		return Void, "not_allowed"
	}
	if m.Device.IsZero() {
		return Void, "invalid"
	}
	return Applied, ""
}

// isWithdrawn also checks the previous round, because a withdrawal affects uses that precede it in fold order.
func (f *systemFold) isWithdrawn(invitation Ref) bool {
	return f.prev.withdrawn[invitation] || f.cur.withdrawn[invitation]
}

// competes reports whether a use of an invitation would admit its device if it were the only one.
func (f *systemFold) competes(use *Entry, invitation Ref) bool {
	id := use.Ref.Device
	return !f.revokedFromStart(id) && (!f.isWithdrawn(invitation) || f.upheld[id])
}

// maxUpholdRounds limits how often the fold restarts because a device was upheld.
const maxUpholdRounds = 8

// upholdMore adds the devices that applied MemberUpheld entries name, and reports whether any is new. It runs only
// after the fold has converged, so that a device cannot uphold itself, directly or through those that it admits.
func (f *systemFold) upholdMore() bool {
	more := false
	for i, e := range f.entries {
		if m, ok := e.Fact.(*MemberUpheld); ok && f.outcomes[i].outcome == Applied && !f.upheld[m.Device] {
			f.upheld[m.Device] = true
			more = true
		}
	}
	return more
}
