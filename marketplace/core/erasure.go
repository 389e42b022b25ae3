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

// LetterWritten is a message, a check-in or a concern. It is padded and sealed, so only its readers know which. It has
// a separate subject and no plain content.
type LetterWritten struct{}

func (LetterWritten) Kind() string { return "letter.written" }

func (LetterWritten) Version() uint { return 1 }

// PartyBriefed seals the guests' details to a host or volunteer again: for a device that replaced a lost one, or after
// the flight, terminal or telephone number changed. Leads' devices write it as a duty. It is attached to the room or
// offer.
type PartyBriefed struct {
	Of      ID       `cbor:"1,keyasint"`
	About   ID       `cbor:"2,keyasint"` // the booking or pairing
	People  []ID     `cbor:"3,keyasint"` // whom it names, so that it is erased with them
	For     DeviceID `cbor:"4,keyasint,omitzero"`
	Changes int      `cbor:"5,keyasint,omitzero"` // how many changes of the arrival its author had seen
}

// Record implements [Attached].
func (f *PartyBriefed) Record() ID { return f.Of }

// Kind implements [Fact].
func (PartyBriefed) Kind() string { return "party.briefed" }

// Version implements [Fact].
func (PartyBriefed) Version() uint { return 1 }

// Briefing is the fold of the PartyBriefed entries of a booking or pairing. changes and devices only grow, so devices
// with different data cannot trigger each other for ever.
type Briefing struct {
	entry   Ref
	Changes int
	Devices []DeviceID
}

func (b *Briefing) take(e *Entry, fact *PartyBriefed) {
	news := !fact.For.IsZero() && !slices.Contains(b.Devices, fact.For)
	if news {
		b.Devices = append(b.Devices, fact.For)
	}
	if news || fact.Changes >= b.Changes {
		b.entry, b.Changes = e.Ref, max(b.Changes, fact.Changes)
	}
}

func (f *offerFold) brief(e *Entry, actor Actor, fact *PartyBriefed) (Outcome, string) {
	p := f.offer.Pairing(fact.About)
	switch {
	case p == nil:
		return Waiting, "pairing"
	case !f.sys.ActsFor(actor, p.Facts.GuestOrg, e.Date()):
		return Void, "not_allowed"
	}
	p.Brief.take(e, fact)
	return Applied, ""
}
