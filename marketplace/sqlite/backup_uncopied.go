package sqlite

import (
	"cmp"
	"context"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

// settingBackedUp is the last of this computer's entries that a backup holds. That covers its earlier keys too.
const settingBackedUp = "backup.holds"

// backedUp is a Ref that can be read back from JSON.
type backedUp struct {
	Device [32]byte
	Seq    uint64
}

// NoteBackup records that a backup outside the data folder holds this computer's work, up to an entry.
func (s *Store) NoteBackup(ctx context.Context, last core.Ref) error {
	return s.publishNote(ctx, settingBackedUp, backedUp{last.Device, last.Seq})
}

// BackupPlanChanged reloads the pages that show the plan of backups or the recovery file, which are outside the database.
func (s *Store) BackupPlanChanged() {
	s.watch.notifyLocal(core.Change{Kinds: []core.AggregateKind{core.AggregateSystem}})
}

// readUncopied reads the state of backups, and finds the oldest work that is neither on another full computer nor in a backup.
func (a *asking) readUncopied(ctx context.Context, rows *today.Rows) error {
	m, err := readMeta(ctx, a)
	if err != nil {
		return err
	}
	u, plan := &rows.Uncopied, computer.ReadBackupPlan(a.s.dir, m.system)
	u.Automatic, u.Problem, u.Damaged = plan.Folder != "", plan.Problem, plan.Problem != "" && plan.IsDamaged()
	u.Recovery = a.s.Recovery()
	if u.Renewal, err = computer.RenewalOf(trialView{ctx, a}); err != nil {
		return err
	}
	founder, _ := a.sys.ActorOf(a.sys.Founded.Device)
	needsFile := u.Automatic || !a.sys.Rehearsal && !founder.Roles.Has(core.RoleRegistrar)
	if needsFile && u.Recovery.Path == "" && a.me.Roles.Has(core.RoleRegistrar) {
		kept, err := a.isRecoveryKept(ctx)
		if err != nil {
			return err
		}
		u.RecoveryUnheardOf = !kept
	}
	if err := a.readRestored(ctx, u, plan); err != nil {
		return err
	}
	standing, err := a.delivery(ctx)
	if err != nil || standing.Latest <= standing.Copied { // both are zero in the demo
		return err
	}
	backup, err := readNote[backedUp](ctx, a, settingBackedUp)
	if err != nil {
		return err
	}
	u.Never = backup.At == 0
	if u.Since, err = a.oldestUncopied(ctx, standing.Copied, backup.What); err != nil || u.Since.IsZero() {
		return err
	}
	if standing.Since.IsZero() {
		compared, err := readNote[computer.ClockOff](ctx, a, settingClock)
		if err != nil {
			return err
		}
		u.Connected = compared.at()
	}
	u.Alone = !standing.HasOtherFull()
	return nil
}

// oldestUncopied goes back through this computer's keys, as far as the latest that has a copy.
func (a *asking) oldestUncopied(ctx context.Context, shared uint64, backup backedUp) (oldest core.Instant, _ error) {
	d := a.sys.Devices[a.self]
	for copied, steps := shared, 0; d != nil && steps < len(a.sys.Devices); d, steps = a.sys.Devices[d.Of], steps+1 {
		log, err := deviceNumber(ctx, a, d.ID)
		if err != nil {
			return 0, err
		}
		if d.ID != a.self {
			if copied, err = a.heldElsewhere(ctx, log); err != nil {
				return 0, err
			}
		}
		if d.ID == backup.Device {
			copied = max(copied, backup.Seq)
		}
		first, err := a.firstWorkAfter(ctx, log, copied)
		if oldest = cmp.Or(first, oldest); err != nil || copied > 0 {
			return oldest, err
		}
	}
	return oldest, nil
}

func (a *asking) heldElsewhere(ctx context.Context, log int64) (seq uint64, err error) {
	others, err := a.otherComputers(ctx, log)
	for _, c := range others {
		if !c.IsPartial {
			seq = max(seq, c.Holds)
		}
	}
	return seq, err
}

func (a *asking) firstWorkAfter(ctx context.Context, log int64, seq uint64) (at core.Instant, err error) {
	err = a.each(ctx, `SELECT id, hash, body, outcome, why FROM entry WHERE id > ? AND id <= ? ORDER BY id`,
		[]any{rowID(log, seq), rowID(log, maxSeq)}, func(scan scanner) error {
			e, err := scanEntry(ctx, a.querier, scan)
			if err != nil || needsNoReissue(e.entry.Fact) || !computer.IsWorthCopying(e.entry.Fact) {
				return err
			}
			at = e.entry.Clock.Instant()
			return errStop
		})
	return at, err
}
