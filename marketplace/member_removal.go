package marketplace

import (
	"reflect"
	"slices"
)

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

// comesLate reports whether a fact is folded after membership is final. Such facts are statements about logs and
// devices, and do not change who is a member.
func comesLate(f Fact) bool {
	switch f.(type) {
	case *MemberDated, *LogHeld, *NodePlaced, *LogRewritten, *MemberCalled:
		return true
	}
	return false
}

// applyLate applies the late facts. They decide how far removed devices' logs count and how long old roles apply. They do
// not change membership, which depends only on entries that every version can read.
func (f *systemFold) applyLate(late []*Entry) []Verdict {
	s := f.cur
	s.removals = f.removals()
	judged := make([]judgement, len(late))
	for i, e := range late {
		switch fact := e.Fact.(type) {
		case *MemberDated:
			judged[i] = f.dateRemoval(e, fact)
		case *NodePlaced:
			judged[i] = s.announceNode(e)
		}
	}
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

// dateRemoval sets a removal's date. The device that wrote the removal may do so, and so may registrars and coordinators.
func (f *systemFold) dateRemoval(e *Entry, m *MemberDated) judgement {
	actor, outcome, why := f.cur.Author(e)
	at := slices.IndexFunc(f.cur.removals, func(r Removal) bool { return r.Ref == m.Of })
	switch {
	case outcome != Applied:
		return judgement{outcome, why}
	case m.Of.Device != e.Ref.Device && !actor.manages():
		return judgement{Void, "not_allowed"}
	case at < 0 && slices.ContainsFunc(f.entries, func(e *Entry) bool { return e.Ref == m.Of }):
		return judgement{Void, "no_removal"}
	case at < 0:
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
	at := slices.IndexFunc(s.removals, func(r Removal) bool { return r.Dated == h.Answers })
	if at < 0 {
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
	return p.at(ref)
}

// Memory gives access to a device's records of when it received other logs.
type Memory struct {
	Held  func(log DeviceID, at Instant) uint64      // how far it held a log by the minute of an instant
	Wrote func(log DeviceID) (last uint64, own bool) // how far it wrote a log itself, under a key that it had before
	News  func(dated Ref) bool                       // whether a MemberDated arrived in this transaction
}

// Answers drafts this device's LogHeld statements for dated removals and role changes, wherever it held more of a log
// than already counts. next is the ref of its next entry.
func (s *System) Answers(next Ref, m Memory) []Draft {
	var drafts []Draft
	for i := range s.removals {
		r := &s.removals[i]
		var of []DeviceID
		for id, d := range s.Devices {
			if id == r.Device && id != next.Device || !r.Person.IsZero() && d.Person == r.Person && id != r.Dated.Device {
				of = append(of, id)
			}
		}
		if r.Dated.IsZero() {
			continue
		}
		slices.SortFunc(of, compareDevices)
		for _, id := range of {
			if seq := s.vouchedSeq(r, id, next, m); seq > max(r.LastGood, r.until[id], r.held[id]) {
				drafts = append(drafts, Draft{Fact: &LogHeld{Answers: r.Dated, Device: id, Seq: seq}})
			}
		}
	}
	return drafts
}

// vouchedSeq returns how much of a log the device of next can vouch for, or 0.
func (s *System) vouchedSeq(r *Removal, id DeviceID, next Ref, m Memory) uint64 {
	if !r.Person.IsZero() {
		_, heard := r.heard[id]
		switch {
		case heard, id == next.Device && !m.News(r.Dated):
			return 0
		case id == next.Device:
			return next.Seq - 1
		}
		return m.Held(id, r.Since)
	}
	last, local := m.Wrote(id)
	switch {
	case !r.Trusted && (local || s.follows(next.Device, id)):
		return 0
	case local:
		return last
	}
	return m.Held(id, r.Since)
}

// Removals returns the revocations and changes of roles in effect, in the order of their entries.
func (s *System) Removals() []Removal { return slices.Clone(s.removals) }

// Undated returns the revocations by another device that have no date and that set their device's cut.
func (s *System) Undated() []Removal {
	var all []Removal
	for _, r := range s.removals {
		if d := s.Devices[r.Device]; d != nil && r.Dated.IsZero() && r.Ref.Device != r.Device && r.LastGood == d.LastGood {
			all = append(all, r)
		}
	}
	return all
}

// Recovered returns the changes of roles that the recovery file made.
func (s *System) Recovered() []Removal {
	return slices.DeleteFunc(slices.Clone(s.removals), func(r Removal) bool {
		by := s.Devices[r.Ref.Device]
		return r.Person.IsZero() || by == nil || !by.Root
	})
}

// Follows returns the system entries that a new entry with this fact must follow in fold order: those that it changes
// or depends on.
func (s *System) Follows(f Fact) []Ref {
	var refs []Ref
	add := func(ref Ref) {
		if !ref.IsZero() {
			refs = append(refs, ref)
		}
	}
	person := func(id ID) {
		if p := s.Persons[id]; p != nil {
			add(p.Name)
		}
		for i := range s.removals {
			if r := &s.removals[i]; !id.IsZero() && r.Person == id {
				add(r.Ref)
			}
		}
	}
	device := func(id DeviceID) {
		if d := s.Devices[id]; d != nil {
			add(d.Joined)
		}
	}
	ring := func(id ID, of Audience) {
		for _, r := range s.Rings {
			if r.ID == id || r.For == of {
				add(r.Made)
			}
		}
	}
	switch f := f.(type) {
	case *MemberInvited:
		person(f.Person)
	case *MemberRoles:
		person(f.Person)
	case revoker:
		device(f.revocation().Device)
	case *MemberUninvited:
		add(f.Invitation)
	case *MemberUpheld:
		device(f.Device)
	case *RingMade:
		ring(f.Replaces, f.For)
	case *RingGranted:
		ring(f.Ring, Audience{})
	case *OrgRecorded:
		if o := s.Orgs[f.Code]; o != nil {
			add(o.Name)
		}
	case *CapSet:
		if len(s.Caps) > 0 {
			add(s.Caps[len(s.Caps)-1].Ref)
		}
	case *MemberDated:
		for i := range s.removals {
			if s.removals[i].Ref == f.Of {
				add(s.removals[i].Dated)
			}
		}
	case *NodePlaced: // a clock that was set back since
		for _, n := range s.nodes {
			add(n.Placed)
		}
	}
	return refs
}

// Empowers returns the entries that gave a device's owner their roles, if the fact needs a registrar or coordinator. An
// entry that precedes them in fold order would be void.
func (s *System) Empowers(device DeviceID, f Fact) []Ref {
	switch f.(type) {
	case *MemberInvited, *MemberRoles, *MemberRevokedV2, *MemberUninvited, *MemberUpheld, *OrgRecorded, *CapSet:
		actor, _ := s.ActorOf(device)
		return s.Follows(&MemberRoles{Person: actor.Person})
	}
	return nil
}

// WriteAgain reissues, in the actor's name, the saved entries that a fork removed from a device's log. The device's
// owner and those who act for their organisation may do it. The command only checks the permission; the store writes
// the entries.
type WriteAgain struct {
	Device DeviceID
}

// Decide implements [Command].
func (c WriteAgain) Decide(v View) ([]Draft, error) {
	if !v.System().AnswersFor(v.Actor(), c.Device) {
		return nil, Errorf(Invalid, "You can only restore changes made on your own computer, or by someone in an "+
			"organisation you are responsible for. Choose a computer named in today’s tasks.")
	}
	return nil, nil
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

// TakeKept lets a registrar take over the calendars and offers that a removed device kept.
type TakeKept struct {
	Device        DeviceID
	Rooms, Offers []ID
}

// Decide implements [Command].
func (c TakeKept) Decide(v View) ([]Draft, error) {
	var all Batch
	for _, id := range c.Rooms {
		all.Commands = append(all.Commands, TakeKeeper{Room: id})
	}
	for _, id := range c.Offers {
		all.Commands = append(all.Commands, TakeOffer{Offer: id})
	}
	return all.Decide(v)
}

// Rewrite recursively replaces the ids and refs in a fact. A reissued entry creates a subject with a new id, which the
// later entries must use.
func Rewrite(f Fact, ids map[ID]ID, refs map[Ref]Ref) { rewrite(reflect.ValueOf(f), ids, refs) }

func rewrite(v reflect.Value, ids map[ID]ID, refs map[Ref]Ref) {
	switch at := v.Interface().(type) {
	case ID:
		if other, ok := ids[at]; ok {
			v.Set(reflect.ValueOf(other))
		}
		return
	case Ref:
		if other, ok := refs[at]; ok {
			v.Set(reflect.ValueOf(other))
		}
		return
	}
	switch v.Kind() {
	case reflect.Pointer:
		rewrite(v.Elem(), ids, refs)
	case reflect.Struct:
		for _, field := range v.Fields() {
			rewrite(field, ids, refs)
		}
	case reflect.Slice:
		for i := range v.Len() {
			rewrite(v.Index(i), ids, refs)
		}
	}
}
