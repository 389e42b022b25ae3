//go:build trials

package app

import (
	"math"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/signup/offering"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

// workingDesk saves on the user's computer, and then shares.
func (h *hosting) workingDesk(user *storetest.Computer) tour {
	h.world.Share()
	desk := h.deskOf(user)
	desk.Do = func(c command.Command) (command.Receipt, error) {
		defer h.world.Share()
		return user.Do(h.t.Context(), c)
	}
	return desk
}

func (p *placing) ownDesk() tour {
	alone := &hosting{placing: p, world: storetest.World{T: p.t, Now: placingNow}}
	return alone.workingDesk(&storetest.Computer{Store: p.store})
}

// pressAndFollow opens the page that a button leads to.
func (d tour) pressAndFollow(t *testing.T, button string) fyne.CanvasObject {
	t.Helper()
	uitest.Press(t, d.Desk, button)
	return d.open(d.Routes[len(d.Routes)-1])
}

func fieldCalled(o fyne.CanvasObject, label string) *xwidget.Field {
	return uitest.Find(o, func(f *xwidget.Field) bool { return strings.HasPrefix(f.Label, label) })
}

func choose(list *xwidget.Select, label string) {
	for _, o := range list.Options {
		if o.Label == label {
			list.SetValue(o.Value)
			list.OnChanged(o)
		}
	}
}

func TestAnyLeadTakesDownANewHostAndRoom(t *testing.T) {
	h := newHosting(t, buildSettlectl(t))
	lea := h.workingDesk(h.lea)
	lea.open(ui.To(ui.PageHome))
	form := lea.pressAndFollow(t, "Add a room")
	uitest.Wants(t, form, "A new host", "Your coordinator, Lea Lead, must add this host")
	uitest.Lacks(t, form, "Approve this host")
	takeDown := func(name string) {
		for label, text := range map[string]string{
			"Host’s full name": name, "Phone": "07700 900321", "Address": "9 Invented Lane", "Postcode": "GU2 7XX",
			"Weekly rent": "100", "Adults": "1", "Children": "0",
		} {
			fieldCalled(form, label).Control.(interface{ SetText(string) }).SetText(text)
		}
		fieldCalled(form, "Postcode").Control.(*xwidget.TextField).OnChanged("GU2 7XX")
		uitest.Press(t, lea.Desk, "Save host and room")
	}
	takeDown("Nora Field")
	uitest.Wants(t, form, "Nora Field is already in Settle")
	takeDown("Hazel Trent")
	expect.Len(t, lea.Routes, 2, uitest.Said(form))
	room := lea.Routes[1].ID
	uitest.Wants(t, lea.open(lea.Routes[1]), "Hazel Trent", "07700 900321", "a draft until a coordinator adds its host")
	tasks := lea.open(ui.To(ui.PageHome).Set("tasks", "all"))
	uitest.Wants(t, tasks, "Hazel Trent is waiting for a coordinator")
	uitest.Lacks(t, tasks, "Publish the room")
	_, err := h.lea.Do(t.Context(), rooms.SetListingState{Room: room, To: core.RoomLive})
	expect.Contains(t, core.Sentence(err), "until its host has been added")
	uitest.Lacks(t, h.workingDesk(h.otto).open(ui.ToID(ui.PageRoom, room)), "Hazel", "900321", "Invented Lane")

	cora := h.workingDesk(h.cora)
	uitest.Wants(t, cora.open(ui.To(ui.PageHome).Set("tasks", "all")), "Add Hazel Trent as a host", "07700 900321")
	uitest.Press(t, cora.Desk, "Add host")
	d, err := h.lea.RoomDetail(t.Context(), room)
	expect.NoError(t, err)
	expect.Equal(t, []any{d.State, d.HostName, d.OwnerDetails.Phone, d.Address}, []any{core.RoomLive, "Hazel Trent", "07700 900321", "9 Invented Lane, GU2 7XX"})

	choose(fieldCalled(lea.open(ui.AddRoom()), "Whose room").Control.(*xwidget.Select), "My own")
	expect.Equal(t, lea.Routes[len(lea.Routes)-1], ui.OfferOwnRoom())
}

func TestEachPhoneButtonOpensItsOwnCall(t *testing.T) {
	p := newPlacing(t, buildSettlectl(t))
	p.imports("arrivals", "Name,Role,Arrival date,Time,Nights\nBea Next,Nurse,2037-03-05,10:00,7\n")
	bea := firstOf[guests.ArrivalRow](t)(p.store.Arrivals(t.Context(), guests.ArrivalFilter{Text: "Bea"})).Arrival
	p.do(bookings.RequestBooking{Room: p.second, Arrivals: []core.ID{bea}, Dates: core.Range{From: placingNights.From - 5, To: placingNights.From + 2}})
	p.bookFirst()
	desk := p.ownDesk()
	callee := func(page fyne.CanvasObject) string {
		if name := uitest.Find(page, func(x *xwidget.Text) bool { return x.Style == xwidget.Heading }); name != nil {
			return name.Content
		}
		return ""
	}
	tellHana := func() {
		all, err := p.store.Notices(t.Context(), p.booking)
		expect.NoError(t, err)
		for _, n := range notice.CallSheet(all) {
			p.do(n.Told(core.InstantOf(placingNow)))
		}
	}
	tellHana()
	guest := ui.ToID(ui.PageArrival, p.guest)
	desk.open(guest)
	uitest.Press(t, desk.Desk, "Close arrival")
	desk.Dialogs[0].Verbs[1].Do()
	uitest.Wants(t, desk.open(guest), "Tell Hana Host that the plans have changed")
	expect.Equal(t, callee(desk.pressAndFollow(t, "Email Hana")), "Hana Host")
	for button, name := range map[string]string{"Email Hana": "Hana Host", "Email Nora": "Nora Field"} {
		desk.open(ui.To(ui.PageHome).Set("tasks", "all"))
		expect.Equal(t, callee(desk.pressAndFollow(t, button)), name)
	}

	tellHana()
	requests := desk.open(ui.CallAbout(p.booking))
	uitest.Wants(t, requests, "Nora Field")
	expect.Equal(t, callee(requests), "", "the call has been made")
	uitest.Lacks(t, desk.open(guest), "Tell Hana")
}

func TestTheGuestsPageStartsWithHerStay(t *testing.T) {
	h := newHosting(t, buildSettlectl(t))
	page := func(user *storetest.Computer) fyne.CanvasObject {
		return h.workingDesk(user).open(ui.ToID(ui.PageArrival, h.guest))
	}
	hasChange := func() bool { return uitest.Button(page(h.lea), "Change") != nil }
	pastoral := h.join(members.InvitePerson{Name: "Pia Care", Org: "RA2", Roles: core.RoleVolunteer})
	h.world.Do(h.cora, arrivals.NameTeam{Arrival: h.guest, Role: core.TeamPastoral, Person: pastoral.Person})
	h.world.Do(h.cora, payment.SetDefault{Org: "RA2", From: core.DateOf(placingNow), Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 2}})
	uitest.Wants(t, page(h.lea), "Next stay is with Hana Host from Tuesday 10 March", "1 Test Lane", "Tuesday 17 March", "£100 a week", "£71.43")
	uitest.Wants(t, page(pastoral), "Ada Guest")
	for _, other := range []*storetest.Computer{h.otto, pastoral} {
		uitest.Lacks(t, page(other), "Test Lane", "£100 a week", "Next stay")
	}

	h.world.Now = placingNow.AddDate(0, 0, 10)
	tonight := core.DateOf(h.world.Now)
	uitest.Wants(t, page(h.lea), "Booked with Hana Host from Tuesday 10 March", "Nobody has recorded that they moved in")
	h.world.Do(h.lea, bookings.MarkArrived{Booking: h.booking, On: placingNights.From})
	uitest.Wants(t, page(h.lea), "Staying with Hana Host for 5 more nights")
	expect.Equal(t, hasChange(), true)

	h.world.Do(h.cora, safety.StopPlacements{Subject: h.first})
	uitest.Wants(t, page(h.lea), "needs another room")
	uitest.Lacks(t, page(h.lea), "Test Lane", "Staying with")
	h.world.Do(h.lea, arrivals.Arrange{Arrival: h.guest, Gap: core.GapBed, Nights: core.Range{From: tonight, To: tonight + 3}, Place: guests.OtherPlace{Address: "Mill Hotel"}})
	uitest.Wants(t, page(h.lea), "Staying at Mill Hotel", "Sunday 15 March")
	uitest.Lacks(t, page(h.lea), "Test Lane")
	uitest.Lacks(t, page(h.hana), "Mill Hotel", "outside Settle")
}

