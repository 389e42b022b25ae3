package marketplace

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/assets"
)

// ValidOn reports whether the organisation exists on a date.
func (o *Org) ValidOn(on Date) bool {
	return (o.ValidFrom.IsZero() || on >= o.ValidFrom) && (o.ValidTo.IsZero() || on <= o.ValidTo)
}

// RecordOrganisation creates or updates an organisation of the system. Only coordinators may do it.
type RecordOrganisation struct {
	Code       string // ODS code
	Name       string
	Type       OrgType
	ValidFrom  Date
	ValidTo    Date // the last day; zero if it has no end
	Successors []string
}

// Decide implements [Command].
func (c RecordOrganisation) Decide(v View) ([]Draft, error) {
	if !v.Actor().Roles.Has(RoleCoordinator) {
		return nil, Errorf(NotAllowed, "Only a coordinator can add or change organisations. Ask your coordinator.")
	}
	c.Code = strings.ToUpper(strings.TrimSpace(c.Code))
	if !validOrgCode(c.Code) {
		return nil, badOrgCode(c.Code)
	}
	name, err := needed("name of the organisation", c.Name, MaxLine)
	if err != nil {
		return nil, err
	}
	c.Name = name
	if c.ValidTo != 0 && c.ValidFrom != 0 && c.ValidTo < c.ValidFrom {
		return nil, Errorf(Invalid, "The last day (%s) must be the same as or after the first day (%s).", c.ValidTo.Long(), c.ValidFrom.Long()).On("valid_to")
	}
	for _, next := range c.Successors {
		if next == c.Code {
			return nil, Errorf(Invalid, "%s is this organisation's own code. Enter the code of the organisation that replaced it.", c.Code).On("successors")
		}
		if !validOrgCode(next) {
			return nil, badOrgCode(next)
		}
	}
	if len(c.Successors) > maxSuccessors {
		return nil, Errorf(Invalid, "You can enter up to %d organisations that replaced this one. Enter only the main ones.", maxSuccessors).On("successors")
	}
	return []Draft{c.draft(v.System().ID)}, nil
}

func (c RecordOrganisation) draft(system ID) Draft {
	return Draft{
		Subject: system,
		Fact: &OrgRecorded{
			Code: c.Code, Type: c.Type, ValidFrom: c.ValidFrom, ValidTo: c.ValidTo, Successors: slices.Clone(c.Successors),
		},
		Private: Private{Text: map[Field]string{FieldName: c.Name}},
	}
}

func badOrgCode(code string) *Error {
	return Errorf(Invalid, "%q is not an organisation code. Enter the ODS code in capital letters and numbers, like RA2.", clip(code)).On("org")
}

// knownOrg returns an error for an organisation that the system does not have.
func (s *System) knownOrg(code string) error {
	if _, ok := s.Orgs[code]; ok {
		return nil
	}
	if ref, err := assets.Builtin(); err == nil && ref.OrganisationName(code) != code {
		return Errorf(NotFound, "%s (%s) is not in this system. Ask your coordinator to add it as an employer.", ref.OrganisationName(code), code).On("org")
	}
	return Errorf(NotFound, "There is no organisation with the code %q in this system. "+
		"Check the code, or ask your coordinator to add the organisation.", clip(code)).On("org")
}

// OrgLabel names an organisation in a refusal, where only its code is at hand. An employer that a coordinator added keeps its code.
func OrgLabel(code string) string {
	ref, err := assets.Builtin()
	if err != nil {
		return code
	}
	return ref.OrganisationName(code)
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
