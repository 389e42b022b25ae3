package matching_test

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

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

func TestACohortSharesACarAndReportsWhatWasRefused(t *testing.T) {
	o := newOffice(t)
	o.offer(pickup, 3, "Al")
	anu := o.arrival("Anu", "LHR")
	o.arrival("Ben", "LHR")
	o.arrival("Chi", "LGW")
	o.open(ui.FindVolunteer(match.Need{Kind: pickup}))
	o.wants("2 out of 3 people", "Not approved", "Sharing the car with Ben", "Nobody is offering pickups from Gatwick")
	uitest.Find(o.Page(), func(c *xwidget.Chip) bool { return c.Text == "Not matched (1)" }).Tapped(&fyne.PointEvent{})
	uitest.Lacks(t, o.Page(), "Sharing the car")
	o.press("Volunteers to recruit")
	uitest.Wants(t, last(o.Sheets).Content, "Drivers for Gatwick", "1 person waiting", "Buddies near Royal Surrey", "3 people waiting")

	before := last(uitest.All[*xwidget.DateField](o.Page()))
	before.SetText("31/4/2027")
	before.OnBlur()
	o.press("Request help")
	expect.Len(t, o.Done, 0)
	before.SetText("")
	before.OnBlur()

	o.do(arrivals.CloseArrival{Arrival: anu})
	o.reload()
	o.press("Request help for 2 people")
	expect.Contains(t, last(o.Asked).Body, "1 volunteer who may be asked is not approved.")
	expect.Equal(t, o.Toasts, []string{"You have requested help for 1 person."})
	uitest.Wants(t, last(o.Sheets).Content, "Anu", "Their record is closed")
}

func TestSomeoneLeftOutDoesNotComeBackAsAReserve(t *testing.T) {
	o := newOffice(t)
	o.offer(buddy, 1, "Al", "Bo")
	o.arrival("Anu", "LHR")
	o.open(ui.To(ui.PageMatch))
	uitest.All[*xwidget.Grid](o.Page())[0].OnActivated(0)
	o.pressIn(last(o.Dialogs).Content, "Remove Al from the list")
	o.confirmDialog()
	o.open(last(o.Noted))
	o.wants("Chosen by you")
	o.press("Request help for 1 person")
	expect.Equal(t, o.lastRequests()[0].Offers, []core.ID{o.offers["Bo"]})
	expect.Equal(t, o.Routes, []ui.Route{ui.VolunteerRequests()})
}

func TestAnswersGivenByPhone(t *testing.T) {
	o := newOffice(t)
	o.offerInSettle("RA2", pickup, "Al")
	o.offerInSettle("RA2", pickup, "Bo")
	o.offerInSettle("RXX", buddy, "Cy")
	anu := o.arrival("Anu", "LHR")
	o.ask(anu, pickup, "Al", "Bo")
	o.ask(anu, buddy, "Cy")
	o.open(ui.FindVolunteer(match.Need{Arrival: anu, Kind: pickup}))
	o.press("Record that Al declined")
	o.reload()
	o.press("Record that Bo accepted")
	enter(last(o.Dialogs).Content, "Driver’s phone", "07700 900123")
	o.confirmDialog()
	expect.Equal(t, last(o.Done).(volunteers.AcceptPairing).Phone, "07700 900123")
	o.reload()
	o.wants("Bo has accepted")
	uitest.Lacks(t, o.Page(), "Bo accepted", "Cy accepted")
}

func TestAColleagueIsAddedChangedAndRemoved(t *testing.T) {
	o := newOffice(t)
	o.offer(core.OfferMentor, 1, "Joan Mensah", "Sunil Rao")
	list := ui.To(ui.PageMatch).Set("view", "colleagues")
	o.open(list)
	o.press("Add a colleague")
	o.confirmDialog()
	uitest.Wants(t, last(o.Dialogs).Content, "Enter the colleague’s name")
	enter(last(o.Dialogs).Content, "Given name", "Leela")
	o.confirmDialog()
	o.reload()
	uitest.Lacks(t, o.Page(), "Other role")
	pressFor := func(text string) { // the only colleague
		uitest.All[*xwidget.Grid](o.Page())[0].OnActivated(0)
		uitest.Find(last(o.Sheets).Content, func(b *xwidget.Button) bool { return b.Text == text }).Tapped(nil)
	}
	pressFor("Edit details")
	enter(last(o.Dialogs).Content, "Their manager", "Joan Mensah")
	o.confirmDialog()
	pressFor("Find a mentor")
	o.open(last(o.Routes))
	o.wants("Find a volunteer for Leela", "1. Sunil Rao")
	uitest.Lacks(t, o.Page(), "Joan Mensah", "Landed", "View arrival")
	o.open(list)
	pressFor("Remove")
	o.reload()
	o.wants("No colleagues have been added")
}

func TestWhoeverLandsSoonestIsFirstEvenWithoutAVolunteer(t *testing.T) {
	o := newOffice(t)
	o.offer(pickup, 1, "Al")
	o.arrival("Anu", "LHR")
	o.arrival("Ben", "LGW", func(c *arrivals.RecordArrival) { c.Facts.At = core.InstantOf(o.Now().AddDate(0, 0, 4)) })
	o.open(ui.FindVolunteer(match.Need{Kind: pickup}))
	grid := uitest.All[*xwidget.Grid](o.Page())[0]
	expect.Contains(t, grid.Cells(0)[0].Secondary, "LGW")
	expect.Contains(t, grid.Cells(1)[0].Text, "Anu")
}
