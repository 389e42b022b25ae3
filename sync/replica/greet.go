package replica

import (
	"errors"
	"slices"
	"time"

	"settle.example/settle/sync/oplog"
)

// opened starts the handshake. It sends hello to a member, who to a stranger, and a refusal to a revoked device.
func (e *Engine) opened(ev Opened) {
	if e.link(ev.Link) != nil {
		return
	}
	l := &link{id: ev.Link, peer: ev.Peer, dialled: ev.Dialled, since: e.now}
	l.newMaps()
	l.view.cuts = map[oplog.DeviceID]uint64{}
	l.suspects = map[oplog.DeviceID]bool{}
	l.asked.window = e.c.Limits.FirstWindow
	at, _ := slices.BinarySearchFunc(e.links, l, byID)
	e.links = slices.Insert(e.links, at, l)
	if ev.Standing == Unknown {
		e.send(l, whoFrame())
		return
	}
	e.judge(l, ev.Standing, NoReason)
}

func (e *Engine) judged(ev Judged) {
	if l := e.link(ev.Link); l != nil {
		e.judge(l, ev.Standing, ev.Reason)
	}
}

func (e *Engine) judge(l *link, s Standing, why Reason) {
	l.standing = s
	e.mark(l)
	switch s {
	case Member:
		e.showProof(l)
		if l.probation {
			e.endProbation(l)
		}
		if !l.greeted {
			e.greet(l)
		}
	case Revoked:
		e.refuse(l, WasRevoked)
	case Stranger:
		e.refuse(l, OnlyOwn)
	case Partial:
		e.showProof(l)
		if !l.greeted { // without a digest, which would show when anything changes
			l.greeted = true
			e.send(l, hello{version: version, system: e.c.System, at: e.clock()}.frame())
		}
		e.finishHandshake(l)
	default:
		if l.probation || e.startProbation(l, why) {
			return
		}
		if why != ProofUsed {
			why = NotAMember
		}
		e.refuse(l, why)
	}
}

// greet sends hello. The peer is assumed to hold the same logs until its hello shows otherwise.
func (e *Engine) greet(l *link) {
	l.greeted = true
	l.sentDigest, l.sentSeq = e.logs.sum(), e.logs.held[e.c.Self].Seq
	l.view.whole = true
	e.send(l, hello{version: version, system: e.c.System, digest: l.sentDigest, at: e.clock()}.frame())
	e.finishHandshake(l)
}

func (e *Engine) onHello(l *link, b []byte) Reason {
	if l.hello != nil {
		return OutOfPlace
	}
	h, err := parseHello(b)
	if err != nil {
		return Malformed
	}
	if h.system != e.c.System {
		e.refuseForeign(l)
		return NoReason
	}
	if h.version < version {
		e.refuseOutdated(l)
		return NoReason
	}
	l.hello = &h
	e.finishHandshake(l)
	return NoReason
}

// finishHandshake compares the digests of both hellos. Both ends compare the same pair, so they agree on the result.
func (e *Engine) finishHandshake(l *link) {
	if l.hello != nil && l.standing == Partial {
		e.refuse(l, OnlyOwn)
		return
	}
	if l.hello == nil || !l.greeted || l.established {
		return
	}
	l.established = true
	if l.hello.digest == l.sentDigest {
		for d, c := range e.logs.cuts {
			l.view.cuts[d] = c.At
		}
		l.outbox.lastDigest, l.outbox.checked = l.sentDigest, e.now
		l.vetted = true
		e.confirmLocal(l, l.sentSeq)
		e.inStep(l)
	} else {
		l.view.whole = false
		clear(l.view.differ)
		e.list(l, 0)
	}
	e.parts.due, e.parts.inVain, e.parts.after = true, false, e.now
	e.retryBlobs(l)
	e.compareClocks(l, l.hello.at)
}

func (e *Engine) clock() time.Time {
	if e.c.Clock != nil {
		return e.c.Clock()
	}
	return e.now
}

// compareClocks reports the offset between this device's clock and a member's.
func (e *Engine) compareClocks(l *link, theirs time.Time) {
	if !theirs.IsZero() && l.standing == Member {
		e.emit(Notice{Kind: PeerClock, Link: l.id, Peer: l.peer, Ahead: e.clock().Sub(theirs)})
	}
}

// inStep emits PeerInStep, once for each link.
func (e *Engine) inStep(l *link) {
	l.outbox.backoff = 0
	if !l.view.notified {
		l.view.notified = true
		e.emit(Notice{Kind: PeerInStep, Link: l.id, Peer: l.peer})
	}
}

// onWho answers a peer that does not know this device.
func (e *Engine) onWho(l *link, b []byte) Reason {
	if l.sawWho || l.hello != nil || len(b) > 0 {
		return OutOfPlace
	}
	l.sawWho = true
	e.showProof(l)
	return NoReason
}

// showProof sends this device's proof to a member or a dialled peer that asked for it. A stranger that dialled in must
// prove itself first.
func (e *Engine) showProof(l *link) {
	if !l.sawWho || l.sentProof || l.standing != Member && l.standing != Partial && !l.dialled || len(e.c.Proof) == 0 {
		return
	}
	l.sentProof = true
	if frame, err := proofFrame(e.c.Proof); err == nil {
		e.send(l, frame)
	}
}

// onProof verifies a stranger's proof and passes it to the driver. The stranger may just have become a member.
func (e *Engine) onProof(l *link, b []byte) Reason {
	if l.sawProof {
		return OutOfPlace
	}
	l.sawProof = true
	proof, err := parseProof(b)
	if err != nil {
		return Malformed
	}
	if proof[len(proof)-1].Device != l.peer {
		return OutOfPlace
	}
	for _, run := range proof {
		if _, err := oplog.VerifyRun(e.c.System, oplog.Tip{}, run); err != nil {
			if errors.Is(err, oplog.ErrWrongSystem) {
				e.refuseForeign(l)
				return NoReason
			}
			return Faulty
		}
	}
	if l.standing == Unknown {
		e.emit(Admit{Link: l.id, Peer: l.peer, Proof: proof})
	}
	return NoReason
}

func (e *Engine) onRefused(l *link, b []byte) Reason {
	r, at, err := parseRefused(b)
	if err != nil {
		return Malformed
	}
	e.compareClocks(l, at)
	e.emit(Notice{Kind: PeerRefused, Link: l.id, Peer: l.peer, Reason: r})
	return r
}
