package sqlite

import (
	"context"
	"errors"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// errNotAdmitted rolls back a proof that admits no device.
var errNotAdmitted = errors.New("the proof of invitation does not make this computer a member")

// Admit stores an unknown device's proof only if it makes the device a member, because anybody can send one. A proof is
// a chain of first entries, each as a run of one record: those of the device's predecessors, then the device's. A new
// run outside that chain invalidates the proof. If another device has used the invitation, Admit stores nothing and
// fails with *UsedAgain.
func (s *Store) Admit(ctx context.Context, proof []*oplog.Run) (done Appended, admitted bool, err error) {
	for _, run := range proof {
		if run.First != 1 || len(run.Records) != 1 {
			return Appended{}, false, nil
		}
	}
	if len(proof) == 0 {
		return Appended{}, false, nil
	}
	err = s.write(ctx, func(t *tx) (err error) {
		var lacking []*oplog.Run
		for _, run := range proof {
			log, err := t.findLog(ctx, core.DeviceID(run.Device))
			if err != nil {
				return err
			}
			if log.tip.Seq == 0 {
				lacking = append(lacking, run)
			}
		}
		if done, err = t.appendRuns(ctx, lacking); err != nil {
			return err
		}
		if !proves(t.sys, proof, lacking) {
			if again := usedAgain(t.sys, proof, lacking); again != nil {
				return again
			}
			return errNotAdmitted
		}
		return nil
	})
	if errors.Is(err, errNotAdmitted) {
		return Appended{}, false, nil
	}
	return done, err == nil, err
}

// proves reports whether the proof's last device is a member and every added run belongs to it or a predecessor.
func proves(sys *core.System, proof, added []*oplog.Run) bool {
	id := core.DeviceID(proof[len(proof)-1].Device)
	standing, _ := sys.StandingOf(core.Ref{Device: id, Seq: 1})
	if standing != core.StandingMember {
		return false
	}
	line := map[oplog.DeviceID]bool{}
	for range proof {
		line[oplog.DeviceID(id)] = true
		if d := sys.Devices[id]; d != nil {
			id = d.Of
		}
	}
	return !slices.ContainsFunc(added, func(run *oplog.Run) bool { return !line[run.Device] })
}

// Proof returns this device's proof of membership for a peer's Admit: the first entry of its log and of its
// predecessors' logs, without private parts. The argument limits it to the newest runs. A device whose membership is
// not known here returns only its first entry. A read-only store returns nothing.
func (s *Store) Proof(ctx context.Context, limit int) ([]*oplog.Run, error) {
	self := s.device()
	if self == nil {
		return nil, nil
	}
	var keys []*identity.Device
	var proof []*oplog.Run
	err := s.readers.look(ctx, func(q querier) error {
		sys, err := s.systemAt(ctx, q)
		if err != nil {
			return err
		}
		for id := self.ID(); !id.IsZero() && len(proof) < limit; {
			run, err := readRun(ctx, q, id, 1)
			if err != nil || run == nil {
				return err
			}
			if run.Records[0].State == oplog.Present {
				run.Records[0].Private, run.Records[0].State = nil, oplog.Owed
			}
			if len(run.Records) > 1 { // the stored signature covers more entries, so sign the first one separately
				if keys == nil {
					keys, _ = s.locks.openAll(s.dir)
				}
				i := slices.IndexFunc(keys, func(k *identity.Device) bool { return k.ID() == id })
				if i < 0 {
					return nil // the proof so far is enough for a peer that knows a later key
				}
				run.Records = run.Records[:1]
				run.Hash = oplog.Position{Device: id, Seq: 1, Prev: run.Prev}.Hash(run.Records[0].Body)
				head, err := oplog.SignHead(keys[i], 1, run.Hash)
				if err != nil {
					return err
				}
				run.Signature = head.Signature
			}
			proof = append(proof, run)
			d := sys.Devices[core.DeviceID(id)]
			if d == nil {
				return nil
			}
			id = oplog.DeviceID(d.Of)
		}
		return nil
	})
	slices.Reverse(proof)
	return proof, err
}

// Standings returns the admission of every known device, including revoked ones.
func (s *Store) Standings(ctx context.Context) (map[oplog.DeviceID]Admission, error) {
	all := map[oplog.DeviceID]Admission{}
	err := s.readers.look(ctx, func(q querier) error {
		sys, err := s.systemAt(ctx, q)
		if err != nil {
			return err
		}
		for _, id := range sys.Known() {
			all[oplog.DeviceID(id)] = admissionOf(sys, id)
		}
		return nil
	})
	return all, err
}

func admissionOf(sys *core.System, id core.DeviceID) Admission {
	switch standing, actor := sys.StandingOf(core.Ref{Device: id, Seq: maxSeq}); standing {
	case core.StandingMember:
		if !actor.Roles.Has(core.FullRoles) {
			return AdmissionPartial
		}
		return AdmissionMember
	case core.StandingRevoked:
		return AdmissionRevoked
	}
	return AdmissionUnknown
}

// Admission is a device's membership status for replication.
type Admission uint8

// The admissions.
const (
	AdmissionUnknown Admission = iota // its membership is not in effect here (yet): it may send the proof of it
	AdmissionMember                   // whose owner has a full role, so it shares whole logs
	AdmissionRevoked                  // or its proof is void
	AdmissionPartial                  // a member that only gets its owner's records
)

// IsMember reports whether the computer is a member of either kind.
func (a Admission) IsMember() bool { return a == AdmissionMember || a == AdmissionPartial }

// Admission returns the device's status according to the stored entries. Subscribers get a Change of the system
// aggregate when it changes.
func (s *Store) Admission(ctx context.Context, id oplog.DeviceID) (Admission, error) {
	admission := AdmissionUnknown
	err := s.readers.look(ctx, func(q querier) error {
		sys, err := s.systemAt(ctx, q)
		if err != nil {
			return err
		}
		admission = admissionOf(sys, core.DeviceID(id))
		return nil
	})
	return admission, err
}

// AdmissionBy returns what the computer that uses an invitation will be. It fails with NotAllowed if no file may be made
// for the invitation.
func (s *Store) AdmissionBy(ctx context.Context, invitation oplog.Place) (Admission, error) {
	return get(ctx, s.askEvenIfRemoved, func(a *asking) (Admission, error) {
		person, _, err := a.readerAt(ctx, refOf(invitation))
		switch {
		case err != nil:
			return AdmissionUnknown, err
		case a.sys.Persons[person].Roles.Has(core.FullRoles):
			return AdmissionMember, nil
		}
		return AdmissionPartial, nil
	})
}

// IsOnlyFull reports whether this computer is full, and no other is. A key that has been replaced is no computer.
func (s *Store) IsOnlyFull(ctx context.Context) (bool, error) {
	return get(ctx, s.askEvenIfRemoved, func(a *asking) (bool, error) { return a.isOnlyFull(ctx) })
}

func (a *asking) isOnlyFull(ctx context.Context) (bool, error) {
	hasOther, err := a.hasOtherFull(ctx)
	return !hasOther && slices.Contains(a.owners().full, a.self), err
}

func (a *asking) hasOtherFull(ctx context.Context) (bool, error) {
	own, err := a.keysOfThisComputer(ctx)
	return slices.ContainsFunc(a.owners().full, func(full core.DeviceID) bool { return !own[full] }), err
}

// keysOfThisComputer includes those that a restore replaced. After 2 restores, one of them may have no successor.
func (a *asking) keysOfThisComputer(ctx context.Context) (map[core.DeviceID]bool, error) {
	former, err := ownFormerKeys(ctx, a, a.sys, a.self)
	keys := map[core.DeviceID]bool{a.self: true}
	for _, k := range former {
		if k.Lost {
			keys[k.Device] = true
		}
	}
	return keys, err
}
