package members

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// WithdrawInvitation cancels an invitation that reached the wrong person. No device that uses it is admitted, whatever
// the time of its entry. An invitation that is known to be used cannot be withdrawn: revoke the device instead. One
// that two devices used can be, until somebody chooses. Registrars and coordinators may do it.
type WithdrawInvitation struct {
	Invitation core.Ref
}

// Decide implements [command.Command].
func (c WithdrawInvitation) Decide(v command.View) ([]core.Draft, error) {
	sys := v.System()
	if !v.Actor().Manages() {
		return nil, core.Errorf(core.NotAllowed, "Only a Settle registrar (who manages access) or a coordinator can withdraw an "+
			"invitation. Ask one of them.")
	}
	i, ok := sys.InvitationByRef(c.Invitation)
	switch {
	case !ok:
		return nil, core.Errorf(core.NotFound, "Settle cannot find this invitation. This computer may not be up to date. "+
			"Check the list of invitations.")
	case i.Withdrawn:
		return nil, core.Errorf(core.Refused, "This invitation has already been withdrawn.")
	case len(i.Uses) == 1:
		return nil, core.Errorf(core.Refused, "This invitation has already been used. Remove the computer that used it instead.")
	}
	return []core.Draft{{Subject: sys.ID, Fact: &core.MemberUninvited{Invitation: c.Invitation}}}, nil
}
