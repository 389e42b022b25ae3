package callsheet_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/callsheet"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func TestACallFromHomeNeverMovesOnToSomeoneElse(t *testing.T) {
	o := newOffice(t)
	ann, nora, cy := o.request("Ann Lee"), o.request("Nora Field"), o.request("Cy Other")
	o.show(ui.CallAbout(nora))
	o.keys("a")
	expect.Equal(t, o.grid().Current(), 1)
	o.wait()
	expect.Equal(t, o.states(ann, nora, cy), "requested accepted requested")

	o.show(ui.CallAbout(nora))
	o.reload()
	expect.Equal(t, o.grid().Current(), -1)
	o.lacks("They said yes")
}

func TestEachPersonIsOneRowAndIsAnsweredByKeyboard(t *testing.T) {
	o := tomsOffice(t)
	o.elsewhere("Cy Other")
	attic := func(c *rooms.ListRoom) { c.Words.Title = "Attic" }
	first, ann, second, cy := o.request("Nora Field"), o.request("Ann Lee"), o.request("Nora Field", attic), o.request("Cy Other")
	o.show(page)
	expect.Equal(t, o.rows(), []string{"Nora Field: Has not been emailed", "Ann Lee: Has not been emailed", "Cy Other: Requested"})
	o.wants("3 people to contact", "07700 900111", "Room for Guest 1", "Room for Guest 3", "Yes to all")
	o.keys("a")
	o.wait()
	o.keys("d")
	o.wait()
	expect.Equal(t, o.states(first, second, ann), "accepted accepted declined")
	expect.Equal(t, o.rows(), []string{"Nora Field: Lead to confirm", "Ann Lee: Declined", "Cy Other: Requested"})
	expect.Equal(t, o.grid().Cells(1)[2].Tone, look.Neutral)
	o.keys("a") // only their own trust's leads can answer for them
	o.wait()
	expect.Equal(t, o.states(cy), "requested")
	expect.Len(t, o.desk.Done, 3)
	expect.Len(t, o.desk.Failed, 0)
}

func TestUndoSavesNothingAndReturnsToTheRow(t *testing.T) {
	o := newOffice(t)
	ann, nora := o.request("Ann Lee"), o.request("Nora Field")
	o.show(page)
	o.desk.Window().Canvas().Focus(uitest.Button(o.desk.Page(), "They said no"))
	o.press("They said no")
	expect.Equal(t, o.rows()[0], "Ann Lee: Declined (saving)")
	expect.Equal(t, o.grid().Current(), 0, "a second click must not answer for Nora")
	o.grid().Select(1)
	o.keys("u")
	o.wait()
	o.desk.Work().Close()
	expect.Equal(t, o.states(ann, nora), "requested requested")
	expect.Equal(t, o.rows()[o.grid().Current()], "Ann Lee: Has not been emailed")
}

func TestAHeldAnswerIsNeverLost(t *testing.T) {
	for name, c := range map[string]struct {
		end         func(*office)
		throughDesk int
	}{
		"save now":       {func(o *office) { o.press("Save now") }, 1},
		"another page":   {func(o *office) { o.screen.(ui.Closer).Closed() }, 1},
		"closing Settle": {func(*office) {}, 0},
	} {
		o := newOffice(t)
		ann := o.request("Ann Lee")
		o.show(page)
		o.keys("aa")
		c.end(o)
		o.desk.Work().Close()
		expect.Equal(t, o.states(ann), "accepted", name)
		expect.Len(t, o.desk.Done, c.throughDesk, name)
	}
}

func TestARefusedAnswerIsReportedAndTheOthersAreSaved(t *testing.T) {
	o := newOffice(t)
	first, second := o.request("Ann Lee"), o.request("Ann Lee")
	o.show(page)
	o.keys("a")
	o.Do(o.Founder, bookings.WithdrawBooking{Booking: first})
	o.keys("s")
	expect.Len(t, o.desk.Failed, 1)
	expect.Contains(t, core.Sentence(o.desk.Failed[0]), "The answer from Ann Lee has not been saved (Room for Guest 1 Example). "+
		"You cannot do this now because the booking’s status is “Withdrawn”.")
	expect.Equal(t, o.states(first, second), "withdrawn accepted")
	o.wants("Confirm 1 booking")
}

