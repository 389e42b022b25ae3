package core

import "slices"

// Removal is an applied revocation or change of roles, with its effective date.
type Removal struct {
	Ref      Ref
	Device   DeviceID // whose log ends; zero for a change of roles
	LastGood uint64
	Reason   Reason
	Person   ID // whose roles changed; zero for a revocation
	At       Instant

	Dated   Ref // the MemberDated that counts; zero for none
	Since   Instant
	Trusted bool

	until map[DeviceID]uint64 // how far each log was known to whoever changed the roles
	held  map[DeviceID]uint64 // how far witnesses held the affected logs at Since
	heard map[DeviceID]uint64 // each log's length when its device received the new roles
}

// reach returns how far the log of the removed device counts.
func (r *Removal) reach() uint64 { return max(r.LastGood, r.held[r.Device]) }

// comesLate reports whether a fact is folded after membership is final. Such facts are statements about names, logs and
// devices, and do not change who is a member.
func comesLate(f Fact) bool {
	switch f.(type) {
	case *MemberDated, *LogHeld, *NodePlaced, *LogRewritten, *MemberCalled, *MemberRenamed:
		return true
	}
	return false
}

// applyLate applies the late facts. They decide how far removed devices' logs count and how long old roles apply. They do
// not change membership, which depends only on entries that every version can read.
func (f *systemFold) applyLate(late []*Entry) []Verdict {
	s := f.cur
	s.removals = f.removals()
	f.removalAt = indexRemovals(s.removals, func(r *Removal) Ref { return r.Ref })
	judged := make([]judgement, len(late))
	for i, e := range late {
		switch fact := e.Fact.(type) {
		case *MemberDated:
			judged[i] = f.dateRemoval(e, fact)
		case *NodePlaced:
			judged[i] = s.announceNode(e)
		}
	}
	f.removalDate = indexRemovals(s.removals, func(r *Removal) Ref { return r.Dated })
	// A statement counts only within its author's valid log, which another statement may extend. Repeat until stable.
	counted := map[int]bool{}
	for more := true; more; {
		more = false
		for i, e := range late {
			if fact, ok := e.Fact.(*LogHeld); ok && !counted[i] {
				judged[i] = f.applyLogHeld(e, fact)
				counted[i] = judged[i].outcome == Applied
				more = more || counted[i]
			}
		}
		s.computeReaches()
	}
	s.endTerms()
	for i, e := range late {
		switch fact := e.Fact.(type) {
		case *LogRewritten:
			judged[i] = s.rewritten(e, fact)
		case *MemberRenamed:
			judged[i] = s.rename(e, fact)
		case *MemberCalled:
			_, judged[i].outcome, judged[i].why = s.Author(e)
		}
	}
	var verdicts []Verdict
	for i, j := range judged {
		if j.outcome != Applied {
			verdicts = append(verdicts, Verdict{late[i].Ref, j.outcome, j.why})
		}
	}
	return verdicts
}

// removals returns the applied revocations and role changes, in fold order.
func (f *systemFold) removals() []Removal {
	var all []Removal
	for i, e := range f.entries {
		if f.outcomes[i].outcome != Applied {
			continue
		}
		before := len(all)
		switch fact := e.Fact.(type) {
		case revoker:
			r := fact.revocation()
			all = append(all, Removal{Ref: e.Ref, Device: r.Device, LastGood: r.LastGood, Reason: r.Reason})
		case *MemberRoles:
			all = append(all, Removal{Ref: e.Ref, Person: fact.Person, until: fact.until()})
		}
		if len(all) > before {
			all[before].At = e.Clock.Instant()
		}
	}
	for i := range all {
		all[i].held, all[i].heard = map[DeviceID]uint64{}, map[DeviceID]uint64{}
	}
	return all
}

// indexRemovals returns the index of the first removal with each key.
func indexRemovals(all []Removal, key func(*Removal) Ref) map[Ref]int {
	index := make(map[Ref]int, len(all))
	for i := len(all) - 1; i >= 0; i-- {
		index[key(&all[i])] = i
	}
	return index
}

