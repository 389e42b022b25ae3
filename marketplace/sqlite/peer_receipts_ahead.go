package sqlite

import (
	"context"
	"encoding/json"
	"maps"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/oplog"
)

// settingAhead outlasts the files that it came from, since deleting one does not bring its changes.
const settingAhead = "sharing.ahead"

// headsAhead has, for each computer, the heads in its last file that were beyond those here. Ids are in hex.
type headsAhead map[string]map[string]uint64

// NoteAhead records which of the heads in a member's file this computer has not reached. An answer also has
// the heads of the logs that it has just made a partial computer drop.
func (s *Store) NoteAhead(ctx context.Context, from oplog.DeviceID, heads []oplog.Held) error {
	here, err := s.Vector(ctx)
	if err != nil {
		return err
	}
	self, err := s.Admission(ctx, oplog.DeviceID(s.Device()))
	if err != nil {
		return err
	}
	lacked := map[string]uint64{}
	for _, h := range heads {
		if isDropped := self == AdmissionPartial && here[h.Device] == 0; h.Seq > here[h.Device] && !isDropped {
			lacked[core.DeviceID(h.Device).String()] = min(h.Seq, maxSeq)
		}
	}
	writer, changed := core.DeviceID(from), false
	err = s.writeLazy(ctx, func(t *tx) error {
		note, err := readNote[headsAhead](ctx, t, settingAhead)
		if _, member := t.sys.ActorOf(writer); err != nil || !member || maps.Equal(note.What[writer.String()], lacked) {
			return err
		}
		all := headsAhead{}
		maps.Copy(all, note.What)
		all[writer.String()], changed = lacked, true
		if len(lacked) == 0 {
			delete(all, writer.String())
		}
		return t.writeNote(ctx, settingAhead, all)
	})
	if err == nil && changed {
		s.watch.notifyLocal(core.Change{Kinds: []core.AggregateKind{core.AggregateSystem}})
	}
	return err
}

// markAhead compares those heads with what is here now, however it came. A forked or removed computer's log is left out,
// because the rest of it may never be sent.
func (a *asking) markAhead(ctx context.Context, others []computer.Computer, setting string) error {
	var note noted[headsAhead]
	if json.Unmarshal([]byte(setting), &note) != nil || len(note.What) == 0 {
		return nil
	}
	for i := range others {
		c := &others[i]
		for log, seq := range note.What[c.Device.String()] {
			var id core.DeviceID
			var complete bool
			_, err := one(ctx, a, `SELECT key, seq >= ? OR id IN (SELECT device FROM fork) FROM device WHERE key = unhex(?)`,
				[]any{seq, log}, &id, &complete)
			if err != nil {
				return err
			}
			if !complete && admissionOf(a.sys, id) != AdmissionRevoked {
				c.Ahead = true
				break
			}
		}
	}
	return nil
}
