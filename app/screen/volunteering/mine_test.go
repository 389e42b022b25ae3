package volunteering_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/screen/volunteering"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func TestAVolunteerSeesOnlyTheirOwnHelp(t *testing.T) {
	h := newHelper(t)
	buddy := h.supports(core.OfferBuddy)
	h.wait(20)
	h.Do(h.tomasz, volunteers.LogContact{Pairing: buddy, On: h.Today() - 15})
	h.Do(h.tomasz, volunteers.LogContact{Pairing: buddy, On: h.Today() - 8, How: core.ContactCall})
	h.Do(h.tomasz, volunteers.LogContact{Pairing: buddy, On: h.Today() - 1, How: core.ContactMissed})
	lift := h.Offer(h.tomasz.Person, core.OfferPickup, func(c *volunteers.MakeOffer) { c.Facts.Capacity, c.Facts.Days = 2, 0x60 })
	h.Ask(lift, h.Guest("Ikhidie", 5))
	h.askFor(h.offers(core.OfferTour, 1), h.Guest("Dhruv", 1), 9)
	h.Match(h.Offer(h.Member("Ann Clarke"), core.OfferBuddy), h.Guest("Leila", 3))

	desk := open(h.Scheme, h.tomasz, ui.To(ui.PageWelcome))
	uitest.Picture(t, desk, "welcome-mine")
	uitest.Wants(t, desk.Page(), "2 requests to answer", "Last in touch\n8 days ago (call)\nLast attempt yesterday", "2 passenger seats · Weekends")
	uitest.Lacks(t, desk.Page(), "Leila", "Arranged help")
}

func TestARequestInTurnSaysHowLongThereIsToAnswer(t *testing.T) {
	h := newHelper(t)
	h.Now = h.Now.Add(6 * time.Hour)
	offers := []core.ID{h.offers(core.OfferBuddy, 1), h.Offer(h.Member("Ann Clarke"), core.OfferBuddy)}
	h.Do(h.Founder, match.AskInTurn{Requests: []match.Request{{Need: match.Need{Arrival: h.Guest("Amara", 5), Kind: core.OfferBuddy}, Offers: offers}}})
	h.shows("Answer by tomorrow, 10:00", "Stop helping")
	h.shows("others may be asked too. You can still answer until Sunday 7 February, 16:00", "as soon as")
	h.Now = h.Now.Add(60 * time.Hour)
	h.shows("Other volunteers may also have been asked", "Answer by")
}

func TestAnAnswerWaitsForTheComputerThatManagesTheOffer(t *testing.T) {
	h := newHelper(t)
	offer := h.Do(h.Founder, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Volunteer: h.tomasz.Person, Capacity: 1}}).Began[0]
	h.Ask(offer, h.Guest("Amara", 30))
	h.Online = []*storetest.Computer{h.tomasz}
	h.presses("Accept")
	h.shows("has been accepted but is not confirmed yet", "Decline")
}

func TestWhatAPickupShows(t *testing.T) {
	h := newHelper(t)
	amara := h.Guest("Amara", 20)
	h.ChangeGuest(amara, func(f *core.ArrivalFacts) { f.Site = "RA201" })
	h.Do(h.Founder, arrivals.EditPersonal{Arrival: amara, Edit: func(p *core.Personal) { p.Terminal = "5" }})
	h.Book(h.Room(h.Member("Hana Host")), amara, 20)
	h.Ask(h.offers(core.OfferPickup, 4), amara)
	h.shows("Terminal 5\nFlight\nNot known yet\n1 passenger\nGoing to\nGuildford GU2", "family")
	h.shows("Nurse at Royal Surrey County Hospital", "Week")
	h.shows("Lead\nMaya Okafor", "Lead’s note")
	h.delay(amara, 24*time.Hour)
	h.shows("It now lands at LHR on 26 January 2027, 10:00.", "arrival pack")
}

func TestAFamilyNeedsMoreSeats(t *testing.T) {
	h := newHelper(t)
	amara := h.Guest("Amara", 20)
	h.ChangeGuest(amara, func(f *core.ArrivalFacts) { f.Needs = core.NeedCouple | core.NeedChildren })
	h.Ask(h.offers(core.OfferPickup, 4), amara)
	h.shows("At least 3 passengers", "one car")
}

