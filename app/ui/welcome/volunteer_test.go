package welcome_test

import (
	"context"
	"fmt"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/ownpage"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/welcome"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/coming"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/today"
)

var minePage = ui.To(ui.PageWelcome).Set("view", "mine")

func lastDialog(desk *uitest.Desk) *uitest.Shown { return &desk.Dialogs[len(desk.Dialogs)-1] }

// submit presses the last dialog's main button, and reports whether the dialog closed.
func submit(desk *uitest.Desk) bool {
	lastDialog(desk).Verbs[1].Do()
	return lastDialog(desk).Closed
}

func input[W fyne.CanvasObject](desk *uitest.Desk, n int) W {
	return uitest.All[W](lastDialog(desk).Content)[n]
}

func pageWith(t *testing.T, p m.PairingRow) *uitest.Desk {
	desk := volunteer(t)
	desk.SayYes, p.Pairing, p.Side, p.Guest = true, id(1), m.SideHost, "Amara Osei"
	desk.Put(welcome.New(desk, &data{pairings: []m.PairingRow{p}}, minePage))
	return desk
}

func ongoing(kind m.OfferKind, daysAgo m.Date, contacts ...m.ContactLogged) m.PairingRow {
	return m.PairingRow{Kind: kind, State: m.PairingAccepted, Begins: date(21) - daysAgo, Contacts: contacts}
}

func TestAVolunteerSeesOnlyTheirOwnHelp(t *testing.T) {
	desk := volunteer(t)
	uitest.Shot(t, desk, "welcome-mine", welcome.New(desk, busy(), ui.To(ui.PageWelcome)))
	uitest.Wants(t, desk.Page(), "2 requests to answer", "Last in touch\n8 days ago (call)\nLast attempt yesterday", "2 passenger seats · Weekends")
	uitest.Lacks(t, desk.Page(), "Leila", "Arranged help")
}

func TestWhatAPairingShows(t *testing.T) {
	for _, c := range []struct {
		row          m.PairingRow
		wants, lacks string
	}{
		{m.PairingRow{AnswerBy: at(23, 9), Deadline: at(26, 9)}, "Answer by Monday 23 November, 09:30", "Stop helping"},
		{m.PairingRow{AnswerBy: at(23, 9), Deadline: at(26, 9)}, "others may be asked too. You can still answer until Thursday", "as soon as"},
		{m.PairingRow{AnswerBy: at(20, 9), Deadline: at(26, 9)}, "Other volunteers may also have been asked", "Answer by"},
		{m.PairingRow{Consented: true}, "has been accepted but is not confirmed yet", "Decline"},
		{m.PairingRow{Kind: m.OfferPickup, At: at(29, 6), Lands: at(30, 6)}, "now arrives on 30 November", "arrival pack"},
		{m.PairingRow{Kind: m.OfferPickup, PairingDetails: m.PairingDetails{Party: 3}}, "At least 3 passengers", "one car"},
		{m.PairingRow{Kind: m.OfferPickup, Terminal: "5", Destination: "Leeds LS2"}, "Terminal 5\nFlight\nNot known yet\n1 passenger\nGoing to\nLeeds LS2", "family"},
		{m.PairingRow{State: m.PairingAccepted, PairingDetails: m.PairingDetails{ContactBy: "Text"}}, "Preferred contact\nText", "Week"},
		{m.PairingRow{Job: "Nurse at Leeds General Infirmary"}, "Nurse at Leeds General Infirmary", "Lead\n"},
		{m.PairingRow{Lead: "Megan Price"}, "Lead\nMegan Price", "Lead’s note"},
		{ongoing(m.OfferBuddy, -3), "Starts\n24 November 2026", "Time to get in touch"},
		{ongoing(m.OfferBuddy, 6), "Week\n1 of 12", "Time to get in touch"},
		{ongoing(m.OfferBuddy, 83), "Time to get in touch", "Mark as finished"},
		{ongoing(m.OfferBuddy, 84), "Mark as finished", "of 12"},
		{ongoing(m.OfferMentor, 30), "Week\n5\n", "Time to get in touch"},
		{ongoing(m.OfferMentor, 1), "will expect you to get in touch", "Time to get in touch"},
		{ongoing(m.OfferMentor, 1, m.ContactLogged{On: date(21)}), "Last in touch\ntoday", "will expect you"},
		{ongoing(m.OfferBuddy, 30, m.ContactLogged{On: date(21)}), "Last in touch\ntoday", "We met today"},
	} {
		desk := pageWith(t, c.row)
		uitest.Wants(t, desk.Page(), c.wants)
		uitest.Lacks(t, desk.Page(), c.lacks)
	}
}

