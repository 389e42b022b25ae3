package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

func TestAnotherHouseHasNoneOfTheOldOnesChecks(t *testing.T) {
	for _, sameRecord := range []bool{true, false} {
		p := fixture.NewPlanned(t)
		room := p.Room(p.RoomIDs()[0])
		p.Host.Do(rooms.ChangeRoom{Room: room.ID, Facts: room.Facts, Contact: &rooms.ContactChange{DoorNotes: new("Key safe 1111")}})
		move := rooms.GiveAddress{Rooms: []core.ID{room.ID}, Address: "77 New Street, Farnham GU9 7XX", Phone: "07700 900111"}
		if sameRecord {
			move.Home = room.Facts.Home
		}
		p.Later()
		p.Host.Do(move)

		room = p.Room(room.ID)
		listed, err := room.Opened(p.Host.View().Opened)
		expect.NoError(t, err)
		expect.Equal(t, listed[core.FieldDoorNotes]+listed[core.FieldGasSafety], "")
		expect.Equal(t, room.Facts.Lacks(), core.RoomLacks{SafetyDates: true})
		expect.Equal(t, room.State, core.RoomPaused)
		expect.Equal(t, p.Booking(p.BookingID).State, core.StateConfirmed)
	}
}
