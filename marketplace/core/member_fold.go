package core

import "slices"

// Bounds on what a membership entry may hold.
const (
	maxOrgCode = 12
	MaxUntil   = 64
)

// Manages reports whether the actor may admit, change and revoke members: a registrar or coordinator.
func (a Actor) Manages() bool { return a.Roles.Has(RoleRegistrar | RoleCoordinator) }

// Speaks reports whether the actor acts for an organisation, as one of its leads or as a coordinator.
func (a Actor) Speaks(org string) bool {
	return a.Roles.Has(RoleCoordinator) || a.Roles.Has(RoleLead) && a.Org == org
}

func (f *systemFold) invitation(ref Ref) *MemberInvited {
	i, ok := f.byRef[ref]
	if !ok {
		return nil
	}
	inv, _ := f.entries[i].Fact.(*MemberInvited)
	return inv
}

// admits reports whether the invitation has a key and had not expired at e's time.
func (m *MemberInvited) admits(e *Entry) bool {
	return m.Key != [32]byte{} && (m.Until.IsZero() || e.Clock.Instant() <= m.Until)
}

func (f *systemFold) invite(e *Entry, actor Actor, m *MemberInvited) (Outcome, string) {
	if !actor.Manages() {
		return Void, "not_allowed"
	}
	if !ValidOrgCode(m.Org) {
		return Void, "invalid"
	}
	person := m.Person
	if person.IsZero() {
		person = f.cur.introduce(PersonOf(e.Ref), m.Org, m.Roles, e.Ref).ID
	} else if f.cur.Persons[person] == nil {
		return Waiting, "person"
	}
	f.cur.invited[e.Ref] = person
	if m.Key != [32]byte{} {
		f.cur.Invitations = append(withRoom(f.cur.Invitations, f.sizes.invitations), m.invitation(e, person, actor))
	}
	return Applied, ""
}

func (m *MemberInvited) invitation(e *Entry, person ID, by Actor) Invitation {
	return Invitation{Ref: e.Ref, Person: person, By: by.Person, At: e.Clock.Instant(), Until: m.Until}
}

// introduce adds a person with a first term.
func (s *System) introduce(id ID, org string, roles Roles, name Ref) *Person {
	p := &Person{ID: id, Org: org, Roles: roles, Name: name, Terms: []Term{{Org: org, Roles: roles}}}
	s.Persons[id] = p
	return p
}

func (f *systemFold) join(e *Entry, j *MemberJoined) (Outcome, string) {
	id := e.Ref.Device
	if e.Ref.Seq != 1 || f.cur.Devices[id] != nil {
		return Void, "not_first"
	}
	if f.revokedFromStart(id) {
		f.cur.Gone = append(f.cur.Gone, Device{ID: id, Recipient: j.Recipient, Joined: e.Ref, Revoked: true})
		return Void, "revoked"
	}
	person, outcome, why := f.admission(e, j)
	if outcome == Void && why != "used_twice" {
		f.cur.refused[id] = true
	}
	if outcome != Applied {
		return outcome, why
	}
	d := &Device{ID: id, Person: person, Recipient: j.Recipient, Joined: e.Ref, Root: j.Proof == ProofRoot}
	if j.Proof == ProofSuccessor {
		d.Of = j.Of
	}
	f.cur.Devices[id] = d
	return Applied, ""
}

// revokedFromStart reports whether a device was revoked from its very first entry.
func (f *systemFold) revokedFromStart(id DeviceID) bool {
	for _, s := range []*System{f.prev, f.cur} {
		if cut, ok := s.cuts[id]; ok && cut == 0 {
			return true
		}
	}
	return false
}

// admission checks a joining device's proof and returns its person.
func (f *systemFold) admission(e *Entry, j *MemberJoined) (ID, Outcome, string) {
	switch j.Proof {
	case ProofInvitation:
		return f.byInvitation(e, j)
	case ProofSuccessor:
		return f.bySuccession(e, j)
	case ProofRoot:
		if !f.rootSigned(e, j) {
			return ID{}, Void, "proof"
		}
		if f.cur.Persons[j.Person] == nil && f.prev.Persons[j.Person] == nil {
			return ID{}, Waiting, "person"
		}
		return j.Person, Applied, ""
	}
	return ID{}, Void, "proof"
}

