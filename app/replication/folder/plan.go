package folder

import (
	"maps"
	"slices"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/oplog"
)

const (
	routineEvery = time.Hour
	// lateAfter is how long a file may take to reach a running computer before others send the same entries.
	lateAfter = time.Hour
	// maxUnasked bounds the entries that are written before any reader has said what it lacks.
	maxUnasked = 10_000
)

// reader is a computer's current file, compared with what is here.
type reader struct {
	*file
	differs map[oplog.DeviceID]bool // logs of which it holds another history
	wants   []oplog.Place           // private parts that it lacks and that are here
}

// disowns reports whether the file shows that this computer's log once had other entries.
func (r reader) disowns(s *standing) bool {
	return r.differs[s.From] || r.Header.Head(s.From).Seq > s.Head(s.From).Seq
}

// plan is what this computer's file should hold.
type plan struct {
	ranges []oplog.Range
	urgent []oplog.Range // the parts that cannot wait for a routine file
	needs  []oplog.Place
	// withheld leaves out this computer's own entries and head. After a rollback, publishing them would fork its log.
	// Without the head, readers send the log back.
	withheld bool
}

func planFor(s *standing, readers []reader) plan {
	p := plan{withheld: slices.ContainsFunc(readers, func(r reader) bool { return r.disowns(s) })}
	// A partial computer only hurries to pass on whole logs that it is about to drop. Her other computer's may end in a duty.
	relays := !s.isPartial(s.From) || slices.ContainsFunc(s.Held, func(h oplog.Held) bool { return s.isFull(h.Device) })
	for _, log := range s.Held {
		first := log.Seq + 1
		switch {
		case p.withheld && log.Device == s.From:
		case len(readers) == 0 && s.offersUnasked(log.Device):
			first = 1
		default:
			for _, r := range readers {
				first = min(first, firstToSend(s, log, r, readers))
			}
		}
		if first <= log.Seq {
			p.ranges = append(p.ranges, oplog.Range{Device: log.Device, From: first, To: log.Seq})
		}
		if news := s.news(log.Device); first <= news && (log.Device == s.From || relays) {
			p.urgent = append(p.urgent, oplog.Range{Device: log.Device, From: first, To: news})
		}
		if assumed := min(s.removal(log.Device), first-1); assumed > 0 {
			p.needs = append(p.needs, oplog.Place{Device: log.Device, Seq: assumed})
		}
	}
	if s.isPartial(s.From) {
		p.needs = append(p.needs, s.looseRemovals()...)
	}
	return p
}

// looseRemovals returns the removals that a partial computer knows of, but cannot pass on.
func (s *standing) looseRemovals() (all []oplog.Place) {
	for _, log := range slices.SortedFunc(maps.Keys(s.marks.Removals), core.CompareDevices) {
		if at := (oplog.Place{Device: oplog.DeviceID(log), Seq: s.marks.Removals[log]}); at.Seq > s.Head(at.Device).Seq {
			all = append(all, at)
		}
	}
	return all
}

// offersUnasked chooses what to write for nobody in particular. The managers' logs let any member check a newcomer's
// invitation while its sender is away.
func (s *standing) offersUnasked(log oplog.DeviceID) bool {
	wanted := log == s.From || s.marks.Managers[core.DeviceID(log)] && !s.isPartial(s.From)
	return wanted && s.Head(log).Seq <= maxUnasked && (len(s.members) > 1 || s.joining())
}

// firstToSend returns the first entry of a log that this computer should send to r. It is past the end if there is none.
func firstToSend(s *standing, head oplog.Held, r reader, all []reader) uint64 {
	log := head.Device
	if r.differs[log] {
		return 1 // so that it finds where the histories part
	}
	first := r.Header.Head(log).Seq + 1
	if first <= head.Seq && log != s.From && first > s.removal(log) { // it is lacked, and may be left to another file
		lacks := oplog.Range{Device: log, From: first, To: max(s.news(log), first)}
		if slices.ContainsFunc(all, func(other reader) bool { return other.supplies(r, lacks) }) {
			first = oplog.MaxSeq
		}
	}
	for _, part := range r.wants {
		if part.Device == log {
			first = min(first, part.Seq)
		}
	}
	return first
}

// supplies reports whether another reader can be expected to get some entries from this file.
func (r reader) supplies(to reader, lacks oplog.Range) bool {
	if r.file == to.file || !r.Label.carries(lacks) {
		return false
	}
	knowsReader := r.Header.Head(to.Header.From).Seq > 0
	missed := to.Seen.Sub(r.Seen) > lateAfter
	return knowsReader && !missed && len(r.differs) == 0 && holdsAll(&to.Header, r.Label.Needs)
}

func holdsAll(h *Header, places []oplog.Place) bool {
	return !slices.ContainsFunc(places, func(at oplog.Place) bool { return h.Head(at.Device).Seq < at.Seq })
}

// outdates reports whether this computer's current file must be replaced now.
func (p plan) outdates(s *standing, own reader) bool {
	overstates := len(own.differs) > 0 ||
		slices.ContainsFunc(own.Header.Held, func(h oplog.Held) bool { return h.Seq > s.Head(h.Device).Seq })
	return overstates || own.Label.Epoch != s.epoch || p.withheld != (own.Header.Head(s.From).Seq == 0) ||
		slices.ContainsFunc(p.urgent, func(r oplog.Range) bool { return !own.Label.carries(r) })
}

// owesReceipt reports whether anything has arrived since this computer's current file. Receipts are not entries, so they
// cause no receipts.
func owesReceipt(s *standing, own *file) bool {
	return !slices.Equal(own.Header.Shown, s.Shown) || slices.ContainsFunc(s.Held, func(h oplog.Held) bool {
		return h.Device != s.From && own.Header.Head(h.Device).Seq < s.news(h.Device)
	})
}

// receiptDelay lets one receipt cover more changes where more computers write them.
func receiptDelay(readers int) time.Duration {
	return min(time.Duration(max(readers-2, 0))*time.Minute, 15*time.Minute-Every)
}