func TestWhatABuddySeesWeekByWeek(t *testing.T) {
	h := newHelper(t)
	amara := h.Guest("Amara", 3)
	h.Do(h.Founder, arrivals.RecordAnswers{Arrival: amara, Texts: map[core.Field]string{core.FieldContactBy: "Text"}})
	buddy := h.Match(h.offers(core.OfferBuddy, 1), amara)
	h.shows("Preferred contact\nText", "Week")
	h.shows("Starts\n8 January 2027", "Time to get in touch")
	h.wait(3 + 6)
	h.shows("Week\n1 of 12", "Time to get in touch")
	h.wait(24)
	h.Do(h.tomasz, volunteers.LogContact{Pairing: buddy})
	h.shows("Last in touch\ntoday", "We met today")
	h.wait(53)
	h.shows("Time to get in touch", "Mark as finished")
	h.wait(1)
	h.shows("Mark as finished", "of 12")
}

func TestWhatAMentorSeesWeekByWeek(t *testing.T) {
	h := newHelper(t)
	mentor := h.supports(core.OfferMentor)
	h.wait(1)
	h.shows("will expect you to get in touch", "Time to get in touch")
	h.Do(h.tomasz, volunteers.LogContact{Pairing: mentor})
	h.shows("Last in touch\ntoday", "will expect you")
	h.wait(29)
	h.shows("Week\n5\n", "Time to get in touch")
}

func TestADriverKnowsWhatToDoAboutANewLanding(t *testing.T) {
	h := newHelper(t)
	h.Do(h.Founder, amend.SetContact{Phone: new("01632 960111")})
	amara := h.Guest("Amara", 2)
	h.Do(h.Founder, arrivals.EditPersonal{Arrival: amara, Edit: func(p *core.Personal) { p.Flight = "VS412" }})
	h.Match(h.offers(core.OfferPickup, 1), amara)
	was := h.Arrival(amara).At
	h.delay(amara, 10*24*time.Hour)
	h.wait(3)
	page := h.mine().Page()
	uitest.Wants(t, page, "17 January 2027, 10:00", "VS412", coming.AdviceForDriver(was), "Maya Okafor, 01632 960111")
	uitest.Lacks(t, page, "needs to rearrange", "Record what happened")
	h.presses("I can still go")
	h.expectMeets(amara)
}

// expectMeets checks that a guest's pickup has been agreed for her present landing.
func (h *helper) expectMeets(guest core.ID) {
	h.T.Helper()
	agreed, err := h.Founder.Pairings(h.T.Context(), volunteers.PairingFilter{Arrival: guest, Open: true})
	expect.NoError(h.T, err)
	expect.Len(h.T, agreed, 1)
	expect.Equal(h.T, agreed[0].State, core.PairingAccepted)
	expect.Equal(h.T, agreed[0].At, h.Arrival(guest).At)
}

func TestADriverAcceptsTheNewLanding(t *testing.T) {
	h := newHelper(t)
	amara := h.Guest("Amara", 20)
	h.Ask(h.offers(core.OfferPickup, 1), amara)
	h.delay(amara, 6*time.Hour)
	h.shows("The flight has changed", "I can still go")
	h.presses("Accept")
	h.expectMeets(amara)
}

func TestAVolunteerAnswersAndStops(t *testing.T) {
	h := newHelper(t)
	offer := h.offers(core.OfferMentor, 1)
	declined := h.Ask(offer, h.Guest("Amara", 0))
	h.presses("Decline")
	accepted := h.Ask(offer, h.Guest("Bindu", 0))
	h.presses("Accept")
	expect.Equal(t, h.states(declined, accepted), "declined accepted")
	h.presses("Stop helping")
	expect.Equal(t, h.states(accepted), "ended")
}

func TestAMentorsButtons(t *testing.T) {
	h := newHelper(t)
	mentor := h.supports(core.OfferMentor)
	h.wait(30)
	h.Do(h.tomasz, volunteers.LogContact{Pairing: mentor, On: h.Today() - 12, How: core.ContactMessage})
	h.presses("We messaged today")
	contact := pairing(h.Scheme, mentor).Contacts[1]
	expect.Equal(t, contact, core.ContactLogged{Pairing: mentor, On: h.Today(), How: core.ContactMessage})
	h.presses("Request a room move")
	expect.Equal(t, pairing(h.Scheme, mentor).WantsToMove, h.Today())
	h.presses("Withdraw move request")
	expect.Equal(t, pairing(h.Scheme, mentor).WantsToMove, 0)
	h.presses("Mark as finished")
	expect.Equal(t, h.states(mentor), "ended")
}

