package command

import "settle.example/settle/marketplace/core"

// Me is the person at this device and the system that it belongs to.
type Me struct {
	core.Actor
	Name      string
	OrgName   string
	System    string
	Rehearsal bool
	Removed   bool // this computer knows that it has been removed, so it has no roles and shows no records
	AlwaysOn  bool // the member is an always-on computer, and not a person
	OneTrust  bool // every member, room and guest is at their own organisation, so pages need not say whose each is
}

// SeesSeveralTrusts reports whether their lists of guests need a filter for trusts.
func (m Me) SeesSeveralTrusts() bool { return m.Roles.Has(core.RoleCoordinator) && !m.OneTrust }

// SettingLeadPhone is the key under which a computer keeps the number that its user gives to guests.
const SettingLeadPhone = "lead.phone"
