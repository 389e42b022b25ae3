package listroom_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
)

func TestAnAddressIsPointedOutBeforeSaving(t *testing.T) {
	for button, want := range map[string]string{"Remove and save": "Loft at [removed]", "Save anyway": "Loft at 4 Invented Road"} {
		host := newHost(t)
		d := host.newForm()
		room := sendOffer(t, d)
		d = host.edit(room, "room")
		fill(t, d, "Title", "Loft at 4 Invented Road")
		uitest.Press(t, d, "Save for later")
		uitest.Answer(t, d, button)
		expect.Equal(t, host.saved(room).Title, want)
	}
}