type withPlan struct{ *data }

func (withPlan) Plan(context.Context, m.ID) (coming.Plan, error) {
	return coming.Plan{LeadName: "Megan Price", LeadPhone: coming.Detail{Text: "01632 960111"}}, nil
}

func TestADriverKnowsWhatToDoAboutANewLanding(t *testing.T) {
	p := m.PairingRow{
		Pairing: id(1), Side: m.SideHost, Kind: m.OfferPickup, State: m.PairingAccepted, At: at(20, 6), Lands: at(30, 9), Flight: "VS412",
	}
	desk := volunteer(t)
	desk.Put(welcome.New(desk, withPlan{&data{pairings: []m.PairingRow{p}}}, minePage))
	uitest.Wants(t, desk.Page(), p.Lands.String(), "VS412", coming.AdviceForDriver(p.At), "Megan Price, 01632 960111")
	uitest.Lacks(t, desk.Page(), "needs to rearrange", "Record what happened")
	uitest.Press(t, desk, "I can still go")
	expect.Equal(t, desk.Done, []m.Command{m.StillGo{Pairing: p.Pairing, Lands: p.Lands}})
}

func TestADriverAcceptsTheNewLanding(t *testing.T) {
	p := m.PairingRow{Pairing: id(1), Side: m.SideHost, Kind: m.OfferPickup, State: m.PairingAsked, At: at(30, 6), Lands: at(30, 9)}
	desk := volunteer(t)
	desk.Put(welcome.New(desk, &data{pairings: []m.PairingRow{p}}, minePage))
	uitest.Wants(t, desk.Page(), "The flight has changed")
	uitest.Press(t, desk, "Accept")
	lastDialog(desk).Verbs[1].Do()
	expect.Equal(t, desk.Done, []m.Command{m.AcceptPairing{Pairing: p.Pairing, NoPhone: true, Lands: p.Lands}})
}

func TestAVolunteersButtons(t *testing.T) {
	mentor := ongoing(m.OfferMentor, 30, m.ContactLogged{On: date(9), How: m.ContactMessage})
	moving, past := mentor, m.PairingRow{Kind: m.OfferTour, State: m.PairingAccepted, At: at(19, 6)}
	moving.WantsToMove = date(20)
	for label, c := range map[string]struct {
		row  m.PairingRow
		want m.Command
	}{
		"Accept":                {m.PairingRow{}, m.AcceptPairing{Pairing: id(1)}},
		"Decline":               {m.PairingRow{}, m.AnswerPairing{Pairing: id(1)}},
		"We messaged today":     {mentor, m.LogContact{Pairing: id(1), How: m.ContactMessage}},
		"Request a room move":   {mentor, m.NoteWishToMove{Pairing: id(1)}},
		"Withdraw move request": {moving, m.NoteWishToMove{Pairing: id(1), Settled: true}},
		"Stop helping":          {mentor, m.StopHelping{Pairing: id(1)}},
		"Mark as finished":      {mentor, m.FinishPairing{Pairing: id(1), To: m.PairingEnded, On: date(21)}},
		"Record what happened":  {past, m.FinishPairing{Pairing: id(1), To: m.PairingDone, On: date(19)}},
	} {
		desk := pageWith(t, c.row)
		if uitest.Press(t, desk, label); len(desk.Dialogs) > 0 {
			submit(desk)
		}
		expect.Equal(t, desk.Done, []m.Command{c.want})
	}
}

func TestAnAttemptOnAnotherDayIsLogged(t *testing.T) {
	desk := pageWith(t, ongoing(m.OfferBuddy, 30))
	uitest.Press(t, desk, "Record other contact")
	input[*xwidget.RadioGroup](desk, 0).SetValue("I tried but got no reply")
	input[*xwidget.DateField](desk, 0).SetText("31 2 2026")
	expect.Equal(t, submit(desk), false)
	input[*xwidget.DateField](desk, 0).SetValue(date(20).Time())
	submit(desk)
	expect.Equal(t, desk.Done, []m.Command{m.LogContact{Pairing: id(1), On: date(20), How: m.ContactMissed}})
}

