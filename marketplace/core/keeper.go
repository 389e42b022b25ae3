package core

import (
	"cmp"
	"math"
	"slices"
)

// KeeperHanded hands a room's calendar to another device and opens a new epoch. The keeper writes it, or another device
// of the keeper's owner.
type KeeperHanded struct {
	To   DeviceID `cbor:"1,keyasint"`
	Ends Ref      `cbor:"2,keyasint"`          // the entry that opened the epoch which this ends: the room's birth, or an earlier transfer
	Last Ref      `cbor:"3,keyasint,omitzero"` // the old keeper's last entry that counts; if that keeper is the author, this entry is the last
}

// KeeperTaken is a registrar's transfer of a calendar whose keeper is lost. It wins over a KeeperHanded that ends the
// same epoch.
type KeeperTaken KeeperHanded

// KeeperBegan is a new keeper's first entry in its epoch. Its calendar entries count from here on.
type KeeperBegan struct {
	Opened Ref `cbor:"1,keyasint"` // the transfer
}

// KeeperAdopted blocks the nights of an acceptance that an earlier keeper wrote past the end of its epoch.
type KeeperAdopted struct {
	Booking  ID    `cbor:"1,keyasint"`
	Accepted Ref   `cbor:"2,keyasint"` // the earlier keeper's KeeperAccepted
	Dates    Range `cbor:"3,keyasint"` // the nights that it names
}

// BookingConflicted is the keeper's answer to an earlier keeper's acceptance whose nights are taken. Both sides see the
// conflict and alternative rooms.
type BookingConflicted struct {
	Booking  ID  `cbor:"1,keyasint"`
	Accepted Ref `cbor:"2,keyasint"`
}

func (KeeperHanded) Kind() string      { return "keeper.handed" }
func (KeeperTaken) Kind() string       { return "keeper.taken" }
func (KeeperBegan) Kind() string       { return "keeper.began" }
func (KeeperAdopted) Kind() string     { return "keeper.adopted" }
func (BookingConflicted) Kind() string { return "booking.conflicted" }

func (KeeperHanded) Version() uint      { return 1 }
func (KeeperTaken) Version() uint       { return 1 }
func (KeeperBegan) Version() uint       { return 1 }
func (KeeperAdopted) Version() uint     { return 1 }
func (BookingConflicted) Version() uint { return 1 }

// Epoch is a time during which one device keeps a room's calendar. The first begins with the room; each hand-over or
// take-over opens another.
type Epoch struct {
	Opened Ref // the room's birth or a transfer
	Keeper DeviceID
	Begun  bool // the keeper has started, so its acceptances count
	// After lists the earlier keepers' last entries, which this keeper needs before it starts. A take-over from a keeper
	// that never started drops that keeper's dependencies, because such a log may be lost.
	After []Ref

	last Ref // the keeper's last stored entry in this aggregate

	first     firstOwner
	covered   bool // someone has covered it, even without effect
	givenAway bool // a keeper has handed it to another person's device
}

// epoch is an Epoch with the range (from, to] of the keeper's log that counts in it.
type epoch struct {
	Epoch
	from, to uint64
}

// notBegun is the value of from in an epoch whose keeper has not started.
const notBegun = math.MaxUint64

// succession is the history of a calendar's keepers. It depends only on the transfer entries and their authors. A
// revocation does not remove a keeper that was an active member when it started.
type succession struct {
	sys        *System
	entries    []*Entry
	began      map[Ref]*Entry   // by opening entry: the first KeeperBegan of the device that it names
	successors map[Ref][]*Entry // by the opening of the epoch that they end, in fold order
	epochs     []epoch          // in effect, in their order
	claimants  map[DeviceID]uint64
	judged     map[Ref]judgement
	first      firstOwner
	covered    bool
}

// successionOf computes the keepers, starting with the device that created the room.
func successionOf(sys *System, entries []*Entry, birth *Entry) *succession {
	s := &succession{
		sys: sys, entries: entries, began: map[Ref]*Entry{}, successors: map[Ref][]*Entry{}, claimants: map[DeviceID]uint64{}, judged: map[Ref]judgement{},
		first: firstOwnerOf(birth),
	}
	to := map[Ref]DeviceID{}
	for _, e := range entries {
		if h := handing(e); h != nil {
			s.successors[h.Ends] = append(s.successors[h.Ends], e)
			s.judged[e.Ref] = judgement{Void, "no_such_epoch"}
			to[e.Ref] = h.To
			s.covered = s.covered || rankOf(e) == byCover
		}
	}
	for _, e := range entries {
		fact, ok := factOf[*KeeperBegan](e)
		if !ok || to[fact.Opened] != e.Ref.Device {
			continue
		}
		if first := s.began[fact.Opened]; first == nil || e.Ref.Seq < first.Ref.Seq {
			s.began[fact.Opened] = e
		}
	}
	s.follow(epoch{Epoch: Epoch{Opened: birth.Ref, Keeper: birth.Ref.Device, Begun: true}, from: 0, to: math.MaxUint64}, true)
	return s
}

// handing returns the fact of a transfer, or nil for other entries.
func handing(e *Entry) *KeeperHanded {
	if h, ok := factOf[*KeeperHanded](e); ok {
		return h
	}
	if t, ok := factOf[*KeeperTaken](e); ok {
		return (*KeeperHanded)(t)
	}
	if c, ok := factOf[*KeeperCovered](e); ok {
		return (*KeeperHanded)(c)
	}
	return nil
}

// factOf returns the entry's fact where it is of that kind.
func factOf[F Fact](e *Entry) (f F, ok bool) {
	if e == nil {
		return f, false
	}
	f, ok = e.Fact.(F)
	return f, ok
}

