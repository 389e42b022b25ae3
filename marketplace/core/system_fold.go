package core

import "slices"

// FoldSystem folds the system's entries: the founding, members, roles, revocations, rings, organisations and cap
// policies. It never returns nil. Until the founding entry arrives, all entries wait.
//
// A revocation is retroactive: it voids earlier entries, which may themselves be invitations, roles or revocations. So
// the fold iterates to a fixed point. Each round checks every entry against both the previous round's state and the
// state so far; the second round is nearly always the last. If two members revoke each other, the first in fold order
// wins. If the rounds do not converge (a cycle of three or more revocations), all disputed revocations apply and all
// other disputed entries are void. A root key can then admit devices again.
func FoldSystem(entries []*Entry, v Verifier) (*System, []Verdict) {
	f, late := foldMembers(entries, v)
	return f.cur, append(f.verdicts(), f.applyLate(late)...)
}

// foldMembers runs the rounds, and returns the entries that are folded after them.
func foldMembers(entries []*Entry, v Verifier) (f *systemFold, late []*Entry) {
	f = &systemFold{verifier: v, entries: make([]*Entry, 0, len(entries)), upheld: map[DeviceID]bool{}, dated: map[Ref]bool{}}
	for _, e := range entries {
		if comesLate(e.Fact) {
			late = append(late, e)
			f.dated[e.Ref] = true
			continue
		}
		f.entries = append(f.entries, e)
	}
	f.survey()
	f.fold()
	for range maxUpholdRounds {
		if !f.upholdMore() {
			break
		}
		f.fold()
	}
	f.followNodes()
	return f, late
}

// fold runs rounds until one changes nothing.
func (f *systemFold) fold() {
	f.prev, f.outcomes, f.disputed = &System{}, nil, nil
	f.timesApplied = make([]int, len(f.entries))
	for round := range maxRounds {
		f.mostRounds = max(f.mostRounds, round+1)
		last := f.outcomes
		f.round()
		if slices.Equal(f.outcomes, last) {
			f.cur.countUses(f)
			return
		}
		f.countApplied()
		f.prev = f.cur
	}
	f.breakCycle()
}

// maxRounds limits the rounds of a fold. Each resolves at least one link in a chain of out-of-order entries. Honest
// histories need two or three.
const maxRounds = 24

// judgement is an entry's outcome with its reason.
type judgement struct {
	outcome Outcome
	why     string
}

type systemFold struct {
	verifier Verifier
	entries  []*Entry
	founding *Entry
	sizes    systemSizes
	byRef    map[Ref]int      // index of each invitation in entries
	uses     map[Ref][]*Entry // entries with a valid proof for each invitation
	prev     *System          // the previous round's result
	cur      *System          // this round's state so far
	outcomes []judgement      // this round's judgements
	rings    map[ID]int       // index of each ring in cur.Rings
	disputed map[int]bool
	upheld   map[DeviceID]bool // admitted by a MemberUpheld
	dated    map[Ref]bool      // entries that are folded after the rounds; see comesLate

	timesApplied []int // in how many rounds so far each entry was in effect
	mostRounds   int   // that any call of fold has needed

	removalAt   map[Ref]int // index in cur.removals, by the removal's entry
	removalDate map[Ref]int // and by its MemberDated
}

// survey finds what does not depend on the order: the founding entry and the uses of each invitation.
func (f *systemFold) survey() {
	f.byRef = map[Ref]int{}
	f.uses = map[Ref][]*Entry{}
	for i, e := range f.entries {
		switch fact := e.Fact.(type) {
		case *SystemFounded:
			if f.founding == nil && fact != nil && e.Ref.Seq == 1 && e.Subject == SubjectOf(e.Ref) && founds(f.verifier, e) {
				f.founding = e
			}
		case *MemberInvited:
			f.byRef[e.Ref] = i
			f.sizes.invitations++
		case *MemberJoined:
			f.sizes.devices++
		case *RingMade:
			f.sizes.rings++
		case revoker:
			f.sizes.revocations++
		}
	}
	for _, e := range f.entries {
		j, ok := e.Fact.(*MemberJoined)
		if !ok || j == nil || j.Proof != ProofInvitation || e.Ref.Seq != 1 {
			continue
		}
		if inv := f.invitation(j.Invitation); inv != nil && inv.admits(e) && holds(f.verifier, e, j, inv.Key) {
			f.uses[j.Invitation] = append(f.uses[j.Invitation], e)
		}
	}
}

