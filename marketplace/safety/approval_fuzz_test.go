package safety

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

// FuzzCheckList reads whatever another computer may have sealed. What it keeps must survive being written again.
func FuzzCheckList(f *testing.F) {
	f.Add(checkList{}.set(CheckHome, place{[16]byte{1}, "GU2"}, 20000).set(CheckDBS, place{}, 20001).String())
	f.Add("2 18446744073709551615 -1 zz \"\n64 1 20000 00000000000000000000000000000000 \"\"")
	f.Fuzz(func(t *testing.T, sealed string) {
		written := checkList{}.read(strings.Split(sealed, "\n")).String()
		expect.Equal(t, checkList{}.read(strings.Split(written, "\n")).String(), written)
	})
}
