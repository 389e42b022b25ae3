package oplog

import (
	"encoding"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/fxamacker/cbor/v2"
)

// An exactDecoder is the fast path of Unmarshal: it decodes the next item into the zero value v in one pass. It reports
// false unless the bytes are certainly what Marshal writes. The library then decides, so only the speed differs. Folds
// decode every entry, and this takes a quarter of the library's time.
type exactDecoder func(r *reader, v reflect.Value) bool

var exactDecoders sync.Map // reflect.Type → exactDecoder

// exactly returns the decoder of a non-recursive type, or nil for types that facts seldom use.
func exactly(t reflect.Type) exactDecoder {
	if d, ok := exactDecoders.Load(t); ok {
		return d.(exactDecoder)
	}
	d := newExact(t)
	exactDecoders.Store(t, d)
	return d
}

func newExact(t reflect.Type) exactDecoder {
	if p := reflect.PointerTo(t); p.Implements(reflect.TypeFor[encoding.BinaryMarshaler]()) || p.Implements(reflect.TypeFor[cbor.Marshaler]()) {
		return nil
	}
	switch t.Kind() {
	case reflect.Bool:
		return func(r *reader, v reflect.Value) bool {
			major, arg := r.head()
			v.SetBool(arg == 21)
			return major == majorSimple && (arg == 20 || arg == 21)
		}
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return exactInt
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return func(r *reader, v reflect.Value) bool {
			major, n := r.head()
			v.SetUint(n)
			return major == majorUint && !v.OverflowUint(n)
		}
	case reflect.String:
		return func(r *reader, v reflect.Value) bool {
			v.SetString(string(r.text()))
			return true
		}
	case reflect.Array:
		if t.Elem().Kind() == reflect.Uint8 {
			return func(r *reader, v reflect.Value) bool {
				r.fixed(v.Bytes())
				return true
			}
		}
	case reflect.Slice:
		if t.Elem().Kind() != reflect.Uint8 {
			return exactList(t)
		}
		return func(r *reader, v reflect.Value) bool {
			v.SetBytes(slices.Clone(r.bytes()))
			return v.Len() > 0 // empty and null differ: leave it to the library
		}
	case reflect.Struct:
		return exactStruct(t)
	}
	return nil
}

func exactInt(r *reader, v reflect.Value) bool {
	major, n := r.head()
	if n > math.MaxInt64 || major > majorNegative {
		return false
	}
	i := int64(n)
	if major == majorNegative {
		i = -1 - i
	}
	v.SetInt(i)
	return !v.OverflowInt(i)
}

func exactList(t reflect.Type) exactDecoder {
	element := exactly(t.Elem())
	if element == nil {
		return nil
	}
	return func(r *reader, v reflect.Value) bool {
		n := r.array(maxElements)
		if n == 0 { // empty and null differ: leave it to the library
			return false
		}
		v.Set(reflect.MakeSlice(t, n, n))
		for i := range n {
			if !element(r, v.Index(i)) || r.err != nil {
				return false
			}
		}
		return true
	}
}

// exactField is a field of a struct with integer keys.
type exactField struct {
	key    int64
	index  int
	absent bool // when it is zero
	decode exactDecoder
}

func exactStruct(t reflect.Type) exactDecoder {
	fields := make([]exactField, t.NumField())
	for i := range fields {
		f := t.Field(i)
		key, options, _ := strings.Cut(f.Tag.Get("cbor"), ",")
		n, err := strconv.ParseInt(key, 10, 32)
		decode := exactly(f.Type)
		if err != nil || n < 0 || !f.IsExported() || f.Anonymous || decode == nil {
			return nil
		}
		fields[i] = exactField{key: n, index: i, decode: decode}
		switch options {
		case "keyasint":
		case "keyasint,omitzero":
			fields[i].absent = true
		case "keyasint,omitempty":
			fields[i].absent = f.Type.Kind() != reflect.Array // which is never empty
			if f.Type.Kind() == reflect.Struct {
				return nil
			}
		default:
			return nil
		}
	}
	slices.SortFunc(fields, func(a, b exactField) int { return int(a.key - b.key) })
	return func(r *reader, v reflect.Value) bool {
		next := 0
		for range r.mapping() {
			key := int64(r.uint())
			for ; next < len(fields) && fields[next].key != key; next++ {
				if !fields[next].absent {
					return false
				}
			}
			if next == len(fields) || r.err != nil {
				return false
			}
			f := &fields[next]
			at := v.Field(f.index)
			if !f.decode(r, at) || r.err != nil || f.absent && at.IsZero() {
				return false
			}
			next++
		}
		return !slices.ContainsFunc(fields[next:], func(f exactField) bool { return !f.absent })
	}
}

// unmarshalExactly decodes data into v, a pointer to a zero value, and leaves that zero where it cannot.
func unmarshalExactly(data []byte, v any) bool {
	p := reflect.ValueOf(v)
	if p.Kind() != reflect.Pointer || p.IsNil() || !p.Elem().IsZero() {
		return false
	}
	decode := exactly(p.Type().Elem())
	if decode == nil {
		return false
	}
	r := reader{b: data}
	if decode(&r, p.Elem()) && r.done() == nil {
		return true
	}
	p.Elem().SetZero()
	return false
}
