package offering_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/signup/offering"
)

func TestADraftIsNotCalledAvailableNow(t *testing.T) {
	var room core.Room
	room.State = core.RoomDraft
	expect.Equal(t, offering.Availability(&room, 20000), "The room will be available once it is published.")
}

func TestAHolidayIsNotTheEndOfAnOffer(t *testing.T) {
	today := core.NewDate(2037, 2, 2)
	block := func(from, to core.Date) core.Block {
		return core.Block{Range: core.Range{From: today + from, To: today + to}}
	}
	for want, blocks := range map[string][]core.Block{
		", apart from 12 February 2037 to 19 February 2037.":                      {block(10, 17)},
		", apart from 12 February 2037 to 19 February 2037 and some later dates.": {block(10, 17), block(20, 22)},
		", until 4 March 2037, apart from 12 February 2037 to 19 February 2037.":  {block(10, 17), block(30, 1230)},
		", until 4 March 2037.":    {block(30, 1230)},
		", until 3 February 2037.": {block(1, 1150)}, // offered 51 days ago
	} {
		room := core.Room{State: core.RoomLive, Blocks: blocks}
		expect.Equal(t, offering.Availability(&room, today), "The room is available now"+want)
	}
}
