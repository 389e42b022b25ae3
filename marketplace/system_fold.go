package marketplace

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
	f := &systemFold{verifier: v, upheld: map[DeviceID]bool{}, dated: map[Ref]bool{}}
	var late []*Entry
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
	return f.cur, append(f.verdicts(), f.applyLate(late)...)
}

// fold runs rounds until one changes nothing.
func (f *systemFold) fold() {
	f.prev, f.outcomes, f.disputed = &System{}, nil, nil
	f.flips = map[int]map[bool]int{}
	for range maxRounds {
		last := f.outcomes
		f.round()
		if slices.Equal(f.outcomes, last) {
			return
		}
		f.countFlips()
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
	byRef    map[Ref]int          // index of each invitation in entries
	uses     map[Ref][]*Entry     // entries with a valid proof for each invitation
	prev     *System              // the previous round's result
	cur      *System              // this round's state so far
	outcomes []judgement          // this round's judgements
	flips    map[int]map[bool]int // how often an entry was in effect and not, in the rounds so far
	disputed map[int]bool
	upheld   map[DeviceID]bool // admitted by a MemberUpheld
	dated    map[Ref]bool      // entries that are folded after the rounds; see comesLate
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
	f.cur = newSystem()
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
	f.cur.countUses(f)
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
	case e.Subject != SubjectOf(f.founding.Ref):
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
		return f.cur.makeRing(e, actor, fact)
	case *RingGranted:
		return f.cur.grantRing(e, actor, fact)
	case *OrgRecorded:
		return f.cur.recordOrg(e, actor, fact)
	case *CapSet:
		return f.cur.setCap(e, actor, fact)
	case *RetentionSet:
		return f.cur.setRetention(actor, fact)
	case *NodeNamed:
		return f.cur.nameNode(e, actor, fact)
	case *NodeReady:
		f.cur.ready = append(f.cur.ready, e.Ref.Device)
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

// countFlips counts, for each entry, the rounds in which it was in effect.
func (f *systemFold) countFlips() {
	for i, j := range f.outcomes {
		if f.flips[i] == nil {
			f.flips[i] = map[bool]int{}
		}
		f.flips[i][j.outcome == Applied]++
	}
}

// breakCycle ends a fold whose rounds do not converge.
func (f *systemFold) breakCycle() {
	f.disputed = map[int]bool{}
	f.prev = newSystem()
	for i, n := range f.flips {
		// Outcomes change in the first rounds anyway. An entry is disputed if it had each outcome several times.
		if n[true] < maxRounds/8 || n[false] < maxRounds/8 {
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

func newSystem() *System {
	return &System{
		Persons: map[ID]*Person{}, Devices: map[DeviceID]*Device{}, Orgs: map[string]*Org{},
		left: map[DeviceID]bool{}, cuts: map[DeviceID]uint64{}, refused: map[DeviceID]bool{}, candidates: map[DeviceID]bool{}, invited: map[Ref]ID{}, withdrawn: map[Ref]bool{},
		ended: map[DeviceID]bool{}, spared: map[DeviceID][]DeviceID{}, disowned: map[DeviceID]DeviceID{},
	}
}

// HasLeft reports whether a person has lost a role, or their last device was revoked because they left. A zero role
// means all roles. It returns false for an unknown person.
func (s *System) HasLeft(person ID, as Roles) bool {
	p := s.Persons[person]
	return p != nil && (p.Roles == 0 || as != 0 && !p.Roles.Has(as) || p.left && !p.present)
}

// Affairs lists the people and organisations that somebody is responsible for today.
type Affairs struct {
	People []ID     // whose rooms and offers, the person themselves first
	Orgs   []string // whose newcomers, and whose rooms without a host
	// Unled lists the organisations without a lead, for which the person must name one.
	Unled []string
}

// StandsFor returns whom the actor is responsible for on a date. Leads act for people of their organisation who have no
// device or have left. Coordinators, or else registrars, cover organisations without a lead. So somebody is always
// responsible.
func (s *System) StandsFor(a Actor, on Date) Affairs {
	if a.Person.IsZero() {
		return Affairs{}
	}
	all := Affairs{People: []ID{a.Person}}
	led := map[string]bool{} // current codes of the organisations that have an active lead or coordinator
	coordinated := false
	for _, p := range s.Persons {
		if !p.present {
			continue
		}
		if p.Roles.Has(RoleLead | RoleCoordinator) {
			led[s.OrgOn(p.Org, on)] = true
		}
		coordinated = coordinated || p.Roles.Has(RoleCoordinator)
	}
	mine := s.OrgOn(a.Org, on)
	answers := a.Roles.Has(RoleLead | RoleCoordinator)
	steps := a.Roles.Has(RoleCoordinator) || !coordinated && a.Roles.Has(RoleRegistrar)
	for _, code := range s.codes() {
		switch now := s.OrgOn(code, on); {
		case answers && now == mine:
			all.Orgs = append(all.Orgs, code)
		case steps && !led[now]:
			all.Unled = append(all.Unled, code)
		}
	}
	if a.Roles.Has(RoleCoordinator) { // a registrar alone can only name somebody
		all.Orgs = append(all.Orgs, all.Unled...)
	}
	if len(all.Orgs) == 0 {
		return all
	}
	for id, p := range s.Persons {
		if id != a.Person && (!p.present || p.Roles == 0) && slices.Contains(all.Orgs, p.Org) {
			all.People = append(all.People, id)
		}
	}
	slices.SortFunc(all.People[1:], func(x, y ID) int { return slices.Compare(x[:], y[:]) })
	return all
}

// codes returns every organisation that is recorded or that somebody belongs to, in order.
func (s *System) codes() []string {
	all := make([]string, 0, len(s.Orgs))
	for code := range s.Orgs {
		all = append(all, code)
	}
	for _, p := range s.Persons {
		all = append(all, p.Org)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// MayMakeRing reports whether the actor may make or grant the ring of an audience: a person's own devices their person
// ring, a registrar or coordinator all others, and a guardian their organisation's guardian ring.
func (a Actor) MayMakeRing(of Audience) bool {
	switch of.Ring {
	case RingPerson:
		return !a.Person.IsZero() && of.Person == a.Person
	case RingGuardian:
		return a.manages() || a.Roles.Has(RoleGuardian) && a.Org == of.Org
	case RingLeads, RingRecovery, RingCoordinator:
		return a.manages()
	}
	return false
}

// RingFor returns the newest ring of an audience that is not replaced.
func (s *System) RingFor(a Audience) (Ring, bool) {
	for _, v := range slices.Backward(s.Rings) {
		if r := v; r.For == a && !r.Replaced {
			return r, true
		}
	}
	return Ring{}, false
}

func (s *System) ringByID(id ID) *Ring {
	for i := range s.Rings {
		if s.Rings[i].ID == id {
			return &s.Rings[i]
		}
	}
	return nil
}

func (s *System) makeRing(e *Entry, actor Actor, m *RingMade) (Outcome, string) {
	switch {
	case !actor.MayMakeRing(m.For):
		return Void, "not_allowed"
	case m.Recipient == [32]byte{}:
		return Void, "invalid"
	}
	if old := s.ringByID(m.Replaces); old != nil && old.For == m.For {
		old.Replaced = true
	}
	s.Rings = append(s.Rings, Ring{ID: SubjectOf(e.Ref), For: m.For, Recipient: m.Recipient, Made: e.Ref})
	return Applied, ""
}

func (s *System) grantRing(e *Entry, actor Actor, m *RingGranted) (Outcome, string) {
	r := s.ringByID(m.Ring)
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

// Founding is what a system is founded with. Keys and the nonce come from whoever makes them; the rest from a person
// and from reference data.
type Founding struct {
	System    string // the system's name
	Person    string // the founder's name
	Org       string // ODS code of the founder's organisation
	Roles     Roles  // the founder always becomes registrar and coordinator too, because a system needs both
	Rehearsal bool

	Device    DeviceID
	Nonce     [16]byte
	Roots     [][32]byte
	Recipient [32]byte

	Orgs []RecordOrganisation
	Cap  SetCap // no policy without areas
}

// Check validates the user's input for founding a system.
func (f Founding) Check() error {
	if _, err := needed("name of the system", f.System, MaxName); err != nil {
		return err
	}
	if _, err := needed("name", f.Person, MaxName); err != nil {
		return err
	}
	if !validOrgCode(f.Org) {
		return badOrgCode(f.Org)
	}
	if !slices.ContainsFunc(f.Orgs, func(o RecordOrganisation) bool { return o.Code == f.Org }) {
		return Errorf(Invalid, "There is no organisation with the code %s in the list. Choose one of the %d organisations listed.", clip(f.Org), len(f.Orgs)).On("org")
	}
	return nil
}

// FoundingDrafts returns the first entries of a system: the founding fact, whose text names the system (FieldTitle) and
// the founder (FieldName), the organisations and the first cap policy. Rings need keys: the store adds them.
func FoundingDrafts(f Founding) []Draft {
	system := SubjectOf(Ref{Device: f.Device, Seq: 1})
	drafts := []Draft{{
		Fact: &SystemFounded{
			Nonce: f.Nonce, Rehearsal: f.Rehearsal, Roots: f.Roots, Org: f.Org,
			Roles: f.Roles | RoleRegistrar | RoleCoordinator, Recipient: f.Recipient,
		},
		Private: Private{Text: map[Field]string{FieldTitle: f.System, FieldName: f.Person}},
	}}
	for _, o := range f.Orgs {
		drafts = append(drafts, o.draft(system))
	}
	if len(f.Cap.Areas) > 0 {
		drafts = append(drafts, f.Cap.drafts(system, Ref{Device: f.Device, Seq: uint64(len(drafts)) + 1})...)
	}
	return drafts
}
