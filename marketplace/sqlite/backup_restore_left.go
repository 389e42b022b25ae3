package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/sync/identity"
)

const (
	settingRestoredFrom = "backup.restored" // the key of the computer that made the backup
	// restoredFor is how long Home lists what is left to do. The user may have kept the old computer on purpose.
	restoredFor = 30 * day
)

// checkOwner is for the backup s. The recovery file opens anyone's, and makes this computer theirs.
func (s *Store) checkOwner(ctx context.Context, self core.DeviceID, check func(computer.BackupOwner) error) error {
	if check == nil {
		return nil
	}
	owner, err := get(ctx, s.askEvenIfRemoved, func(a *asking) (owner computer.BackupOwner, err error) {
		if d := a.sys.Devices[self]; d != nil {
			owner.Name, err = a.person(ctx, d.Person)
		}
		if err == nil {
			owner.LastSaved, err = a.lastSavedBy(ctx, self)
		}
		return owner, err
	})
	if err != nil {
		return badBackup(err)
	}
	return check(owner)
}

// noteRestored is for the backup s, whose own notes are about the backup before it.
func (s *Store) noteRestored(ctx context.Context, self core.DeviceID) error {
	seq, err := s.Length(ctx)
	if err != nil {
		return err
	}
	if err := s.publishNote(ctx, settingRestoredFrom, [32]byte(self)); err != nil {
		return err
	}
	if err := s.publishNote(ctx, settingCatchingUp, true); err != nil {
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
	former, err := readNote[[]formerKey](ctx, a, settingFormer)
	first := firstKeyOf(a.sys, old.ID)
	wasInThisFolder := slices.ContainsFunc(former.What, func(k formerKey) bool { return firstKeyOf(a.sys, k.Device) == first })
	if isSameComputer := wasInThisFolder && first == firstKeyOf(a.sys, a.self); err != nil || isSameComputer {
		return err
	}

	u.NotResumed = plan.Made.IsZero()
	for id, d := range a.sys.Devices {
		// After a restore with a new recovery file, this computer's key continues the old one's.
		if !d.Revoked && firstKeyOf(a.sys, id) == first && id != a.self {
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
func (s *Store) leftToDo(ctx context.Context, used *identity.Recovery) (said string) {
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
	if used != nil && !registrar {
		said += " Give the recovery file back to your Settle registrar (who manages access)."
		if !isPartial && !used.IsReplacement() {
			said += " If no registrar is left, use it to become one (settlectl recover)."
		}
	}
	return said
}

func (a *asking) lastSavedBy(ctx context.Context, device core.DeviceID) (core.Instant, error) {
	var newest core.Clock
	_, err := one(ctx, a, "SELECT clock FROM device WHERE key = ?", []any{device}, &newest)
	return newest.Instant(), err
}
