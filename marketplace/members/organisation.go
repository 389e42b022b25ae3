package members

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// RecordOrganisation creates or updates an organisation of the system. Only coordinators may do it.
type RecordOrganisation struct {
	Code       string // ODS code
	Name       string
	Type       core.OrgType
	ValidFrom  core.Date
	ValidTo    core.Date // the last day; zero if it has no end
	Successors []string
}

// Decide implements [command.Command].
func (c RecordOrganisation) Decide(v command.View) ([]core.Draft, error) {
	if !v.Actor().Roles.Has(core.RoleCoordinator) {
		return nil, core.Errorf(core.NotAllowed, "Only a coordinator can add or change organisations. Ask your coordinator.")
	}
	c.Code = strings.ToUpper(strings.TrimSpace(c.Code))
	if !core.ValidOrgCode(c.Code) {
		return nil, BadOrgCode(c.Code)
	}
	name, err := command.TidyRequired("name of the organisation", c.Name, core.MaxLine)
	if err != nil {
		return nil, err
	}
	c.Name = name
	if c.ValidTo != 0 && c.ValidFrom != 0 && c.ValidTo < c.ValidFrom {
		return nil, core.Errorf(core.Invalid, "The last day (%s) must be the same as or after the first day (%s).", c.ValidTo.Long(), c.ValidFrom.Long()).On("valid_to")
	}
	for _, next := range c.Successors {
		if next == c.Code {
			return nil, core.Errorf(core.Invalid, "%s is this organisation's own code. Enter the code of the organisation that replaced it.", c.Code).On("successors")
		}
		if !core.ValidOrgCode(next) {
			return nil, BadOrgCode(next)
		}
	}
	if len(c.Successors) > core.MaxSuccessors {
		return nil, core.Errorf(core.Invalid, "You can enter up to %d organisations that replaced this one. Enter only the main ones.", core.MaxSuccessors).On("successors")
	}
	return []core.Draft{c.Draft(v.System().ID)}, nil
}

// Draft returns the entry that records the organisation. It checks nothing.
func (c RecordOrganisation) Draft(system core.ID) core.Draft {
	return core.Draft{
		Subject: system,
		Fact: &core.OrgRecorded{
			Code: c.Code, Type: c.Type, ValidFrom: c.ValidFrom, ValidTo: c.ValidTo, Successors: slices.Clone(c.Successors),
		},
		Private: core.Private{Text: map[core.Field]string{core.FieldName: c.Name}},
	}
}

// BadOrgCode returns the error for a text that is not an ODS code.
func BadOrgCode(code string) *core.Error {
	return core.Errorf(core.Invalid, "%q is not an organisation code. Enter the ODS code in capital letters and numbers, like RA2.", core.Excerpt(code)).On("org")
}

// OrgNames names organisations: as the system recorded them, else as the reference data do. Both may be nil.
type OrgNames struct {
	Recorded  []OrgRow
	Reference *assets.Reference
}

// Lookup returns an organisation's name, or "" if none is known.
func (n *OrgNames) Lookup(code string) string {
	for i := range n.Recorded {
		if o := &n.Recorded[i]; o.Code == code && o.NameText != "" {
			return o.NameText
		}
	}
	if n.Reference == nil {
		return ""
	}
	o, _ := n.Reference.Organisation(code)
	return o.Name
}

// Name returns an organisation's name, or its code if none is known.
func (n *OrgNames) Name(code string) string { return cmp.Or(n.Lookup(code), code) }

// OrgRow is an organisation in a list.
type OrgRow struct {
	core.Org
	NameText string
	KeptDays int // see System.Retention
}
