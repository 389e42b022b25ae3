package sqlite

import (
	"context"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

var errReplacementAppointsNobody = core.Errorf(core.Refused, "This recovery file replaces a lost one, so it can only restore "+
	"a backup. It cannot appoint a registrar. Use it to restore a registrar’s backup instead.")

// RenewRecovery makes a recovery file for later backups, and gives its text to keep. No backup relies on the file
// unless that succeeds. It returns the file's number.
func (s *Store) RenewRecovery(ctx context.Context, keep func(text []byte) error) (number string, _ error) {
	if s.Recovery().Path != "" {
		return "", core.Errorf(core.Refused, "The recovery file is not lost. It is still on this computer, so move or print it instead.")
	}
	ring, key, err := identity.NewRing(identity.RingRecovery, oplog.ID{})
	if err != nil {
		return "", err
	}
	renew := computer.RenewRecovery{Key: ring.Public}
	file := identity.Recovery{Backups: key}
	err = s.ask(ctx, func(a *asking) error {
		if _, err := renew.Decide(trialView{ctx, a}); err != nil {
			return err
		}
		founding, err := a.s.text(ctx, a.querier, a.sys.Founded)
		if err != nil {
			return err
		}
		m, err := readMeta(ctx, a)
		file.Name, file.Made, file.System = founding[core.FieldTitle], a.now.Time(), m.system
		return err
	})
	if err != nil {
		return "", err
	}

	text, err := identity.FormatRecovery(file, "")
	if err != nil {
		return "", err
	}
	if err := keep(text); err != nil {
		return "", err
	}
	_, err = s.Do(ctx, command.Batch{Commands: []command.Command{renew, accesslog.Export{File: accesslog.RecoveryFile}}})
	return computer.RecoveryNumber(ring.Public), err
}

// addSpare lets the new recovery file open a backup, if the user has agreed to that.
func (a *asking) addSpare(ctx context.Context, lock *backupLock) error {
	self := a.s.device()
	renewal, err := computer.RenewalOf(trialView{ctx, a})
	if err != nil || self == nil || renewal.InUse == [32]byte{} {
		return err
	}
	rings, err := a.spareRings(ctx, self)
	if err != nil {
		return err
	}
	lock.readers = append(lock.readers, renewal.InUse)
	lock.spare, err = identity.SealSpare(self, rings, renewal.InUse)
	return err
}

// spareRings returns the keys that the first recovery file would have given back. So it leaves out a guardian's.
func (a *asking) spareRings(ctx context.Context, self *identity.Device) (keys []identity.Key, _ error) {
	own, err := ownKeys(ctx, a, a.sys, self)
	if err != nil {
		return nil, err
	}
	rings, err := a.s.readableRings(ctx, a.querier, a.sys)
	if err != nil {
		return nil, err
	}
	for i := range rings {
		ring := &rings[i]
		if ring.For.Ring == core.RingGuardian || !belongs(a.me, ring.For) {
			continue
		}
		key, isHeld, err := a.s.openRing(ctx, a.querier, ring, own...)
		if err != nil {
			return nil, err
		}
		if isHeld {
			keys = append(keys, key)
		}
	}
	return keys, nil
}
