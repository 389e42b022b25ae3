package replication

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"

	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// admission caches the membership of devices for the gossip node.
type admission struct {
	store *sqlite.Store

	mu    sync.RWMutex
	known map[oplog.DeviceID]replica.Standing // members and former members
	alone bool                                // no other computer is full
}

var _ gossip.Admission = (*admission)(nil)

func newAdmission(store *sqlite.Store) *admission {
	return &admission{store: store, known: map[oplog.DeviceID]replica.Standing{}}
}

// refresh reloads the standings and reports whether any changed.
func (a *admission) refresh(ctx context.Context) (changed bool, err error) {
	all, err := a.store.Standings(ctx)
	if err != nil {
		return false, err
	}
	alone, err := a.store.IsOnlyFull(ctx)
	if err != nil {
		return false, err
	}
	known := make(map[oplog.DeviceID]replica.Standing, len(all))
	a.mu.Lock()
	defer a.mu.Unlock()
	for id, s := range all {
		known[id] = standingOf(s)
		changed = changed || a.known[id] != known[id]
	}
	changed = changed || len(known) != len(a.known)
	a.known, a.alone = known, alone
	return changed, nil
}

func standingOf(s sqlite.Admission) replica.Standing {
	switch s {
	case sqlite.AdmissionMember:
		return replica.Member
	case sqlite.AdmissionPartial:
		return replica.Partial
	case sqlite.AdmissionRevoked:
		return replica.Revoked
	}
	return replica.Unknown
}

// Standing implements gossip.Admission.
func (a *admission) Standing(device oplog.DeviceID) replica.Standing {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.known[device]
}

// counts reports whether a computer's receipt makes this one's work shared. A partial one keeps only some of it, so it
// counts only if there is nobody else to share with.
func (a *admission) counts(device oplog.DeviceID) bool {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.known[device] == replica.Member || a.known[device] == replica.Partial && a.alone
}

// areAllPartial reports whether there are other computers, but no full ones.
func (a *admission) areAllPartial() bool {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.alone && slices.Contains(slices.Collect(maps.Values(a.known)), replica.Partial)
}

// Admit implements gossip.Admission. A proof that admits nobody is not stored: anybody could send it.
func (a *admission) Admit(ctx context.Context, from string, proof []*oplog.Run) (replica.Stored, error) {
	done, admitted, err := a.store.Admit(ctx, proof)
	if again, ok := errors.AsType[*sqlite.UsedAgain](err); ok {
		if err := a.store.KeepTry(ctx, again, from); err != nil {
			return replica.Stored{}, err
		}
		return replica.Stored{}, gossip.ErrUsed
	}
	if err != nil || !admitted {
		return replica.Stored{}, err
	}
	_, err = a.refresh(ctx)
	return storedOf(done), err
}