// follow walks the tree of epochs from first. Of an epoch's authorised successors, the first take-over wins, or else
// the first hand-over, or else the first cover. Keepers on losing branches are recorded too, because their acceptances
// become claims.
func (s *succession) follow(first epoch, winning bool) {
	type branch struct {
		epoch
		winning bool
	}
	for queue := []branch{{first, winning}}; len(queue) > 0; queue = queue[1:] {
		at := queue[0]
		if from, ok := s.claimants[at.Keeper]; !ok || at.from < from {
			s.claimants[at.Keeper] = at.from
		}
		next, lapsed := s.successorsOf(&at.epoch)
		for i, e := range slices.Concat(next, lapsed) {
			h, authorised := handing(e), i < len(next)
			after := branch{epoch{Epoch: Epoch{Opened: e.Ref, Keeper: h.To}, from: notBegun, to: math.MaxUint64}, at.winning && authorised && i == 0}
			if b := s.began[e.Ref]; b != nil {
				after.Begun, after.from = true, b.Ref.Seq
			}
			if after.winning {
				if at.to = h.Last.Seq; e.Ref.Device == at.Keeper && e.Ref.Seq > at.from {
					at.to = e.Ref.Seq
				}
				after.After = []Ref{{Device: at.Keeper, Seq: at.to}}
				handed := rankOf(e) == byHandOver
				after.givenAway = at.givenAway || handed && !s.sameOwner(at.Keeper, h.To)
				if at.Begun || handed {
					after.After = append(after.After, at.After...)
				}
				s.judged[e.Ref] = judgement{Applied, ""}
			} else if authorised {
				s.judged[e.Ref] = judgement{Void, "superseded"}
			}
			queue = append(queue, after)
		}
		if at.winning {
			s.epochs = append(s.epochs, at.epoch)
		}
	}
}

// successorsOf returns the authorised entries that end the epoch, the winner first, and the covers that have lapsed.
func (s *succession) successorsOf(at *epoch) (with, lapsed []*Entry) {
	for _, e := range s.successors[at.Opened] {
		outcome, why := s.mayEnd(e, at)
		s.judged[e.Ref] = judgement{outcome, why}
		if outcome == Applied {
			with = append(with, e)
		} else if s.isLapsedCover(e, at) {
			lapsed = append(lapsed, e)
		}
	}
	slices.SortStableFunc(with, func(a, b *Entry) int { return cmp.Compare(rankOf(a), rankOf(b)) })
	return with, lapsed
}

// The ranks of transfers that end the same epoch. The lowest wins, and ties stay in fold order.
const (
	byTakeOver = iota
	byHandOver
	byCover // last, so that a simultaneous hand-over to the host wins
)

func rankOf(e *Entry) int {
	switch e.Fact.(type) {
	case *KeeperTaken:
		return byTakeOver
	case *KeeperCovered:
		return byCover
	}
	return byHandOver
}

// mayEnd checks who may end an epoch. The keeper may hand over whatever its membership, and so may its owner; a
// registrar may take over. The author's rights at the time of writing apply. If the author was revoked from an earlier
// point, the entry still counts if an active member started the new epoch. Otherwise, revoking one device would free
// nights that another has promised.
func (s *succession) mayEnd(e *Entry, at *epoch) (Outcome, string) {
	h := handing(e)
	if h.To.IsZero() || !h.Last.IsZero() && h.Last.Device != at.Keeper || h.Last.Seq > maxSeq {
		return Void, "invalid"
	}
	if rankOf(e) == byCover {
		return s.mayCover(e, at)
	}
	_, taken := e.Fact.(*KeeperTaken)
	if !taken && e.Ref.Device == at.Keeper && e.Ref.Seq > at.from {
		return Applied, ""
	}
	if s.sys == nil {
		return Waiting, "membership"
	}
	actor, outcome, why := judged(s.sys.strictStanding(e.Ref))
	if outcome == Waiting {
		return outcome, why
	}
	if outcome != Applied {
		began := s.began[e.Ref]
		if began == nil {
			return outcome, why
		}
		if standing, _ := s.sys.strictStanding(began.Ref); standing != StandingMember {
			return outcome, why
		}
		actor = s.sys.formerActor(e.Ref)
	}
	if taken {
		if !actor.Roles.Has(RoleRegistrar) {
			return Void, "not_allowed"
		}
		return Applied, ""
	}
	switch keeper := s.sys.Devices[at.Keeper]; {
	case keeper == nil:
		return Waiting, "membership"
	case keeper.Person != actor.Person || actor.Person.IsZero():
		return Void, "not_allowed"
	}
	return Applied, ""
}

// counts reports whether the entry was written by the keeper of an epoch in effect, within it.
func (s *succession) counts(ref Ref) bool {
	for i := range s.epochs {
		if p := &s.epochs[i]; p.Keeper == ref.Device && ref.Seq > p.from && ref.Seq <= p.to {
			return true
		}
	}
	return false
}

// claims reports whether a former or losing keeper wrote the entry outside the epochs in effect. The current keeper
// must resolve such acceptances.
func (s *succession) claims(ref Ref) bool {
	from, ok := s.claimants[ref.Device]
	return ok && ref.Seq > from && !s.counts(ref)
}

// current returns the current epoch.
func (s *succession) current() *epoch {
	p := &s.epochs[len(s.epochs)-1]
	p.first, p.covered = s.first, s.covered
	p.last = Ref{Device: p.Keeper}
	for _, e := range s.entries {
		if e != nil && e.Ref.Device == p.Keeper {
			p.last.Seq = max(p.last.Seq, e.Ref.Seq)
		}
	}
	return p
}
