package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// A partial computer takes its source's word about bookings, but never about keys. It stores an entry that decides who
// gets keys only with a signature (own_copy_signed.go), and lets no ordinary source take one away.

// decidesKeys reports whether an entry needs a signature. A kind that only a later version knows may turn out to.
func decidesKeys(e *storedEntry) bool {
	if _, aggregate, _, isKnown := core.NewFact(e.entry.Kind, e.entry.Version); isKnown {
		return aggregate == core.AggregateSystem || e.entry.Kind == core.GuardianNamed{}.Kind()
	}
	return e.entry.Subject == core.SubjectOf(e.entry.Ref)
}

// looseEntry is an entry that came without its log.
type looseEntry struct {
	oplog.Link // whose Hash is from looseHash
	decoded
}

// looseHash is what the table entry keeps instead of the chain's hash. The founding entry's is the system's ID, as usual.
func looseHash(system oplog.Hash, at oplog.Place, body []byte) oplog.Hash {
	if at.Seq == 1 && (oplog.Position{Device: at.Device, Seq: 1}).Hash(body) == system {
		return system
	}
	return identity.SumOfEntry(system, at.Device, at.Seq, body)
}

// signersIn returns who has signed each sum, according to some statements.
func signersIn(system oplog.Hash, entries []*looseEntry) map[oplog.Hash][]core.DeviceID {
	signers := map[oplog.Hash][]core.DeviceID{}
	for _, e := range entries {
		if f, ok := e.entry.Fact.(*core.EntriesSigned); ok && identity.CheckEntries(e.Device, system, f.Sums, f.Signature) == nil {
			for _, sum := range f.Sums {
				signers[sum] = append(signers[sum], e.entry.Ref.Device)
			}
		}
	}
	return signers
}

// believe returns those of some new entries that may be stored, and the system as it will then be. She believes an entry's
// author, her inviter, or a registrar or coordinator whom she already believes in.
func (t *tx) believe(ctx context.Context, offered []*looseEntry, signers map[oplog.Hash][]core.DeviceID, source core.DeviceID) (
	believed []*looseEntry, sys *core.System, _ error,
) {
	var doubted []*looseEntry
	for _, e := range offered {
		if decidesKeys(&e.storedEntry) || e.entry.Subject == t.sys.ID {
			doubted = append(doubted, e)
		} else {
			believed = append(believed, e)
		}
	}
	if len(doubted) == 0 && !t.pending.system {
		return believed, t.sys, nil
	}
	held, err := t.s.systemEntries(ctx, t)
	if err != nil {
		return nil, nil, err
	}
	vouches := func(core.DeviceID) bool { return false }
	for count, round := -1, 0; count < len(believed) || round < 2; round++ {
		count = len(believed)
		doubted = slices.DeleteFunc(doubted, func(e *looseEntry) bool {
			author := e.entry.Ref.Device
			byAuthor := slices.Contains(signers[e.Hash], author) && (admissionOf(t.sys, source) == AdmissionMember || !hasLostAuthority(t.sys, author))
			isSigned := e.Hash == t.meta.system || byAuthor || slices.ContainsFunc(signers[e.Hash], vouches)
			if isSigned {
				believed = append(believed, e)
				held = withSystemEntry(held, e)
			}
			return isSigned
		})
		if sys == nil || count < len(believed) {
			sys = t.s.systemOf(t.meta.system, held)
		}
		if len(doubted) == 0 {
			break
		}
		vouches = vouchersIn(sys, held, t.meta.self)
	}
	return believed, sys, nil
}

// hasLostAuthority reports whether a computer could backdate an entry into a gap in her copy of its log, and so invent a
// source. Its new entries must come from a source that she knows.
func hasLostAuthority(sys *core.System, device core.DeviceID) bool {
	actor, isMember := sys.ActorOf(device)
	return admissionOf(sys, device) == AdmissionRevoked ||
		isMember && !actor.Manages() && sys.Persons[actor.Person].EverHeld(core.RoleRegistrar|core.RoleCoordinator)
}

func withSystemEntry(held []storedEntry, e *looseEntry) []storedEntry {
	if e.aggregate != core.AggregateSystem {
		return held
	}
	stored := e.storedEntry
	stored.hash = e.Hash
	return append(slices.DeleteFunc(held, func(old storedEntry) bool { return old.entry.Ref == e.entry.Ref }), stored)
}

// systemOf folds some of the system's entries, and stores nothing.
func (s *Store) systemOf(system oplog.Hash, entries []storedEntry) *core.System {
	sortEntries(entries)
	sys, _ := core.FoldSystem(foldable(entries), s.verifier(system, entries))
	return sys
}

// vouchersIn trusts her inviter only until she knows better, because a stolen computer could otherwise vouch for ever.
func vouchersIn(sys *core.System, held []storedEntry, self core.DeviceID) func(core.DeviceID) bool {
	var inviter core.DeviceID
	for i := range held {
		if j, ok := held[i].entry.Fact.(*core.MemberJoined); ok && held[i].entry.Ref.Device == self {
			inviter = j.Invitation.Device
		}
	}
	return func(signer core.DeviceID) bool {
		actor, isMember := sys.ActorOf(signer)
		return isMember && actor.Manages() || signer == inviter && admissionOf(sys, signer) == AdmissionUnknown
	}
}

// keyGuard decides which entries about keys a source may take away.
type keyGuard struct {
	sys    *core.System
	owners *owners
	me     core.ID
	source core.Actor
	byID   map[core.ID]*core.Entry // the system's
}

func (t *tx) keyGuard(ctx context.Context, sys *core.System, source core.Actor) (*keyGuard, error) {
	g := &keyGuard{sys: sys, owners: ownersIn(sys), source: source, byID: map[core.ID]*core.Entry{}}
	g.me = g.owners.of[t.meta.self]
	entries, err := t.s.systemEntries(ctx, t)
	for _, e := range entries {
		g.byID[core.SubjectOf(e.entry.Ref)] = e.entry
	}
	return g, err
}

// mayDrop allows other hosts' and volunteers' membership to go. It also allows a ring that a fork may have undone, because
// nobody could open what she sealed to it.
func (g *keyGuard) mayDrop(e *storedEntry) bool {
	if !decidesKeys(e) || g.source.Manages() || e.entry.Fact == nil {
		return true
	}
	if e.aggregate != core.AggregateSystem {
		return false
	}
	switch e.entry.Fact.(type) {
	case *core.RingMade, *core.RingGranted:
		if !g.owners.successors[e.entry.Ref.Device].IsZero() {
			return true
		}
	}
	topic := systemTopicOf(e.entry)
	for steps := 0; g.byID[topic.follows] != nil && steps < len(g.byID); steps++ {
		topic = systemTopicOf(g.byID[topic.follows])
	}
	for _, person := range []core.ID{topic.member, topic.ringOf, g.owners.of[topic.device]} {
		if p := g.sys.Persons[person]; p != nil && (person == g.me || p.EverHeld(core.FullRoles)) {
			return false
		}
	}
	return !topic.everyone
}