// car is a driver who has been asked to meet 3 people from one flight. Its commands are decided by the real rules.
type car struct {
	data
	match.Source
	world  *markettest.World
	driver *markettest.Device
	desk   *uitest.Desk
}

func newCar(t *testing.T, seats int) *car {
	w := markettest.NewWorld(t)
	c := &car{world: w, driver: w.Join("Tomasz Nowak", "RA2", m.RoleVolunteer), desk: uitest.New(t)}
	offer := c.driver.Offer(func(o *m.MakeOffer) { o.Facts.Capacity = seats })
	c.own = []m.OfferRow{{Offer: offer}}
	for _, name := range []string{"Ada", "Bola", "Chi"} {
		p := w.Pairing(w.Founder.Ask(offer, w.Founder.Arrival()))
		c.pairings = append(c.pairings, m.PairingRow{
			Pairing: p.ID, Offer: offer, Arrival: p.Facts.Arrival, Kind: m.OfferPickup, Guest: name, At: p.Facts.At,
			Side: m.SideHost, MayAnswer: true, VolunteerID: c.driver.Person,
		})
	}
	c.open(c.driver, minePage)
	return c
}

func (c *car) open(user *markettest.Device, r ui.Route) {
	c.Source, c.desk.Person.Actor, c.desk.Time, c.desk.SayYes = user, user.View().Actor(), c.world.Now(), true
	c.desk.Do = func(command m.Command) (m.Receipt, error) {
		receipt, err := user.Try(command)
		for i, p := range c.pairings {
			c.pairings[i].State = c.world.Pairing(p.Pairing).State
		}
		return receipt, err
	}
	c.desk.Put(welcome.New(c.desk, c, r))
}

func (c *car) states() string {
	return fmt.Sprint(c.pairings[0].State, c.pairings[1].State, c.pairings[2].State)
}

func TestOneCarIsAnsweredTogether(t *testing.T) {
	c := newCar(t, 3)
	uitest.Wants(t, c.desk.Page(), "1 request to answer", "Ada, Bola and Chi", "3 passengers in one car")
	uitest.Press(t, c.desk, "Accept")
	input[*xwidget.TextField](c.desk, 0).SetText("0770")
	expect.Equal(t, submit(c.desk), false)
	uitest.Wants(t, lastDialog(c.desk).Content, "Enter a whole phone number")
	input[*xwidget.TextField](c.desk, 0).SetText("07700 900123")
	expect.Equal(t, submit(c.desk), true)
	expect.Equal(t, c.states(), "accepted accepted accepted")
	uitest.Press(t, c.desk, "Add phone number")
	expect.Equal(t, input[*xwidget.TextField](c.desk, 0).Text(), "07700 900123")
	uitest.Press(t, c.desk, "Stop helping")
	expect.Equal(t, c.states(), "withdrawn withdrawn withdrawn")
}

func TestACarTakesNoMoreThanItsSeats(t *testing.T) {
	c := newCar(t, 2)
	uitest.Press(t, c.desk, "Accept")
	submit(c.desk)
	expect.Contains(t, m.Sentence(c.desk.Failed[0]), "accepted the request for Ada and Bola, but not for Chi")
	uitest.Press(t, c.desk, "Show separately")
	uitest.Press(t, c.desk, "Stop helping")
	expect.Equal(t, c.states(), "withdrawn accepted asked")
}

func TestALeadSetsAVolunteersLimitDaysAwayAndDetails(t *testing.T) {
	c := newCar(t, 3)
	desk, landing := c.desk, c.pairings[0].At.Date()
	uitest.Press(t, desk, "Accept")
	submit(desk)
	theirPage := minePage.Set("volunteer", c.driver.Person.String())
	c.open(c.world.Founder, theirPage)
	uitest.Unfold(desk.Page())
	uitest.Press(t, desk, "Change limit")
	input[*xwidget.NumberField](desk, 0).SetValue(2)
	submit(desk)
	uitest.Press(t, desk, "Add days away")
	expect.Equal(t, submit(desk), false)
	input[*xwidget.DateField](desk, 0).SetValue(landing.Time())
	submit(desk)
	uitest.Press(t, desk, "Edit details")
	input[*xwidget.Select](desk, 0).SetValue("nurse")
	input[*xwidget.CheckBox](desk, 0).SetChecked(true)
	submit(desk)
	w, err := match.WorkloadOf(c.driver.View(), m.ID{})
	expect.NoError(t, err)
	expect.Equal(t, w.VolunteerProfile, m.VolunteerProfile{Limit: 2, Away: []m.Range{{From: landing, To: landing + 1}}, Group: "nurse", FromAbroad: true})

	c.open(c.world.Founder, theirPage)
	uitest.Wants(t, desk.Page(), "You are acting on behalf of Tomasz Nowak", "3 people at a time, but their limit is 2", "Tomasz Nowak is away on")
	uitest.Unfold(desk.Page())
	uitest.Press(t, desk, "Remove")
	uitest.Lacks(t, desk.Page(), "is away on")
}

