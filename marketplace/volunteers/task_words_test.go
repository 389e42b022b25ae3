package volunteers

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestEveryNamedTypeOfHelpHasItsOwnWords(t *testing.T) {
	const unknown = core.OfferKind(255)
	seen := map[string]bool{TaskWords(unknown): true}
	for kind := core.OfferPickup; kind.Label() != unknown.Label(); kind++ {
		expect.Equal(t, seen[TaskWords(kind)], false, kind)
		seen[TaskWords(kind)] = true
	}
	expect.Equal(t, len(seen), len(taskWords)+1)
}
