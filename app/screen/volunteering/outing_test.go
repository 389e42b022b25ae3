package volunteering_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

func TestAnOutingIsAnsweredAndFinishedOnce(t *testing.T) {
	h := newHelper(t)
	tour := h.offers(core.OfferTour, 2)
	amara, bindu := h.askFor(tour, h.Guest("Amara", 1), 7), h.askFor(tour, h.Guest("Bindu", 1), 7)
	h.presses("Accept")
	expect.Equal(t, h.states(amara, bindu), "accepted accepted")

	h.wait(8)
	desk := h.mine()
	uitest.Unfold(desk.Page()) // although nobody has any details
	uitest.Press(t, desk, "Record what happened")
	input[*xwidget.CheckGroup](desk, 0).SetValues(amara.String())
	submit(desk)
	expect.Equal(t, desk.Done, []command.Command{command.Batch{Commands: []command.Command{
		volunteers.FinishPairing{Pairing: bindu, To: core.PairingNotDone, On: h.Today() - 1}, volunteers.FinishPairing{Pairing: amara, To: core.PairingDone, On: h.Today() - 1},
	}}})
	expect.Equal(t, pairing(h.Scheme, bindu).State, core.PairingNotDone)
}