func TestADriverCanGiveAnotherNumber(t *testing.T) {
	o := newOffice(t)
	guest := o.guest(30)
	o.Ask(o.Offer(o.member("Nora Field"), core.OfferPickup), guest)
	o.show(page)
	o.wants("(LHR)", "printed in the arrival pack")
	o.press("Yes, with another number")
	uitest.All[*xwidget.TextField](o.desk.LastDialog().Content)[0].SetText("")
	uitest.Answer(t, o.desk, "Record as accepted")
	o.wait()
	pickup := o.pairings(guest)[0]
	expect.Equal(t, pickup.State, core.PairingAccepted)
	expect.Equal(t, pickup.VolunteerPhone, "")
}

func TestAnUnansweredCallKeepsTheRowOpen(t *testing.T) {
	o := newOffice(t)
	o.request("Nora Field")
	o.show(page)
	o.keys("ns")
	o.wants("1 person to contact", "No answer at 10:01")
	o.press("Undo no answer")
	o.reload()
	o.wants("1 person to contact")
	o.lacks("No answer at")
}

func forWomen(c *rooms.ListRoom) { c.Facts.Features |= core.WomenOnly }

func TestAFinishedBookingsDatesAreNotKeptForAnotherVisit(t *testing.T) {
	o := newOffice(t)
	booking := o.request("Hana Host")
	dates := o.Booking(booking).Dates.String()
	o.show(page)
	o.keys("ds")
	o.reload()
	o.wants(dates)
	uitest.Return(o.screen)
	o.lacks(dates)
}

// searchForRoom asks Hana for a guest, with nobody in reserve, and returns the request.
func (o *office) searchForRoom(guest core.ID) core.ID {
	o.T.Helper()
	nights := core.Range{From: o.Today() + 30, To: o.Today() + 58}
	o.Do(o.lead, bookings.CallHosts{Arrivals: []core.ID{guest}, Nights: nights, Rooms: []core.ID{o.Room(o.member("Hana Host"))}, WithinKM: 50})
	return o.Arrival(guest).Bookings[0].Booking
}

// searchForBuddy asks Al for a guest, with nobody in reserve.
func (o *office) searchForBuddy(guest core.ID) {
	o.T.Helper()
	need, offer := match.Need{Arrival: guest, Kind: core.OfferBuddy}, o.Offer(o.member("Al Able"), core.OfferBuddy)
	o.Do(o.lead, match.AskInTurn{Requests: []match.Request{{Need: need, Offers: []core.ID{offer}}}})
}

func TestASearchThatHasEndedIsNotListed(t *testing.T) {
	o := newOffice(t)
	anu := o.guest(30)
	o.searchForRoom(anu)
	o.searchForBuddy(anu)
	o.show(page)
	o.press("Stop searches")
	expect.Equal(t, o.desk.Done[0].(command.Batch).Commands, []command.Command{bookings.StopCalls{Arrival: anu}, match.StopSearch{Arrival: anu, Kind: core.OfferBuddy}})
	o.show(page)
	o.wants("You have no open requests")
}

func TestASearchThatHasRunOutOffersTheNextBestRoom(t *testing.T) {
	o := newOffice(t)
	ben := o.guest(30)
	o.Do(o.lead, bookings.DeclineBooking{Booking: o.searchForRoom(ben)})
	spare := o.Room(o.member("Ivy Host"))
	o.show(page)
	o.wants("1 guest needs a room", "Stop searches")
	o.press("Request next best room")
	asked := func(b bookings.BookingRow) bool { return b.Room == spare && b.State == core.StateRequested }
	expect.Equal(t, slices.ContainsFunc(o.Arrival(ben).Bookings, asked), true)
}