func TestABuddyRecordsNoReplyInOneClickOrOnAnotherDay(t *testing.T) {
	h := newHelper(t)
	buddy := h.supports(core.OfferBuddy)
	h.wait(30)
	h.presses("I had no reply")
	desk := h.mine()
	uitest.Press(t, desk, "Record other contact")
	input[*xwidget.RadioGroup](desk, 0).SetValue("I tried but got no reply")
	input[*xwidget.DateField](desk, 0).SetText("31 2 2026")
	expect.Equal(t, submit(desk), false)
	input[*xwidget.DateField](desk, 0).SetValue((h.Today() - 1).Time())
	submit(desk)
	expect.Equal(t, pairing(h.Scheme, buddy).Contacts, []core.ContactLogged{
		{Pairing: buddy, On: h.Today(), How: core.ContactMissed}, {Pairing: buddy, On: h.Today() - 1, How: core.ContactMissed},
	})
}

// car is Tomasz, who has been asked to meet 3 people from one flight.
type car struct {
	*helper
	pairings []core.ID
}

func newCar(t *testing.T, seats int) *car {
	t.Helper()
	c := &car{helper: newHelper(t)}
	offer := c.offers(core.OfferPickup, seats)
	for _, name := range []string{"Ada", "Bola", "Chi"} {
		guest := c.Guest(name, 35)
		c.ChangeGuest(guest, func(f *core.ArrivalFacts) { f.At -= f.At % 60 })
		c.pairings = append(c.pairings, c.Ask(offer, guest))
	}
	return c
}

func TestOneCarIsAnsweredTogether(t *testing.T) {
	c := newCar(t, 3)
	desk := c.mine()
	uitest.Wants(t, desk.Page(), "1 request to answer", "Chi Example, Bola Example and Ada Example", "3 passengers in one car")
	uitest.Press(t, desk, "Accept")
	input[*xwidget.TextField](desk, 0).SetText("0770")
	expect.Equal(t, submit(desk), false)
	uitest.Wants(t, desk.LastDialog().Content, "Enter a whole phone number")
	input[*xwidget.TextField](desk, 0).SetText("07700 900123")
	expect.Equal(t, submit(desk), true)
	expect.Equal(t, c.states(c.pairings...), "accepted accepted accepted")
	uitest.Press(t, desk, "Change phone number")
	expect.Equal(t, input[*xwidget.TextField](desk, 0).Text(), "07700 900123")
	uitest.Press(t, desk, "Stop helping")
	expect.Equal(t, c.states(c.pairings...), "withdrawn withdrawn withdrawn")
}

func TestACarTakesNoMoreThanItsSeats(t *testing.T) {
	c := newCar(t, 2)
	desk := c.mine()
	uitest.Press(t, desk, "Accept")
	submit(desk)
	expect.Contains(t, core.Sentence(desk.Failed[0]), "accepted the request for Chi Example and Bola Example, but not for Ada Example")
	uitest.Wants(t, desk.Page(), "Add phone number")
	uitest.Press(t, desk, "Show separately")
	uitest.Press(t, desk, "Stop helping")
	expect.Equal(t, c.states(c.pairings...), "asked accepted withdrawn")
}

func TestATaskLeadsToItsPairing(t *testing.T) {
	h := newHelper(t)
	tour := h.Offer(h.Founder.Person, core.OfferTour)
	past := h.askFor(tour, h.Guest("Priya", 0), 1)
	h.Do(h.Founder, volunteers.AcceptPairing{Pairing: past})
	h.wait(2)
	h.Do(h.Founder, volunteers.FinishPairing{Pairing: past, To: core.PairingDone})
	for id, want := range map[core.ID]string{
		past:                                   "tour for Priya Example",
		h.askFor(tour, h.Guest("Dhruv", 1), 9): "tour for Dhruv Example",
		h.Ask(h.offers(core.OfferBuddy, 1), h.Guest("Leila", 9)): "Volunteer: Tomasz Nowak",
		{99}: "cannot find this request",
	} {
		uitest.Wants(t, open(h.Scheme, h.Founder, ui.ToID(ui.PageWelcome, id)).Page(), want)
	}
}

func TestALeadCorrectsAPickupThatWasTickedAsDone(t *testing.T) {
	h := newHelper(t)
	pickup := h.Match(h.offers(core.OfferPickup, 1), h.Guest("Amara", 1))
	h.wait(3)
	h.presses("Record what happened")
	expect.Equal(t, h.states(pickup), "done")
	desk := open(h.Scheme, h.Founder, ui.ToID(ui.PageWelcome, pickup))
	uitest.Press(t, desk, "It did not take place")
	expect.Equal(t, desk.Done, []command.Command{volunteers.FinishPairing{Pairing: pickup, To: core.PairingNotDone, On: h.Today() - 2}})
	expect.Equal(t, pairing(h.Scheme, pickup).State, core.PairingNotDone)
}

