package core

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
	case !m.valid():
		return Void, "invalid"
	}
	areas := make(map[string]CapArea, len(m.Areas))
	for _, a := range m.Areas {
		areas[a.Area] = a
	}
	s.Caps = append(s.Caps, Cap{Ref: e.Ref, Percent: m.Percent, From: m.From, Areas: areas})
	return Applied, ""
}

func (m *CapSet) valid() bool {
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

// Valid requires each amount to be from zero to [MaxWeek], and breakfast to cost no more than meals.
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

// UnderCap checks a rent against the cap version that its entry names, so that the result does not depend on which
// other versions have arrived.
func UnderCap(sys *System, ref Ref, area string, week Pence, on Date) (Outcome, string) {
	policy, ok := sys.CapByRef(ref)
	if !ok {
		return Waiting, "cap"
	}
	limit, _, ok := policy.Limit(area)
	switch {
	case !ok:
		return Void, "no_cap_for_area"
	case policy.From > on:
		return Void, "cap_not_in_force"
	case week > limit:
		return Void, "over_cap"
	}
	return Applied, ""
}
