package matching_test

import (
	"context"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/matching"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/waiting"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
)

type fixedList struct {
	match.Source
	list waiting.List
}

func (f fixedList) WaitingForHelp(context.Context, waiting.Filter) (waiting.List, error) {
	return f.list, nil
}

func TestReplacingASilentMentorSuggestsSomeoneElse(t *testing.T) {
	o := newOffice(t)
	o.offer("RA2", marketplace.OfferMentor, 1, "Al", "Bo")
	anu := o.arrival("Anu", "LHR")
	pairing := o.lead.Do(marketplace.AskVolunteer{Arrival: anu, Offer: o.offers["Al"]}).Began[0]
	o.volunteers["Al"].Do(marketplace.AnswerPairing{Pairing: pairing, Accept: true})
	o.Put(matching.New(o.Desk, fixedList{o.lead, waiting.List{People: []waiting.Person{{
		Journey: &marketplace.Journey{Arrival: anu, Leads: true}, Name: "Anu",
		Awaited: []marketplace.WantedHelp{{Kind: marketplace.OfferMentor, State: marketplace.HelpSilent, Pairing: pairing}},
	}}}}, ui.WaitingForHelp()))
	o.wants("1 person is waiting for help")
	uitest.All[*xwidget.Grid](o.Page())[0].OnActivated(0)
	o.pressIn(last(o.Sheets).Content, "Find someone else")
	o.open(last(o.Routes))
	o.wants("Sending a request ends the current match")
	expect.Len(t, o.Done, 0)
	o.press("Send request")
	expect.Len(t, o.Done, 1) // so a refusal, or "Not now" after a warning, keeps the match
	for name, want := range map[string]marketplace.PairingState{"Al": marketplace.PairingWithdrawn, "Bo": marketplace.PairingAsked} {
		offer, err := o.lead.View().Offer(o.offers[name])
		expect.NoError(t, err)
		expect.Equal(t, offer.Pairings[0].State, want)
	}
}

func TestUnreadableWishesAreNoAllClear(t *testing.T) {
	o := newOffice(t)
	o.Put(matching.New(o.Desk, fixedList{o.lead, waiting.List{Unreadable: map[string]int{"RA2": 2}}}, ui.WaitingForHelp()))
	o.wants("cannot read the answers or private steps of 2 people")
	uitest.Lacks(t, o.Page(), "0 people")
}
