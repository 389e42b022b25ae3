package sqlite

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/sync/oplog"
)

const (
	settingReceipt      = "receipt." // and the other computer's id, so that one receipt rewrites one row
	settingFirstReceipt = "sharing.since"
	settingApart        = "share.apart" // sharing is turned off, as it is in the demo
)

// NoteReceipts records what other computers said that they held, at a time by the wall clock. Heads of another history
// are left out.
func (s *Store) NoteReceipts(ctx context.Context, route computer.Route, made time.Time, held map[oplog.DeviceID][]oplog.Held) error {
	news := false
	err := s.writeLazy(ctx, func(t *tx) error {
		for from, heads := range held {
			id := core.DeviceID(from)
			if _, member := t.sys.ActorOf(id); !member || id == t.meta.self {
				continue
			}
			changed, err := t.noteReceipt(ctx, id, computer.Receipt{Route: route, Made: made.Unix()}, heads)
			if err != nil {
				return err
			}
			news = news || changed
		}
		first, err := readNote[bool](ctx, t, settingFirstReceipt)
		if err != nil || !news || first.What && first.At <= t.now.Unix() {
			return err
		}
		return t.writeNote(ctx, settingFirstReceipt, true)
	})
	if err == nil && news {
		s.watch.notifyLocal(core.Change{Kinds: []core.AggregateKind{core.AggregateSystem}})
	}
	return err
}

// noteReceipt reports whether the receipt could change a task.
func (t *tx) noteReceipt(ctx context.Context, from core.DeviceID, next computer.Receipt, heads []oplog.Held) (bool, error) {
	was, err := receiptOf(ctx, t, from)
	if err != nil {
		return false, err
	}
	if next.Logs, err = marksOf(ctx, t, heads); err != nil {
		return false, err
	}
	now := t.now.Unix()
	was.Heard, was.Linked = min(was.Heard, now), min(was.Linked, now) // the clock may have been corrected
	switch {
	case next.Route == computer.ByNetwork:
		next.Heard = now
	case t.meta.rehearsal && t.s.timeSet: // the file is dated by another clock, and a script makes several in a second
		if next.Made > was.Made || next.Made == was.Made && next.Route == computer.ByHand {
			next.Heard = now
		}
	case next.Made > was.Made || next.Made < was.Made && next.Made <= now: // one from the future is news only once
		next.Heard = min(next.Made, now)
	}
	knowsUs := slices.ContainsFunc(heads, func(h oplog.Held) bool { return core.DeviceID(h.Device) == t.meta.self })
	if next.Route == computer.ByHand && !knowsUs { // an invitation's records do not show how its sender shares
		next.Route = ""
	}
	is := was.With(next)
	changed := !maps.Equal(is.Logs, was.Logs) || is.Heard > was.Heard+day/2
	return changed, t.writeNote(ctx, settingReceipt+from.String(), is)
}

// markHash is the part of an entry's hash that a mark keeps.
const markHash = "hex(substr(e.hash, 1, 8))"

func marksOf(ctx context.Context, q querier, heads []oplog.Held) (map[int64]computer.LogMark, error) {
	marks := map[int64]computer.LogMark{}
	for _, h := range heads {
		var log int64
		mark := computer.LogMark{Seq: min(h.Seq, maxSeq)}
		found, err := one(ctx, q, "SELECT d.id, "+markHash+` FROM device d CROSS JOIN entry e ON e.id = d.id << 40 | ?
			WHERE d.key = ? AND e.hash = ?`, []any{mark.Seq, h.Device, h.Hash}, &log, &mark.Hash)
		if err != nil {
			return nil, err
		}
		if found {
			marks[log] = mark
		}
	}
	return marks, nil
}

// receiptOf returns a computer's receipt, without the marks of histories that have since been replaced here.
func receiptOf(ctx context.Context, q querier, from core.DeviceID) (computer.Receipt, error) {
	n, err := readNote[computer.Receipt](ctx, q, settingReceipt+from.String())
	for log, mark := range n.What.Logs {
		same, err := one(ctx, q, "SELECT 1 FROM entry e WHERE id = ? AND "+markHash+" = ?", []any{rowID(log, mark.Seq), mark.Hash}, nil)
		if err != nil {
			return n.What, err
		}
		if !same {
			delete(n.What.Logs, log)
		}
	}
	return n.What, err
}

// Delivery returns how this computer shares, and which others are known to hold its changes.
func (s *Store) Delivery(ctx context.Context) (standing computer.Standing, err error) {
	err = s.askEvenIfRemoved(ctx, func(a *asking) error {
		standing, err = a.delivery(ctx)
		for i := range standing.Others {
			if c := &standing.Others[i]; a.hidesLastSeen(c.Person, c.AlwaysOn) {
				c.Heard, c.Linked, c.Saved = 0, 0, 0
			}
		}
		return err
	})
	slices.SortFunc(standing.Others, func(x, y computer.Computer) int { return slices.Compare(x.Device[:], y.Device[:]) })
	return standing, err
}

