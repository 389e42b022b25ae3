package myrooms_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/imports"
)

func TestARoomOfTheOrganisationIsClaimed(t *testing.T) {
	h := newHosted(t)
	importRoom(h.Scheme, "Double room, Stoughton", "GU2", imports.ImportRoom{})
	mine := importRoom(h.Scheme, "Single room, Godalming", "GU7", imports.ImportRoom{})
	importRoom(h.Scheme, "Somebody else’s", "GU7", imports.ImportRoom{Owner: h.Member("Tom Hale")})
	d := h.open(all)
	uitest.Wants(t, uitest.Unfold(d.Page()), "Is a room missing?", "Double room, Stoughton")
	uitest.Lacks(t, d.Page(), "Somebody else’s")
	first[*xwidget.TextField](d.Page()).OnChanged("GU7")
	uitest.Lacks(t, d.Page(), "Double room, Stoughton")
	uitest.Press(t, d, "Claim this room")
	expect.Equal(t, h.Listing(mine).Facts.Host, h.host.Person)
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageListRoom, mine)})
}
