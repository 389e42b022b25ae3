package members

import "settle.example/settle/marketplace/core"

// CanLead reports whether someone is still a member and may act for an organisation on a day.
func CanLead(s *core.System, person core.ID, org string, on core.Date) bool {
	p := s.Persons[person]
	return p != nil && !s.HasLeft(person, 0) && s.ActsFor(core.Actor{Person: person, Org: p.Org, Roles: p.Roles}, org, on)
}
