package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

const (
	settingRestoredFrom = "backup.restored" // the key of the computer that made the backup
	// restoredFor is how long Home lists what is left to do. The user may have kept the old computer on purpose.
	restoredFor = 30 * day
)

// noteRestored is for the backup s, whose own notes are about the backup before it.
func (s *Store) noteRestored(ctx context.Context, self core.DeviceID) error {
	seq, err := s.Length(ctx)
	if err != nil {
		return err
	}
	if err := s.publishNote(ctx, settingRestoredFrom, [32]byte(self)); err != nil {
		return err
	}
	return s.NoteBackup(ctx, core.Ref{Device: self, Seq: seq})
}

// readRestored finds what is left to do after the user has restored their backup on another computer.
func (a *asking) readRestored(ctx context.Context, u *today.Uncopied, plan computer.BackupPlan) error {
	note, err := readNote[[32]byte](ctx, a, settingRestoredFrom)
	old := a.sys.Devices[note.What]
	if err != nil || old == nil || old.Person != a.me.Person || a.now > note.at()+restoredFor {
		return err
	}
	first := firstKeyOf(a.sys, old.ID)
	if first == firstKeyOf(a.sys, a.self) {
		return nil
	}
	u.NotResumed = plan.Made.IsZero()
	for id, d := range a.sys.Devices {
		if !d.Revoked && firstKeyOf(a.sys, id) == first {
			u.OldKeys = append(u.OldKeys, id)
		}
	}
	slices.SortFunc(u.OldKeys, func(x, y core.DeviceID) int { return slices.Compare(x[:], y[:]) })
	return nil
}

// firstKeyOf returns the key with which a computer joined.
func firstKeyOf(sys *core.System, id core.DeviceID) core.DeviceID {
	if earlier := sys.EarlierKeys(id); len(earlier) > 0 {
		return earlier[len(earlier)-1]
	}
	return id
}

// leftToDo continues the message after a restore. It is empty on the computer that made the backup.
func (s *Store) leftToDo(ctx context.Context, usedRecovery bool) (said string) {
	var rows today.Rows
	var registrar, isPartial bool
	_ = s.ask(ctx, func(a *asking) error { // the restore has worked, and Home would report this error
		registrar, isPartial = a.me.Roles.Has(core.RoleRegistrar), a.partial
		return a.readUncopied(ctx, &rows)
	})
	if rows.Uncopied.NotResumed {
		said += " Automatic backups are off on this computer, so choose a backup folder."
	}
	if len(rows.Uncopied.OldKeys) > 0 {
		said += " Your old computer still has access. If it is lost or no longer used, remove it."
	}
	if said != "" {
		said += " Home (or settlectl today) shows you how."
	}
	if usedRecovery && !registrar {
		said += " Give the recovery file back to your Settle registrar (who manages access)."
		if !isPartial {
			said += " If no registrar is left, use it to become one (settlectl recover)."
		}
	}
	return said
}
