package match

import (
	"math/rand/v2"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestSorterAgreesWithAPlainSort(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	var reused sorter
	for _, size := range random.Perm(300) {
		options := make([]option, size)
		spread, shift := 1+random.IntN(400), random.IntN(20) // a large shift puts all the lots in one pile
		for i := range options {
			options[i] = option{points: random.IntN(spread) - 100, lot: random.Uint64() >> shift}
		}
		want := slices.SortedFunc(slices.Values(options), compareOptions)
		reused.sort(options)
		expect.Equal(t, slices.Equal(options, want), true)
	}
}
