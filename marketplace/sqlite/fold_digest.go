package sqlite

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"reflect"
	"slices"
	"sync"

	"settle.example/settle/marketplace/core"
)

// Digest returns a hexadecimal hash of all folded state. Replicas with the same entries have the same digest, in any
// order of arrival. It does not prove equality while entries are waiting (see Queries.Audit).
func (s *Store) Digest(ctx context.Context) (string, error) {
	h := sha256.New()
	h.Write([]byte("settle/digest/1"))
	exports := []any{core.DetailsSaved{}.Kind()} // left out, so that saving a backup or a file does not change it
	err := s.readers.look(ctx, func(q querier) error {
		m, err := readMeta(ctx, q)
		if err != nil {
			return err
		}
		h.Write(m.system[:])
		return q.each(ctx, `SELECT subject, state FROM aggregate WHERE state IS NOT NULL
			AND id NOT IN (SELECT statement FROM statement WHERE kind = ?) ORDER BY subject`, exports, func(scan scanner) error {
			var subject, state []byte
			err := scan(&subject, &state)
			if err == nil && bytes.Equal(state, stateUnhashed) {
				state, err = s.systemState(ctx, q)
			}
			h.Write(subject)
			h.Write(state)
			return err
		})
	})
	return hex.EncodeToString(h.Sum(nil)), err
}

// stateUnhashed is stored as the system's state. Its hash grows with the members, so only Digest works it out.
var stateUnhashed = []byte{0}

func (s *Store) systemState(ctx context.Context, q querier) ([]byte, error) {
	sys, err := s.systemAt(ctx, q)
	if err != nil {
		return nil, err
	}
	aside, err := entriesWhere(ctx, q, `aggregate = record(?) AND +outcome <> {outcome: applied}`, sys.ID)
	outcomes := make([]verdict, len(aside))
	for i := range aside {
		outcomes[i] = verdict{aside[i].outcome, aside[i].why}
	}
	return hashState(core.AggregateSystem, sys, aside, outcomes), err
}

// stateHash hashes an aggregate's folded value, and the entries that are not in effect with their reasons. Order of
// arrival, row ids and private parts do not affect it, so replicas with the same entries agree. Future-dated entries
// are skipped; if there are no others, it returns nil.
func stateHash(kind core.AggregateKind, value any, all []storedEntry, outcomes []verdict) []byte {
	if !slices.ContainsFunc(all, func(e storedEntry) bool { return !e.futureDated() }) {
		return nil
	}
	return hashState(kind, value, all, outcomes)
}

func hashState(kind core.AggregateKind, value any, all []storedEntry, outcomes []verdict) []byte {
	buf := stateBuffers.Get().(*[]byte)
	defer stateBuffers.Put(buf)
	b := append((*buf)[:0], "settle/state/1"...)
	b = append(b, byte(kind))
	if value != nil {
		b = appendState(b, reflect.ValueOf(value))
	}
	for i, v := range outcomes {
		if v.outcome == core.Applied || all[i].futureDated() {
			continue
		}
		b = append(b, all[i].hash[:]...)
		b = append(b, byte(v.outcome))
		b = appendString(b, v.why)
	}
	sum := sha256.Sum256(b)
	*buf = b
	return sum[:]
}

// stateBuffers pools the encoding buffers, which would otherwise double the allocations of a fold.
var stateBuffers = sync.Pool{New: func() any { return new([]byte) }}

// appendState encodes a value: integers as varints, strings and lists with their length, maps sorted by key, pointers
// with a presence byte. All struct fields count, unexported ones too, by order and not by name. A field that no fold
// sets is left out if it is tagged state:"-".
func appendState(b []byte, v reflect.Value) []byte {
	return encoderOf(v.Type())(b, v)
}

type stateEncoder func(b []byte, v reflect.Value) []byte

var stateEncoders sync.Map // reflect.Type → stateEncoder