// round goes over the entries once.
func (f *systemFold) round() {
	f.cur, f.rings = newSystem(f.sizes), make(map[ID]int, f.sizes.rings)
	f.outcomes = make([]judgement, len(f.entries))
	for i, e := range f.entries {
		if f.disputed[i] {
			f.outcomes[i] = judgement{Void, "disputed"}
			if e.Ref.Seq == 1 {
				f.cur.candidates[e.Ref.Device] = true
			}
			continue
		}
		outcome, why := f.apply(e)
		f.outcomes[i] = judgement{outcome, why}
		if e.Ref.Seq == 1 && (why != "proof" && why != "expired" && why != "other_system" && why != "misplaced") {
			f.cur.candidates[e.Ref.Device] = true
		}
	}
	f.cur.close()
}

func (f *systemFold) apply(e *Entry) (Outcome, string) {
	switch {
	case e.Fact == nil:
		return Unreadable, "newer"
	case e == f.founding:
		f.found(e, e.Fact.(*SystemFounded))
		return Applied, ""
	case f.founding == nil:
		return Waiting, "founding"
	case e.Subject != f.founding.Subject:
		return Void, "other_system"
	}
	if j, ok := e.Fact.(*MemberJoined); ok {
		return f.join(e, j)
	}
	actor, outcome, why := f.author(e)
	if outcome != Applied {
		if m, ok := e.Fact.(*MemberRoles); ok {
			f.noteVoidRoles(e, m)
		}
		return outcome, why
	}
	switch fact := e.Fact.(type) {
	case *SystemFounded:
		return Void, "founded_already"
	case *MemberInvited:
		return f.invite(e, actor, fact)
	case *MemberRoles:
		return f.changeRoles(e, actor, fact)
	case revoker:
		return f.revoke(actor, fact.revocation())
	case *MemberUninvited:
		return f.uninvite(actor, fact)
	case *MemberUpheld:
		return f.uphold(actor, fact)
	case *RingMade:
		return f.makeRing(e, actor, fact)
	case *RingGranted:
		return f.grantRing(e, actor, fact)
	case *OrgRecorded:
		return f.cur.recordOrg(e, actor, fact)
	case *CapSet:
		return f.cur.setCap(e, actor, fact)
	case *RetentionSet:
		return f.cur.setRetention(actor, fact)
	case *NodeNamed:
		return f.cur.nameNode(e, actor, fact)
	case *NodeReady:
		f.cur.nodesReady = append(f.cur.nodesReady, e.Ref.Device)
		return Applied, ""
	case *CapServiced:
		return f.cur.serviceCap(actor, fact)
	}
	return Void, "misplaced"
}

// author returns who wrote e, with only the roles that both the previous round and the current state give them.
func (f *systemFold) author(e *Entry) (Actor, Outcome, string) {
	before, a := f.prev.StandingOf(e.Ref)
	now, b := f.cur.StandingOf(e.Ref)
	switch {
	case before == StandingRevoked || now == StandingRevoked:
		return b, Void, "revoked"
	case now == StandingMember && before == StandingMember:
		b.Roles &= a.Roles
		return b, Applied, ""
	case now == StandingMember:
		return b, Applied, ""
	case before == StandingMember:
		return a, Applied, ""
	}
	return b, Waiting, "membership"
}

func (f *systemFold) found(e *Entry, fact *SystemFounded) {
	s := f.cur
	s.ID, s.Founded, s.Rehearsal = e.Subject, e.Ref, fact.Rehearsal
	s.Roots = slices.Clone(fact.Roots)
	p := s.introduce(PersonOf(e.Ref), fact.Org, fact.Roles, e.Ref)
	s.Devices[e.Ref.Device] = &Device{ID: e.Ref.Device, Person: p.ID, Recipient: fact.Recipient, Joined: e.Ref}
}

func (f *systemFold) countApplied() {
	for i, j := range f.outcomes {
		if j.outcome == Applied {
			f.timesApplied[i]++
		}
	}
}

// breakCycle ends a fold whose rounds do not converge.
func (f *systemFold) breakCycle() {
	f.disputed = map[int]bool{}
	f.prev = newSystem(systemSizes{})
	for i, applied := range f.timesApplied {
		// Outcomes change in the first rounds anyway. An entry is disputed if it had each outcome several times.
		if applied < maxRounds/8 || maxRounds-applied < maxRounds/8 {
			continue
		}
		f.disputed[i] = true
		if fact, ok := f.entries[i].Fact.(revoker); ok {
			r := fact.revocation()
			f.prev.setCut(r.Device, r.LastGood)
			f.prev.spare(r)
		}
	}
	for i, e := range f.entries {
		if f.disputed[i] || f.outcomes[i].outcome != Applied {
			continue
		}
		switch m := e.Fact.(type) {
		case *MemberUninvited:
			f.prev.withdrawn[m.Invitation] = true
		case revoker:
			f.prev.spare(m.revocation())
		}
	}
	cuts := f.prev.cuts
	f.round()
	f.cur.countUses(f)
	for id, seq := range cuts {
		f.cur.setCut(id, seq)
	}
	f.cur.close()
	for i := range f.disputed {
		if revokes(f.entries[i]) {
			f.outcomes[i] = judgement{Applied, ""}
		}
	}
}

