package importer_test

import (
	"fmt"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestEveryRowCanBePreviewedAndTheTimeIsNotCalledADate(t *testing.T) {
	desk, scheme, s := put(t, "arrivals")
	list := "Name\tProfession\tAirport\tDay of arrival\tETA\n"
	for i := range 7 {
		list += fmt.Sprintf("Ada Number%c\tNurse\tLHR\t%d March 2027\t06:30\n", 'a'+i, i+1)
	}
	s.(ui.Paster).Pasted(list)
	for heading, want := range map[string]string{"Day of arrival": "Landing date", "ETA": "Landing time"} {
		field := uitest.Find(desk.Page(), func(f *xwidget.Field) bool { return f.Label == heading })
		expect.Equal(t, field.Control.(*xwidget.Select).AccessibilityLabel(), heading+": "+want)
	}
	uitest.Lacks(t, desk.Page(), "Ada Numberg")
	uitest.Press(t, desk, "Preview all 7 people")
	uitest.Wants(t, desk.Page(), "Ada Numberg", "7 March 2027, 06:30", "Back to summary")
	uitest.Press(t, desk, "Import 7 people")
	expect.Len(t, expected(t, scheme), 7)
}

func TestAResidenceIsAskedForItsType(t *testing.T) {
	desk, _, s := put(t, "rooms")
	s.(ui.Paster).Pasted("Room\tPostcode\tWeekly rent\nLodge room\tGU2 7XX\t98\n")
	uitest.Wants(t, desk.Page(), "no host and no type")
	field := uitest.Find(desk.Page(), func(f *xwidget.Field) bool { return f.Label == "What type of rooms are these?" })
	choose := field.Control.(*xwidget.RadioGroup)
	expect.Equal(t, choose.Value(), "")
	choose.OnChanged(xwidget.Option{Value: "trust"})
	uitest.Lacks(t, desk.Page(), "no host and no type", "Do the hosts have permission")
	uitest.Wants(t, desk.Page(), "What type of rooms are these?")
}