// dateRemoval sets a removal's date. The device that wrote the removal may do so, and so may registrars and coordinators.
func (f *systemFold) dateRemoval(e *Entry, m *MemberDated) judgement {
	actor, outcome, why := f.cur.Author(e)
	at, found := f.removalAt[m.Of]
	switch {
	case outcome != Applied:
		return judgement{outcome, why}
	case m.Of.Device != e.Ref.Device && !actor.Manages():
		return judgement{Void, "not_allowed"}
	case !found && slices.ContainsFunc(f.entries, func(e *Entry) bool { return e.Ref == m.Of }):
		return judgement{Void, "no_removal"}
	case !found:
		return judgement{Waiting, "removal"}
	}
	r := &f.cur.removals[at]
	r.Dated, r.Since, r.Trusted = e.Ref, m.Since, m.Trusted
	return judgement{Applied, ""}
}

// applyLogHeld applies a device's statement of how far it held a log.
func (f *systemFold) applyLogHeld(e *Entry, h *LogHeld) judgement {
	s := f.cur
	if _, outcome, why := s.Author(e); outcome != Applied {
		return judgement{outcome, why}
	}
	at, found := f.removalDate[h.Answers]
	if !found {
		if f.dated[h.Answers] { // the removal has a newer date, which gets new statements
			return judgement{Void, "superseded"}
		}
		return judgement{Waiting, "date"}
	}
	r, self := &s.removals[at], e.Ref.Device == h.Device
	d := s.Devices[h.Device]
	switch {
	case h.Seq == 0 || h.Seq > maxSeq || self && h.Seq >= e.Ref.Seq:
		return judgement{Void, "invalid"}
	case d == nil:
		return judgement{Waiting, "membership"}
	case r.Person.IsZero() && (h.Device != r.Device || self), !r.Person.IsZero() && d.Person != r.Person:
		return judgement{Void, "invalid"}
	case r.Person.IsZero() && !r.Trusted && s.follows(e.Ref.Device, r.Device):
		return judgement{Void, "not_trusted"}
	case self:
		if first, ok := r.heard[h.Device]; !ok || h.Seq < first {
			r.heard[h.Device] = h.Seq
		}
	default:
		r.held[h.Device] = max(r.held[h.Device], h.Seq)
	}
	return judgement{Applied, ""}
}

// follows reports whether id is a direct or indirect successor of old.
func (s *System) follows(id, old DeviceID) bool {
	for range len(s.Devices) {
		d := s.Devices[id]
		if d == nil || d.Of.IsZero() {
			return false
		}
		if id = d.Of; id == old {
			return true
		}
	}
	return false
}

// computeReaches records how far each removed device's log counts. Of several removals the lowest reach wins.
func (s *System) computeReaches() {
	s.reaches = map[DeviceID]uint64{}
	for i := range s.removals {
		r := &s.removals[i]
		if r.Device.IsZero() {
			continue
		}
		if least, ok := s.reaches[r.Device]; !ok || r.reach() < least {
			s.reaches[r.Device] = r.reach()
		}
	}
}

// endTerms stores in each ended term how far the person's logs went when the change reached them.
func (s *System) endTerms() {
	ended := map[ID]int{}
	for i := range s.removals {
		r := &s.removals[i]
		if p := s.Persons[r.Person]; p != nil && ended[r.Person] < len(p.Terms) {
			t := &p.Terms[ended[r.Person]]
			t.held, t.heard = r.held, r.heard
			ended[r.Person]++
		}
	}
}

// counted returns the organisation and roles for the person's entry at ref: those of the first term whose end its
// device had not received. If that point is unknown, entries that peers held by the date may use the new roles too.
func (p *Person) counted(ref Ref) (org string, roles Roles) {
	for i, t := range p.Terms {
		until, ended := t.Until[ref.Device]
		heard, knows := t.heard[ref.Device]
		switch {
		case ended && ref.Seq <= until, ref.Seq <= heard:
			return t.Org, t.Roles
		case !knows && ref.Seq <= t.held[ref.Device]:
			if next := p.Terms[i+1]; next.Org == t.Org {
				return t.Org, t.Roles | next.Roles
			}
			return t.Org, t.Roles
		}
	}
	return p.At(ref)
}