func TestACallThatWasPutOffHasOneButton(t *testing.T) {
	p := newPlacing(t, buildSettlectl(t))
	p.bookFirst()
	p.lands(placingNights.From + 7)
	page := p.ownDesk().open(ui.ToID(ui.PageArrival, p.guest))
	var buttons []string
	for _, b := range uitest.All[*xwidget.Button](uitest.All[*xwidget.Card](page)[0]) {
		buttons = append(buttons, b.Text)
	}
	expect.Equal(t, buttons, []string{"Email Hana", "Enter dates"}) // the room's safety checks
	uitest.Wants(t, page, "Next stay is with Hana Host from Tuesday 17 March")
}

func TestChangeShowsWhatItsSaveAgreesTo(t *testing.T) {
	p := newPlacing(t, buildSettlectl(t))
	p.do(payment.SetDefault{Org: "RA2", From: core.DateOf(placingNow), Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 2}})
	p.bookFirst()
	p.reopenOn(placingNights.From + 10)
	open := func() *xwidget.Dialog {
		p.open(ui.ToID(ui.PageBooking, p.booking), fyne.NewSize(1366, 768))
		p.press("Change")
		p.idle()
		return p.window.Canvas().Overlays().Top().(*xwidget.Dialog)
	}
	wantInView := func(dialog *xwidget.Dialog, words ...string) {
		t.Helper()
		p.idle()
		dialog.Refresh()
		uitest.Wants(t, dialog, words...)
		uitest.Lacks(t, dialog, "No change")
		for _, scroll := range uitest.All[*xwidget.Scroll](dialog) {
			scroll.ScrollToOffset(math.MaxInt16)
			expect.Equal(t, scroll.Offset(), 0, words)
		}
	}
	extend := func(dialog *xwidget.Dialog) {
		uitest.All[*xwidget.DateRangeField](dialog)[0].SetValue(placingNights.From.Time(), (placingNights.To + 7).Time())
		uitest.All[*xwidget.CheckBox](dialog)[0].Tapped(nil)
	}
	dialog := open()
	extend(dialog)
	wantInView(dialog, "move in", "I have read this to the host")
	p.press("Cancel")
	xwidget.CloseOverlays(p.window.Canvas())

	p.do(bookings.MarkArrived{Booking: p.booking, On: placingNights.From})
	dialog = open()
	extend(dialog)
	wantInView(dialog, "I have read this to the host")
	what := uitest.All[*xwidget.Select](dialog)[0]
	for label, from := range map[string]core.Date{"The rent, from tonight": placingNights.From + 10, "The rent, from the start of the stay": placingNights.From} {
		choose(what, label)
		expect.Equal(t, ui.DateIn(fieldCalled(dialog, "From the night").Control.(*xwidget.DateField)), from, label)
	}
	choose(what, "The rent, from the start of the stay")
	fieldCalled(dialog, "Weekly rent").Control.(*xwidget.MoneyField).SetPence(70_00)
	uitest.All[*xwidget.CheckBox](dialog)[0].Tapped(nil)
	wantInView(dialog, "should get", "Refund", "I have read this to the host")
	choose(what, "Who pays")
	choose(fieldCalled(dialog, "Who pays the rent").Control.(*xwidget.Select), "The trust for the whole stay")
	wantInView(dialog, "refund", "Trust pays", "£400.00")
}

