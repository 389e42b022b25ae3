package reply_test

import (
	"runtime"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

// The memory that reading allocates stands for its work, because it does not depend on the computer's load.
func TestTheWorkOfReadingGrowsWithLength(t *testing.T) {
	o := newOffice(t)
	o.save(o.email("Accept TAG", ""))
	for name, part := range map[string]string{
		"one paragraph": "She came home late, made some tea, and went to bed. ",
		"clauses":       "ok, ",
		"short lines":   "Thanks\n",
		"a signature":   "Staff Nurse | Ward 5\n",
		"deep quoting":  "> > > > > > Leaves: Monday 4 January\n",
		"headers":       "From: Bea\nSent: today\nSubject: Room\n\n",
	} {
		allocated := func(size int) float64 {
			email := o.email("Re: Your booking is confirmed (REF)", "Thanks\nNora Field\n"+strings.Repeat(part, size/len(part)))
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			o.preview(email)
			runtime.ReadMemStats(&after)
			return float64(after.TotalAlloc - before.TotalAlloc)
		}
		allocated(len(part)) // compiles the patterns
		fixed := allocated(len(part))
		for _, size := range []int{1500, 6000} { // only a short reply is checked for thanks
			expect.AtMost(t, (allocated(10*size)-fixed)/(allocated(size)-fixed), 30, name, size)
		}
	}
}
