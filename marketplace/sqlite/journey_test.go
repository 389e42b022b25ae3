package sqlite_test

import (
	"fmt"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

func (p *plan) journey(s *sqlite.Store) *m.Journey {
	j := sure(sqlite.Unfiltered{Of: s}.Journey(p.t.Context(), p.guest))
	return &j
}

func (p *plan) person(s *sqlite.Store) m.ID { return sure(s.Me(p.t.Context())).Person }

func (p *plan) tick(s *sqlite.Store, step string, state m.StepState, on m.Date) {
	p.t.Helper()
	p.do(s, p.journey(s).Tick(step, state, on))
}

func (p *plan) pastoral(s *sqlite.Store) {
	p.do(p.lead, m.NameTeam{Arrival: p.guest, Role: m.TeamPastoral, Person: p.person(s)})
}

func (p *plan) worries(by *sqlite.Store, text string) {
	p.do(by, m.RecordAnswers{Arrival: p.guest, Texts: map[m.Field]string{m.FieldWorries: text}})
}

// day sets the clock to some days after the landing.
func (p *plan) day(n int) { p.c.now = p.c.now.AddDate(0, 0, int(p.dates.From-m.DateOf(p.c.now))+n) }

func (p *plan) lacks(s *sqlite.Store, want ...m.Want) {
	p.t.Helper()
	var got []m.Want
	for _, r := range sure(s.Gaps(p.t.Context(), m.GapFilter{})).Rows {
		got = append(got, r.Missing()...)
	}
	p.equal(fmt.Sprint(got), fmt.Sprint(want))
}

func (p *plan) tasksOf(s *sqlite.Store, kind m.TaskKind) int {
	all := append(sure(s.Today(p.t.Context())).Tasks, sure(s.Agenda(p.t.Context(), today.Query{Journeys: true})).Journeys...)
	return len(slices.DeleteFunc(all, func(t m.Task) bool { return t.Kind != kind }))
}

var journeys = map[string]func(*plan){
	"a flight that moved before the tick, unheard of, is told again": func(p *plan) {
		seen := p.page(p.lead)
		next := seen.Seen()
		next.Facts.At += 2 * 86400
		do(p.t, p.lead, m.ChangeArrival{Arrival: p.guest, Facts: next.Facts})
		p.day(-20)
		p.tick(p.founder, "manager_ready", m.StepDone, 0)
		p.equal(p.journey(p.lead).Step("bank").Due, p.dates.From+7)
		p.equal(p.journey(p.lead).Step("pickup_arranged").Status, m.StatusOpen)
		p.do(p.lead, p.reads(p.lead, "Send an update: the flight now lands on "+(p.dates.From+2).Long())[0].Do)
		p.equal(p.journey(p.founder).Step("manager_ready").Status, m.StatusDone)
	},
	"of two ticks the earlier day counts, and an undo takes only what it saw": func(p *plan) {
		today := m.DateOf(p.c.now)
		do(p.t, p.lead, m.TickStep{Arrival: p.guest, Step: "bank", State: m.StepDone, On: today - 2})
		p.tick(p.founder, "bank", m.StepDone, 0)
		p.equal(p.journey(p.founder).Step("bank").On, today-2)
		p.tick(p.founder, "bank", m.StepOpen, 0)
		p.equal(p.journey(p.lead).Step("bank").Status, m.StatusOpen)
		do(p.t, p.founder, m.TickStep{Arrival: p.guest, Step: "gp", State: m.StepDone})
		do(p.t, p.lead, m.TickStep{Arrival: p.guest, Step: "gp", State: m.StepDone})
		p.tick(p.lead, "gp", m.StepOpen, 0)
		p.equal(p.journey(p.lead).Step("gp").Status, m.StatusDone)
	},
	"a pastoral person who is no lead reads and ticks until they leave": func(p *plan) {
		p.worries(p.lead, "The cold")
		_, err := p.host.Do(p.t.Context(), m.TickStep{Arrival: p.guest, Step: "gp", State: m.StepDone})
		p.equal(m.CodeOf(err), m.NotAllowed)
		p.pastoral(p.host)
		p.change(p.lead, func(a *m.ArrivalSeen) { a.Personal.Phone, a.Personal.Note = "07700 900111", "For leads" })
		p.equal(p.page(p.host).Phone+p.page(p.host).Note, "07700 900111")
		p.equal(p.journey(p.host).Answers.Texts[m.FieldWorries], "The cold")
		p.reads(p.host, "Adaeze Nwosu: Hold a welcome call")
		p.day(-10)
		p.tick(p.host, "osce_passed", m.StepDone, 0)
		p.equal(p.journey(p.lead).Step("preceptor_met").Due, p.dates.From+21)
		p.do(p.founder, m.ChangeRoles{Person: p.person(p.host), Org: "RA2"})
		p.lacks(p.lead, m.WantBed, m.WantPickup, m.WantPastoral)
		p.equal(p.journey(p.lead).Step("welcome_call").Turn, p.person(p.lead))
		p.equal(len(p.journey(p.host).Answers.Texts), 0)
	},
	"the pastoral person's new laptop reads what the lost one did": func(p *plan) {
		p.pastoral(p.host)
		p.worries(p.host, "The cold")
		p.do(p.founder, m.RevokeDevice{Device: p.host.Device(), Reason: m.ReasonLost})
		person := p.journey(p.lead).Team[m.TeamPastoral].Person
		p.host = (&stores{p.t, sqlite.Options{Now: p.c.Now}}).Join(p.founder, m.InvitePerson{Person: person}).(*sqlite.Store)
		p.meet()
		p.meet()
		p.equal(p.journey(p.host).Answers.Texts[m.FieldWorries], "The cold")
	},
	"erasing reaches answers and copies": func(p *plan) {
		p.pastoral(p.host)
		p.worries(p.lead, "The cold")
		p.do(p.lead, m.EraseSubject{Subject: p.guest})
		p.equal(len(p.journey(p.lead).Answers.Texts)+len(p.journey(p.host).Answers.Texts), 0)
		p.equal(p.page(p.host).Given, "")
	},
	"a lead's erasure reaches what colleagues wrote, also unheard of": func(p *plan) {
		p.do(p.founder, m.NameTeam{Arrival: p.guest, Role: m.TeamPastoral, Person: p.person(p.host)})
		p.worries(p.founder, "The cold")
		do(p.t, p.host, m.RecordAnswers{Arrival: p.guest, Texts: map[m.Field]string{m.FieldMotives: "Debts"}})
		p.do(p.lead, m.EraseSubject{Subject: p.guest})
		p.meet()
		p.equal(fmt.Sprint(p.journey(p.lead).Answers.Texts, p.journey(p.host).Answers.Texts, p.page(p.host).Given), "map[] map[]")
		_, err := p.host.Do(p.t.Context(), m.RecordAnswers{Arrival: p.guest, Texts: map[m.Field]string{m.FieldMotives: "Debts"}})
		p.equal(m.CodeOf(err), m.Invalid)
		p.change(p.lead, func(a *m.ArrivalSeen) { a.Personal.Given = "Ada" })
		p.worries(p.lead, "Rain")
		p.equal(p.page(p.host).Given+p.journey(p.host).Answers.Texts[m.FieldWorries], "AdaRain")
	},
	"a pastoral person who has sealed nothing reads on a second computer": func(p *plan) {
		p.host = invite(p.t, p.founder, p.c, p.t.TempDir(), "Pat Care", "RXX", m.RoleVolunteer)
		p.meet()
		p.pastoral(p.host)
		p.worries(p.lead, "The cold")
		p.host = (&stores{p.t, sqlite.Options{Now: p.c.Now}}).Join(p.founder, m.InvitePerson{Person: p.person(p.host)}).(*sqlite.Store)
		p.meet()
		p.equal(p.journey(p.host).Answers.Texts[m.FieldWorries], "The cold")
	},
	"who cannot see a trust's gaps is not told that there are none": func(p *plan) {
		_, err := p.host.Gaps(p.t.Context(), m.GapFilter{Org: "RXX"})
		p.equal(m.CodeOf(err), m.Invalid)
	},
	"answers outlast a visa that is months late, and go with the retention": func(p *plan) {
		p.do(p.lead, m.SetRetention{Org: "RXX", Days: 30})
		p.pastoral(p.host)
		p.worries(p.host, "The cold")
		p.change(p.lead, func(a *m.ArrivalSeen) { a.Facts.At += 120 * 86400 })
		for i, want := range []string{"The cold", ""} {
			p.day(130 + 70*i)
			for _, s := range []*sqlite.Store{p.lead, p.host} {
				p.equal(s.Ripen(p.t.Context()), nil)
				p.equal(p.journey(s).Answers.Texts[m.FieldWorries], want)
			}
		}
	},
	"a new trust reads the answers once they are passed on": func(p *plan) {
		p.worries(p.lead, "The cold")
		p.tick(p.lead, "first_money", m.StepDone, 0)
		former := p.lead
		p.lead = invite(p.t, p.founder, p.c, p.t.TempDir(), "Helen Marsh", "RA2", m.RoleLead)
		p.meet()
		p.equal(p.journey(p.lead).Step("first_money") == nil, true)
		p.change(p.founder, func(a *m.ArrivalSeen) { a.Facts.Org = "RA2" })
		p.day(-10)
		p.lacks(p.lead, m.WantLead, m.WantPastoral)
		p.equal(len(p.journey(p.lead).Answers.Texts), 0)
		p.equal(p.journey(p.lead).Step("first_money").Status, m.StatusLate)
		even(p.t, p.founder, former)
		p.equal([2]bool{p.journey(p.founder).PassOn, p.journey(former).PassOn}, [2]bool{false, true})
		do(p.t, former, m.PassOnJourney{Arrival: p.guest})
		even(p.t, p.founder, former)
		p.meet()
		p.equal(p.journey(p.lead).Answers.Texts[m.FieldWorries], "The cold")
		p.equal(p.journey(p.lead).Step("first_money").Status, m.StatusDone)
	},
	"late steps go to whose turn it is, the lead, the coordinator, and stop with the arrival": func(p *plan) {
		p.pastoral(p.host)
		hear := func() [3]int {
			return [3]int{p.tasksOf(p.host, m.TaskJourneySteps), p.tasksOf(p.lead, m.TaskSeeGaps), p.tasksOf(p.founder, m.TaskLateSteps)}
		}
		p.equal(hear(), [3]int{1, 0, 0})
		p.day(-32)
		p.equal(hear(), [3]int{1, 1, 0})
		p.day(-25)
		p.equal(hear(), [3]int{1, 1, 1})
		for reader, want := range map[*sqlite.Store][2]int{p.host: {1, 0}, p.lead: {0, 0}, p.founder: {0, 1}} {
			home, err := reader.Agenda(p.t.Context(), today.Query{Summary: true, Journeys: true, Brief: true})
			p.equal(err, nil)
			p.equal([2]int{len(home.Journeys), len(home.Trusts)}, want)
		}
		d := p.page(p.lead)
		closing, _ := d.Closing(m.ReasonArrivalCancelled)
		p.do(p.lead, closing)
		p.equal(hear(), [3]int{})
	},
	"many newcomers share a task, and who landed long ago is left alone": func(p *plan) {
		p.do(p.lead, m.CancelBooking{Booking: p.booking}) // a bed would start their calls
		p.day(100)
		p.equal(p.tasksOf(p.lead, m.TaskSeeGaps)+p.tasksOf(p.founder, m.TaskLateSteps), 0)
		for range 8 {
			do(p.t, p.founder, m.RecordAnswers{Arrival: arrival(p.t, p.founder, p.c, "RXX"), Buddy: m.WishYes})
		}
		p.meet()
		p.equal(p.tasksOf(p.lead, m.TaskJourneySteps), 4)
	},
	"a buddy is asked after a week, and silence reaches the pastoral person": func(p *plan) {
		p.pastoral(p.lead)
		p.do(p.lead, m.PlanNextHome{Arrival: p.guest, Home: m.NextHome{State: m.HomeNotNeeded}})
		p.do(p.lead, m.RecordAnswers{Arrival: p.guest, Buddy: m.WishYes})
		p.day(-10)
		p.lacks(p.lead, m.WantBuddy)
		offer := p.do(p.host, m.MakeOffer{Facts: m.OfferFacts{Kind: m.OfferBuddy, Capacity: 1}})
		p.do(p.host, m.AnswerPairing{Pairing: p.do(p.lead, m.AskVolunteer{Offer: offer, Arrival: p.guest}), Accept: true})
		p.day(7)
		p.do(p.host, p.reads(p.host, "Have you been in touch with Adaeze")[3].Do)
		p.lacks(p.lead)
		p.day(10)
		p.lacks(p.lead, m.WantContact)
		p.do(p.lead, p.reads(p.lead, "Nobody has heard from Adaeze")[0].Do)
		p.lacks(p.lead)
		p.tick(p.lead, m.DayAway, m.StepPlanned, p.dates.From+30)
		p.day(39)
		p.lacks(p.lead)
		p.day(85)
		p.do(p.host, p.reads(p.host, "12 weeks as a buddy for Adaeze")[1].Do)
		p.equal(p.tasksOf(p.host, m.TaskKeepInTouch), 0)
	},
	"a pastoral contact reads why she left only if they are a coordinator": func(p *plan) {
		p.day(30)
		p.pastoral(p.host)
		p.do(p.lead, m.RecordLeaving{Arrival: p.guest, Why: "Nearer her sister"})
		p.equal(p.journey(p.host).LeftWhy, "")
		p.do(p.lead, m.ReopenArrival{Arrival: p.guest})
		p.meet()
		expect.Lacks(p.t, p.readable(p.host), "Nearer her sister")
		p.pastoral(p.founder)
		p.do(p.lead, m.RecordLeaving{Arrival: p.guest, Why: "A promotion"})
		p.equal(p.journey(p.founder).LeftWhy, "A promotion")
	},
	"a buddy hears that a leaver's match has ended": func(p *plan) {
		p.leaveOnDay(83)
		p.equal(p.tasksOf(p.host, m.TaskSeePairing), 1)
		p.reads(p.host, "There is no longer any need to support")
	},
	"a buddy hears nothing of a leaver once the 12 weeks are over": func(p *plan) {
		p.leaveOnDay(85)
		p.equal(p.tasksOf(p.host, m.TaskSeePairing), 0)
		p.equal(p.page(p.lead).Pairings[0].State, m.PairingEnded)
	},
	"a finished buddy hears nothing when a record is closed for another reason": func(p *plan) {
		d := p.withBuddyOnDay(85)
		closing, _ := d.Closing(m.ReasonFoundOwnHome)
		p.do(p.lead, closing)
		p.equal(p.tasksOf(p.host, m.TaskSeePairing), 0)
		p.equal(p.page(p.lead).Pairings[0].State, m.PairingEnded)
	},
	"silence reaches a pastoral person who is not a lead": func(p *plan) {
		pastoral := invite(p.t, p.founder, p.c, p.t.TempDir(), "Joan Ede", "RXX", m.RoleVolunteer)
		evenAll(p.t, p.founder, pastoral, p.lead)
		p.pastoral(pastoral)
		offer := p.do(p.host, m.MakeOffer{Facts: m.OfferFacts{Kind: m.OfferBuddy, Capacity: 1}})
		p.do(p.host, m.AnswerPairing{Pairing: p.do(p.lead, m.AskVolunteer{Offer: offer, Arrival: p.guest}), Accept: true})
		evenAll(p.t, p.founder, pastoral, p.lead)
		p.day(7)
		p.equal(p.tasksOf(p.host, m.TaskKeepInTouch)-p.tasksOf(pastoral, m.TaskNoContact), 1)
		p.day(11)
		p.equal(p.tasksOf(pastoral, m.TaskNoContact), 1)
	},
	"a lead who moves to another trust can no longer open its worries": func(p *plan) {
		entry := do(p.t, p.lead, m.RecordAnswers{Arrival: p.guest, Texts: map[m.Field]string{m.FieldWorries: "A loan"}}).Refs[0]
		opens := func() (text string) {
			expect.NoError(p.t, p.lead.WithView(p.t.Context(), func(v m.View) error {
				fields, err := v.Opened(entry)
				text = fields[m.FieldWorries]
				return err
			}))
			return text
		}
		p.meet()
		p.equal(opens(), "A loan")
		p.do(p.founder, m.ChangeRoles{Person: p.person(p.lead), Org: "RA2", Roles: m.RoleLead})
		p.equal(opens(), "")
	},
	"a next home counts when it begins in time and no guarantor has refused": func(p *plan) {
		p.pastoral(p.lead)
		p.day(1)
		for _, h := range []m.NextHome{{State: m.HomeLooking}, {State: m.HomeFound, From: p.dates.To + 3}, {State: m.HomeFound, Guarantor: m.GuarantorRefused}} {
			p.do(p.lead, m.PlanNextHome{Arrival: p.guest, Home: h})
			p.lacks(p.lead, m.WantNextHome)
		}
		p.do(p.lead, m.PlanNextHome{Arrival: p.guest, Home: m.NextHome{State: m.HomeFound, From: p.dates.To}})
		p.lacks(p.lead)
		p.do(p.lead, m.PlanNextHome{Arrival: p.guest})
		p.dates = m.Range{From: p.dates.To, To: p.dates.To + 28}
		p.book(p.host, p.room)
		p.lacks(p.lead)
	},
	"two records of one person keep both journeys": func(p *plan) {
		twin := arrival(p.t, p.lead, p.c, "RXX")
		p.do(p.lead, m.TickStep{Arrival: twin, Step: "first_money", State: m.StepDone})
		p.do(p.lead, m.NameTeam{Arrival: twin, Role: m.TeamManager, Name: "Claire Denholm"})
		p.do(p.lead, m.SamePerson{Arrival: p.guest, Other: twin})
		p.equal(p.journey(p.lead).Step("first_money").Status, m.StatusDone)
		p.equal(p.journey(p.lead).Team[m.TeamManager].Name, "Claire Denholm")
	},
}

func TestJourneys(t *testing.T) {
	for name, play := range journeys {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := newPlan(t)
			play(p)
			p.meet()
			p.equal(sure(p.lead.Digest(t.Context())), sure(p.founder.Digest(t.Context())))
		})
	}
}

// withBuddyOnDay gives the guest a buddy, and returns her page on a later day.
func (p *plan) withBuddyOnDay(n int) m.ArrivalDetail {
	offer := p.do(p.host, m.MakeOffer{Facts: m.OfferFacts{Kind: m.OfferBuddy, Capacity: 1}})
	p.do(p.host, m.AnswerPairing{Pairing: p.do(p.lead, m.AskVolunteer{Offer: offer, Arrival: p.guest}), Accept: true})
	p.day(n)
	return p.page(p.lead)
}

// leaveOnDay records that a guest who has a buddy has left the trust.
func (p *plan) leaveOnDay(n int) {
	d := p.withBuddyOnDay(n)
	closing, _ := d.Closing(m.ReasonLeft)
	p.do(p.lead, m.RecordLeaving{Arrival: p.guest, Open: closing.Open})
}
