package command

import (
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
)

// CheckOrg returns an error for an organisation that the system does not have.
func CheckOrg(s *core.System, code string) error {
	if _, ok := s.Orgs[code]; ok {
		return nil
	}
	if ref, err := assets.Builtin(); err == nil && ref.OrganisationName(code) != code {
		return core.Errorf(core.NotFound, "%s (%s) is not in this system. Ask your coordinator to add it as an employer.", ref.OrganisationName(code), code).On("org")
	}
	return core.Errorf(core.NotFound, "There is no organisation with the code %q in this system. "+
		"Check the code, or ask your coordinator to add the organisation.", core.Excerpt(code)).On("org")
}

// OrgLabel names an organisation in a refusal, where only its code is at hand. An employer that a coordinator added keeps its code.
func OrgLabel(code string) string {
	ref, err := assets.Builtin()
	if err != nil {
		return code
	}
	return ref.OrganisationName(code)
}

// OrgCodes returns the codes that mean the same organisation as code on a day.
func OrgCodes(sys *core.System, code string, on core.Date) []string {
	if code == "" {
		return nil
	}
	current := sys.OrgOn(code, on)
	all := []string{code}
	for other := range sys.Orgs {
		if other != code && sys.OrgOn(other, on) == current {
			all = append(all, other)
		}
	}
	return all
}
