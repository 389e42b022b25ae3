package listroom

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/caution"
)

func TestANewRoomIsCheckedForCautions(t *testing.T) {
	expect.Equal(t, caution.Covers(newRoom{}), true)
}
