//go:build trials

package sqlite_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestTakingInMembersEqualsAFullFold(t *testing.T) {
	for seed := range expect.Rounds(uint64(20)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			g, ctx := newGrowing(t, seed), t.Context()
			for i := range 80 {
				if g.step(); i%4 == 3 {
					g.compare()
				}
			}
			expect.AtLeast(t, g.direct, 10, "comparisons after entries were applied directly")
			for _, both := range g.watched {
				s := both[0]
				expect.Len(t, storetest.Must(s.Verify(ctx, nil)).Problems, 0)
				state, rows := storetest.Digest(t, s), storetest.Must(s.Dump(ctx))
				expect.NoError(t, s.Rebuild(ctx))
				expect.Equal(t, storetest.Digest(t, s), state)
				expect.Equal(t, storetest.Must(s.Dump(ctx)), rows)
			}
		})
	}
}