func TestOneOfTwoBuddiesIsReleased(t *testing.T) {
	o := newOffice(t)
	anu := o.guest(30)
	o.searchForBuddy(anu)
	al := o.pairings(anu)[0].Pairing
	bo := o.Ask(o.Offer(o.member("Bo Baker"), core.OfferBuddy), anu)
	o.Do(o.Founder, volunteers.AcceptPairing{Pairing: al})
	o.Do(o.Founder, volunteers.AcceptPairing{Pairing: bo})
	o.show(ui.VolunteerRequests().Set("status", "problem"))
	o.press("Cancel Al Able’s help")
	expect.Equal(t, o.desk.Done, []command.Command{volunteers.TakeBackPairing{Pairing: al, Reason: core.ReasonPlansChanged}})
	expect.Len(t, o.desk.Failed, 0)
}

func TestAnAgreedBuddyIsFoundAndTheListHasRoom(t *testing.T) {
	o := newOffice(t)
	var buddies []core.ID
	for i, lands := range []int{20, 0, 20} {
		buddies = append(buddies, o.Match(o.Offer(o.member("Helper "+string(rune('A'+i))), core.OfferBuddy), o.guest(lands)))
	}
	o.tellEveryone()
	o.Now = o.Now.AddDate(0, 0, 9)
	o.show(page)
	o.desk.Window().Resize(laptop(1366))
	expect.AtLeast(t, o.grid().Size().Height, 40+12*44, "12 rows")
	expect.Equal(t, o.rows(), []string{"Helper B: No recent contact"})
	o.show(page.Set("status", "accepted").Set("text", buddies[2].String()[:10]+" GUEST"))
	o.keys("v")
	expect.Equal(t, o.desk.Routes[0].ID, buddies[2])
}

func TestThePageSaysWhenRequestsHaveNotLeft(t *testing.T) {
	o := newOffice(t)
	o.desk = o.Desk(o.lead)
	o.desk.Status = ui.Sharing{Waits: 3}
	o.screen = callsheet.Open(o.desk, o.lead.Store, page, xwidget.RealTime)
	o.desk.Put(o.screen)
	o.wants("You are offline", "You have no open requests")
	o.screen.(ui.Sharer).Shared(ui.Sharing{Linked: 1})
	o.lacks("You are offline")
}

func TestPacksAreOfferedForBookingsThatWereConfirmedEarlier(t *testing.T) {
	o := newOffice(t)
	confirm := func(guest core.ID) {
		booking := o.searchForRoom(guest)
		o.Do(o.Founder, accept(booking))
		o.Do(o.lead, bookings.ConfirmBooking{Booking: booking})
	}
	confirm(o.guest(30))
	o.Now = o.Now.AddDate(0, 0, 33) // that stay has begun
	expected := o.guest(30)
	confirm(expected)
	o.show(page)
	o.press("Create packs")
	expect.Equal(t, o.desk.Routes[0], ui.PacksFor([]core.ID{expected}).SetFlag("unsent", true))
}

func TestAVolunteerWhoseEmailIsAboutToGoNeedsNothing(t *testing.T) {
	o := newOffice(t)
	o.emails("Nora Field")
	o.Ask(o.Offer(o.member("Nora Field"), core.OfferBuddy), o.guest(30))
	o.show(page)
	expect.Equal(t, o.rows(), []string{"Nora Field: " + standing.RequestWaiting.Label()})
}

func TestALeadHasTheWordsForADriverAndRecordsThatTheyCanStillGo(t *testing.T) {
	o := newOffice(t)
	zuri := o.Guest("Zuri", 1)
	o.Do(o.lead, arrivals.EditPersonal{Arrival: zuri, Edit: func(p *core.Personal) { p.Flight = "ZQ417" }})
	pickup := o.Match(o.Offer(o.member("Dario Vale"), core.OfferPickup), zuri)
	o.ChangeGuest(zuri, func(f *core.ArrivalFacts) { f.At += 5 * 3600 })
	o.show(page)
	o.wants("Zuri Example", "ZQ417")
	o.press("Driver can still go")
	expect.Equal(t, o.desk.Done, []command.Command{volunteers.StillGo{Pairing: pickup, Lands: o.Arrival(zuri).At, Airport: "LHR"}})
	expect.Len(t, o.desk.Failed, 0)
}

