package rooms

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// SystemFounding is what a system is founded with. Keys and the nonce come from whoever makes them; the rest from a person
// and from reference data.
type SystemFounding struct {
	System    string     // the system's name
	Person    string     // the founder's name
	Org       string     // ODS code of the founder's organisation
	Roles     core.Roles // the founder always becomes registrar and coordinator too, because a system needs both
	Rehearsal bool

	Device    core.DeviceID
	Nonce     [16]byte
	Roots     [][32]byte
	Recipient [32]byte

	Orgs []members.RecordOrganisation
	Cap  SetCap // no policy without areas
}

// Check validates the user's input for founding a system.
func (f SystemFounding) Check() error {
	if _, err := command.TidyRequired("name of the system", f.System, core.MaxName); err != nil {
		return err
	}
	if _, err := command.TidyRequired("name", f.Person, core.MaxName); err != nil {
		return err
	}
	if !core.ValidOrgCode(f.Org) {
		return members.BadOrgCode(f.Org)
	}
	if !slices.ContainsFunc(f.Orgs, func(o members.RecordOrganisation) bool { return o.Code == f.Org }) {
		return core.Errorf(core.Invalid, "There is no organisation with the code %s in the list. Choose one of the %d organisations listed.", core.Excerpt(f.Org), len(f.Orgs)).On("org")
	}
	return nil
}

// SystemFoundingDrafts returns the first entries of a system: the founding fact, whose text names the system (FieldTitle) and
// the founder (FieldName), the organisations and the first cap policy. Rings need keys: the store adds them.
func SystemFoundingDrafts(f SystemFounding) []core.Draft {
	system := core.SubjectOf(core.Ref{Device: f.Device, Seq: 1})
	drafts := []core.Draft{{
		Fact: &core.SystemFounded{
			Nonce: f.Nonce, Rehearsal: f.Rehearsal, Roots: f.Roots, Org: f.Org,
			Roles: f.Roles | core.RoleRegistrar | core.RoleCoordinator, Recipient: f.Recipient,
		},
		Private: core.Private{Text: map[core.Field]string{core.FieldTitle: f.System, core.FieldName: f.Person}},
	}}
	for _, o := range f.Orgs {
		drafts = append(drafts, o.Draft(system))
	}
	if len(f.Cap.Areas) > 0 {
		drafts = append(drafts, f.Cap.drafts(system, core.Ref{Device: f.Device, Seq: uint64(len(drafts)) + 1})...)
	}
	return drafts
}