func (f *systemFold) byInvitation(e *Entry, j *MemberJoined) (ID, Outcome, string) {
	inv := f.invitation(j.Invitation)
	if inv == nil {
		return ID{}, Waiting, "invitation"
	}
	if inv.Key != [32]byte{} && !inv.admits(e) {
		return ID{}, Void, "expired"
	}
	used, mine := 0, false
	for _, u := range f.uses[j.Invitation] {
		if f.competes(u, j.Invitation) {
			used++
		}
		mine = mine || u == e
	}
	switch person, ok := f.cur.invited[j.Invitation]; {
	case !mine:
		return ID{}, Void, "proof"
	case !f.competes(e, j.Invitation):
		return ID{}, Void, "withdrawn"
	case used > 1: // until the registrar chooses, by revoking the others
		return ID{}, Void, "used_twice"
	case ok:
		return person, Applied, ""
	}
	// The joiner's clock may have been behind the registrar's: the invitation then comes later in the order.
	if person, ok := f.prev.invited[j.Invitation]; ok {
		return person, Applied, ""
	}
	return ID{}, Waiting, "invitation"
}

// bySuccession admits a successor for its predecessor's person, unless a revocation of the predecessor excludes it.
func (f *systemFold) bySuccession(e *Entry, j *MemberJoined) (ID, Outcome, string) {
	id := e.Ref.Device
	d := f.cur.Devices[j.Of]
	if d == nil {
		d = f.prev.Devices[j.Of]
	}
	switch {
	case !holds(f.verifier, e, j, j.Of):
		return ID{}, Void, "proof"
	case f.cur.ended[j.Of] && !f.upheld[id]:
		return ID{}, Void, "revoked"
	case d == nil:
		return ID{}, Waiting, "membership"
	case !f.upheld[id] && (f.prev.disowns(j.Of, id) || f.cur.disowns(j.Of, id)):
		f.cur.excluded[id] = j.Of
		return ID{}, Void, "revoked"
	}
	return d.Person, Applied, ""
}

// disowns reports whether old was revoked without next being listed as a successor that stays.
func (s *System) disowns(old, next DeviceID) bool {
	spared, revoked := s.spared[old]
	return revoked && !slices.Contains(spared, next)
}

// spare records the successors that a revocation lets stay. With several revocations it keeps the intersection.
func (s *System) spare(m revocation) {
	if m.version == 1 { // it names none: the order decides
		return
	}
	stay := slices.Clone(m.Successors)
	slices.SortFunc(stay, CompareDevices)
	if before, ok := s.spared[m.Device]; ok {
		stay = slices.DeleteFunc(stay, func(id DeviceID) bool { return !slices.Contains(before, id) })
	}
	s.spared[m.Device] = slices.Compact(stay)
}

// rootSigned reads the root keys from the founding entry, because a joiner's entry may precede it in fold order.
func (f *systemFold) rootSigned(e *Entry, j *MemberJoined) bool {
	for _, root := range f.founding.Fact.(*SystemFounded).Roots {
		if holds(f.verifier, e, j, root) {
			return true
		}
	}
	return false
}

func (f *systemFold) changeRoles(e *Entry, actor Actor, m *MemberRoles) (Outcome, string) {
	p := f.cur.Persons[m.Person]
	switch {
	case !actor.Manages():
		f.noteVoidRoles(e, m)
		return Void, "not_allowed"
	case !m.valid():
		return Void, "invalid"
	case p == nil:
		return Waiting, "person"
	}
	p.Terms[len(p.Terms)-1].Until = m.until()
	p.Terms = append(p.Terms, Term{Org: m.Org, Roles: m.Roles})
	p.Org, p.Roles = m.Org, m.Roles
	return Applied, ""
}

func (m *MemberRoles) valid() bool { return ValidOrgCode(m.Org) && len(m.Until) <= MaxUntil }

func (m *MemberRoles) until() map[DeviceID]uint64 {
	until := make(map[DeviceID]uint64, len(m.Until))
	for _, ref := range m.Until {
		until[ref.Device] = ref.Seq
	}
	return until
}

// noteVoidRoles records roles from an entry that is not in effect, if its author had the right to grant them then or
// earlier. Somebody may have used them in good faith.
func (f *systemFold) noteVoidRoles(e *Entry, m *MemberRoles) {
	d, p := f.cur.Devices[e.Ref.Device], f.cur.Persons[m.Person]
	if d == nil || p == nil || !m.valid() || len(p.voidTerms) >= MaxUntil {
		return
	}
	giver := f.cur.Persons[d.Person]
	if giver == nil || !slices.ContainsFunc(giver.everTo(e.Ref), func(t Term) bool { return Actor{Roles: t.Roles}.Manages() }) {
		return
	}
	p.voidTerms = append(p.voidTerms, Term{Org: m.Org, Roles: m.Roles, Until: m.until()})
}

