package listroom_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestWhoSheWouldTakeIsAskedWithoutOpeningAFold(t *testing.T) {
	for answer, want := range map[string]core.Features{"anyone": 0, "women-guests": core.WomenGuests, "women-only": core.WomenOnly} {
		host := newHost(t)
		d := host.newForm()
		fill(t, d, "Who can stay", answer)
		fill(t, d, "Pets", "None")
		unfold(d)
		fill(t, d, "Features", "wifi")
		uitest.Lacks(t, field(t, d, "Features"), "Women")
		expect.Equal(t, host.saved(sendOffer(t, d)).Facts.Features, want|core.NoPets|core.Wifi)
	}
}

func TestAListingKeepsWhoCanStay(t *testing.T) {
	host := newHost(t)
	for _, has := range []core.Features{core.WomenGuests, core.WomenOnly, core.WomenGuests | core.WomenOnly} {
		d, s := host.open(ui.ToID(ui.PageListRoom, host.quietRoom(core.Wifi|has)))
		expect.Equal(t, s.(ui.Leaver).Leave(), "")
		unfold(d)
		fill(t, d, "Who can stay", "anyone")
		expect.NotEqual(t, s.(ui.Leaver).Leave(), "")
	}
}
