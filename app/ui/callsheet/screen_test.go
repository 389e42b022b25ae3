package callsheet_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/callsheet"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/notice"
)

// store has a world in memory for its view, and lists that each test fills in.
type store struct {
	*markettest.Device
	now           m.Instant
	open          []notice.Agreement
	calls         []m.CallRow
	accepted      []m.BookingRow
	confirmed     []m.BookingRow
	pairings      []m.PairingRow
	declinedRooms []m.BookingRow
	declinedHelp  []m.PairingRow
	direct        []m.Command // saved without the desk
}

func (s *store) Notices(context.Context, m.ID) ([]notice.Notice, error) {
	return notice.Of(s.open, s.now), nil
}
func (s *store) Calls(context.Context) ([]m.CallRow, error)            { return s.calls, nil }
func (*store) OutdatedPickups(context.Context) ([]m.ArrivalRow, error) { return nil, nil }
func (s *store) Bookings(_ context.Context, f m.BookingFilter) ([]m.BookingRow, error) {
	return map[m.BookingState][]m.BookingRow{
		m.StateAccepted: s.accepted, m.StateConfirmed: s.confirmed, m.StateDeclined: s.declinedRooms,
	}[f.States[0]], nil
}

func (s *store) Pairings(_ context.Context, f m.PairingFilter) ([]m.PairingRow, error) {
	if f.Declined {
		return s.declinedHelp, nil
	}
	return s.pairings, nil
}

func (s *store) Do(_ context.Context, c m.Command) (m.Receipt, error) {
	s.direct = append(s.direct, c)
	return m.Receipt{}, nil
}

type office struct {
	*uitest.Desk
	store
	t      *testing.T
	world  *markettest.World
	screen ui.Screen
	timers map[*func()]bool
}

func newOffice(t *testing.T) *office {
	o := &office{Desk: uitest.New(t), t: t, world: markettest.NewWorld(t), timers: map[*func()]bool{}}
	o.store.Device, o.Time, o.SayYes = o.world.Join("Tom Price", "RA2", m.RoleLead), o.world.Now(), true
	o.now = m.InstantOf(o.Time)
	return o
}

// request adds a request for a room that is due in some hours.
func (o *office) request(person byte, name string, hours m.Instant) *notice.Agreement {
	n := len(o.open) + 1
	o.open = append(o.open, notice.Agreement{
		ID: m.ID{byte(n), byte(n >> 8)}, Person: m.ID{9, person}, Room: m.ID{2}, Stage: notice.Asked, Since: o.now, AnswerBy: o.now + hours*3600,
		Dates:   m.Range{From: o.now.Date() + 30, To: o.now.Date() + 58},
		Details: notice.Details{Name: name, Phone: "07700 900123", Guest: fmt.Sprint("Guest ", n), MayAnswer: true},
	})
	return &o.open[n-1]
}

func (o *office) show(r ui.Route) {
	o.screen = callsheet.Open(o.Desk, &o.store, r, func(_ time.Duration, f func()) func() {
		o.timers[&f] = true
		return func() { delete(o.timers, &f) }
	})
	o.Put(o.screen)
}

func (o *office) wait() {
	for f := range o.timers {
		(*f)()
	}
}

func (o *office) reload()             { o.screen.(ui.Reloader).Reload(m.Change{}) }
func (o *office) grid() *xwidget.Grid { return uitest.All[*xwidget.Grid](o.Page())[0] }
func (o *office) press(text string)   { uitest.Press(o.t, o.Desk, text) }
func (o *office) keys(text string)    { test.Type(o.Window().Canvas().Focused(), text) }

func (o *office) wants(texts ...string) {
	o.t.Helper()
	uitest.Wants(o.t, o.Page(), texts...)
}

func (o *office) rows() (all []string) {
	for i := range o.grid().Len() {
		cells := o.grid().Cells(i)
		all = append(all, cells[0].Text+": "+cells[2].Tag+cells[2].Text)
	}
	return all
}

var page = ui.To(ui.PageCallSheet)

func accept(id byte) m.Command { return m.AcceptBooking{Booking: m.ID{id}, Via: m.ViaPhone} }

func TestACallFromHomeNeverMovesOnToSomeoneElse(t *testing.T) {
	o := newOffice(t)
	o.request(1, "Ann Lee", 20)
	nora := o.request(2, "Nora Field", 30).ID
	o.request(3, "Cy Other", 40)
	o.show(ui.CallAbout(nora))
	o.keys("a")
	expect.Equal(t, o.grid().Current(), 1)
	o.wait()
	expect.Equal(t, o.Done, []m.Command{accept(2)})

	o.show(ui.CallAbout(m.ID{99}))
	o.reload()
	expect.Equal(t, o.grid().Current(), -1)
	uitest.Lacks(t, o.Page(), "They said yes")
}

