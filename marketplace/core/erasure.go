package core

import "slices"

// PartsErased permanently removes the private parts of the named entries on every replica. Their facts stay, because
// facts hold no personal data.
type PartsErased struct {
	Refs []Ref `cbor:"1,keyasint"`
}

func (PartsErased) Kind() string { return "private.erased" }

func (PartsErased) Version() uint { return 1 }

// Erasure lists the private parts to erase.
type Erasure struct {
	Refs []Ref
}

// MaxErased bounds the entries that one erasure names.
const MaxErased = 500

// FoldErasure folds an erasure, which is one entry. A coordinator may erase any entry; others only those that they
// wrote and those with their names. The founding entry cannot be erased.
func FoldErasure(sys *System, entries []*Entry) (*Erasure, []Verdict) {
	var erasure *Erasure
	verdicts := foldEach(sys, entries, func(e *Entry, actor Actor) (Outcome, string) {
		fact, ok := e.Fact.(*PartsErased)
		switch {
		case !ok || e.Subject != SubjectOf(e.Ref):
			return Void, "misplaced"
		case len(fact.Refs) == 0 || len(fact.Refs) > MaxErased:
			return Void, "invalid"
		}
		for _, ref := range fact.Refs {
			if outcome, why := sys.MayErase(actor, ref); outcome != Applied {
				return outcome, why
			}
		}
		erasure = &Erasure{Refs: slices.Clone(fact.Refs)}
		return Applied, ""
	})
	return erasure, verdicts
}

// MayErase allows a coordinator, the entry's author or the person it names. For others, an unknown device means waiting.
func (s *System) MayErase(actor Actor, ref Ref) (Outcome, string) {
	switch {
	case ref.Device.IsZero() || ref.Seq == 0 || ref == s.Founded:
		return Void, "invalid"
	case actor.Roles.Has(RoleCoordinator) || s.AuthoredOrNames(actor.Person, ref):
		return Applied, ""
	case s.Devices[ref.Device] == nil:
		return Waiting, "membership"
	}
	return Void, "not_allowed"
}

// AuthoredOrNames reports whether the person wrote the entry, or it names them.
func (s *System) AuthoredOrNames(person ID, ref Ref) bool {
	if p := s.Persons[person]; p != nil && slices.Contains(p.Names(), ref) {
		return true
	}
	d := s.Devices[ref.Device]
	return d != nil && d.Person == person
}

// Bounds on how long an organisation keeps its arrivals' details, in days.
const (
	MinRetention = 30
	MaxRetention = 3660
)

// RetentionSet says how long an organisation keeps the sealed details of its arrivals. It is attached to the system.
type RetentionSet struct {
	System ID     `cbor:"1,keyasint"`
	Org    string `cbor:"2,keyasint"`
	Days   int    `cbor:"3,keyasint"`
}

// Record implements [Attached].
func (f *RetentionSet) Record() ID { return f.System }

// Kind implements [Fact].
func (RetentionSet) Kind() string { return "org.retention_set" }

// Version implements [Fact].
func (RetentionSet) Version() uint { return 1 }

func (s *System) setRetention(actor Actor, m *RetentionSet) (Outcome, string) {
	switch {
	case !actor.Speaks(m.Org):
		return Void, "not_allowed"
	case !ValidOrgCode(m.Org), m.Days < MinRetention, m.Days > MaxRetention:
		return Void, "invalid"
	}
	if s.retention == nil {
		s.retention = map[string]int{}
	}
	s.retention[m.Org] = m.Days
	return Applied, ""
}
