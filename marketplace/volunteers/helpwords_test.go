package volunteers

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestEveryNamedTypeOfHelpHasItsOwnWords(t *testing.T) {
	const unknown = core.OfferKind(255)
	seen := map[string]bool{Task(unknown): true}
	for kind := core.OfferPickup; kind.Label() != unknown.Label(); kind++ {
		expect.Equal(t, seen[Task(kind)], false, kind)
		seen[Task(kind)] = true
	}
	expect.Equal(t, len(seen), len(tasks)+1)
}