func TestEachPersonIsOneRowAndIsAnsweredByKeyboard(t *testing.T) {
	o := newOffice(t)
	o.request(1, "Ann Lee", 30)
	o.request(2, "Nora Field", 40)
	o.request(2, "Nora Field", 20)
	o.request(3, "Cy Other", 30).MayAnswer = false
	o.show(page)
	expect.Equal(t, o.rows(), []string{"Nora Field: Has not been emailed", "Ann Lee: Has not been emailed", "Cy Other: Has not been emailed"})
	o.wants("3 people to contact", "07700 900123", "Room for Guest 2", "Room for Guest 3", "Yes to all")
	o.keys("a")
	o.wait()
	o.keys("d")
	o.open = o.open[3:]
	o.wait()
	expect.Equal(t, o.Done, []m.Command{accept(3), accept(2), m.DeclineBooking{Booking: m.ID{1}}})
	expect.Equal(t, o.rows(), []string{"Nora Field: Answer saved", "Ann Lee: Declined", "Cy Other: Has not been emailed"})
	expect.Equal(t, o.grid().Cells(1)[2].Tone, look.Neutral)
	o.keys("am") // only their own trust's leads can answer for them
	o.wait()
	expect.Equal(t, o.Done[3].(m.RecordNotices)[0].Outcome, m.NoticePhoned)
	expect.Len(t, o.Done, 4)
}

func TestUndoSavesNothingAndReturnsToTheRow(t *testing.T) {
	o := newOffice(t)
	o.request(1, "Ann Lee", 10)
	o.request(2, "Nora Field", 20)
	o.show(page)
	o.Window().Canvas().Focus(uitest.Find(o.Page(), func(b *xwidget.Button) bool { return b.Text == "They said no" }))
	o.press("They said no")
	expect.Equal(t, o.rows()[0], "Ann Lee: Declined (saving)")
	expect.Equal(t, o.grid().Current(), 0, "a second click must not answer for Nora")
	o.grid().Select(1)
	o.keys("u")
	o.wait()
	o.Work().Close()
	expect.Len(t, append(o.Done, o.direct...), 0)
	expect.Equal(t, o.rows()[o.grid().Current()], "Ann Lee: Has not been emailed")
}

func TestAHeldAnswerIsNeverLost(t *testing.T) {
	for name, end := range map[string]func(*office){
		"save now":       func(o *office) { o.press("Save now") },
		"another page":   func(o *office) { o.screen.(ui.Closer).Closed() },
		"closing Settle": func(*office) {},
	} {
		o := newOffice(t)
		o.request(1, "Ann Lee", 10)
		o.show(page)
		o.keys("aa")
		end(o)
		o.Work().Close()
		expect.Equal(t, append(o.Done, o.direct...), []m.Command{accept(1)}, name)
	}
}

func TestARefusedAnswerIsReportedAndTheOthersAreSaved(t *testing.T) {
	o := newOffice(t)
	o.request(1, "Ann Lee", 10)
	o.request(1, "Ann Lee", 20)
	o.Desk.Do = func(c m.Command) (m.Receipt, error) {
		if c == accept(1) {
			return m.Receipt{}, m.Errorf(m.NotFree, "The nights are taken.")
		}
		o.open = o.open[:1]
		return m.Receipt{}, nil
	}
	o.show(page)
	o.keys("as")
	expect.Contains(t, m.Sentence(o.Failed[0]), "The answer from Ann Lee has not been saved (Room for Guest 1). The nights are taken.")
	o.wants("Please phone", "Answer saved")
}

func TestADriverCanGiveAnotherNumber(t *testing.T) {
	o := newOffice(t)
	pickup := o.request(1, "Nora Field", 10)
	pickup.Room, pickup.Help, pickup.Airport, pickup.Lands, pickup.Meeting = m.ID{}, m.OfferPickup, "LGW", o.now+30*86400, o.now+30*86400
	o.show(page)
	o.wants("(LGW)", "printed in the arrival pack")
	o.press("Yes, with another number")
	uitest.All[*xwidget.TextField](o.Dialogs[0].Content)[0].SetText("")
	o.Dialogs[0].Verbs[1].Do()
	o.wait()
	expect.Equal(t, o.Done[1], m.Command(m.AcceptPairing{Pairing: m.ID{1}, NoPhone: true}))
}

