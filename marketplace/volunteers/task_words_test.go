package volunteers_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

func TestEveryNamedTypeOfHelpHasItsOwnWords(t *testing.T) {
	const unknown = core.OfferKind(255)
	seen := map[string]bool{volunteers.TaskWords(unknown): true}
	for kind := core.OfferPickup; kind.Label() != unknown.Label(); kind++ {
		expect.Equal(t, seen[volunteers.TaskWords(kind)], false, kind)
		seen[volunteers.TaskWords(kind)] = true
	}
	expect.Equal(t, len(seen), 19+1, "the loop reaches every type")
}