func TestALeadsNightsStartWithHerOwnTrust(t *testing.T) {
	h := newHosting(t, buildSettlectl(t))
	for user, own := range map[*storetest.Computer]bool{h.otto: true, h.cora: false} {
		shown := uitest.Painted(h.workingDesk(user).open(ui.To(ui.PageNights)))
		expect.Equal(t, strings.Contains(shown, "Guests from all"), !own, shown)
		expect.Contains(t, shown, "Guests from")
	}
}

func TestARoomsPagesLinkToEachOtherForWhoeverManagesIt(t *testing.T) {
	h := newHosting(t, buildSettlectl(t))
	lea, listing := h.workingDesk(h.lea), ui.ToID(ui.PageRoom, h.first)
	lea.open(listing)
	uitest.Wants(t, lea.pressAndFollow(t, "Calendar and rent"), "Save rent", "All our rooms")
	uitest.Press(t, lea.Desk, "View listing")
	expect.Equal(t, lea.Routes[1], listing)
	uitest.Lacks(t, h.workingDesk(h.otto).open(listing), "Calendar and rent")
}

func TestAHostIsAskedToReturnTheDepositOnceTheStayHasEnded(t *testing.T) {
	h := newHosting(t, buildSettlectl(t))
	const words = "£150 deposit, please return it"
	page := func() fyne.CanvasObject { return h.workingDesk(h.hana).open(ui.ToID(ui.PageBooking, h.booking)) }
	h.world.Share()
	h.world.Do(h.hana, offering.Claim{Room: h.first})
	h.world.Do(h.cora, payment.Set{Booking: h.booking, Deposit: 150_00})
	h.world.Now = placingNow.AddDate(0, 0, 12)
	h.world.Do(h.cora, bookings.MarkArrived{Booking: h.booking, On: placingNights.From})
	uitest.Lacks(t, page(), words)
	h.world.Do(h.cora, bookings.MarkLeft{Booking: h.booking})
	uitest.Wants(t, page(), "no longer held. If you have the "+words)
}

