package core

import (
	"maps"
	"slices"
)

// SystemFold is a folded system that can take in new members without being folded again. It never changes.
//
// It takes an invitation, a join by invitation, a new ring or a grant, wherever that falls in fold order, if the entry is in
// effect and cannot affect any other. Every round of [FoldSystem] would then judge the others as before, so the result is
// the same.
type SystemFold struct {
	System *System

	base  *foldIndex     // nil if the system must always be folded again
	added map[Ref]*Entry // taken in since base was made
}

// foldIndex is what extending needs to know about the entries of a full fold.
type foldIndex struct {
	placed    map[Ref]*Entry // the founding, invitations, rings and grants in effect, to compare their order
	lastRoles map[ID]*Entry  // each person's last change of roles in effect

	// What other entries name, and would be judged differently for if it arrived or was used.
	refs    map[Ref]bool
	ids     map[ID]bool
	devices map[DeviceID]bool
}

// NewSystemFold is like [FoldSystem], but its result can be extended.
func NewSystemFold(entries []*Entry, v Verifier) (*SystemFold, []Verdict) {
	f, late := foldMembers(entries, v)
	verdicts := append(f.verdicts(), f.applyLate(late)...)
	fold := &SystemFold{System: f.cur}
	// Added entries need up to four more rounds than the others, which must not reach the limit.
	if f.founding != nil && f.mostRounds <= maxRounds/2 {
		fold.base = f.index(late, verdicts)
	}
	return fold, verdicts
}

func (f *systemFold) index(late []*Entry, verdicts []Verdict) *foldIndex {
	x := &foldIndex{
		placed: make(map[Ref]*Entry, len(f.byRef)+len(f.cur.Rings)), lastRoles: map[ID]*Entry{},
		refs: map[Ref]bool{}, ids: map[ID]bool{}, devices: map[DeviceID]bool{},
	}
	aside := make(map[Ref]bool, len(verdicts))
	for _, v := range verdicts {
		aside[v.Ref] = true
	}
	for _, e := range slices.Concat(f.entries, late) {
		if aside[e.Ref] {
			x.devices[e.Ref.Device] = true
			x.noteNames(e.Fact)
			continue
		}
		switch fact := e.Fact.(type) {
		case *SystemFounded, *MemberInvited, *RingGranted:
			x.placed[e.Ref] = e
		case *RingMade:
			x.placed[e.Ref] = e
			x.noteNames(fact)
		case *MemberRoles:
			x.lastRoles[fact.Person] = e
		case *MemberUpheld, *LogRewritten: // in effect even if the device is unknown
			x.noteNames(fact)
		}
	}
	delete(x.ids, ID{})
	return x
}

// noteNames records everything that the fold looks up for a fact.
func (x *foldIndex) noteNames(fact Fact) {
	switch f := fact.(type) {
	case *MemberJoined:
		x.refs[f.Invitation], x.devices[f.Of], x.ids[f.Person] = true, true, true
	case *MemberInvited:
		x.ids[f.Person] = true
	case *MemberRoles:
		x.ids[f.Person] = true
	case *MemberRenamed:
		x.ids[f.Person] = true
	case revoker:
		x.devices[f.revocation().Device] = true
	case *MemberUninvited:
		x.refs[f.Invitation] = true
	case *MemberUpheld:
		x.devices[f.Device] = true
	case *RingMade:
		x.ids[f.Replaces] = true
	case *RingGranted:
		x.ids[f.Ring] = true
	case *MemberDated:
		x.refs[f.Of] = true
	case *LogHeld:
		x.devices[f.Device] = true
	case *LogRewritten:
		x.devices[f.Device] = true
	}
}

// With returns the fold with further entries, in any order, all of which are then in effect. It returns false if the
// system must be folded again instead.
func (f *SystemFold) With(entries []*Entry, v Verifier) (*SystemFold, bool) {
	if f.base == nil {
		return nil, false
	}
	sys := *f.System
	x := &extension{SystemFold: SystemFold{System: &sys, base: f.base, added: map[Ref]*Entry{}}, verifier: v}
	maps.Copy(x.added, f.added)
	entries = slices.SortedFunc(slices.Values(entries), CompareEntries)
	for range 2 { // a join is before its invitation if the joiner's clock is behind
		entries = slices.DeleteFunc(entries, x.take)
	}
	if len(entries) > 0 {
		return nil, false
	}
	return &x.SystemFold, true
}

// extension is a SystemFold that is being made. It shares each map and list with the old one until it writes to it.
type extension struct {
	SystemFold
	verifier Verifier
	copied   struct{ persons, devices, candidates, invited, invitations, rings bool }
}

func writableMap[M ~map[K]V, K comparable, V any](m *M, copied *bool) M {
	if !*copied {
		*m, *copied = maps.Clone(*m), true
	}
	return *m
}

func writableList[T any](list *[]T, copied *bool) []T {
	if !*copied {
		*list, *copied = append(make([]T, 0, len(*list)+1), *list...), true
	}
	return *list
}