func TestEmailsAreSavedAndMarkedTogether(t *testing.T) {
	o := newOffice(t)
	for _, name := range []string{"Ann", "Bea", "Cy"} {
		o.Do(o.Founder, amend.SetContact{Person: o.member(name), Email: new(name + "@example.org")})
		o.request(name)
	}
	o.request("Di")
	o.show(page)
	o.keys("a")
	o.press("Save 2 emails")
	expect.Len(t, o.desk.Done, 0)
	uitest.All[*xwidget.CheckBox](o.desk.LastDialog().Content)[0].Checked = false
	uitest.Answer(t, o.desk, "Mark as sent")
	expect.Len(t, o.desk.Drafts("*.eml"), 2, "one is still to be sent")
	o.show(page.Set("status", "phone"))
	expect.Equal(t, o.rows(), []string{"Ann: Has not been emailed", "Bea: Has not been emailed", "Di: Has not been emailed"})
}

// leavesEarly has a guest move in with a host, and leave after a week.
func (o *office) leavesEarly(host string) {
	o.T.Helper()
	booking := o.MoveIn(o.Room(o.member(host)), o.guest(1))
	o.Do(o.lead, bookings.MarkLeft{Booking: booking})
}

func TestNewsOfAnEarlyDepartureIsWarnedOfOnce(t *testing.T) {
	o := newOffice(t)
	o.leavesEarly("Nora Field")
	o.show(page)
	expect.Equal(t, strings.Count(uitest.Painted(o.desk.Page()), "a guest left early"), 1)
	o.wants("Do not read this out")
}

func TestAnEarlyDepartureIsNotToldWithOtherNews(t *testing.T) {
	o := newOffice(t)
	o.leavesEarly("Nora Field")
	request := o.request("Nora Field")
	o.show(page)
	for i, label := range []string{"Mark as contacted", "I have told them this"} {
		o.press(label)
		o.press("Save now")
		expect.Len(t, o.desk.Done, i+1)
		for _, told := range o.desk.Done[i].(bookings.RecordNotices) {
			expect.Equal(t, told.Outcome, core.NoticePhoned)
			expect.Equal(t, told.Key.About == request, i == 0, label)
		}
	}
	expect.Len(t, o.desk.Failed, 0)
}

func TestAnswersStayWithTheirQuestion(t *testing.T) {
	o := newOffice(t)
	o.request("Nora Field")
	o.Book(o.Room(o.member("Nora Field")), o.guest(30), 30) // she has not been told yet
	o.show(page)
	scrolls := func(s *xwidget.Scroll) bool {
		above, below, _ := strings.Cut(uitest.Said(s), "Room for Guest 2")
		return below != "" && strings.Contains(above, "They said yes") && uitest.Button(s, "No answer") == nil
	}
	expect.Equal(t, slices.ContainsFunc(uitest.All[*xwidget.Scroll](o.desk.Page()), scrolls), true)

	o.request("Nora Field")
	o.show(page)
	o.wants("Yes to all", "Their answer about: Room for Guest 1 Example and Room for Guest 3 Example")
}

var page = ui.To(ui.PageCallSheet)

// office is a lead's window at 10:00 on Tuesday 5 January 2027.
type office struct {
	*smallscheme.Scheme
	lead    *storetest.Computer
	desk    *uitest.Desk
	screen  ui.Screen
	timers  map[*func()]bool
	members map[string]core.ID
	guests  int
}

// newOffice is the founder's.
func newOffice(t *testing.T) *office {
	t.Helper()
	s := smallscheme.New(t)
	s.Now = s.Now.Add(6 * time.Hour)
	return &office{Scheme: s, lead: s.Founder, timers: map[*func()]bool{}, members: map[string]core.ID{}}
}

// tomsOffice is that of a lead who is not a coordinator, and who also hosts.
func tomsOffice(t *testing.T) *office {
	t.Helper()
	o := newOffice(t)
	o.lead = o.Join("Tom Price", "RA2", core.RoleLead|core.RoleHost)
	o.Scheme = o.As(o.lead)
	return o
}

// member adds a host and volunteer who does not use Settle, the first time that they are named.
func (o *office) member(name string) core.ID {
	o.T.Helper()
	if _, ok := o.members[name]; !ok {
		o.members[name] = o.Member(name)
	}
	return o.members[name]
}