func TestAnUnansweredCallKeepsTheRowOpen(t *testing.T) {
	o := newOffice(t)
	o.request(1, "Nora Field", 10)
	o.show(page)
	o.keys("ns")
	key := o.Done[0].(m.RecordUnanswered).Key
	o.open[0].Unanswered = []notice.Try{{ID: m.ID{9}, Key: key, At: o.now}}
	o.reload()
	o.wants("1 person to contact", "No answer at")
	o.press("Undo no answer")
	expect.Equal(t, o.Done[1].(m.Batch).Commands, []m.Command{m.RecordUnanswered{Key: key, Undoes: m.ID{9}}})
}

// accepting has three hosts accept a guest each. The first home is for women only.
func (o *office) accepting() {
	for i, name := range []string{"Wendy Women", "Hana Host", "Ivy Host"} {
		host := o.world.Join(name, "RA2", m.RoleHost)
		room, arrival, dates := host.Room(func(c *m.ListRoom) {
			if i == 0 {
				c.Facts.Features |= m.WomenOnly
			}
		}), o.Arrival(), o.world.Stay(35, 28)
		booking := o.Request(room, arrival, dates)
		o.world.Later()
		host.Do(m.AcceptBooking{Booking: booking})
		o.accepted = append(o.accepted, m.BookingRow{Booking: booking, Room: room, Arrival: arrival, Dates: dates, Guest: "Ada", Side: m.SideGuest})
	}
}

func (o *office) confirmations(i int) (all []m.ID) {
	for _, c := range o.Done[i].(m.Batch).Commands {
		all = append(all, c.(m.ConfirmBooking).Booking)
	}
	return all
}

func TestTheCountOfBookingsAgreesAndAWarningIsConfirmedHere(t *testing.T) {
	o := newOffice(t)
	o.accepting()
	b := o.accepted[1] // from a cohort, so that both lists have it
	o.calls = []m.CallRow{{State: m.CallAccepted, Booking: b.Booking, Room: b.Room, Arrival: b.Arrival, Name: "Ada"}}
	o.show(ui.HostsAnswers().Set("text", "wendy"))
	o.wants("Check first", "women")
	o.press("Confirm 2 bookings")
	uitest.Wants(t, o.Dialogs[0].Content, "Ada with Hana Host", "This home is for women only")
	o.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, o.confirmations(0), []m.ID{b.Booking, o.accepted[2].Booking})
	o.keys("c")
	expect.Contains(t, o.Asked[0].Body, "women")
	expect.Equal(t, o.Done[1], m.Command(m.ConfirmBooking{Booking: o.accepted[0].Booking}))
}

func TestABookingToCheckNeedsItsOwnTickAndThePacksComeNext(t *testing.T) {
	o := newOffice(t)
	o.accepting()
	o.show(page)
	o.press("Confirm 2 bookings")
	uitest.All[*xwidget.CheckBox](o.Dialogs[0].Content)[0].Tapped(nil)
	uitest.Wants(t, o.Dialogs[0].Content, "You are confirming 3 bookings.")
	accepted := o.accepted
	o.accepted = nil
	o.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, o.confirmations(0)[2], accepted[0].Booking)
	o.press("Create packs")
	for _, b := range accepted {
		expect.Contains(t, o.Routes[0].Get("arrivals"), b.Arrival.String())
	}
}

func TestAFinishedBookingsDatesAreNotKeptForAnotherVisit(t *testing.T) {
	o := newOffice(t)
	o.accepting()
	dates := o.accepted[1].Dates.String()
	o.accepted = o.accepted[1:2]
	o.show(page)
	o.accepted = nil
	o.keys("c")
	o.reload()
	o.wants(dates)
	uitest.Return(o.screen)
	uitest.Lacks(t, o.Page(), dates)
}

func TestTwoHostsForOneGuestAreNeverConfirmedTogether(t *testing.T) {
	o := newOffice(t)
	o.accepting()
	o.accepted = o.accepted[2:]
	host, guest, dates := o.world.Join("Tia Host", "RA2", m.RoleHost), o.Arrival(), o.world.Stay(35, 28)
	for _, room := range []m.ID{host.Room(), host.Room()} {
		o.accepted = append(o.accepted, m.BookingRow{Booking: o.Request(room, guest, dates), Room: room, Arrival: guest, Dates: dates, Side: m.SideGuest})
	}
	for _, b := range o.accepted[1:] {
		host.Do(m.AcceptBooking{Booking: b.Booking})
	}
	o.show(page)
	o.press("Confirm 1 booking")
	expect.Len(t, uitest.All[*xwidget.CheckBox](o.Dialogs[0].Content), 0)
}

