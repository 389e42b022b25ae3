package marketplace_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestASavedMistypedNumberHoldsUpNoOtherChange(t *testing.T) {
	const short = "07700 90030"
	expect.Equal(t, marketplace.CodeOf(marketplace.CheckNumbers("phone", short, "07700 900301")), marketplace.Invalid)
	expect.NoError(t, marketplace.CheckNumbers("phone", "Site manager, "+short, short))
}