// delivery is read once for each query. It is empty in the demo, and on a removed computer.
func (a *asking) delivery(ctx context.Context) (s computer.Standing, err error) {
	if a.cachedDelivery != nil {
		return *a.cachedDelivery, nil
	}
	const value = "(SELECT value FROM setting WHERE key = ?)"
	var apart, ahead string
	_, err = one(ctx, a, "SELECT "+value+", "+value+", "+value+", "+value+", "+value,
		[]any{computer.SettingFolder, computer.SettingFolderProblem, computer.SettingFolderAsked, settingApart, settingAhead},
		&s.Folder, &s.FolderProblem, &s.FolderAsked, &apart, &ahead)
	if err != nil || a.removed || a.sys.Rehearsal && apart != "" && s.Folder == "" {
		a.cachedDelivery = &computer.Standing{}
		return computer.Standing{}, err
	}
	first, err := readNote[bool](ctx, a, settingFirstReceipt)
	if err != nil {
		return s, err
	}
	log, err := deviceNumber(ctx, a, a.self)
	if err != nil {
		return s, err
	}
	// A stop can make a computer announce itself. Counting that as a change would show the stop to a stopped person.
	_, err = one(ctx, a, `SELECT e.id - :first FROM entry e CROSS JOIN aggregate g ON g.id = e.aggregate
		WHERE e.id BETWEEN :first AND :last AND g.kind <> :aggregateLetter AND g.id NOT IN (SELECT statement FROM version_seen)
			AND NOT EXISTS (SELECT 1 FROM delivered d WHERE d.statement = g.id)
			AND NOT EXISTS (SELECT 1 FROM safety s WHERE s.statement = g.id AND s.list = :listUpdates) ORDER BY e.id DESC LIMIT 1`,
		params{
			"first":           rowID(log, 0),
			"last":            rowID(log, maxSeq),
			"aggregateLetter": core.AggregateLetter,
			"listUpdates":     int(safety.ListUpdates),
		}.Args(), &s.Latest)
	if err != nil {
		return s, err
	}
	if s.Others, err = a.otherComputers(ctx, log); err != nil {
		return s, err
	}
	if s.IsCatchingUp, err = a.isCatchingUp(ctx); err != nil {
		return s, err
	}
	s.Since, s.Now, s.IsPartial = first.at(), a.now, a.partial
	s.Summarise()
	if err := a.markAhead(ctx, s.Others, ahead); err != nil {
		return s, err
	}
	if s.Folder != "" && s.Latest > s.Shared {
		saved, err := a.firstWorkAfter(ctx, log, s.Shared)
		if err != nil {
			return s, err
		}
		s.Unreceived = s.IsPassedOver(saved)
	}
	a.cachedDelivery = &s
	return s, nil
}

// otherComputers returns the other members' current keys, with how much of one log each holds.
func (a *asking) otherComputers(ctx context.Context, log int64) ([]computer.Computer, error) {
	heard := map[core.DeviceID]computer.Computer{}
	err := a.each(ctx, `SELECT unhex(substr(key, length(:settingReceipt) + 1)), value ->> '$.What.Route',
			min(value ->> '$.What.Heard', :now), min(value ->> '$.What.Linked', :now),
			(SELECT e.id - :first FROM entry e WHERE e.id = :first + (value ->> (:path || '.Seq')) AND `+markHash+` = value ->> (:path || '.Hash')),
			(SELECT instant(d.clock) FROM device d WHERE d.key = unhex(substr(setting.key, length(:settingReceipt) + 1)))
		FROM setting WHERE key BETWEEN :settingReceipt AND :settingReceipt || 'g' AND json_valid(value)`,
		params{
			"settingReceipt": settingReceipt,
			"first":          rowID(log, 0),
			"path":           fmt.Sprintf(`$.What.Logs."%d"`, log),
			"now":            a.now,
		}.Args(), func(scan scanner) error {
			var c computer.Computer
			err := scan(&c.Device, &c.Route, &c.Heard, &c.Linked, &c.Holds, &c.Saved)
			heard[c.Device] = c
			return err
		})
	if err != nil {
		return nil, err
	}
	replaced, err := a.keysOfThisComputer(ctx)
	if err != nil {
		return nil, err
	}
	versions, err := a.versionsSeen(ctx)
	nodes := map[core.DeviceID]bool{}
	for _, d := range a.sys.Devices {
		if !d.Of.IsZero() {
			replaced[d.Of] = true
		}
	}
	for _, n := range a.sys.Nodes() {
		nodes[n.Device] = true
	}
	all := make([]computer.Computer, 0, len(a.sys.Devices))
	for id, d := range a.sys.Devices {
		if d.Revoked || replaced[id] {
			continue
		}
		c, known := heard[id]
		if !known { // a new key holds nothing yet, but is the same computer
			c = heard[d.Of]
			c.Holds = 0
		}
		c.Device, c.Person, c.AlwaysOn, c.IsPartial = id, d.Person, nodes[id], admissionOf(a.sys, id) == AdmissionPartial
		if seen := versions[id]; seen.outdated {
			c.CutOff = seen.at
		}
		all = append(all, c)
	}
	return all, err
}
