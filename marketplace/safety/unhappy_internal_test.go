package safety

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestAnUnhappyGuestIsNotHiddenByTheirRoommate(t *testing.T) {
	given := []GivenAnswers{
		{Answers: Answers{From: m.SideGuest, Guest: m.ID{1}, Again: m.WishNo}},
		{Answers: Answers{From: m.SideGuest, Guest: m.ID{2}, Again: m.WishYes}},
		{Answers: Answers{From: m.SideHost, Guest: m.ID{1}, Again: m.WishYes}},
		{Answers: Answers{From: m.SideGuest, Guest: m.ID{1}, Again: m.WishYes}},
	}
	expect.Equal(t, Feedback{Given: given[:3]}.latest(m.ID{1}).needFollowingUp(), true)
	expect.Equal(t, Feedback{Given: given}.latest(m.ID{1}).needFollowingUp(), false)
}
