package members

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Someone who lets their leads answer should be as quick to book as someone without Settle. So a lead's computer keeps
// their calendar or offer, and nothing waits for a PC on their ward.

// LeavesKeepingToLeads reports whether a host or volunteer has chosen that. A lead keeps their own.
func LeavesKeepingToLeads(v command.View, owner core.ID) (bool, error) {
	p := v.System().Persons[owner]
	if p == nil || p.Roles.Has(LeadRoles) {
		return false, nil
	}
	choices, err := ContactChoicesOf(v, owner)
	return choices.OwnChoice && choices.LeadsAnswer, err
}

// LeadToHandTo returns the lead's computer to which this one should hand its user's calendar or offer. That happens
// once, so a record that is handed back stays here. A trust's always-on computer comes first: see [NodeToHandTo].
func LeadToHandTo(v command.View, e *core.Epoch, org string, owner core.ID) (to core.DeviceID, isDue bool, _ error) {
	sys, me := v.System(), v.Actor()
	keepsOwn := me.Device == e.Keeper && e.Begun && me.Person == owner
	if !keepsOwn || sys.NodeOf(org, core.DateOf(v.Now())).Active || hasHandedOver(sys, e, owner) {
		return to, false, nil
	}
	if hasChosen, err := LeavesKeepingToLeads(v, owner); err != nil || !hasChosen {
		return to, false, err
	}
	to = leadsComputer(v, org)
	return to, !to.IsZero(), nil
}

// hasHandedOver reports whether a lead has kept the record since one of its owner's computers did.
func hasHandedOver(sys *core.System, e *core.Epoch, owner core.ID) bool {
	leadCameLater := false
	for _, keeper := range e.After { // the latest first
		d := sys.Devices[keeper.Device]
		switch {
		case d == nil:
		case d.Person == owner && leadCameLater:
			return true
		case d.Person != owner && sys.Persons[d.Person].EverHeld(LeadRoles):
			leadCameLater = true
		}
	}
	return false
}

// leadsComputer prefers the computer that invited the user, whose owner is likely to book them. Any colleague can cover.
func leadsComputer(v command.View, org string) (chosen core.DeviceID) {
	sys, me := v.System(), v.Actor()
	var candidates []core.DeviceID
	for id := range sys.Devices {
		lead, isMember := sys.ActorOf(id)
		if isMember && sys.IsLeadAt(lead, org, core.DateOf(v.Now())) && len(sys.SuccessorsOf(id)) == 0 {
			candidates = append(candidates, id)
		}
	}
	if len(candidates) == 0 {
		return chosen
	}

	slices.SortFunc(candidates, core.CompareDevices)
	chosen = candidates[0]
	for _, invitation := range sys.Invitations {
		if invitation.Person == me.Person && slices.Contains(candidates, invitation.Ref.Device) {
			chosen = invitation.Ref.Device
		}
	}
	return chosen
}
