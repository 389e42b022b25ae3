package safety_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

const storedChecks core.Field = 170

// withChecks is a computer on which every sealed part is the given list of checks.
type withChecks struct {
	command.View
	list string
}

func (v withChecks) Opened(core.Ref) (map[core.Field]string, error) {
	return map[core.Field]string{storedChecks: v.list}, nil
}

// FuzzCheckList reads whatever another computer may have sealed. What it keeps must survive being written again.
func FuzzCheckList(f *testing.F) {
	f.Add("2 1 20000 01000000000000000000000000000000 \"GU2\"\n32 1 20001 00000000000000000000000000000000 \"\"")
	f.Add("2 18446744073709551615 -1 zz \"\n64 1 20000 00000000000000000000000000000000 \"\"")
	f.Fuzz(func(t *testing.T, sealed string) {
		s := newScheme(t)
		s.do(s.lea, checks(safety.CheckReference, s.hana))
		// rewritten records an identity check, and returns the other lines of the list that this writes.
		rewritten := func(list string) string {
			for _, on := range []core.Date{s.Today(), s.Today() - 1} { // the list may have one of these already
				approve := checks(safety.CheckIdentity, s.hana)
				approve.On = on
				drafts, err := approve.Decide(withChecks{s.lea.View(), list})
				expect.NoError(t, err)
				if len(drafts) > 0 {
					lines := strings.Split(drafts[0].Private.Seal[0].Fields[storedChecks], "\n")
					return strings.Join(slices.DeleteFunc(lines, func(line string) bool { return strings.HasPrefix(line, "1 ") }), "\n")
				}
			}
			return ""
		}
		written := rewritten(sealed)
		expect.Equal(t, rewritten(written), written)
	})
}
