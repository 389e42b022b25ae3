package folder

import (
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"time"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// standing is what this computer holds, and who it takes for members.
type standing struct {
	Header  // as an empty file would have it now
	key     *identity.Device
	members map[oplog.DeviceID]sqlite.Admission
	listed  map[oplog.DeviceID]bool // the computers whose lists are here
	marks   computer.Landmarks
	locked  bool // it has been removed, and has nothing more to say

	epoch    oplog.Hash // changes with the members, forks and erasures, each of which outdates a file
	progress oplog.Hash // changes with any entry, after which a file that had to wait is tried again
}

func (f *Folder) standing(ctx context.Context) (s standing, err error) {
	if _, s.key, err = f.store.Identity(ctx); err != nil {
		return s, err
	}
	if s.key == nil {
		return s, errReadOnlyCopy
	}
	// Members come first. If they change during any later step, the epoch shows it.
	if s.members, err = f.store.Standings(ctx); err != nil {
		return s, err
	}
	if s.listed, err = f.store.Listed(ctx); err != nil {
		return s, err
	}
	if s.marks, err = f.store.Landmarks(ctx); err != nil {
		return s, err
	}
	if s.Header, err = f.transfer.Header(ctx); err != nil {
		return s, err
	}
	s.From = s.key.ID()
	cuts, err := f.store.Cuts(ctx)
	if err != nil {
		return s, err
	}
	me, err := f.store.Me(ctx)
	s.locked = me.Removed && !s.joining() && !s.marks.RemovedItself
	s.epoch = sha256.Sum256(fmt.Append(nil, s.members, s.marks.Removals, cuts, s.marks.Erased))
	s.progress = sha256.Sum256(fmt.Append(nil, s.epoch, s.Held, s.locked))
	if s.isPartial(s.From) { // only what every host hears of may make her write
		full := maps.Clone(s.members)
		maps.DeleteFunc(full, func(id oplog.DeviceID, _ sqlite.Admission) bool { return !s.isFull(id) })
		s.epoch = sha256.Sum256(fmt.Append(nil, full, cuts))
	}
	return s, err
}

func (s *standing) joining() bool { return s.members[s.From] == sqlite.AdmissionUnknown }

func (s *standing) isMember(id oplog.DeviceID) bool { return s.members[id].IsMember() }

func (s *standing) isFull(id oplog.DeviceID) bool { return s.members[id] == sqlite.AdmissionMember }

func (s *standing) isPartial(id oplog.DeviceID) bool { return s.members[id] == sqlite.AdmissionPartial }

func (s *standing) isRemoved(id oplog.DeviceID) bool { return s.members[id] == sqlite.AdmissionRevoked }

// wasFast reports whether a reader received this computer's last entry over a day before its date, and whether the two
// clocks agree now. Any other file may be of any age, so proves nothing about the date.
func (s *standing) wasFast(readers []*file, now time.Time) (fast, corrected bool) {
	const sameDate = 15 * time.Hour // allows for a wrong time zone
	for _, r := range readers {
		if r.Header.Head(s.From) == s.Head(s.From) && s.marks.LastSaved.Time().Sub(r.Header.Made) > oplog.FutureLimit {
			fast = true
			corrected = corrected || now.Sub(r.Header.Made).Abs() < sameDate
		}
	}
	return fast, corrected
}

// news returns how much of a log is worth writing a file for.
func (s *standing) news(log oplog.DeviceID) uint64 { return s.marks.News[core.DeviceID(log)] }

// removal returns how much of a log a reader needs to know of every removal.
func (s *standing) removal(log oplog.DeviceID) uint64 {
	return s.marks.Removals[core.DeviceID(log)]
}

func (s *standing) headHashes() map[oplog.Place]oplog.Hash {
	hashes := make(map[oplog.Place]oplog.Hash, len(s.Held))
	for _, h := range s.Held {
		hashes[oplog.Place{Device: h.Device, Seq: h.Seq}] = h.Hash
	}
	return hashes
}