// elsewhere adds a member at another trust, whose number Tom cannot read and for whom he cannot answer.
func (o *office) elsewhere(name string) {
	o.T.Helper()
	added := o.Do(o.Founder, imports.ImportPerson{Name: name, Org: "RXX", Roles: members.ImportedRoles, Phone: "07700 900222"})
	o.members[name] = core.PersonOf(added.Refs[0])
}

// emails gives a member an address, and their trust a computer that sends emails.
func (o *office) emails(name string) {
	o.T.Helper()
	o.Do(o.Founder, members.NameNode{Device: o.Founder.Store.Device()})
	o.Do(o.Founder, amend.SetContact{Person: o.member(name), Email: new("member@example.org")})
}

// guest records "Guest 1 Example", and so on.
func (o *office) guest(inDays int) core.ID {
	o.T.Helper()
	o.guests++
	return o.Guest(fmt.Sprint("Guest ", o.guests), inDays)
}

// request asks a host for a new room for a new guest. Each request is due a minute after the one before.
func (o *office) request(host string, edit ...func(*rooms.ListRoom)) core.ID {
	o.T.Helper()
	o.Now = o.Now.Add(time.Minute)
	return o.Request(o.Room(o.member(host), edit...), o.guest(30), 30)
}

// accepted is a request that its host has accepted by phone.
func (o *office) accepted(host string, edit ...func(*rooms.ListRoom)) core.ID {
	o.T.Helper()
	booking := o.request(host, edit...)
	o.Do(o.Founder, accept(booking))
	return booking
}

func accept(booking core.ID) command.Command {
	return bookings.AcceptBooking{Booking: booking, Via: core.ViaPhone}
}

// tellEveryone records that the lead has made the calls that are due.
func (o *office) tellEveryone() {
	o.T.Helper()
	notices, err := o.lead.Notices(o.T.Context(), core.ID{})
	expect.NoError(o.T, err)
	for _, call := range notice.CallSheet(notices) {
		o.Do(o.lead, call.Told(core.InstantOf(o.Now)))
	}
}

func (o *office) states(bookings ...core.ID) string {
	o.T.Helper()
	var all []string
	for _, id := range bookings {
		all = append(all, o.Booking(id).State.String())
	}
	return strings.Join(all, " ")
}

// show opens the page in a new window.
func (o *office) show(r ui.Route) {
	o.T.Helper()
	o.desk = o.Desk(o.lead)
	o.desk.SayYes = true
	o.screen = callsheet.Open(o.desk, o.lead.Store, r, func(_ time.Duration, f func()) func() {
		o.timers[&f] = true
		return func() { delete(o.timers, &f) }
	})
	o.desk.Put(o.screen)
}

// wait lets the time to undo an answer pass.
func (o *office) wait() {
	for f := range o.timers {
		(*f)()
	}
}

func (o *office) reload() { o.screen.(ui.Reloader).Reload(core.Change{}) }

func (o *office) grid() *xwidget.Grid { return uitest.All[*xwidget.Grid](o.desk.Page())[0] }

func (o *office) keys(text string) { test.Type(o.desk.Window().Canvas().Focused(), text) }

func (o *office) press(text string) {
	o.T.Helper()
	o.wants(text)
	uitest.Press(o.T, o.desk, text)
}

func (o *office) wants(texts ...string) {
	o.T.Helper()
	uitest.Wants(o.T, o.desk.Page(), texts...)
}

func (o *office) lacks(texts ...string) {
	o.T.Helper()
	uitest.Lacks(o.T, o.desk.Page(), texts...)
}

func (o *office) rows() (all []string) {
	for i := range o.grid().Len() {
		cells := o.grid().Cells(i)
		all = append(all, cells[0].Text+": "+cells[2].Tag+cells[2].Text)
	}
	return all
}

// pairings returns the help that has been requested for a guest.
func (o *office) pairings(guest core.ID) []volunteers.PairingRow {
	o.T.Helper()
	return o.Arrival(guest).Pairings
}