func TestASearchThatHasEndedIsNotListed(t *testing.T) {
	o := newOffice(t)
	anu := o.Arrival()
	o.calls = []m.CallRow{{State: m.CallStopped, Arrival: anu, Name: "Anu"}}
	offer := o.world.Join("Al", "RA2", m.RoleVolunteer).Do(m.MakeOffer{Facts: m.OfferFacts{Kind: m.OfferBuddy, Capacity: 1}}).Began[0]
	o.Device.Do(match.AskInTurn{Requests: []match.Request{{Need: match.Need{Arrival: anu, Kind: m.OfferBuddy}, Offers: []m.ID{offer}}}})
	o.Device.Do(match.StopSearch{Arrival: anu, Kind: m.OfferBuddy})
	o.show(page)
	o.wants("You have no open requests")
}

func TestSearchesThatNeedTheLead(t *testing.T) {
	o := newOffice(t)
	anu, next := o.Arrival(), m.CallHosts{Rooms: []m.ID{{5}}}
	o.calls = []m.CallRow{{State: m.CallRanOut, Arrival: m.ID{7}, Name: "Ben", Nights: o.world.Stay(3, 28), NextBest: next}}
	for _, name := range []string{"Al", "Bo"} {
		volunteer := o.world.Join(name, "RA2", m.RoleVolunteer)
		offer := volunteer.Do(m.MakeOffer{Facts: m.OfferFacts{Kind: m.OfferBuddy, Capacity: 1}}).Began[0]
		if name == "Al" {
			o.Device.Do(match.AskInTurn{Requests: []match.Request{{Need: match.Need{Arrival: anu, Kind: m.OfferBuddy}, Offers: []m.ID{offer}}}})
		} else {
			o.Device.Ask(offer, anu)
		}
	}
	o.show(page)
	o.wants("1 guest needs a room")
	o.press("Stop searches")
	expect.Equal(t, o.Done[0].(m.Batch).Commands, []m.Command{m.StopCalls{Arrival: m.ID{7}}})
	o.press("Request next best room")
	expect.Equal(t, o.Done[1], m.Command(next))
	o.show(ui.VolunteerRequests())
	o.press("Stop searches")
	expect.Equal(t, o.Done[2].(m.Batch).Commands, []m.Command{match.StopSearch{Arrival: anu, Kind: m.OfferBuddy}})
	for _, id := range o.world.OfferIDs() {
		o.Device.Do(m.AcceptPairing{Pairing: o.world.Offer(id).Pairings[0].ID})
	}
	o.world.Later()
	o.show(ui.VolunteerRequests())
	o.press("Cancel Al’s help")
	expect.Equal(t, o.Done[3].(m.TakeBackPairing).Reason, m.ReasonPlansChanged)
}

func TestOneOf500IsFoundAndTheListHasRoom(t *testing.T) {
	o := newOffice(t)
	for i := range 500 {
		o.pairings = append(o.pairings, m.PairingRow{
			Pairing: m.ID{1, byte(i), byte(i >> 8)}, Guest: fmt.Sprint("Guest ", i), Volunteer: fmt.Sprint("Helper ", i), Kind: m.OfferBuddy,
			State: m.PairingAccepted, Begins: o.now.Date() + 1,
		})
	}
	o.pairings[77].Begins -= 10
	o.show(page)
	o.Window().Resize(fyne.NewSize(1366-220, 768))
	expect.Equal(t, o.grid().Size().Height >= 40+12*44, true, "12 rows")
	expect.Equal(t, o.rows()[0], "Helper 77: No recent contact")
	o.show(page.Set("status", "accepted").Set("text", "432 GUEST"))
	o.keys("v")
	expect.Equal(t, o.Routes[0].ID, o.pairings[432].Pairing)
}

func TestThePageSaysWhenRequestsHaveNotLeft(t *testing.T) {
	o := newOffice(t)
	o.Status = ui.Sharing{Waits: 3}
	o.show(page)
	o.wants("You are offline", "You have no open requests")
	o.screen.(ui.Sharer).Shared(ui.Sharing{Linked: 1})
	uitest.Lacks(t, o.Page(), "You are offline")
}