func TestNothingTellsALeadToContactAStoppedHost(t *testing.T) {
	h := newHosting(t, buildSettlectl(t))
	h.world.Now = placingNow.AddDate(0, 0, 10)
	h.world.Do(h.cora, bookings.MarkArrived{Booking: h.booking, On: placingNights.From})
	booking := func() fyne.CanvasObject { return h.workingDesk(h.lea).open(ui.ToID(ui.PageBooking, h.booking)) }
	uitest.Wants(t, booking(), "Ask them to do it now", "cannot read messages")
	h.world.Do(h.cora, safety.StopPlacements{Subject: h.first})
	uitest.Lacks(t, booking(), "Ask them to do it now", "cannot read messages")
	checks, err := h.cora.Agenda(t.Context(), today.Query{Kind: command.TaskRightToRent, Limit: 5})
	expect.NoError(t, err)
	expect.Contains(t, checks.Tasks[0].Detail, command.AskBeforeContact)
}

func (p *placing) idle() { p.until("the window is idle", func() bool { return !p.work.Busy() }) }

// answerMove selects an answer, unless it is empty, and saves.
func (p *placing) answerMove(answer string) {
	p.idle()
	choices := uitest.All[*xwidget.RadioGroup](p.window.Canvas().Overlays().Top())
	expect.Equal(p.t, choices[0].Value(), "")
	if answer != "" {
		choices[0].SetValue(answer)
		choices[0].OnChanged(xwidget.Option{})
	}
	p.enterTodayIfAsked()
	p.press("Save")
	p.idle()
}

func (p *placing) states(next core.ID) (all []core.BookingState) {
	for _, id := range []core.ID{p.booking, next} {
		b, err := p.store.BookingDetail(p.t.Context(), id)
		expect.NoError(p.t, err)
		all = append(all, b.State)
	}
	return all
}

func (p *placing) isAskedToRecordMove() bool {
	agenda, err := p.store.Agenda(p.t.Context(), today.Query{Every: true, Current: true, Limit: 50})
	expect.NoError(p.t, err)
	return slices.ContainsFunc(agenda.Tasks, func(t command.Task) bool {
		return slices.ContainsFunc(t.Ways(), func(w command.Way) bool { return w.Label == "Record move" })
	})
}

