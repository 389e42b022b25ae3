package myrooms_test

import (
	"fmt"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

func TestManyRoomsAreOneSearchableTableWithTrueCounts(t *testing.T) {
	s := smallscheme.New(t)
	s.Room(s.Member("Nora Field"))
	var imported []core.ID
	for n := range 7 {
		row := imports.ImportRoom{Reference: fmt.Sprintf("R%04d", n)}
		if n >= 3 {
			row.Address = fmt.Sprintf("%d Invented Lane", n)
		}
		imported = append(imported, importRoom(s, fmt.Sprintf("Loft%d", n), "GU2", row))
	}
	s.LowerCap()

	d := open(s, s.Founder, all)
	uitest.Wants(t, d.Page(), "You manage 8 rooms", "Incomplete 7", "No address 3", "Over the cap 1")
	grid, search := first[*xwidget.Grid](d.Page()), first[*xwidget.TextField](d.Page())
	expect.Equal(t, grid.Len(), 8)
	search.SetText("R0002")
	search.OnChanged("R0002")
	expect.Equal(t, grid.Len(), 1)
	expect.Equal(t, grid.Cells(0)[4].Text, "Address, safety dates")
	grid.OnActivated(0)
	expect.Equal(t, d.Routes, []ui.Route{pageOf(imported[2])})
}
