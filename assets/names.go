package assets

import (
	"cmp"
	"strings"
)

// OrganisationName returns the name of an organisation, or the code if it is unknown.
func (r *Reference) OrganisationName(code string) string {
	found, _ := r.Organisation(code)
	return cmp.Or(found.Name, code)
}

// SiteName returns the name of a site, or the code if it is unknown.
func (r *Reference) SiteName(code string) string {
	found, _ := r.Workplace(code)
	return cmp.Or(found.Name, code)
}

// StaffGroupLabel returns the label of a staff group, or the code if it is unknown.
func (r *Reference) StaffGroupLabel(code string) string {
	found, _ := r.StaffGroup(code)
	return cmp.Or(found.Label, code)
}

// LanguageNames lists languages by name: "Yoruba, English". An unknown code is listed as it is.
func (r *Reference) LanguageNames(codes ...string) string {
	names := make([]string, len(codes))
	for i, code := range codes {
		found, _ := r.Language(code)
		names[i] = cmp.Or(found.Name, code)
	}
	return strings.Join(names, ", ")
}

// ShortOrgName returns an organisation's name for lists, without the ending that all trusts share.
func ShortOrgName(name string) string {
	return strings.TrimSuffix(strings.TrimSuffix(name, " NHS Foundation Trust"), " NHS Trust")
}
