package identity_test

import (
	"fmt"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// TestTheLastReaderOpensABoxAsCheaplyAsTheFirst counts allocations, of which each stanza that is tried takes over 20.
func TestTheLastReaderOpensABoxAsCheaplyAsTheFirst(t *testing.T) {
	var keys []identity.Key
	var to []identity.Recipient
	for i := range 40 {
		keys = append(keys, device(fmt.Sprint("lead ", i)).Key())
		to = append(to, keys[i].Recipient())
	}
	author := device("author").ID()
	box, err := identity.Seal(author, oplog.ClassB, map[uint]string{1: "text"}, to)
	expect.NoError(t, err)
	cost := func(key identity.Key) float64 {
		return testing.AllocsPerRun(5, func() {
			fields, err := identity.Unseal(box, author, key)
			expect.NoError(t, err)
			expect.Equal(t, fields[1], "text")
		})
	}
	const others = 39 * 10
	first := cost(keys[0])
	expect.AtMost(t, cost(keys[39]), first+others)

	slices.Reverse(box.Rings) // it still opens if the rings are named in another order
	expect.AtLeast(t, cost(keys[39]), first+others)
}
