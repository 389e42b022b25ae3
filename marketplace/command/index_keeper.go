package command

import "settle.example/settle/marketplace/core"

// KeeperRow describes the keeper of a room or offer, as far as this device knows.
type KeeperRow struct {
	Device   core.DeviceID
	Here     bool // this computer
	Hosts    bool // one of the host's devices
	AlwaysOn bool // as the device claims
	Revoked  bool // a registrar must name another
	Person   string
	OrgName  string
	Seen     core.Instant // when it was last seen; zero for never
	Linked   bool         // connected with this computer now

	SeenHidden bool // the user may not know when it was last seen

	TakeOver Way `json:"-"` // on a room's page: how the user can move the calendar to this computer, if at all
}

// Label names it within a sentence: "the host’s computer", "Royal Surrey’s always-on computer".
func (k KeeperRow) Label() string {
	switch {
	case k.Here:
		return "this computer"
	case k.Hosts:
		return "the host’s computer"
	case k.AlwaysOn && k.OrgName != "":
		return k.OrgName + "’s always-on computer"
	case k.Person != "" && k.OrgName != "":
		return k.Person + "’s computer at " + k.OrgName
	case k.Person != "":
		return k.Person + "’s computer"
	}
	return "another computer"
}
