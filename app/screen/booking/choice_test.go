package booking_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/rooms"
)

func TestARoomsPageHasTheGuestsOwnFileNameAndLeadsToTheDescription(t *testing.T) {
	s := withoutRoom(t).fromList(imports.ImportRoom{Words: rooms.RoomWords{Description: "Bright room"}}).requested()
	d := s.open(s.Founder)
	uitest.Unfold(d.Page())
	uitest.Press(t, d, "Save page for guest")
	uitest.Answer(t, d, "Choose where to save")
	expect.Equal(t, d.Offered, []string{"room-2027-01-21-" + s.guest.String()[:6] + ".html"})
	uitest.Answer(t, d, "Edit listing")
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageListRoom, s.room).Set("step", "room")})
}