func TestATaskLeadsToItsPairing(t *testing.T) {
	for pairing, want := range map[byte]string{2: "tour for Dhruv Nayar", 5: "Volunteer: Tomasz Nowak", 7: "Past Person", 99: "cannot find this request"} {
		desk := uitest.New(t)
		desk.Put(welcome.New(desk, busy(), ui.ToID(ui.PageWelcome, id(pairing))))
		uitest.Wants(t, desk.Page(), want)
	}
}

func TestALeadCorrectsAPickupThatWasTickedAsDone(t *testing.T) {
	p := m.PairingRow{Pairing: id(1), Guest: "Amara Osei", Side: m.SideGuest, Kind: m.OfferPickup, State: m.PairingDone, At: at(19, 6)}
	desk := uitest.New(t)
	desk.SayYes = true
	desk.Put(welcome.New(desk, &data{pairings: []m.PairingRow{p}}, ui.ToID(ui.PageWelcome, p.Pairing)))
	uitest.Press(t, desk, "It did not take place")
	expect.Equal(t, desk.Done, []m.Command{m.FinishPairing{Pairing: id(1), To: m.PairingNotDone, On: date(19)}})
}

func TestALeadActsOnARequest(t *testing.T) {
	p := m.PairingRow{
		Pairing: id(1), Guest: "Amara Osei", Side: m.SideGuest, Offer: id(9), Volunteer: "Mair Jones", VolunteerID: id(8),
		MayAnswer: true, WithoutSettle: true,
	}
	desk, d := uitest.New(t), &data{own: []m.OfferRow{{Offer: id(9), Volunteer: "Mair Jones"}}, pairings: []m.PairingRow{p}}
	desk.Put(welcome.New(desk, d, ui.ToID(ui.PageWelcome, p.Pairing).Set("view", "asked")))
	uitest.Press(t, desk, "Withdraw request")
	submit(desk)
	uitest.Press(t, desk, "Act on their behalf")
	desk.Put(welcome.New(desk, d, desk.Routes[0]))
	uitest.Wants(t, desk.Page(), "You are acting on behalf of Mair Jones")
	desk.Put(welcome.New(desk, d, ui.ToID(ui.PageWelcome, p.Pairing))) // as from a task on Home
	uitest.Press(t, desk, "Accept")
	expect.Equal(t, desk.Done, []m.Command{m.TakeBackPairing{Pairing: p.Pairing, Reason: m.ReasonPlansChanged}, m.AcceptPairing{Pairing: p.Pairing}})
}

type withContact struct{ data }

func (*withContact) Contact(_ context.Context, person m.ID) (m.ContactDetails, error) {
	return m.ContactDetails{Person: person, PhoneIn: m.Ref{Device: m.DeviceID{1}}}, nil
}

func TestAVolunteerEntersTheirEmailAddressAndStopsEmails(t *testing.T) {
	desk := volunteer(t)
	desk.Put(welcome.New(desk, &withContact{}, minePage))
	uitest.Press(t, desk, "Your contact details")
	uitest.Wants(t, lastDialog(desk).Content, "cannot be shown on this computer")
	input[*xwidget.TextField](desk, 0).SetText("tomasz@example.org")
	input[*xwidget.CheckGroup](desk, 0).SetValues()
	submit(desk)
	saved := desk.Done[0].(m.SetContact)
	expect.Equal(t, *saved.Email, "tomasz@example.org")
	expect.Equal(t, saved.Mail, m.SwitchOff)
	expect.Equal(t, saved.Phone, nil)
}