func TestOnlyTheLeadsAnswerEndsTheOldStay(t *testing.T) {
	program := buildSettlectl(t)
	for name, c := range map[string]struct {
		answer    string
		stopped   bool
		old, next core.BookingState
	}{
		"no answer":                   {"", false, core.StateArrived, core.StateAccepted},
		"not yet":                     {"not yet", false, core.StateArrived, core.StateConfirmed},
		"not yet, from a stopped one": {"not yet", true, core.StateArrived, core.StateConfirmed},
		"moved":                       {"moved", false, core.StateMoved, core.StateArrived},
		"moved, from a stopped one":   {"moved", true, core.StateMoved, core.StateArrived},
	} {
		t.Run(name, func(t *testing.T) {
			p := newUnrecordedStay(t, program)
			p.do(bookings.MarkArrived{Booking: p.booking, On: placingNights.From})
			if c.stopped {
				p.do(safety.StopPlacements{Subject: p.first})
			}
			next := p.nextRoom()
			p.open(ui.ToID(ui.PageBooking, next), fyne.NewSize(1280, 800))
			p.press("Move guest")
			p.idle()
			uitest.Wants(t, p.window.Canvas().Overlays().Top(), "Have they left Hana Host’s home?", "£242.86 for 17 nights", "Hana Host will see")
			p.answerMove(c.answer)
			expect.Equal(t, p.states(next), []core.BookingState{c.old, c.next})
			if c.answer != "" {
				expect.Equal(t, p.isAskedToRecordMove(), c.answer == "not yet")
			}
		})
	}
}

func TestAMoveKeepsNightsThatNobodyRecorded(t *testing.T) {
	p := newUnrecordedStay(t, buildSettlectl(t))
	next := p.nextRoom()
	p.open(ui.ToID(ui.PageBooking, next), fyne.NewSize(1280, 800))
	p.press("Move guest")
	p.answerMove("moved")
	uitest.Wants(t, p.window.Canvas().Overlays().Top(), "Did Ada Guest move in with Hana Host?")
	expect.Equal(t, p.states(next), []core.BookingState{core.StateConfirmed, core.StateAccepted})
	p.answerMove("yes")
	expect.Equal(t, p.states(next), []core.BookingState{core.StateMoved, core.StateArrived})
}

func TestARoomCanBeSwappedBeforeTheFlight(t *testing.T) {
	p := newPlacing(t, buildSettlectl(t))
	p.bookFirst()
	request := bookings.RequestBooking{Room: p.second, Arrivals: []core.ID{p.guest}, Dates: placingNights, Instead: p.booking}
	next := p.do(bookings.BookByPhone{Request: &request}).Began[0]
	p.open(ui.ToID(ui.PageBooking, next), fyne.NewSize(1280, 800))
	p.press("Move guest")
	p.idle()
	uitest.Wants(t, p.window.Canvas().Overlays().Top(), "has not been approved", "no safety check dates")
	p.answerMove("not yet")
	expect.Equal(t, p.states(next), []core.BookingState{core.StateConfirmed, core.StateAccepted})
	p.press("Move guest")
	p.answerMove("moved")
	expect.Equal(t, p.states(next), []core.BookingState{core.StateMoved, core.StateConfirmed})
}

func TestAMoveThatBeginsOnHomeEndsThere(t *testing.T) {
	p := newUnrecordedStay(t, buildSettlectl(t))
	p.do(bookings.MarkArrived{Booking: p.booking, On: placingNights.From})
	next := p.nextRoom()
	p.do(bookings.ConfirmBooking{Booking: next})
	p.open(ui.To(ui.PageHome), fyne.NewSize(1280, 800))
	p.press("Record move")
	p.answerMove("moved")
	expect.Equal(t, p.states(next), []core.BookingState{core.StateMoved, core.StateArrived})
	uitest.Wants(t, p.window.Content(), "Good morning, Lea")
}

