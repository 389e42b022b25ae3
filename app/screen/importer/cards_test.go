package importer_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/imports/intake"
)

func TestAColumnCanBeChosenAsTheLeavingDate(t *testing.T) {
	desk, scheme, screen := put(t, "arrivals")
	screen.(ui.Paster).Pasted("Name\tRole\tArrival date\tKeys back\nAda Example\tNurse\t14/01/2027\t25/02/2027\n")
	choice := func() *xwidget.Select {
		uitest.Unfold(desk.Page())
		return fieldLabelled(t, desk, "Keys back").Control.(*xwidget.Select)
	}
	choice().OnChanged(xwidget.Option{Value: intake.LeavingDate})
	expect.Equal(t, choice().Value(), intake.LeavingDate)
	uitest.Press(t, desk, "Import 1 person")
	expect.Equal(t, expected(t, scheme)[0].Nights, 42)
}