func TestACardOnHomeKeepsTheWarningsOfTheTasksThatItCovers(t *testing.T) {
	agreed := m.PairingRow{Pairing: id(1), Side: m.SideHost, Kind: m.OfferPickup, State: m.PairingAccepted, At: at(29, 6), Lands: at(30, 9)}
	asked := m.PairingRow{Pairing: id(2), Side: m.SideHost, Kind: m.OfferPickup, At: at(28, 6)}
	plan := today.Coming{Task: m.Task{Kind: "help_due", About: id(1)}, Changes: []string{"A different airport.", coming.AdviceForDriver(agreed.At)}}
	page := &ownpage.Page{}
	page.Agenda.Coming, page.Agenda.AskedAgain = []today.Coming{plan}, map[m.ID]string{id(2): "This is a new time."}
	desk := volunteer(t)
	add, err := welcome.Section(desk, &data{pairings: []m.PairingRow{agreed, asked}}).Read(t.Context(), desk.Me())
	expect.NoError(t, err)
	add(page)
	uitest.Wants(t, page.Tasks[0], "A different airport.", "Stop helping")
	uitest.Lacks(t, page.Tasks[0], "”. The landing has changed") // a second time
	uitest.Wants(t, page.Requests[0], "This is a new time.")
	expect.Equal(t, page.Covers(plan.Task), true)
	expect.Equal(t, page.Covers(m.Task{Kind: m.TaskAnswerPairing, About: id(2)}), true)
	expect.Equal(t, page.Covers(m.Task{Kind: m.TaskSeePairing, About: id(1)}), false)
}

func TestDaysAwayAreComparedWithTheNewLanding(t *testing.T) {
	c := newCar(t, 3)
	c.pairings[0].Lands = c.pairings[0].At + 48*3600
	day := c.pairings[0].Lands.Date()
	c.driver.Do(match.EditProfile{Person: c.driver.Person, Edit: func(p *m.VolunteerProfile) { p.Away = []m.Range{{From: day, To: day + 1}} }})
	c.open(c.driver, minePage)
	uitest.Wants(t, c.desk.Page(), "You are away on "+day.Long())
}

func TestABuddyRecordsNoReplyInOneClick(t *testing.T) {
	desk := pageWith(t, ongoing(m.OfferBuddy, 30))
	uitest.Press(t, desk, "I had no reply")
	expect.Equal(t, desk.Done, []m.Command{m.LogContact{Pairing: id(1), How: m.ContactMissed}})
}

func TestAnOutingIsAnsweredAndFinishedOnce(t *testing.T) {
	open := func(state m.PairingState, day int) *uitest.Desk {
		desk, tour := volunteer(t), &data{}
		for i, name := range []string{"Amara", "Bindu"} {
			tour.pairings = append(tour.pairings, m.PairingRow{
				Pairing: id(byte(i + 1)), Offer: id(9), Kind: m.OfferTour, State: state, At: at(day, 10), Side: m.SideHost, Guest: name,
			})
		}
		desk.Put(welcome.New(desk, tour, minePage))
		return desk
	}
	desk := open(m.PairingAsked, 28)
	uitest.Press(t, desk, "Accept")
	expect.Len(t, desk.Done, 2)

	desk = open(m.PairingAccepted, 20)
	for _, fold := range uitest.All[*xwidget.Details](desk.Page()) {
		fold.SetOpen(true) // although nobody has any details
	}
	uitest.Press(t, desk, "Record what happened")
	input[*xwidget.CheckGroup](desk, 0).SetValues(id(1).String())
	submit(desk)
	expect.Equal(t, desk.Done, []m.Command{m.Batch{Commands: []m.Command{
		m.FinishPairing{Pairing: id(1), To: m.PairingDone, On: date(20)}, m.FinishPairing{Pairing: id(2), To: m.PairingNotDone, On: date(20)},
	}}})
}

func TestDaysAwayBlockAHostsRoomUnlessSheClearsTheBox(t *testing.T) {
	for _, blocks := range []bool{true, false} {
		c := newCar(t, 1)
		c.world.Founder.Do(m.ChangeRoles{Person: c.driver.Person, Org: "RA2", Roles: m.RoleHost | m.RoleVolunteer})
		room, day := c.driver.Room(), c.world.Today()+60
		c.open(c.driver, minePage)
		uitest.Unfold(c.desk.Page())
		uitest.Press(t, c.desk, "Add days away")
		input[*xwidget.DateField](c.desk, 0).SetValue(day.Time())
		if !blocks {
			input[*xwidget.CheckBox](c.desk, 0).Tapped(nil)
		}
		submit(c.desk)
		free := c.world.Room(room).FreeRanges(m.Range{From: day, To: day + 1})
		expect.Equal(t, len(free) == 0, blocks)
	}
}