func TestALateMoveShowsTheNightsThatItWillSave(t *testing.T) {
	p := newUnrecordedStay(t, buildSettlectl(t))
	p.do(bookings.MarkArrived{Booking: p.booking, On: placingNights.From})
	next := p.nextRoom()
	p.do(bookings.ConfirmBooking{Booking: next})
	p.reopenOn(restOfStay.From + 2)
	p.open(ui.ToID(ui.PageBooking, next), fyne.NewSize(1280, 800))
	p.press("Move guest")
	p.idle()
	answer := uitest.All[*xwidget.RadioGroup](p.window.Canvas().Overlays().Top())[0]
	answer.SetValue("moved")
	answer.OnChanged(xwidget.Option{})
	p.press("Save")
	p.idle()
	expect.Equal(t, p.states(next), []core.BookingState{core.StateArrived, core.StateConfirmed}, "the date is not assumed")
	p.enterTodayIfAsked()
	answer.OnChanged(xwidget.Option{})
	uitest.Wants(t, p.window.Canvas().Overlays().Top(), (restOfStay.From+2).Short()+" to "+restOfStay.To.Short())
	answer.SetValue("not yet")
	answer.OnChanged(xwidget.Option{})
	uitest.Wants(t, p.window.Canvas().Overlays().Top(), restOfStay.From.Short()+" to "+restOfStay.To.Short())
}

func TestALeadWhoExtendsPastTheNextHomeIsNotAskedTwice(t *testing.T) {
	p := newUnrecordedStay(t, buildSettlectl(t))
	p.do(bookings.MarkArrived{Booking: p.booking, On: placingNights.From})
	p.do(arrivals.PlanNextHome{Arrival: p.guest, Home: core.NextHome{State: core.HomeFound, From: placingNights.To}})
	p.open(ui.ToID(ui.PageBooking, p.booking), fyne.NewSize(1280, 800))
	p.press("Change")
	p.idle()
	dialog := p.window.Canvas().Overlays().Top()
	uitest.All[*xwidget.DateRangeField](dialog)[0].SetValue(placingNights.From.Time(), (placingNights.To + 14).Time())
	uitest.All[*xwidget.CheckBox](dialog)[0].Tapped(nil)
	p.idle()
	uitest.Wants(t, dialog, "Check that they need the extra nights")
	p.press("Save change")
	p.idle()
	b, err := p.store.BookingDetail(t.Context(), p.booking)
	expect.NoError(t, err)
	expect.Equal(t, b.Dates.To, placingNights.To+14)
	expect.Equal(t, b.Gap.Cause, command.CauseNone)
}

func TestAHotelIsRecordedAndChangedFromArrivals(t *testing.T) {
	const tonight, rent = 2, 4
	p := newUnrecordedStay(t, buildSettlectl(t))
	p.do(bookings.MarkArrived{Booking: p.booking, On: placingNights.From})
	p.open(ui.To(ui.PageArrivals), fyne.NewSize(1366, 768))
	sheet := func() *xwidget.Grid { return uitest.All[*xwidget.Grid](p.window.Content())[0] }
	dialog := p.window.Canvas().Overlays().Top
	choose := func(label string) {
		for _, list := range uitest.All[*xwidget.Select](dialog()) {
			if i := slices.IndexFunc(list.Options, func(o xwidget.Option) bool { return o.Label == label }); i >= 0 {
				list.SetValue(list.Options[i].Value)
				list.OnChanged(list.Options[i])
			}
		}
		p.idle()
	}
	expect.Equal(t, sheet().Cells(0)[tonight].Text, "With Hana Host")

	sheet().Open(0, tonight)
	p.idle()
	choose("Move to a hotel or family")
	uitest.All[*xwidget.TextField](dialog())[0].SetText("Mill Hotel, Guildford")
	choose(core.ReasonTooFar.Label())
	p.press("Save")
	p.idle()
	expect.Equal(t, dialog() == nil, true, "there is nothing more to ask")
	p.shell.Back()
	p.idle()
	expect.Equal(t, sheet().Cells(0)[tonight].Text, "Mill Hotel")

	sheet().Open(0, rent)
	p.idle()
	uitest.All[*xwidget.MoneyField](dialog())[0].SetText("79")
	p.press("Save")
	p.idle()
	expect.Equal(t, sheet().Cells(0)[rent].Text, "£79", "saving returns to Arrivals")
}
