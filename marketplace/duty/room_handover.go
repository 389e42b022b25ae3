package duty

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// handToHostDue hands the calendar of a room that was imported for its host to the device on which they claimed it. Leads
// may have covered for each other until then.
func handToHostDue(v command.View, r *core.Room) ([]core.Draft, error) {
	wasClaimedElsewhere := !r.ClaimedOn.IsZero() && r.ClaimedOn != r.Keeper
	if !rooms.KeptBy(r, v.Actor().Device) || r.NeedsNewer || !r.StaysWithLeads() || !wasClaimedElsewhere {
		return nil, nil
	}
	if staysWithLeads, err := members.LeavesKeepingToLeads(v, r.Facts.Host); err != nil || staysWithLeads {
		return nil, err
	}
	return []core.Draft{{Subject: r.ID, Fact: &core.KeeperHanded{To: r.ClaimedOn, Ends: r.Kept.Opened}}}, nil
}

// handOnDue hands a calendar to the trust's always-on computer, or else from its host's computer to a lead's.
func handOnDue(v command.View, r *core.Room) (_ []core.Draft, err error) {
	if r.State == core.RoomRetired || r.NeedsNewer {
		return nil, nil
	}
	to, isDue := members.NodeToHandTo(v, &r.Kept, r.Facts.HostOrg, false)
	if !isDue {
		to, isDue, err = members.LeadToHandTo(v, &r.Kept, r.Facts.HostOrg, r.Facts.Host)
	}
	if !isDue {
		return nil, err
	}
	return []core.Draft{{Subject: r.ID, Fact: r.Kept.Transfer(to)}}, nil
}
