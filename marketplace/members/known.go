package members

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// AllKnown returns every member, in the order of their ids, with the details that this computer can read.
func AllKnown(v command.View) ([]KnownMember, error) {
	var all []KnownMember
	for _, p := range v.System().Persons {
		text, err := v.Text(p.Name)
		if err != nil {
			return nil, err
		}
		m := KnownMember{Person: p, Name: text[core.FieldName]}
		if m.FormerNames, err = p.FormerNames(v.Text); err != nil {
			return nil, err
		}
		m.Contact, err = ReplayContact(v, p.ID, func(e *core.Entry) (bool, error) {
			fields, err := v.Opened(e.Ref)
			if email := fields[core.FieldEmail]; email != "" {
				m.Emails = append(m.Emails, strings.ToLower(email))
			}
			return true, err
		})
		if err == nil {
			err = m.Contact.Open(v)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, m)
	}
	slices.SortFunc(all, func(a, b KnownMember) int { return slices.Compare(a.ID[:], b.ID[:]) })
	return WithoutDuplicates(v, all)
}

// WithoutDuplicates folds the names and email addresses of merged records into the ones that stay.
func WithoutDuplicates(v command.View, all []KnownMember) ([]KnownMember, error) {
	merges, err := v.Index().Merges()
	if err != nil || len(merges.ByDuplicate) == 0 {
		return all, err
	}
	at := make(map[core.ID]int, len(all))
	for i := range all {
		at[all[i].ID] = i
	}
	for i := range all {
		for _, id := range merges.Duplicates(all[i].ID) {
			other := &all[at[id]]
			all[i].Emails = slices.Concat(other.Emails, all[i].Emails)
			all[i].Duplicates = append(all[i].Duplicates, *other)
		}
	}
	return slices.DeleteFunc(all, func(m KnownMember) bool { return merges.ByDuplicate[m.ID] != nil }), nil
}

// ImportedRoles are the roles that a list may give. Any other is given to one person at a time.
const ImportedRoles = core.RoleHost | core.RoleVolunteer

// KnownMember is a member with the details that a list may know them by.
type KnownMember struct {
	*core.Person
	Name    string
	Contact ContactDetails
	Emails  []string // every address that they have had, in lower case, so that an old list still finds them

	FormerNames []string
	Duplicates  []KnownMember // records that were merged into this one. Emails includes theirs
}