func TestALeadActsOnARequest(t *testing.T) {
	s := smallscheme.New(t)
	offer := s.Offer(s.Member("Mair Jones"), core.OfferBuddy)
	first := s.Ask(offer, s.Guest("Amara", 20))
	desk := open(s, s.Founder, ui.ToID(ui.PageWelcome, first).Set("view", "asked"))
	uitest.Press(t, desk, "Act on their behalf")
	uitest.Wants(t, open(s, s.Founder, desk.Routes[0]).Page(), "You are acting on behalf of Mair Jones")
	uitest.Press(t, desk, "Withdraw request")
	submit(desk)
	expect.Equal(t, pairing(s, first).State, core.PairingWithdrawn)
	expect.Equal(t, pairing(s, first).Reason, core.ReasonPlansChanged)

	second := s.Ask(offer, s.Guest("Bindu", 20))
	uitest.Press(t, open(s, s.Founder, ui.ToID(ui.PageWelcome, second)), "Accept") // as from a task on Home
	expect.Equal(t, pairing(s, second).State, core.PairingAccepted)
}

func TestACardOnHomeKeepsTheWarningsOfTheTasksThatItCovers(t *testing.T) {
	h := newHelper(t)
	offer, amara, bindu := h.offers(core.OfferPickup, 1), h.Guest("Amara", 8), h.Guest("Bindu", 12)
	agreed, replaced := h.Match(offer, amara), h.Match(offer, bindu)
	h.ChangeGuest(amara, func(f *core.ArrivalFacts) { f.At, f.Airport = f.At+24*3600, "LGW" })
	h.delay(bindu, 24*time.Hour)
	asked := h.Do(h.Founder, volunteers.AskVolunteer{Arrival: bindu, Instead: replaced}).Began[1]

	agenda, err := h.tomasz.Agenda(t.Context(), today.Query{Summary: true, Every: true, Brief: true, Current: true, Limit: 20})
	expect.NoError(t, err)
	desk, page := h.Desk(h.tomasz), &cards.OwnPage{Agenda: agenda}
	add, err := volunteering.Section(desk, h.tomasz.Store).Read(t.Context(), desk.Me())
	expect.NoError(t, err)
	add(page)
	plan := agenda.Coming[0]
	uitest.Wants(t, page.Tasks[0], append(plan.Changes, "Gatwick", "Stop helping")...)
	expect.Equal(t, strings.Count(uitest.Painted(page.Tasks[0]), "The landing has changed"), 1, uitest.Said(page.Tasks[0]))
	uitest.Wants(t, page.Requests[0], "This is a new time for the pickup that was agreed for 17 January 2027, 10:00.")
	expect.Equal(t, page.Covers(plan.Task), true)
	expect.Equal(t, page.Covers(command.Task{Kind: command.TaskAnswerPairing, About: asked}), true)
	expect.Equal(t, page.Covers(command.Task{Kind: command.TaskSeePairing, About: agreed}), false)
}

func TestDaysAwayAreComparedWithTheNewLanding(t *testing.T) {
	h := newHelper(t)
	amara, day := h.Guest("Amara", 35), h.Today()+37
	h.Ask(h.offers(core.OfferPickup, 1), amara)
	h.delay(amara, 48*time.Hour)
	h.Do(h.tomasz, match.EditProfile{Person: h.tomasz.Person, Edit: func(p *volunteers.VolunteerProfile) { p.Away = []core.Range{{From: day, To: day + 1}} }})
	uitest.Wants(t, h.mine().Page(), "You are away on 11 February 2027")
}

func TestOffersArePausedOpenedAndConfirmed(t *testing.T) {
	h := newHelper(t)
	offer := h.offers(core.OfferTour, 1)
	state := func() core.OfferState {
		detail, err := h.Founder.OfferDetail(t.Context(), offer)
		expect.NoError(t, err)
		return detail.State
	}
	desk := h.mine()
	uitest.Press(t, desk, "Pause offer")
	expect.Equal(t, state(), core.OfferPaused)
	desk.Undos[0]()
	expect.Equal(t, state(), core.OfferOpen)

	h.wait(91)
	expect.Equal(t, state(), core.OfferLapsed)
	desk = h.mine()
	uitest.Press(t, desk, "Confirm offer")
	expect.Equal(t, state(), core.OfferOpen)
	uitest.Press(t, desk, "View offer")
	uitest.Press(t, desk, "Offer help")
	expect.Equal(t, desk.Routes, []ui.Route{ui.ToID(ui.PageOffer, offer), ui.To(ui.PageOffer)})
}
