package intake

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestNoSpareRoomIsNotTheOfferOfARoom(t *testing.T) {
	for said, want := range map[string]struct {
		room bool
		help int
	}{
		"No spare room sorry but can do airport pickups": {false, 1},
		"Sorry, I don’t have a room, but can be a buddy": {false, 1},
		"No room. Buddy":              {false, 1},
		"No spare room":               {false, 0},
		"No room until March":         {true, 0},
		"A spare room but no lifts":   {true, 0},
		"Buddy (cannot offer a room)": {false, 1},
		"Not able to host":            {false, 0},
		"Spare room: no":              {false, 0},
		"No lifts, buddy":             {false, 1},
	} {
		expect.Equal(t, namesRoom(said), want.room, said)
		expect.Equal(t, len(ticked(said)), want.help, said)
	}
}
