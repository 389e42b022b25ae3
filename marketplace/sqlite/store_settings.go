package sqlite

import (
	"context"
	"encoding/json"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

// noted is an observation with its time.
type noted[T any] struct {
	At   int64
	What T
}

func (n noted[T]) at() core.Instant { return core.Instant(n.At) }

// readNote returns a stored observation, or zero if it is missing or unreadable.
func readNote[T any](ctx context.Context, q querier, key string) (n noted[T], err error) {
	var text string
	if found, err := one(ctx, q, `SELECT value FROM setting WHERE key = ?`, []any{key}, &text); !found || json.Unmarshal([]byte(text), &n) != nil {
		return noted[T]{}, err
	}
	return n, nil
}

func (t *tx) writeNote(ctx context.Context, key string, what any) error {
	text, err := json.Marshal(noted[any]{t.now.Unix(), what})
	if err != nil {
		return err
	}
	return t.set(ctx, key, string(text))
}

// publishNote stores an observation and notifies subscribers.
func (s *Store) publishNote(ctx context.Context, key string, what any) error {
	err := s.writeLazy(ctx, func(t *tx) error { return t.writeNote(ctx, key, what) })
	if err == nil {
		s.watch.notifyLocal(core.Change{Kinds: []core.AggregateKind{core.AggregateSystem}})
	}
	return err
}

// Setting returns a preference of this installation; empty where none was set. Preferences are never replicated.
func (s *Store) Setting(ctx context.Context, key string) (value string, err error) {
	err = s.readers.look(ctx, func(q querier) error {
		_, err := one(ctx, q, `SELECT value FROM setting WHERE key = ?`, []any{key}, &value)
		return err
	})
	return value, err
}

// SetSetting stores a preference. An empty value deletes it.
func (s *Store) SetSetting(ctx context.Context, key, value string) error {
	const maxValue = 64 << 10
	if key == "" || len(key) > 100 || len(value) > maxValue {
		return core.Errorf(core.Invalid, "A setting’s name can have up to 100 characters, and its value can "+
			"have up to %d characters.", maxValue)
	}
	err := s.writeLazy(ctx, func(t *tx) error {
		if key == command.SettingLeadPhone {
			if err := t.noteLeadPhone(ctx, value); err != nil {
				return err
			}
		}
		if value == "" {
			return t.exec(ctx, `DELETE FROM setting WHERE key = ?`, key)
		}
		return t.set(ctx, key, value)
	})
	if err != nil {
		return err
	}
	if strings.HasPrefix(key, computer.SettingFolder) { // Home has tasks about these
		s.watch.notifyLocal(core.Change{Kinds: []core.AggregateKind{core.AggregateSystem}})
	}
	return s.Flush(ctx) // waits for the disk without blocking other writers
}

// set keeps a setting of this installation.
func (t *tx) set(ctx context.Context, key, value string) error {
	return t.exec(ctx, `INSERT INTO setting (key, value) VALUES (?, ?) ON CONFLICT (key) DO UPDATE SET value = excluded.value`, key, value)
}
