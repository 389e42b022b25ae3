package core

import "slices"

// MemberRenamed corrects a member's name, which is in its text. It is attached to the system.
type MemberRenamed struct {
	System ID `cbor:"1,keyasint"`
	Person ID `cbor:"2,keyasint"`
}

// Record implements [Attached].
func (f *MemberRenamed) Record() ID { return f.System }

// Kind implements [Fact].
func (MemberRenamed) Kind() string { return "member.renamed" }

// Version implements [Fact].
func (MemberRenamed) Version() uint { return 1 }

// Names returns the entries with every name that the member has had, oldest first.
func (p *Person) Names() []Ref { return append(slices.Clip(p.formerNames), p.Name) }

// Added returns the entry that made the person a member.
func (p *Person) Added() Ref { return p.Names()[0] }

// rename accepts any lead whom the member has had, so that a correction still counts after they change trust or get a
// computer. The command is stricter.
func (s *System) rename(e *Entry, f *MemberRenamed) judgement {
	actor, outcome, why := s.Author(e)
	p := s.Persons[f.Person]
	ledBy := func(t Term) bool { return s.ActsFor(actor, t.Org, e.Date()) }
	switch {
	case outcome != Applied:
		return judgement{outcome, why}
	case f.System != s.ID:
		return judgement{Void, "other_system"}
	case p == nil:
		return judgement{Waiting, "membership"}
	case actor.Person != p.ID && !actor.Manages() && !slices.ContainsFunc(p.Terms, ledBy):
		return judgement{Void, "not_allowed"}
	}
	p.formerNames, p.Name, p.Renamed = p.Names(), e.Ref, e.Clock
	return judgement{Applied, ""}
}