func revokes(e *Entry) bool {
	_, ok := e.Fact.(revoker)
	return ok
}

func (f *systemFold) verdicts() []Verdict {
	var all []Verdict
	for i, j := range f.outcomes {
		if j.outcome != Applied {
			all = append(all, Verdict{f.entries[i].Ref, j.outcome, j.why})
		}
	}
	return all
}

// systemSizes counts a system's entries of the commonest kinds, so that a round need not grow its lists.
type systemSizes struct{ invitations, devices, rings, revocations int }

// newSystem returns an empty system with room for so many entries.
func newSystem(n systemSizes) *System {
	return &System{
		Persons: make(map[ID]*Person, n.invitations), Devices: make(map[DeviceID]*Device, n.devices), Orgs: map[string]*Org{},
		candidates: make(map[DeviceID]bool, n.devices), invited: make(map[Ref]ID, n.invitations),
		cuts: make(map[DeviceID]uint64, n.revocations), spared: make(map[DeviceID][]DeviceID, n.revocations),
		left: map[DeviceID]bool{}, refused: map[DeviceID]bool{}, withdrawn: map[Ref]bool{},
		ended: map[DeviceID]bool{}, excluded: map[DeviceID]DeviceID{},
	}
}

// withRoom returns the list, or in place of nil an empty one with room for n elements.
func withRoom[T any](list []T, n int) []T {
	if list == nil {
		return make([]T, 0, n)
	}
	return list
}

// MayMakeRing reports whether the actor may make or grant the ring of an audience: a person's own devices their person
// ring, a registrar or coordinator all others, and a guardian their organisation's guardian ring.
func (a Actor) MayMakeRing(of Audience) bool {
	switch of.Ring {
	case RingPerson:
		return !a.Person.IsZero() && of.Person == a.Person
	case RingGuardian:
		return a.Manages() || a.Roles.Has(RoleGuardian) && a.Org == of.Org
	case RingLeads, RingRecovery, RingCoordinator:
		return a.Manages()
	}
	return false
}

func (f *systemFold) ringByID(id ID) *Ring {
	if i, ok := f.rings[id]; ok {
		return &f.cur.Rings[i]
	}
	return nil
}

func (m *RingMade) ring(e *Entry) Ring {
	return Ring{ID: SubjectOf(e.Ref), For: m.For, Recipient: m.Recipient, Made: e.Ref}
}

func (f *systemFold) makeRing(e *Entry, actor Actor, m *RingMade) (Outcome, string) {
	switch {
	case !actor.MayMakeRing(m.For):
		return Void, "not_allowed"
	case m.Recipient == [32]byte{}:
		return Void, "invalid"
	}
	if old := f.ringByID(m.Replaces); old != nil && old.For == m.For {
		old.Replaced = true
	}
	ring := m.ring(e)
	f.rings[ring.ID], f.cur.Rings = len(f.cur.Rings), append(withRoom(f.cur.Rings, f.sizes.rings), ring)
	return Applied, ""
}

func (f *systemFold) grantRing(e *Entry, actor Actor, m *RingGranted) (Outcome, string) {
	r := f.ringByID(m.Ring)
	switch {
	case r == nil:
		return Waiting, "ring"
	case !actor.MayMakeRing(r.For):
		return Void, "not_allowed"
	}
	r.Grants = append(r.Grants, e.Ref)
	return Applied, ""
}

// Verifier checks hashes and signatures for the system's fold. The domain knows which key must sign what; sync/identity
// defines the bytes. Results never change, so an implementation may cache them.
type Verifier interface {
	// Founds reports whether e is the entry whose hash is the system's id.
	Founds(e *Entry) bool
	// ProofHolds reports whether the signature in j is valid for key. Depending on j.Proof, that is the invitation's key,
	// the predecessor's key or a root key. The signed message names e's device and the system.
	ProofHolds(e *Entry, j *MemberJoined, key [32]byte) bool
}

// founds and holds let a nil Verifier accept everything: for tests of the fold and for entries checked elsewhere.
func founds(v Verifier, e *Entry) bool {
	return v == nil || v.Founds(e)
}

func holds(v Verifier, e *Entry, j *MemberJoined, key [32]byte) bool {
	return v == nil || v.ProofHolds(e, j, key)
}
