package oplog

import (
	"bytes"
	"reflect"
	"slices"
	"testing"
)

type (
	requiredBytes struct {
		B []byte `cbor:"1,keyasint"`
	}
	optionalBytes struct {
		Empty []byte `cbor:"1,keyasint,omitempty"`
		Zero  []byte `cbor:"2,keyasint,omitzero"`
	}
	namedBytes []byte
)

// byteStringForms returns byte strings of the lengths at which the head grows, and other items that could stand in their place.
func byteStringForms() [][]byte {
	forms := [][]byte{
		{0xf6}, {0xf7}, {0x00}, {0x80}, // null, undefined, 0 and an empty list
		{0x61, 'a'}, {0x81, 0x07}, // text, and a list of small numbers
		{0x58, 0x00}, {0x58, 0x01, 7}, {0x59, 0, 1, 7}, {0x5a, 0, 0, 0, 1, 7}, // lengths in a longer form
		{0x5f, 0x41, 7, 0xff}, // an indefinite length
		{0xc2, 0x41, 7},       // a tag
		{0x5b, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff}, // more than could follow
	}
	for _, n := range []int{0, 1, 2, 3, 23, 24, 255, 256} {
		whole := must(Marshal(bytes.Repeat([]byte{7}, n)))
		forms = append(forms, whole, whole[:len(whole)-1], append(slices.Clone(whole), 0))
	}
	return forms
}

// agreeOnByteStrings decodes every form after the prefix, with and without the fast path.
func agreeOnByteStrings[T any](t *testing.T, prefix ...byte) {
	t.Helper()
	taken := 0
	for _, form := range byteStringForms() {
		data := slices.Concat(prefix, form)
		var fast, got, want T
		if unmarshalExactly(data, &fast) {
			taken++
		}
		err, wantErr := Unmarshal(data, &got), unmarshalByLibrary(data, &want)
		clear(data) // the values must not share the input's memory
		switch {
		case (err == nil) != (wantErr == nil), err != nil && err.Error() != wantErr.Error():
			t.Errorf("%T from %x%x: got error %v, want %v", got, prefix, form, err, wantErr)
		case err == nil && !reflect.DeepEqual(got, want):
			t.Errorf("%T from %x%x: got %#v, want %#v", got, prefix, form, got, want)
		}
	}
	if taken == 0 {
		t.Errorf("%v after %x: got no use of the fast path", reflect.TypeFor[T](), prefix)
	}
}

func TestTheFastPathReadsByteStringsExactlyAsTheLibraryDoes(t *testing.T) {
	agreeOnByteStrings[[]byte](t)
	agreeOnByteStrings[namedBytes](t)
	agreeOnByteStrings[[2]byte](t)
	agreeOnByteStrings[[][]byte](t, 0x82, 0x41, 9)
	agreeOnByteStrings[requiredBytes](t, 0xa1, 1)
	agreeOnByteStrings[optionalBytes](t, 0xa1, 1)
	agreeOnByteStrings[optionalBytes](t, 0xa1, 2)
}
