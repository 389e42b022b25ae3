package roomoffer_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/roomoffer"
)

func TestADraftIsNotCalledAvailableNow(t *testing.T) {
	var room marketplace.Room
	room.State = marketplace.RoomDraft
	expect.Equal(t, roomoffer.Availability(&room, 20000), "The room will be available once it is published.")
}

func TestAnIncompleteListingNamesOnlyWhatIsMissing(t *testing.T) {
	room := marketplace.Room{Owner: marketplace.ID{1}, Facts: marketplace.RoomFacts{Guards: marketplace.AllGuards}}
	expect.Equal(t, roomoffer.Missing(&room), "")
	room.Facts.Guards &^= marketplace.Vouched
	expect.Equal(t, roomoffer.Missing(&room), "These details are missing: permission to let.")
}
