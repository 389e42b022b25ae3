package listroom

import (
	"testing"

	"settle.example/settle/internal/feature/caution"
	"settle.example/settle/internal/test/expect"
)

func TestANewRoomIsCheckedForCautions(t *testing.T) {
	expect.Equal(t, caution.Covers(newRoom{}), true)
}