// revoke applies a revocation by a registrar, a coordinator or the device's owner.
func (f *systemFold) revoke(actor Actor, r revocation) (Outcome, string) {
	d := f.cur.Devices[r.Device]
	if !actor.Manages() && (d == nil || d.Person != actor.Person) {
		return Void, "not_allowed"
	}
	if r.Device.IsZero() {
		return Void, "invalid"
	}
	f.cur.setCut(r.Device, r.LastGood)
	if r.Reason == ReasonLeft {
		f.cur.left[r.Device] = true
	}
	if r.version == 1 {
		f.cur.ended[r.Device] = true
	}
	f.cur.spare(r)
	return Applied, ""
}

// setCut ends a device's log after lastGood. Of several cuts the lowest wins.
func (s *System) setCut(id DeviceID, lastGood uint64) {
	if old, ok := s.cuts[id]; !ok || lastGood < old {
		s.cuts[id] = lastGood
	}
}

// close applies the cuts to the devices and persons at the end of a round.
func (s *System) close() {
	for id, seq := range s.cuts {
		d := s.Devices[id]
		if d == nil {
			continue
		}
		d.Revoked, d.LastGood, d.Left = true, seq, s.left[id]
		if seq == 0 {
			s.Gone = append(s.Gone, *d)
			delete(s.Devices, id)
		}
	}
	slices.SortFunc(s.Gone, func(a, b Device) int { return CompareDevices(a.ID, b.ID) })
	for _, p := range s.Persons {
		p.Present, p.left = false, false
	}
	for _, d := range s.Devices {
		if p := s.Persons[d.Person]; p != nil {
			p.Present, p.left = p.Present || !d.Revoked, p.left || d.Left
		}
	}
}

// StandingOf returns the membership status, person, organisation and roles of an entry's device at that position in its
// log. It uses sequence numbers, never clocks. Entries up to the seq that a role change or revocation names keep their
// effect whenever they arrive. So do those that peers held by its date.
func (s *System) StandingOf(ref Ref) (Standing, Actor) {
	return s.standing(ref, s.reaches[ref.Device], (*Person).counted)
}

// strictStanding is like StandingOf, but ignores what peers held, as older versions do. Use it for decisions on which all
// versions must agree.
func (s *System) strictStanding(ref Ref) (Standing, Actor) { return s.standing(ref, 0, (*Person).At) }

func (s *System) standing(ref Ref, reach uint64, at func(*Person, Ref) (string, Roles)) (Standing, Actor) {
	actor := Actor{Device: ref.Device}
	if cut, ok := s.cuts[ref.Device]; ok && ref.Seq > max(cut, reach) {
		return StandingRevoked, actor
	}
	d, ok := s.Devices[ref.Device]
	if !ok {
		if s.refused[ref.Device] {
			return StandingRevoked, actor
		}
		return StandingUnknown, actor
	}
	p, ok := s.Persons[d.Person]
	if !ok {
		return StandingUnknown, actor
	}
	actor.Person = p.ID
	actor.Org, actor.Roles = at(p, ref)
	return StandingMember, actor
}

// stranger reports whether a device with stored entries can never become a member. Logs are stored from their first
// entry, and this one's is not a request to join or has an invalid proof.
func (s *System) stranger(id DeviceID) bool { return !s.candidates[id] }

// At returns the organisation and roles that apply to the person's entry at ref: those of the first term that covers
// its seq, or else of the last.
func (p *Person) At(ref Ref) (org string, roles Roles) {
	terms := p.termsTo(ref)
	last := terms[len(terms)-1]
	return last.Org, last.Roles
}

// termsTo returns the terms up to the one by which the person's entry at ref is judged, at least one.
func (p *Person) termsTo(ref Ref) []Term {
	for i, t := range p.Terms {
		if until, ok := t.Until[ref.Device]; ok && ref.Seq <= until {
			return p.Terms[:i+1]
		}
	}
	if len(p.Terms) > 0 {
		return p.Terms
	}
	return []Term{{Org: p.Org, Roles: p.Roles}}
}

// everTo is termsTo plus the terms before ref whose grant has since become void. It is used for entries that a guest
// relies on.
func (p *Person) everTo(ref Ref) []Term {
	terms := slices.Clip(p.termsTo(ref))
	for _, t := range p.voidTerms {
		if after, ok := t.Until[ref.Device]; !ok || after < ref.Seq {
			terms = append(terms, t)
		}
	}
	return terms
}

// Author returns who wrote e, and Applied if they were a member; otherwise the outcome and its reason. Every fold calls
// it first.
func (s *System) Author(e *Entry) (Actor, Outcome, string) { return judged(s.StandingOf(e.Ref)) }

func judged(standing Standing, actor Actor) (Actor, Outcome, string) {
	switch standing {
	case StandingMember:
		return actor, Applied, ""
	case StandingRevoked:
		return actor, Void, "revoked"
	default:
		return actor, Waiting, "membership"
	}
}
