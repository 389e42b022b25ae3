package matching_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

const (
	buddy  = core.OfferBuddy
	pickup = core.OfferPickup
)

func TestTheLeadsOrderSurvivesAReloadAndIsAsked(t *testing.T) {
	o := newOffice(t)
	o.offer(buddy, 1, strings.Fields("Al Bo Cy Di Ed Flo Gus Hal Ivy Jo")...)
	need := match.Need{Arrival: o.arrival("Anu", "LHR"), Kind: buddy}
	ranking, err := match.Read(t.Context(), o.lead.Store, match.Rank, need)
	expect.NoError(t, err)
	best := ranking.Candidates
	o.open(ui.FindVolunteer(need))
	o.wants("Find a volunteer for Anu", "5. "+best[4].Name, "Helping 0 now (limit 1)")
	o.press("Show more volunteers (5)", "Add", "Add", "Add", "Add", "Move "+best[1].Name+" up", "Remove "+best[2].Name+" from the list")
	enter(o.Page(), "Note", "Works nights")
	o.do(volunteers.AskVolunteer{Offer: best[3].Offer, Arrival: o.arrival("Ben", "LHR")})
	o.reload()
	o.press("Ask by phone")
	want := []core.ID{best[1].Offer, best[0].Offer, best[4].Offer, best[5].Offer, best[6].Offer, best[7].Offer}
	expect.Equal(t, o.lastRequests(), []match.Request{{Need: need, Offers: want, Note: "Works nights"}})
	o.wants(best[1].Name+" has until", best[0].Name+" will be asked next")
}

func TestOnlyChosenVolunteersAreAskedForSomeoneWithAWish(t *testing.T) {
	o := newOffice(t)
	o.offerInSettle("RA2", buddy, "Al")
	o.offerInSettle("RA2", buddy, "Bo")
	amina := o.arrival("Amina", "LHR", func(c *arrivals.RecordArrival) { c.Personal.Wish = "A woman, please" })
	o.open(ui.FindVolunteer(match.Need{Arrival: amina, Kind: buddy}))
	o.press("Send request")
	o.wants("A woman, please", "Add at least one volunteer")
	o.press("Add", "Send request")
	expect.Len(t, o.lastRequests()[0].Offers, 1)
}

func TestOneOffHelpNeedsATimeAndSomeoneToAsk(t *testing.T) {
	o := newOffice(t)
	o.offerInSettle("RA2", core.OfferBank, "Al")
	o.open(ui.FindVolunteer(match.Need{Arrival: o.arrival("Anu", "LHR"), Kind: core.OfferBank}))
	o.press("Send request")
	o.wants("Enter the date and time")
	enter(o.Page(), "UK time", "14:30")
	enter(o.Page(), "Date needed", "6 4 2027")
	o.open(last(o.Noted))
	o.press("Remove Al from the list", "Send request")
	o.wants("Add at least one volunteer")
	expect.Len(t, o.Done, 0)
	o.press("Add", "Send request")
	expect.Equal(t, o.lastRequests()[0].At, core.InstantOf(time.Date(2027, 4, 6, 13, 30, 0, 0, time.UTC)))
}

func TestAMissingPickupLeadsToTheReason(t *testing.T) {
	o := newOffice(t)
	o.offer(pickup, 3, "Al")
	way := command.Way{Label: "Ask", Do: volunteers.AskVolunteer{Arrival: o.arrival("Anu", "LGW"), Wanted: pickup}, Open: true}
	o.pressIn(ui.WayButtons(o.Desk, []command.Way{way})[0], "Ask")
	o.open(last(o.Routes))
	o.wants("Nobody is offering pickups from Gatwick")
	o.press("Mark as arranged")
	uitest.All[*xwidget.RadioGroup](last(o.Dialogs).Content)[0].SetValue("nobody")
	last(o.Dialogs).Verbs[1].Do()
	o.wants("arranged outside Settle")
}