// take applies an entry. If it returns false, nothing has changed.
func (x *extension) take(e *Entry) bool {
	if e.Subject != x.System.ID || x.base.refs[e.Ref] {
		return false
	}
	if j, ok := e.Fact.(*MemberJoined); ok {
		return x.join(e, j)
	}
	// Rounds judge an author by the roles so far, which are the final ones only after their last change.
	standing, actor := x.System.strictStanding(e.Ref)
	if last := x.base.lastRoles[actor.Person]; standing != StandingMember || e.Ref.Seq == 1 || last != nil && !last.Before(e) {
		return false
	}
	taken := false
	switch fact := e.Fact.(type) {
	case *MemberInvited:
		taken = x.invite(e, actor, fact)
	case *RingMade:
		taken = x.makeRing(e, actor, fact)
	case *RingGranted:
		taken = x.grantRing(e, actor, fact)
	}
	if taken {
		x.added[e.Ref] = e
	}
	return taken
}

// entry returns the founding, or an invitation, ring or grant in effect. For any other ref it returns nil.
func (x *extension) entry(ref Ref) *Entry {
	if e := x.base.placed[ref]; e != nil {
		return e
	}
	return x.added[ref]
}

// findInvitation returns where an entry is, or belongs, in System.Invitations.
func (x *extension) findInvitation(e *Entry) (int, bool) {
	return slices.BinarySearchFunc(x.System.Invitations, e, func(i Invitation, e *Entry) int { return CompareEntries(x.entry(i.Ref), e) })
}

func (x *extension) invite(e *Entry, actor Actor, m *MemberInvited) bool {
	s, person := x.System, m.Person
	switch known := s.Persons[person]; {
	case !actor.Manages(), !ValidOrgCode(m.Org):
		return false
	case person.IsZero():
		if person = PersonOf(e.Ref); x.base.ids[person] {
			return false
		}
		writableMap(&s.Persons, &x.copied.persons)
		s.introduce(person, m.Org, m.Roles, e.Ref)
	case known == nil || !x.entry(known.Added()).Before(e):
		return false
	}
	writableMap(&s.invited, &x.copied.invited)[e.Ref] = person
	if m.Key != [32]byte{} {
		at, _ := x.findInvitation(e)
		s.Invitations = slices.Insert(writableList(&s.Invitations, &x.copied.invitations), at, m.invitation(e, person, actor))
	}
	return true
}

// join admits the first device to use an invitation.
func (x *extension) join(e *Entry, j *MemberJoined) bool {
	s, id, invited := x.System, e.Ref.Device, x.entry(j.Invitation)
	if j.Proof != ProofInvitation || e.Ref.Seq != 1 || invited == nil || x.base.refs[j.Invitation] || x.base.devices[id] {
		return false
	}
	if _, cut := s.cuts[id]; cut || s.candidates[id] {
		return false
	}
	at, usable := x.findInvitation(invited)
	if !usable || s.Invitations[at].Withdrawn || len(s.Invitations[at].Uses) > 0 {
		return false
	}
	m, person := invited.Fact.(*MemberInvited), *s.Persons[s.Invitations[at].Person]
	// A join before its invitation takes effect a round later. Registrars who invite each other could add many rounds.
	everManaged := slices.ContainsFunc(person.Terms, func(t Term) bool { return Actor{Roles: t.Roles}.Manages() })
	if everManaged && e.Before(invited) || !m.admits(e) || !holds(x.verifier, e, j, m.Key) {
		return false
	}
	person.Present = true
	writableMap(&s.Persons, &x.copied.persons)[person.ID] = &person
	writableMap(&s.Devices, &x.copied.devices)[id] = &Device{ID: id, Person: person.ID, Recipient: j.Recipient, Joined: e.Ref}
	writableMap(&s.candidates, &x.copied.candidates)[id] = true
	writableList(&s.Invitations, &x.copied.invitations)[at].Uses = []DeviceID{id}
	return true
}

func (x *extension) makeRing(e *Entry, actor Actor, m *RingMade) bool {
	s, ring := x.System, m.ring(e)
	if !actor.MayMakeRing(m.For) || m.Recipient == [32]byte{} || !m.Replaces.IsZero() || x.base.ids[ring.ID] {
		return false
	}
	at, _ := slices.BinarySearchFunc(s.Rings, e, func(r Ring, e *Entry) int { return CompareEntries(x.entry(r.Made), e) })
	s.Rings = slices.Insert(writableList(&s.Rings, &x.copied.rings), at, ring)
	return true
}

func (x *extension) grantRing(e *Entry, actor Actor, m *RingGranted) bool {
	s := x.System
	for i := range s.Rings {
		if s.Rings[i].ID != m.Ring {
			continue
		}
		if !actor.MayMakeRing(s.Rings[i].For) || !x.entry(s.Rings[i].Made).Before(e) {
			return false
		}
		r := &writableList(&s.Rings, &x.copied.rings)[i]
		at, _ := slices.BinarySearchFunc(r.Grants, e, func(grant Ref, e *Entry) int { return CompareEntries(x.entry(grant), e) })
		r.Grants = slices.Insert(slices.Clone(r.Grants), at, e.Ref)
		return true
	}
	return false
}