// AnswersFor reports whether the actor owns the device or acts for its owner's organisation.
func (s *System) AnswersFor(a Actor, device DeviceID) bool {
	d := s.Devices[device]
	if d == nil {
		return false
	}
	p := s.Persons[d.Person]
	return p != nil && (p.ID == a.Person || a.Speaks(p.Org))
}

// rewritten checks a LogRewritten. Any member may write one about a device that is not admitted.
func (s *System) rewritten(e *Entry, fact *LogRewritten) judgement {
	actor, outcome, why := s.Author(e)
	if outcome == Applied && s.Devices[fact.Device] != nil && !s.AnswersFor(actor, fact.Device) {
		return judgement{Void, "not_allowed"}
	}
	return judgement{outcome, why}
}

// Invitation is a single-use invitation for a device.
type Invitation struct {
	Ref    Ref
	Person ID // the invited person
	By     ID // who invited
	At     Instant
	Until  Instant // zero: it does not expire
	// Uses lists, by id, the devices that used it and were not revoked from their first entry. If there are several, none
	// is admitted until somebody chooses.
	Uses []DeviceID
	// Withdrawn means that only upheld devices are admitted.
	Withdrawn bool
	Upheld    []DeviceID // a subset of Uses; if there are several, none is admitted until somebody chooses
}

// countUses fills in the devices that used each invitation.
func (s *System) countUses(f *systemFold) {
	for n := range s.Invitations {
		i := &s.Invitations[n]
		for _, use := range f.uses[i.Ref] {
			if id := use.Ref.Device; !f.revokedFromStart(id) && !slices.Contains(i.Uses, id) {
				i.Uses = append(i.Uses, id)
			}
		}
		slices.SortFunc(i.Uses, CompareDevices)
		if i.Withdrawn = s.withdrawn[i.Ref]; !i.Withdrawn {
			continue
		}
		for _, id := range i.Uses {
			if f.upheld[id] {
				i.Upheld = append(i.Upheld, id)
			}
		}
	}
}

func (f *systemFold) uninvite(actor Actor, m *MemberUninvited) (Outcome, string) {
	switch inv := f.invitation(m.Invitation); {
	case !actor.Manages():
		return Void, "not_allowed"
	case inv == nil:
		return Waiting, "invitation"
	case inv.Key == [32]byte{}:
		return Void, "invalid"
	}
	f.cur.withdrawn[m.Invitation] = true
	return Applied, ""
}

func (f *systemFold) uphold(actor Actor, m *MemberUpheld) (Outcome, string) {
	if !actor.Manages() {
		return Void, "not_allowed"
	}
	if m.Device.IsZero() {
		return Void, "invalid"
	}
	return Applied, ""
}

// isWithdrawn also checks the previous round, because a withdrawal affects uses that precede it in fold order.
func (f *systemFold) isWithdrawn(invitation Ref) bool {
	return f.prev.withdrawn[invitation] || f.cur.withdrawn[invitation]
}

// competes reports whether a use of an invitation would admit its device if it were the only one.
func (f *systemFold) competes(use *Entry, invitation Ref) bool {
	id := use.Ref.Device
	return !f.revokedFromStart(id) && (!f.isWithdrawn(invitation) || f.upheld[id])
}

// maxUpholdRounds limits how often the fold restarts because a device was upheld.
const maxUpholdRounds = 8

// upholdMore adds the devices that applied MemberUpheld entries name, and reports whether any is new. It runs only
// after the fold has converged, so that a device cannot uphold itself, directly or through those that it admits.
func (f *systemFold) upholdMore() bool {
	more := false
	for i, e := range f.entries {
		if m, ok := e.Fact.(*MemberUpheld); ok && f.outcomes[i].outcome == Applied && !f.upheld[m.Device] {
			f.upheld[m.Device] = true
			more = true
		}
	}
	return more
}
