package matching_test

import (
	"testing"

	"settle.example/settle/app/screen/matching"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

func TestReplacingASilentMentorSuggestsSomeoneElse(t *testing.T) {
	o := newOffice(t)
	o.offer(core.OfferMentor, 1, "Al")
	o.offerInSettle("RA2", core.OfferMentor, "Bo")
	ours := o.scheme.As(o.lead)
	anu := ours.Guest("Anu", -1)
	o.do(arrivals.RecordAnswers{Arrival: anu, Texts: map[core.Field]string{core.FieldHelp: "mentor"}})
	ours.Match(o.offers["Al"], anu)
	o.scheme.Now = o.scheme.Now.AddDate(0, 0, 35)
	o.Time = o.scheme.Now
	o.open(ui.WaitingForHelp())
	o.wants("1 person is waiting for help", "Mentor (no contact)")
	uitest.All[*xwidget.Grid](o.Page())[0].OnActivated(0)
	o.pressIn(last(o.Sheets).Content, "Find someone else")
	o.open(last(o.Routes))
	o.wants("Sending a request ends the current match")
	expect.Len(t, o.Done, 0)
	o.press("Send request")
	expect.Len(t, o.Done, 1) // so a refusal, or "Not now" after a warning, keeps the match
	expect.Equal(t, o.requestTo("Al").State, core.PairingWithdrawn)
	expect.Equal(t, o.requestTo("Bo").State, core.PairingAsked)
}

// A coordinator at another trust cannot read private steps, such as finding a school.
func TestUnreadableWishesAreNoAllClear(t *testing.T) {
	o := newOffice(t)
	for _, name := range []string{"Anu", "Ben"} {
		guest := o.scheme.As(o.lead).Guest(name, -20)
		o.do(arrivals.RecordAnswers{Arrival: guest, Texts: map[core.Field]string{core.FieldHelp: "school"}})
		o.do(arrivals.TickStep{Arrival: guest, Step: "school", State: core.StepDone, Private: true})
	}
	coordinator := o.scheme.Join("Cora Bell", "RTP", core.RoleCoordinator)
	desk := o.scheme.Desk(coordinator)
	desk.Put(matching.New(desk, coordinator.Store, ui.WaitingForHelp()))
	uitest.Wants(t, desk.Page(), "cannot read the answers or private steps of 2 people")
	uitest.Lacks(t, desk.Page(), "0 people")
}
