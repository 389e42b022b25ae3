//go:build trials

package app

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func TestAnotherFlatIsAskedAboutOnSaving(t *testing.T) {
	program := buildSettlectl(t)
	const was, is = "Flat A, 3 Mill Lane, GU2 7XX", "Flat C, 3 Mill Lane, GU2 7XX"
	for button, want := range map[string][2]string{
		"Not now": {was, "By the gate"}, "Correct the address": {is, "By the gate"}, "Record a move": {is, ""},
	} {
		t.Run(button, func(t *testing.T) {
			p := newPlacing(t, program)
			theRooms := []core.ID{p.first}
			p.do(rooms.SayIfMoved{Command: rooms.GiveAddress{Rooms: theRooms, Address: was, DoorNotes: "By the gate"}, Moved: true})
			p.open(ui.To(ui.PageHome), fyne.NewSize(1280, 800))
			ended := false
			p.shell.Try(rooms.GiveAddress{Rooms: theRooms, Address: is}, "", func(command.Receipt) { ended = true }, func(error) { ended = true })
			p.until("the question is shown", func() bool { return !p.work.Busy() })
			uitest.Wants(t, p.window.Canvas().Overlays().Top(), "Is this a correction or a move?", was, is)
			p.press(button)
			p.until("the form hears the result", func() bool { return ended })
			room, err := p.store.RoomDetail(t.Context(), p.first)
			expect.NoError(t, err)
			expect.Equal(t, [2]string{room.Address, room.DoorNotes}, want)
		})
	}
}
