package safety

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestAnUnhappyGuestIsNotHiddenByTheirRoommate(t *testing.T) {
	given := []GivenAnswers{
		{Answers: Answers{From: core.SideGuest, Guest: core.ID{1}, Again: core.WishNo}},
		{Answers: Answers{From: core.SideGuest, Guest: core.ID{2}, Again: core.WishYes}},
		{Answers: Answers{From: core.SideHost, Guest: core.ID{1}, Again: core.WishYes}},
		{Answers: Answers{From: core.SideGuest, Guest: core.ID{1}, Again: core.WishYes}},
	}
	expect.Equal(t, Feedback{Given: given[:3]}.latest(core.ID{1}).needFollowingUp(), true)
	expect.Equal(t, Feedback{Given: given}.latest(core.ID{1}).needFollowingUp(), false)
}