// encoderOf returns a type's encoder. It is cached, because inspecting types is the slow part of reflection.
func encoderOf(t reflect.Type) stateEncoder {
	if e, ok := stateEncoders.Load(t); ok {
		return e.(stateEncoder)
	}
	e := newEncoder(t)
	stateEncoders.Store(t, e)
	return e
}

func newEncoder(t reflect.Type) stateEncoder {
	switch t.Kind() {
	case reflect.Bool:
		return func(b []byte, v reflect.Value) []byte { return appendBool(b, v.Bool()) }
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return func(b []byte, v reflect.Value) []byte { return binary.AppendVarint(b, v.Int()) }
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return func(b []byte, v reflect.Value) []byte { return binary.AppendUvarint(b, v.Uint()) }
	case reflect.String:
		return func(b []byte, v reflect.Value) []byte { return appendString(b, v.String()) }
	case reflect.Struct:
		return structEncoder(t)
	case reflect.Array, reflect.Slice:
		return listEncoder(t)
	case reflect.Map:
		return mapEncoder(t)
	case reflect.Pointer, reflect.Interface:
		return func(b []byte, v reflect.Value) []byte {
			b = appendBool(b, !v.IsNil())
			if v.IsNil() {
				return b
			}
			return appendState(b, v.Elem())
		}
	}
	// A type that the domain does not use: a test walks all of its aggregates.
	return func(b []byte, v reflect.Value) []byte { return appendString(b, fmt.Sprint(v)) }
}

func structEncoder(t reflect.Type) stateEncoder {
	fields := make([]stateEncoder, t.NumField())
	for i := range fields {
		fields[i] = lazyEncoder(t.Field(i).Type)
		if t.Field(i).Tag.Get("state") == "-" {
			fields[i] = func(b []byte, _ reflect.Value) []byte { return b }
		}
	}
	return func(b []byte, v reflect.Value) []byte {
		for i, f := range fields {
			b = f(b, v.Field(i))
		}
		return b
	}
}

// lazyEncoder looks up a type's encoder on first use, because types can be recursive.
func lazyEncoder(t reflect.Type) stateEncoder {
	encoder := sync.OnceValue(func() stateEncoder { return encoderOf(t) })
	return func(b []byte, v reflect.Value) []byte { return encoder()(b, v) }
}

func listEncoder(t reflect.Type) stateEncoder {
	if t.Kind() == reflect.Array && t.Elem().Kind() == reflect.Uint8 {
		return func(b []byte, v reflect.Value) []byte {
			if v.CanAddr() {
				return append(b, v.Bytes()...)
			}
			for i := range v.Len() {
				b = append(b, byte(v.Index(i).Uint()))
			}
			return b
		}
	}
	element := lazyEncoder(t.Elem())
	return func(b []byte, v reflect.Value) []byte {
		n := v.Len()
		b = binary.AppendUvarint(b, uint64(n))
		for i := range n {
			b = element(b, v.Index(i))
		}
		return b
	}
}

func mapEncoder(t reflect.Type) stateEncoder {
	return func(b []byte, v reflect.Value) []byte {
		type pair struct {
			key   string
			value reflect.Value
		}
		pairs := make([]pair, 0, v.Len())
		for it := v.MapRange(); it.Next(); {
			pairs = append(pairs, pair{string(encoderOf(t.Key())(nil, it.Key())), it.Value()})
		}
		slices.SortFunc(pairs, func(x, y pair) int { return cmp.Compare(x.key, y.key) })
		b = binary.AppendUvarint(b, uint64(len(pairs)))
		for _, p := range pairs {
			b = append(b, p.key...)
			b = encoderOf(t.Elem())(b, p.value)
		}
		return b
	}
}

func appendBool(b []byte, v bool) []byte {
	if v {
		return append(b, 1)
	}
	return append(b, 0)
}

func appendString(b []byte, s string) []byte {
	return append(binary.AppendUvarint(b, uint64(len(s))), s...)
}
