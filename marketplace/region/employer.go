package region

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// EmployerType is a type of organisation with its name in commands and on screens.
type EmployerType struct {
	Type        core.OrgType
	Name, Label string
}

// EmployerTypes returns every type of organisation.
func EmployerTypes() []EmployerType {
	return []EmployerType{
		{core.OrgPractice, "gp-practice", "GP practice"},
		{core.OrgCareHome, "care-home", "Care home"},
		{core.OrgHospice, "hospice", "Hospice"},
		{core.OrgUniversity, "university", "University"},
		{core.OrgTrust, "trust", "NHS trust"},
		{core.OrgCommunity, "community", "Community provider"},
		{core.OrgICB, "icb", "Integrated care board"},
		{core.OrgSubICB, "sub-icb", "Part of an integrated care board"},
		{core.OrgOther, "other", "Other"},
	}
}

// TypeNamed returns the type with a name from [EmployerTypes], or else OrgOther.
func TypeNamed(name string) core.OrgType {
	for _, t := range EmployerTypes() {
		if t.Name == name {
			return t.Type
		}
	}
	return core.OrgOther
}

// listedTypes maps the types in the reference data. All others are trusts.
var listedTypes = map[string]core.OrgType{
	"ICB": core.OrgICB, "SICBL": core.OrgSubICB, "University": core.OrgUniversity,
	"Community": core.OrgCommunity, "Community provider": core.OrgCommunity,
}

// Records returns the commands that record listed organisations, each once. A successor inherits rights, so only
// successors in the list are named.
func Records(listed ...assets.Organisation) []members.RecordOrganisation {
	indexOf := func(code string) int {
		return slices.IndexFunc(listed, func(o assets.Organisation) bool { return o.Code == code })
	}
	records := []members.RecordOrganisation{}
	for i, o := range listed {
		if indexOf(o.Code) < i {
			continue
		}
		record := members.RecordOrganisation{
			Code: o.Code, Name: o.Name, Type: cmp.Or(listedTypes[o.Type], core.OrgTrust),
			ValidFrom: dateOf(o.From), ValidTo: dateOf(o.Until),
		}
		for _, s := range o.Successors {
			if indexOf(s.Code) >= 0 {
				record.Successors = append(record.Successors, s.Code)
			}
		}
		records = append(records, record)
	}
	return records
}

// Employer is an organisation as a coordinator describes it.
type Employer struct {
	Name     string // a listed organisation's full name, usual short name or code adds that organisation
	Code     string // its ODS code; empty makes one
	Type     core.OrgType
	Postcode string // of its main workplace; may be empty
}

// AddEmployer adds an organisation to the system, with its first workplace. [NewEmployer] makes it.
type AddEmployer struct {
	Record    members.RecordOrganisation
	Workplace *SaveWorkplace // nil without a postcode
}

// NewEmployer checks an employer against the reference data.
func NewEmployer(ref *assets.Reference, e Employer) (add AddEmployer, err error) {
	e.Name, e.Code = strings.TrimSpace(e.Name), strings.ToUpper(strings.TrimSpace(e.Code))
	if err := checkName(e.Name); err != nil {
		return add, err
	}
	add.Record = members.RecordOrganisation{Code: cmp.Or(e.Code, codeFor(initialsOf(e.Name), e.Name)), Name: e.Name, Type: e.Type}
	if listed, ok := listedAs(ref, e.Name); ok && (e.Code == "" || e.Code == listed.Code) {
		add.Record = Records(listed)[0]
	} else if other, taken := ref.Organisation(add.Record.Code); taken {
		return add, invalid("org", "The code %s belongs to %s. Enter a different ODS code.", other.Code, other.Name)
	}
	if strings.TrimSpace(e.Postcode) != "" {
		site, err := NewWorkplace(ref, assets.Site{Name: add.Record.Name, Operator: add.Record.Code, Postcode: e.Postcode})
		add.Workplace = &site
		return add, err
	}
	return add, nil
}

// listedAs finds the only open organisation with exactly this code or name.
func listedAs(ref *assets.Reference, name string) (assets.Organisation, bool) {
	folded := written.Fold(name)
	found := slices.DeleteFunc(ref.Organisations(), func(o assets.Organisation) bool {
		names := append([]string{o.Code, o.Name}, o.OtherNames...)
		return !o.Until.IsZero() || !slices.ContainsFunc(names, func(n string) bool { return written.Fold(n) == folded })
	})
	if len(found) != 1 {
		return assets.Organisation{}, false
	}
	return found[0], true
}

func initialsOf(name string) string {
	var initials []byte
	for word := range strings.FieldsSeq(strings.ToUpper(written.Fold(name))) {
		if 'A' <= word[0] && word[0] <= 'Z' && len(initials) < 4 {
			initials = append(initials, word[0])
		}
	}
	return cmp.Or(string(initials), "X")
}

// Decide implements [command.Command].
func (c AddEmployer) Decide(v command.View) ([]core.Draft, error) {
	if err := requireCoordinator(v, "add an employer"); err != nil {
		return nil, err
	}
	if v.System().Orgs[c.Record.Code] != nil {
		return nil, core.Errorf(core.Refused,
			"%s is already in this system. If this is a different employer, add its town to the name.", c.Record.Name).On("name")
	}
	drafts, err := c.Record.Decide(v)
	if err == nil && c.Workplace != nil {
		drafts = append(drafts, c.Workplace.draft())
	}
	return drafts, err
}
