package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/rooms"
)

func TestOnlyAGeneratedTitleIsNamedAfterItsHost(t *testing.T) {
	for title, want := range map[string]string{
		"Room, GU2":                            "Nora’s room, GU2",
		"Room 12, GU2":                         "Nora’s room 12, GU2",
		"Room A 12 with its own bathroom, GU2": "Nora’s room A 12 with its own bathroom, GU2",
		"Room at home, GU2":                    "Room at home, GU2",
	} {
		expect.Equal(t, rooms.RoomName(title, "Nora"), want)
	}
}
