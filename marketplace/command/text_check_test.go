package command_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestASavedMistypedNumberHoldsUpNoOtherChange(t *testing.T) {
	const short = "07700 90030"
	expect.Equal(t, core.CodeOf(command.CheckNumbers("phone", short, "07700 900301")), core.Invalid)
	expect.NoError(t, command.CheckNumbers("phone", "Site manager, "+short, short))
}
