package myrooms_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/imports"
)

func TestAHostIsOnlyOfferedTheRoomsInTheirName(t *testing.T) {
	h := newHosted(t)
	importRoom(h.Scheme, "Double room, Stoughton", "GU2", imports.ImportRoom{})
	mine := importRoom(h.Scheme, "Single room, Godalming", "GU7", imports.ImportRoom{Owner: h.host.Person})
	importRoom(h.Scheme, "Somebody else’s", "GU7", imports.ImportRoom{Owner: h.Member("Tom Hale")})
	d := h.open(all)
	uitest.Wants(t, uitest.Unfold(d.Page()), "Single room, Godalming")
	uitest.Lacks(t, d.Page(), "Somebody else’s", "Double room, Stoughton")
	uitest.Press(t, d, "Check listing")
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageListRoom, mine)})
}
