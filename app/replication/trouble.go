package replication

import (
	"context"
	"slices"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/replica"
)

// Trouble is a reason why this machine cannot replicate.
type Trouble string

// The troubles.
const (
	TroubleNone     Trouble = ""
	TroubleRevoked  Trouble = "revoked"  // peers have revoked this device
	TroubleStranger Trouble = "stranger" // the machine reached has not heard of this device's invitation
	TroubleUsed     Trouble = "used"     // another machine has used this device's invitation
	TroubleSystem   Trouble = "system"   // the dialled machine belongs to another system
	TroubleCopied   Trouble = "copied"   // another machine has this device's key: a copied disk
	TroubleDisk     Trouble = "disk"     // received entries could not be stored
	TroubleNewer    Trouble = "newer"    // the machine reached has another protocol, so one of the two must be upgraded
	TroubleBusy     Trouble = "busy"     // the machine reached has no place now, and this one is waiting for its turn
)

// UsedBefore explains TroubleUsed to a person who is joining.
const UsedBefore = "This invitation has already been used on another computer, and it only works once. " +
	"Ask your Settle registrar (who manages access) for a new one. " +
	"If you did not use it yourself, tell your registrar, as someone else may have used it. " +
	"They can see that there was a second attempt to join."

// troubleOf is the trouble that a refusal means.
var troubleOf = map[replica.Reason]Trouble{
	replica.WasRevoked: TroubleRevoked, replica.NotAMember: TroubleStranger, replica.ProofUsed: TroubleUsed,
	replica.OtherSystem: TroubleSystem, replica.OtherProtocol: TroubleNewer,
}

// notice records the node's notices for the status. It must not block.
func (s *Service) notice(n gossip.Notice) {
	switch n.Kind {
	case replica.PeerInStep:
		s.caughtUp.Store(true)
		s.note(TroubleNone, "")
		s.heard(n.Peer, false)
		s.pollSoon() // the peer may disconnect before the next poll
	case replica.PeerLeft:
		s.caughtUp.CompareAndSwap(false, n.Level) // a short visit can fall between two polls
		s.mu.Lock()
		defer s.mu.Unlock()
		s.visitors = append(s.visitors, Holder{n.Peer, n.Seq})
		s.pollSoon()
	case replica.OwnLogAhead:
		s.mu.Lock()
		defer s.mu.Unlock()
		s.status.Ahead = max(s.status.Ahead, n.Seq)
	case replica.PhotoHeld:
		s.mu.Lock()
		defer s.mu.Unlock()
		s.held = append(s.held, sqlite.OwnPhoto{ID: core.BlobID(n.Blob), Holder: n.Peer})
	case replica.PeerClock:
		s.mu.Lock()
		defer s.mu.Unlock()
		s.readings[n.Peer] = reading{n.Ahead, time.Now()}
	case replica.DiskFailed:
		s.note(TroubleDisk, "")
	case replica.PeerForeign:
		s.foreign(n.Address)
	case replica.PeerOutdated:
		s.refusedOutdated(n)
	case replica.PeerRefused:
		if n.Reason == replica.WasRevoked {
			s.heard(n.Peer, true)
			s.pollSoon()
		}
		if t := troubleOf[n.Reason]; t == TroubleSystem {
			s.foreign(n.Address)
		} else if t != TroubleNone {
			s.note(t, n.Address)
		}
	}
}

// foreign records a machine of another system at a dialled address. Inbound ones are ignored: only their operators can
// fix that.
func (s *Service) foreign(address string) {
	if address != "" {
		s.note(TroubleSystem, address)
	}
}

// refusedOutdated notes a peer with an earlier version. It is only a trouble here if this machine would dial it.
func (s *Service) refusedOutdated(n gossip.Notice) {
	if n.Address != "" {
		s.note(TroubleNewer, n.Address)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.Contains(s.outdated, n.Peer) {
		s.outdated = append(s.outdated, n.Peer)
	}
}

// note records a trouble.
func (s *Service) note(t Trouble, at string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.trouble, s.troubleAt = t, at
}

// savedTrouble returns the trouble, after saving a removal that has just been heard. A command may end as soon as it
// sees the trouble.
func (s *Service) savedTrouble(ctx context.Context) (_ Trouble, at string) {
	s.mu.Lock()
	t, at := s.trouble, s.troubleAt
	s.mu.Unlock()
	s.pollGreetings(ctx)
	return t, at
}

// twin notes that another machine has shown this device's key.
func (s *Service) twin() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.twinAt = time.Now()
}

// twinFor is how long a twin counts as present after a connection. A reachable one reconnects within seconds.
const twinFor = 10 * time.Minute

// copied reports whether there is proof that another machine uses this device's key: a fork of the local log (due), a
// recent connection with that key (twin), or signed entries that the local log lacks.
func (s Status) copied(due sqlite.Renewal, twin time.Time, now time.Time) bool {
	return due == sqlite.RenewalForked || !twin.IsZero() && now.Sub(twin) < twinFor || s.Ahead > s.Own
}

// KeyUsedTwice is what to say about [Status.KeyReused].
const KeyUsedTwice = "This computer cannot join, because its security key has been used before. " +
	"Ask your Settle registrar (who manages access) to add a computer for you. Then use the new invitation on this computer. " +
	"If any of your work has disappeared, restoring an earlier backup can bring it back."

// KeyReused reports whether this computer asked to join with a key that already had a log, as older versions could.
func (s Status) KeyReused() bool { return s.Trouble == TroubleCopied && s.Own <= 1 }
