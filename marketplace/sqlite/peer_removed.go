package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/oplog"
)

// settingRemoved is the local setting that holds a removalNotice.
const settingRemoved = "identity.removed"

// removalNotice records that members have refused this computer as removed. They send it nothing more, so its own log
// never shows the removal.
type removalNotice struct {
	Device [32]byte
	By     [][32]byte
}

// NoteRemoved records whether a member's computer has refused this one as removed, or has accepted it. After a refusal
// the store shows and changes nothing. That ends when a computer that refused accepts it again or is removed itself, or
// with JoinAgain. Acceptance by any other computer means nothing, because that one may not have heard yet.
func (s *Store) NoteRemoved(ctx context.Context, by oplog.DeviceID, refused bool) error {
	var notice removalNotice
	news := false
	err := s.askEvenIfRemoved(ctx, func(a *asking) (err error) {
		if notice, err = removalNoticeFor(ctx, a, a.sys, a.self); notice.By == nil {
			notice.Device = a.self
		}
		news = refused != slices.Contains(notice.By, [32]byte(by)) && admissionOf(a.sys, core.DeviceID(by)) == AdmissionMember
		return err
	})
	if err != nil || !news {
		return err
	}
	if notice.By = append(notice.By, by); !refused {
		notice.By = nil
	}
	err = s.write(ctx, func(t *tx) error {
		t.nextRevision() // so that a window in another process reads its page again
		return t.writeNote(ctx, settingRemoved, notice)
	})
	if err == nil {
		s.watch.notifyLocal(core.Change{})
	}
	return err
}

// removalNoticeFor returns the notice about a device or a predecessor, since a new key made here changes nothing.
func removalNoticeFor(ctx context.Context, q querier, sys *core.System, self core.DeviceID) (removalNotice, error) {
	note, err := readNote[removalNotice](ctx, q, settingRemoved)
	if len(note.What.By) == 0 {
		return removalNotice{}, err
	}
	for d, steps := sys.Devices[self], 0; d != nil && steps < len(sys.Devices); d, steps = sys.Devices[d.Of], steps+1 {
		if d.ID == note.What.Device {
			return note.What, nil
		}
	}
	return removalNotice{}, nil
}

// isRemoved reports whether this computer knows that it has been removed, and has not been admitted again since.
func isRemoved(ctx context.Context, q querier, sys *core.System, self core.DeviceID) (bool, error) {
	if self.IsZero() {
		return false, nil
	}
	switch admissionOf(sys, self) {
	case AdmissionRevoked:
		return true, nil
	case AdmissionUnknown:
		rejoining, err := readNote[formerIdentity](ctx, q, settingReturned)
		return rejoining.At != 0, err
	}
	notice, err := removalNoticeFor(ctx, q, sys, self)
	return slices.ContainsFunc(notice.By, func(by [32]byte) bool { return admissionOf(sys, by) == AdmissionMember }), err
}
