package core

import (
	"maps"
	"slices"
)

// Replacement returns the active device of a person who also has a revoked one; of several, the lowest id. Successors
// do not count, because they inherit keys. It returns zero if there is no such device.
func (s *System) Replacement(person ID) (device DeviceID) {
	lost := false
	for id, d := range s.Devices {
		switch {
		case d.Person != person:
		case d.Revoked:
			lost = true
		case d.Of.IsZero() && (device.IsZero() || CompareDevices(id, device) < 0):
			device = id
		}
	}
	if !lost {
		return DeviceID{}
	}
	return device
}

// LostBy returns the computer of a person that was last removed as lost and is not trusted again; zero for none.
func (s *System) LostBy(person ID) DeviceID { return s.Lost()[person] }

// Lost is [System.LostBy] for everyone who has such a computer.
func (s *System) Lost() map[ID]DeviceID {
	lost := map[ID]DeviceID{}
	for i := range s.removals {
		r := &s.removals[i]
		switch d := s.Devices[r.Device]; {
		case d == nil || r.Reason != ReasonLost || r.Dated.IsZero():
		case r.Trusted:
			delete(lost, d.Person)
		default:
			lost[d.Person] = r.Device
		}
	}
	return lost
}

// SuccessorsOf returns the admitted successors of a device, sorted by id.
func (s *System) SuccessorsOf(id DeviceID) []DeviceID {
	var all []DeviceID
	for _, d := range s.Devices {
		if d.Of == id {
			all = append(all, d.ID)
		}
	}
	slices.SortFunc(all, CompareDevices)
	return all
}

// Disowned returns, sorted by id, the successors that their predecessor's revocation excluded.
func (s *System) Disowned() []DeviceID {
	return slices.SortedFunc(maps.Keys(s.excluded), CompareDevices)
}

// IsDisowned reports whether a device is one of [System.Disowned].
func (s *System) IsDisowned(id DeviceID) bool {
	_, excluded := s.excluded[id]
	return excluded
}

// LogMemory gives access to a device's records of when it received other logs.
type LogMemory struct {
	Held  func(log DeviceID, at Instant) uint64      // how far it held a log by the minute of an instant
	Wrote func(log DeviceID) (last uint64, own bool) // how far it wrote a log itself, under a key that it had before
	News  func(dated Ref) bool                       // whether a MemberDated arrived in this transaction
}

// VouchedSeq returns how much of a log the device of next can vouch for, or 0.
func (s *System) VouchedSeq(r *Removal, id DeviceID, next Ref, m LogMemory) uint64 {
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

// Counted returns how much of a log already counts as written before the removal.
func (r *Removal) Counted(id DeviceID) uint64 { return max(r.LastGood, r.until[id], r.held[id]) }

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
	const mostEntries = 5 // joining, one action with its date, removing itself, and signing those
	d := s.Devices[device]
	return d != nil && d.Root && d.Revoked && d.LastGood <= mostEntries &&
		slices.ContainsFunc(s.removals, func(r Removal) bool { return r.Device == device && r.Ref.Device == device })
}

// EarlierKeys returns the keys that a computer had before this one, the latest first.
func (s *System) EarlierKeys(device DeviceID) (all []DeviceID) {
	for d := s.Devices[device]; d != nil && !d.Of.IsZero() && !slices.Contains(all, d.Of); d = s.Devices[d.Of] {
		all = append(all, d.Of)
	}
	return all
}

// ActorOf returns the actor for a device's next entry. ok is false unless the device is an active member.
func (s *System) ActorOf(device DeviceID) (a Actor, ok bool) {
	const next = ^uint64(0)
	standing, a := s.StandingOf(Ref{Device: device, Seq: next})
	return a, standing == StandingMember
}

// Known returns every device that membership entries name, including revoked ones, in no order.
func (s *System) Known() []DeviceID { return slices.Collect(maps.Keys(s.known())) }

func (s *System) known() map[DeviceID]bool {
	all := map[DeviceID]bool{}
	for id := range s.Devices {
		all[id] = true
	}
	for id := range s.cuts {
		all[id] = true
	}
	for id := range s.refused {
		all[id] = true
	}
	return all
}

// DevicesInEither returns every device that either system names, or could still admit.
func DevicesInEither(a, b *System) map[DeviceID]bool {
	all := a.known()
	maps.Copy(all, b.known())
	maps.Copy(all, a.candidates)
	maps.Copy(all, b.candidates)
	return all
}

// JudgesAlike reports whether two systems give every entry of a device the same standing.
func (s *System) JudgesAlike(o *System, id DeviceID) bool {
	cutS, isCutS := s.cuts[id]
	cutO, isCutO := o.cuts[id]
	if cutS != cutO || isCutS != isCutO || s.reaches[id] != o.reaches[id] || s.refused[id] != o.refused[id] || s.candidates[id] != o.candidates[id] {
		return false
	}
	ds, do := s.Devices[id], o.Devices[id]
	if ds == nil || do == nil {
		return ds == do
	}
	if ds.Person != do.Person {
		return false
	}
	ps, po := s.Persons[ds.Person], o.Persons[do.Person]
	if ps == nil || po == nil {
		return ps == po
	}
	same := func(t, u Term) bool {
		untilT, okT := t.Until[id]
		untilU, okU := u.Until[id]
		return t.Org == u.Org && t.Roles == u.Roles && untilT == untilU && okT == okU && t.held[id] == u.held[id] && t.heard[id] == u.heard[id]
	}
	return slices.EqualFunc(ps.Terms, po.Terms, same) && slices.EqualFunc(ps.voidTerms, po.voidTerms, same)
}