func TestPacksAreOfferedForBookingsThatWereConfirmedEarlier(t *testing.T) {
	o := newOffice(t)
	o.calls = []m.CallRow{
		{State: m.CallBooked, Arrival: m.ID{7}, Nights: o.world.Stay(30, 28)}, {State: m.CallBooked, Arrival: m.ID{8}, Nights: o.world.Stay(-3, 28)},
	}
	o.show(page)
	o.press("Create packs")
	expect.Equal(t, o.Routes[0], ui.PacksFor([]m.ID{{7}}).SetFlag("unsent", true))
}

func TestAVolunteerWhoseEmailIsAboutToGoNeedsNothing(t *testing.T) {
	o := newOffice(t)
	a := o.request(1, "Nora Field", 40)
	a.Room, a.Help, a.Node.Active, a.Contact.EmailIn.Seq = m.ID{}, m.OfferBuddy, true, 1
	o.pairings = []m.PairingRow{{Pairing: a.ID, Kind: m.OfferBuddy, State: m.PairingAsked, WithoutSettle: true}}
	o.show(page)
	expect.Equal(t, o.rows(), []string{"Nora Field: " + standing.RequestWaiting.Label()})
}

func TestALeadHasTheWordsForADriverAndRecordsThatTheyCanStillGo(t *testing.T) {
	o := newOffice(t)
	a := o.request(1, "Dario Vale", 0)
	a.Room, a.Help, a.Stage, a.Meeting, a.Lands, a.Moved = m.ID{}, m.OfferPickup, notice.Confirmed, o.now+9*3600, o.now+14*3600, o.now
	a.Introduction = notice.Introduction{Version: "1", Guests: []notice.Guest{{Name: "Zuri Quill", Flight: "ZQ417"}}}
	o.show(ui.To(ui.PageCallSheet))
	o.wants("Zuri Quill", "ZQ417")
	o.press("Driver can still go")
	expect.Equal(t, o.Done, []m.Command{m.StillGo{Pairing: a.ID, Lands: a.Lands}})
}

func TestEmailsAreSavedAndMarkedTogether(t *testing.T) {
	o := newOffice(t)
	for i, name := range []string{"Ann", "Bea", "Cy"} {
		o.request(byte(i), name, 30).Email = name + "@example.org"
	}
	o.request(4, "Di", 30)
	o.show(page)
	o.keys("a")
	o.press("Save 2 emails")
	expect.Len(t, o.Done, 0)
	uitest.All[*xwidget.CheckBox](o.Dialogs[0].Content)[0].Checked = false
	o.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, o.Done[0].(m.Batch).Commands, []m.Command{o.open[2].Told(o.now)})
	expect.Len(t, o.Drafts("*.eml"), 2, "one is still to be sent")
}

func TestNewsOfAnEarlyDepartureIsWarnedOfOnce(t *testing.T) {
	o := newOffice(t)
	o.request(1, "Nora Field", 48).LeftEarly = true
	o.show(page)
	expect.Equal(t, strings.Count(uitest.Painted(o.Page()), "a guest left early"), 1)
	o.wants("Do not read this out")
}

func TestAnEarlyDepartureIsNotToldWithOtherNews(t *testing.T) {
	o := newOffice(t)
	o.request(1, "Nora Field", 10)
	o.request(1, "Nora Field", 48).LeftEarly = true
	o.show(page)
	for i, label := range []string{"Mark as contacted", "I have told them this"} {
		told := o.open[i].Told(o.now)
		uitest.Button(o.Page(), label).OnTapped()
		uitest.Button(o.Page(), "Save now").OnTapped()
		expect.Equal(t, o.Done[i:], []m.Command{told})
	}
}

func TestAnswersStayWithTheirQuestion(t *testing.T) {
	o := newOffice(t)
	o.request(1, "Nora Field", 10)
	o.request(1, "Nora Field", 48).MayAnswer = false
	o.show(page)
	scrolls := func(s *xwidget.Scroll) bool {
		above, below, _ := strings.Cut(uitest.Said(s), "Room for Guest 2")
		return below != "" && strings.Contains(above, "They said yes") && uitest.Button(s, "No answer") == nil
	}
	expect.Equal(t, slices.ContainsFunc(uitest.All[*xwidget.Scroll](o.Page()), scrolls), true)

	o.request(1, "Nora Field", 20)
	o.show(page)
	o.wants("Yes to all", "Their answer about: Room for Guest 1 and Room for Guest 3")
}
