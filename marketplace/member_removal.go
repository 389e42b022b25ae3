package marketplace

import (
	"reflect"
	"slices"
)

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
	owned := map[ID][]DeviceID{} // by those whose roles have changed
	for id, d := range s.Devices {
		if p := s.Persons[d.Person]; p != nil && len(p.Terms) > 1 {
			owned[p.ID] = append(owned[p.ID], id)
		}
	}
	for i := range s.removals {
		r := &s.removals[i]
		if r.Dated.IsZero() {
			continue
		}
		of := slices.DeleteFunc(slices.Clone(owned[r.Person]), func(id DeviceID) bool { return id == r.Dated.Device })
		if s.Devices[r.Device] != nil && r.Device != next.Device {
			of = append(of, r.Device)
		}
		slices.SortFunc(of, compareDevices)
		for _, id := range of {
			counts := max(r.LastGood, r.until[id], r.held[id])
			if id == next.Device {
				// It always says when it heard. Otherwise a witness with a slow clock would stretch the old
				// organisation over work done for the new one, and so make that work void.
				counts = 0
			}
			if seq := s.vouchedSeq(r, id, next, m); seq > counts {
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
		return r.Person.IsZero() || !s.IsRecovery(r.Ref.Device)
	})
}

// IsRecovery reports whether a device is the temporary one that the recovery file uses, rather than a computer that was
// restored with it. It has the name of some registrar, who need not have had anything to do with it.
func (s *System) IsRecovery(device DeviceID) bool {
	const mostEntries = 4 // joining, one action with its date, and removing itself
	d := s.Devices[device]
	return d != nil && d.Root && d.Revoked && d.LastGood <= mostEntries &&
		slices.ContainsFunc(s.removals, func(r Removal) bool { return r.Device == device && r.Ref.Device == device })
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
			add(p.Added())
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
	case *MemberRenamed:
		if p := s.Persons[f.Person]; p != nil {
			add(p.Name)
		}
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
	case *RingGranted:
		if actor, _ := s.ActorOf(device); actor.manages() {
			return s.Follows(&MemberRoles{Person: actor.Person})
		}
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
