package roomoffer_test

import (
	"testing"

	"settle.example/settle/internal/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/roomoffer"
)

func TestADraftIsNotCalledAvailableNow(t *testing.T) {
	var room marketplace.Room
	room.State = marketplace.RoomDraft
	expect.Equal(t, roomoffer.Availability(&room, 20000), "The room will be available once it is published.")
}
