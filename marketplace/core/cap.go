package core

import (
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
)

// Bounds on a cap policy.
const (
	MaxCapAreas = 1000
	MaxAreaName = 80
	MaxWeek     = Pence(1_000_000) // £10,000 a week, to catch typing mistakes
)

// CapByRef returns the version of the cap policy that the entry at ref set.
func (s *System) CapByRef(ref Ref) (*Cap, bool) {
	for i := range s.Caps {
		if s.Caps[i].Ref == ref {
			return &s.Caps[i], true
		}
	}
	return nil, false
}

// Limit returns the highest weekly rent without services that the policy allows in a rental area: its percentage of the
// area's average, in whole pence rounded down. ok is false for an area that the policy does not name.
func (c *Cap) Limit(area string) (limit Pence, a CapArea, ok bool) {
	a, ok = c.Areas[area]
	if !ok {
		return 0, CapArea{}, false
	}
	return a.Average * Pence(c.Percent) / 100, a, true
}

func (s *System) setCap(e *Entry, actor Actor, m *CapSet) (Outcome, string) {
	switch {
	case !actor.Roles.Has(RoleCoordinator):
		return Void, "not_allowed"
	case !m.Valid():
		return Void, "invalid"
	}
	areas := make(map[string]CapArea, len(m.Areas))
	for _, a := range m.Areas {
		areas[a.Area] = a
	}
	s.Caps = append(s.Caps, Cap{Ref: e.Ref, Percent: m.Percent, From: m.From, Areas: areas})
	return Applied, ""
}

func (m *CapSet) Valid() bool {
	if m.Percent < 1 || m.Percent > 100 || !m.From.Valid() || len(m.Areas) == 0 || len(m.Areas) > MaxCapAreas {
		return false
	}
	for _, a := range m.Areas {
		if a.Area == "" || len(a.Area) > MaxAreaName || a.Average <= 0 || a.Average > MaxWeek {
			return false
		}
	}
	return true
}

// Services holds the amounts that a cap policy adds to an area's weekly average for a rent that includes them. The
// average itself includes no services.
type Services struct {
	Bills     Pence `cbor:"1,keyasint,omitzero"`
	Breakfast Pence `cbor:"2,keyasint,omitzero"`
	Meals     Pence `cbor:"3,keyasint,omitzero"` // instead of Breakfast
}

func (s Services) Valid() bool {
	return s.Bills >= 0 && s.Bills <= MaxWeek && s.Breakfast >= 0 && s.Breakfast <= s.Meals && s.Meals <= MaxWeek
}

// CapServiced gives a version of the cap policy its sums for services. It is attached to the system.
//
// Every version of Settle voids a rent above the plain limit of the CapSet that it names. So a rent that needs the sums
// names Ceiling: a second CapSet, never in force, whose limits are those with all services.
type CapServiced struct {
	System   ID       `cbor:"1,keyasint"`
	Cap      Ref      `cbor:"2,keyasint"`
	Ceiling  Ref      `cbor:"3,keyasint"`
	Services Services `cbor:"4,keyasint"`
}

// Record implements [Attached].
func (f *CapServiced) Record() ID { return f.System }

// Kind implements [Fact].
func (CapServiced) Kind() string { return "cap.serviced" }

// Version implements [Fact].
func (CapServiced) Version() uint { return 1 }

func (s *System) serviceCap(actor Actor, m *CapServiced) (Outcome, string) {
	policy, _ := s.CapByRef(m.Cap)
	ceiling, _ := s.CapByRef(m.Ceiling)
	switch {
	case !actor.Roles.Has(RoleCoordinator):
		return Void, "not_allowed"
	case policy == nil || ceiling == nil:
		return Waiting, "cap"
	case !m.Services.Valid(), policy == ceiling, ceiling.From != MinDate, policy.paired(), ceiling.paired():
		return Void, "invalid"
	}
	policy.Services, policy.Ceiling, ceiling.CeilingOf = m.Services, m.Ceiling, m.Cap
	policy.HomesOnly = ceiling.unlimited()
	return Applied, ""
}

func (c *Cap) unlimited() bool {
	for _, a := range c.Areas {
		if a.Average < MaxWeek {
			return false
		}
	}
	return true
}

func (c *Cap) paired() bool { return !c.Ceiling.IsZero() || !c.CeilingOf.IsZero() }

// Pence is an amount of money in whole pence. Amounts are never floating point.
type Pence int64

// String returns the amount in pounds: £118.52, £1,200.00, −£3.50.
func (p Pence) String() string { return strings.Replace(plural.Pounds(int64(p)), "-", "−", 1) }

// Week returns the amount as a weekly rent: £118.52 a week.
func (p Pence) Week() string { return p.String() + " a week" }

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
	case !m.Valid():
		return Void, "invalid"
	}
	s.Orgs[m.Code] = &Org{
		Code: m.Code, Type: m.Type, ValidFrom: m.ValidFrom, ValidTo: m.ValidTo,
		Successors: slices.Clone(m.Successors), Name: e.Ref,
	}
	return Applied, ""
}

func (m *OrgRecorded) Valid() bool {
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
