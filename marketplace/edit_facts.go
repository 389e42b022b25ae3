package marketplace

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// A fact of a record is named by its CBOR key. A fact that is several answers in one, such as a room's features, has
// parts. Part n, from 1, is named key*partsOfKey + n. A key without any of its parts names the whole fact.
const partsOfKey = 100

// factKey is the CBOR key of a struct's field.
func factKey(t reflect.Type, i int) uint {
	digits, _, _ := strings.Cut(t.Field(i).Tag.Get("cbor"), ",")
	key, err := strconv.ParseUint(digits, 10, 8)
	if err != nil {
		panic(err)
	}
	return uint(key)
}

// partsOf is how many parts a fact has: the bits of a set, the fields of a household.
func partsOf(v reflect.Value) int {
	switch v.Interface().(type) {
	case Features, Included, Needs:
		return v.Type().Bits()
	case Household:
		return v.NumField()
	}
	return 0
}

func sameFact(a, b reflect.Value) bool {
	if a.Kind() == reflect.Slice && a.Len() == 0 && b.Len() == 0 {
		return true
	}
	return reflect.DeepEqual(a.Interface(), b.Interface())
}

// changedFacts names the facts, and their parts, in which two records differ.
func changedFacts[F any](was, is *F) (keys []uint) {
	from, to := reflect.ValueOf(was).Elem(), reflect.ValueOf(is).Elem()
	for i := range from.NumField() {
		a, b := from.Field(i), to.Field(i)
		if sameFact(a, b) {
			continue
		}
		key := factKey(from.Type(), i)
		found := []uint{key}
		for n := range partsOf(a) {
			if a.CanUint() && (a.Uint()^b.Uint())>>n&1 == 1 || !a.CanUint() && !sameFact(a.Field(n), b.Field(n)) {
				found = append(found, key*partsOfKey+uint(n)+1)
			}
		}
		if partsOf(a) == 0 || len(found) > 1 {
			keys = append(keys, found...)
		}
	}
	return keys
}

// namesParts tells whether keys names any part of a fact.
func namesParts(keys []uint, key uint) bool {
	return slices.ContainsFunc(keys, func(k uint) bool { return k/partsOfKey == key })
}

// withFacts is stands with the named facts taken from next.
func withFacts[F any](stands F, next *F, keys []uint) F {
	to, from := reflect.ValueOf(&stands).Elem(), reflect.ValueOf(next).Elem()
	for i := range to.NumField() {
		key, a, b := factKey(to.Type(), i), to.Field(i), from.Field(i)
		if !namesParts(keys, key) {
			if slices.Contains(keys, key) {
				a.Set(b)
			}
			continue
		}
		for n := range partsOf(a) {
			switch {
			case !slices.Contains(keys, key*partsOfKey+uint(n)+1):
			case a.CanUint():
				a.SetUint(a.Uint()&^(1<<n) | b.Uint()&(1<<n))
			default:
				a.Field(n).Set(b.Field(n))
			}
		}
	}
	return stands
}

// rebaseFacts applies to what stands now what a person changed of what their form had loaded.
func rebaseFacts[F any](stands, loaded, given F) F {
	return withFacts(stands, &given, changedFacts(&loaded, &given))
}

// rebase is rebaseFacts for one value.
func rebase[T comparable](stands, loaded, given T) T {
	if given == loaded {
		return stands
	}
	return given
}
