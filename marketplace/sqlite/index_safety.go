package sqlite

import (
	"slices"
	"sync"
	"sync/atomic"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// safetyCache holds what package safety has decrypted and worked out, in memory only.
type safetyCache struct {
	key     safetyCacheKey
	values  sync.Map
	stopped atomic.Pointer[stoppedRows]
}

type safetyCacheKey struct {
	revision, members int64
	reader            core.Actor
	today             core.Date
}

func (x storeIndex) Cache() (*sync.Map, error) {
	held := &x.a.safety
	t, writing := x.a.querier.(*tx)
	if writing {
		held = &t.safetyCache
	}
	if *held != nil && (*held).key.reader == x.a.me {
		return &(*held).values, nil
	}
	_, members, committed, err := x.a.s.membersAt(x.ctx, x.a.querier)
	key := safetyCacheKey{members: members, reader: x.a.me, today: x.a.today}
	if err == nil {
		_, err = one(x.ctx, x.a, "SELECT revision FROM safety_revision", nil, &key.revision)
	}
	if err != nil {
		return nil, err
	}
	// A rollback would let a transaction's own revision be used again.
	shared := committed && (!writing || key.revision <= t.metaBefore.revision)
	if *held = x.a.s.safety.Load(); *held == nil || (*held).key != key || !shared {
		if *held = (&safetyCache{key: key}); shared {
			x.a.s.safety.Store(*held)
		}
	}
	return &(*held).values, nil
}

func (x storeIndex) Memo() map[any]any {
	if x.a.memo == nil {
		x.a.memo = map[any]any{}
	}
	return x.a.memo
}

// Safeguards is how commands find the rules of package safety.
func (storeIndex) Safeguards() command.Safeguards { return safety.Guards{} }

// ListedSince implements [command.Index].
func (x storeIndex) ListedSince(list command.SafetyList, since core.Instant) ([]*core.Entry, error) {
	entries, err := entriesWhere(x.ctx, x.a.querier, "id IN (SELECT entry FROM safety WHERE list = ?) AND instant(clock) >= ?", int(list), since)
	return foldable(entries), err
}

// Listed implements [command.Index].
func (x storeIndex) Listed(key command.SafetyKey) ([]*core.Entry, error) {
	query, args := "id IN (SELECT entry FROM safety WHERE list = ?)", []any{int(key.List)}
	if !key.About.IsZero() {
		query, args = "id IN (SELECT entry FROM safety WHERE list = ? AND about = ?)", append(args, key.About)
	}
	entries, err := entriesWhere(x.ctx, x.a.querier, query, args...)
	return foldable(entries), err
}

// EndedForSafety implements [command.Index].
func (x storeIndex) EndedForSafety() ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT id FROM booking WHERE reason = {reason: safety} ORDER BY ended_at, id")
}

func (x storeIndex) StopsMayBeAhead() (bool, error) {
	ahead, err := x.a.unrepaired(x.ctx, devicesAhead)
	return slices.ContainsFunc(ahead, func(id core.DeviceID) bool {
		owner, _ := x.a.sys.ActorOf(id)
		return owner.Roles.Has(core.RoleLead | core.RoleCoordinator)
	}), err
}
