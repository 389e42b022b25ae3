package core

import "slices"

// MaxSuccessors limits an organisation's successors, and how far a chain of them is followed.
const MaxSuccessors = 16

// OrgOn returns an organisation's code on a date: the same code while it is valid, then its successor's, and so on. If
// it was split, the first successor is used. An unknown code is returned unchanged.
func (s *System) OrgOn(code string, on Date) string {
	for range MaxSuccessors {
		o, ok := s.Orgs[code]
		if !ok || o.ValidTo.IsZero() || on <= o.ValidTo || len(o.Successors) == 0 {
			return code
		}
		code = o.Successors[0]
	}
	return code
}

// related reports whether one organisation succeeds the other, or they share a successor, on any date.
func (s *System) related(a, b string) bool {
	after := s.successorsOf(a)
	return slices.ContainsFunc(s.successorsOf(b), func(code string) bool { return slices.Contains(after, code) })
}

// successorsOf returns the organisation and all that follow it.
func (s *System) successorsOf(code string) []string {
	all := []string{code}
	for i := 0; i < len(all) && i < MaxSuccessors; i++ {
		if o := s.Orgs[all[i]]; o != nil {
			for _, next := range o.Successors {
				if !slices.Contains(all, next) {
					all = append(all, next)
				}
			}
		}
	}
	return all
}

// ValidOrgCode checks an organisation's code. An ODS code has three to six capital letters and digits; the limits are
// wider for other schemes.
func ValidOrgCode(code string) bool {
	if len(code) < 2 || len(code) > maxOrgCode {
		return false
	}
	for _, c := range []byte(code) {
		if (c < 'A' || c > 'Z') && (c < '0' || c > '9') && c != '-' {
			return false
		}
	}
	return true
}

func (s *System) recordOrg(e *Entry, actor Actor, m *OrgRecorded) (Outcome, string) {
	switch {
	case !actor.Roles.Has(RoleCoordinator):
		return Void, "not_allowed"
	case !m.valid():
		return Void, "invalid"
	}
	s.Orgs[m.Code] = &Org{
		Code: m.Code, Type: m.Type, ValidFrom: m.ValidFrom, ValidTo: m.ValidTo,
		Successors: slices.Clone(m.Successors), Name: e.Ref,
	}
	return Applied, ""
}

func (m *OrgRecorded) valid() bool {
	if !ValidOrgCode(m.Code) || len(m.Successors) > MaxSuccessors {
		return false
	}
	for _, next := range m.Successors {
		if !ValidOrgCode(next) {
			return false
		}
	}
	return (m.ValidFrom.IsZero() || m.ValidFrom.Valid()) && (m.ValidTo.IsZero() || m.ValidTo.Valid())
}

// IsLeadAt reports whether the actor is a lead at an organisation or its successor. Being a coordinator does not count.
func (s *System) IsLeadAt(a Actor, org string, on Date) bool {
	return a.Roles.Has(RoleLead) && s.Belongs(a, org, on)
}

// ActsFor reports whether the actor acts for an organisation on a date, directly or through its successor.
func (s *System) ActsFor(a Actor, org string, on Date) bool {
	return a.Speaks(org) || a.Roles.Has(RoleLead) && s.OrgOn(org, on) == s.OrgOn(a.Org, on)
}

// Belongs reports whether the actor belongs to an organisation on a date, directly or through its successor.
func (s *System) Belongs(a Actor, org string, on Date) bool {
	return a.Org == org || s.OrgOn(org, on) == s.OrgOn(a.Org, on)
}
