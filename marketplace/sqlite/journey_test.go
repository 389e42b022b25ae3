package sqlite_test

import (
	"fmt"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// journey returns the guest's journey, as a store shows it.
func (p *plan) journey(s *sqlite.Store) *arrivals.Journey {
	return new(sure(s.Journey(p.t.Context(), p.guest)))
}

// unfilteredPage returns what a store can open of the guest's page, even if its user is not shown that page.
func (p *plan) unfilteredPage(s *sqlite.Store) arrivals.ArrivalDetail {
	return sure(sqlite.Unfiltered{Of: s}.ArrivalDetail(p.t.Context(), p.guest))
}

// unfilteredJourney does the same for her journey.
func (p *plan) unfilteredJourney(s *sqlite.Store) *arrivals.Journey {
	return new(sure(sqlite.Unfiltered{Of: s}.Journey(p.t.Context(), p.guest)))
}

// person returns the user of a store.
func (p *plan) person(s *sqlite.Store) core.ID { return sure(s.Me(p.t.Context())).Person }

// tick records the state of a step in the guest's journey.
func (p *plan) tick(s *sqlite.Store, step string, state core.StepState, on core.Date) {
	p.t.Helper()
	p.do(s, p.journey(s).Tick(step, state, on))
}

func (p *plan) pastoral(s *sqlite.Store) {
	p.do(p.lead, arrivals.NameTeam{Arrival: p.guest, Role: core.TeamPastoral, Person: p.person(s)})
}

func (p *plan) worries(by *sqlite.Store, text string) {
	p.do(by, arrivals.RecordAnswers{Arrival: p.guest, Texts: map[core.Field]string{core.FieldWorries: text}})
}

// day sets the clock to some days after the landing.
func (p *plan) day(n int) { p.c.now = p.c.now.AddDate(0, 0, int(p.dates.From-core.DateOf(p.c.now))+n) }

func (p *plan) lacks(s *sqlite.Store, want ...arrivals.Want) {
	p.t.Helper()
	var got []arrivals.Want
	for _, r := range sure(s.Gaps(p.t.Context(), arrivals.GapFilter{})).Rows {
		got = append(got, r.Missing()...)
	}
	p.equal(fmt.Sprint(got), fmt.Sprint(want))
}

// tasksOf counts someone's tasks of a kind, including those about journeys.
func (p *plan) tasksOf(s *sqlite.Store, kind core.TaskKind) int {
	all := append(sure(s.Today(p.t.Context())).Tasks, sure(s.Agenda(p.t.Context(), today.Query{Journeys: true})).Journeys...)
	return len(slices.DeleteFunc(all, func(t command.Task) bool { return t.Kind != kind }))
}

var journeys = map[string]func(*plan){
	"a flight that moved before the tick, unheard of, is told again": func(p *plan) {
		seen := p.page(p.lead)
		next := seen.Seen()
		next.Facts.At += 2 * 86400
		do(p.t, p.lead, arrivals.ChangeArrival{Arrival: p.guest, Facts: next.Facts})
		p.day(-20)
		p.tick(p.founder, "manager_ready", core.StepDone, 0)
		p.equal(p.journey(p.lead).Step("bank").Due, p.dates.From+7)
		p.equal(p.journey(p.lead).Step("pickup_arranged").Status, arrivals.StatusOpen)
		p.do(p.lead, p.reads(p.lead, "Send an update: the flight now lands on "+(p.dates.From+2).Long())[0].Do)
		p.equal(p.journey(p.founder).Step("manager_ready").Status, arrivals.StatusDone)
	},
	"of two ticks the earlier day counts, and an undo takes only what it saw": func(p *plan) {
		today := core.DateOf(p.c.now)
		do(p.t, p.lead, arrivals.TickStep{Arrival: p.guest, Step: "bank", State: core.StepDone, On: today - 2})
		p.tick(p.founder, "bank", core.StepDone, 0)
		p.equal(p.journey(p.founder).Step("bank").On, today-2)
		p.tick(p.founder, "bank", core.StepOpen, 0)
		p.equal(p.journey(p.lead).Step("bank").Status, arrivals.StatusOpen)
		do(p.t, p.founder, arrivals.TickStep{Arrival: p.guest, Step: "gp", State: core.StepDone})
		do(p.t, p.lead, arrivals.TickStep{Arrival: p.guest, Step: "gp", State: core.StepDone})
		p.tick(p.lead, "gp", core.StepOpen, 0)
		p.equal(p.journey(p.lead).Step("gp").Status, arrivals.StatusDone)
	},
	"a pastoral person who is no lead reads and ticks until they leave": func(p *plan) {
		p.worries(p.lead, "The cold")
		_, err := p.host.Do(p.t.Context(), arrivals.TickStep{Arrival: p.guest, Step: "gp", State: core.StepDone})
		p.equal(core.CodeOf(err), core.NotAllowed)
		p.pastoral(p.host)
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Personal.Phone, a.Personal.Note = "07700 900111", "For leads" })
		p.equal(p.unfilteredPage(p.host).Phone+p.unfilteredPage(p.host).Note, "07700 900111")
		p.equal(p.unfilteredJourney(p.host).Answers.Texts[core.FieldWorries], "The cold")
		p.reads(p.host, "Adaeze Nwosu: Hold a welcome call")
		p.day(-10)
		p.tick(p.host, "osce_passed", core.StepDone, 0)
		p.equal(p.journey(p.lead).Step("preceptor_met").Due, p.dates.From+21)
		p.do(p.founder, members.ChangeRoles{Person: p.person(p.host), Org: "RA2"})
		p.lacks(p.lead, arrivals.WantBed, arrivals.WantPickup, arrivals.WantPastoral)
		p.equal(p.journey(p.lead).Step("welcome_call").Turn, p.person(p.lead))
		p.equal(len(p.unfilteredJourney(p.host).Answers.Texts), 0)
	},
	"the pastoral person's new laptop reads what the lost one did": func(p *plan) {
		p.pastoral(p.host)
		p.worries(p.host, "The cold")
		p.do(p.founder, members.RevokeDevice{Device: p.host.Device(), Reason: core.ReasonLost})
		person := p.journey(p.lead).Team[core.TeamPastoral].Person
		p.host = (&stores{p.t, sqlite.Options{Now: p.c.Now}}).Join(p.founder, members.InvitePerson{Person: person}).(*sqlite.Store)
		p.meet()
		p.meet()
		p.equal(p.unfilteredJourney(p.host).Answers.Texts[core.FieldWorries], "The cold")
	},
	"erasing reaches answers and copies": func(p *plan) {
		p.pastoral(p.host)
		p.worries(p.lead, "The cold")
		p.do(p.lead, amend.EraseSubject{Subject: p.guest})
		p.equal(len(p.journey(p.lead).Answers.Texts)+len(p.unfilteredJourney(p.host).Answers.Texts), 0)
		p.equal(p.unfilteredPage(p.host).Given, "")
	},
	"a lead's erasure reaches what colleagues wrote, also unheard of": func(p *plan) {
		p.do(p.founder, arrivals.NameTeam{Arrival: p.guest, Role: core.TeamPastoral, Person: p.person(p.host)})
		p.worries(p.founder, "The cold")
		do(p.t, p.host, arrivals.RecordAnswers{Arrival: p.guest, Texts: map[core.Field]string{core.FieldMotives: "Debts"}})
		p.do(p.lead, amend.EraseSubject{Subject: p.guest})
		p.meet()
		p.equal(fmt.Sprint(p.journey(p.lead).Answers.Texts, p.unfilteredJourney(p.host).Answers.Texts, p.unfilteredPage(p.host).Given), "map[] map[]")
		_, err := p.host.Do(p.t.Context(), arrivals.RecordAnswers{Arrival: p.guest, Texts: map[core.Field]string{core.FieldMotives: "Debts"}})
		p.equal(core.CodeOf(err), core.Invalid)
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Personal.Given = "Ada" })
		p.worries(p.lead, "Rain")
		p.equal(p.unfilteredPage(p.host).Given+p.unfilteredJourney(p.host).Answers.Texts[core.FieldWorries], "AdaRain")
	},
	"a pastoral person who has sealed nothing reads on a second computer": func(p *plan) {
		p.host = invite(p.t, p.founder, p.c, p.t.TempDir(), "Pat Care", "RXX", core.RoleVolunteer)
		p.meet()
		p.pastoral(p.host)
		p.worries(p.lead, "The cold")
		p.host = (&stores{p.t, sqlite.Options{Now: p.c.Now}}).Join(p.founder, members.InvitePerson{Person: p.person(p.host)}).(*sqlite.Store)
		p.meet()
		p.equal(p.unfilteredJourney(p.host).Answers.Texts[core.FieldWorries], "The cold")
	},
	"who cannot see a trust's gaps is not told that there are none": func(p *plan) {
		_, err := p.host.Gaps(p.t.Context(), arrivals.GapFilter{Org: "RXX"})
		p.equal(core.CodeOf(err), core.Invalid)
	},
	"answers outlast a visa that is months late, and go with the retention": func(p *plan) {
		p.do(p.lead, amend.SetRetention{Org: "RXX", Days: 30})
		p.pastoral(p.host)
		p.worries(p.host, "The cold")
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.At += 120 * 86400 })
		for i, want := range []string{"The cold", ""} {
			p.day(130 + 70*i)
			for _, s := range []*sqlite.Store{p.lead, p.host} {
				p.equal(s.Ripen(p.t.Context()), nil)
				p.equal(p.unfilteredJourney(s).Answers.Texts[core.FieldWorries], want)
			}
		}
	},
	"a new trust reads the answers once they are passed on": func(p *plan) {
		p.worries(p.lead, "The cold")
		p.tick(p.lead, "first_money", core.StepDone, 0)
		former := p.lead
		p.lead = invite(p.t, p.founder, p.c, p.t.TempDir(), "Helen Marsh", "RA2", core.RoleLead)
		p.meet()
		p.equal(p.journey(p.lead).Step("first_money") == nil, true)
		p.change(p.founder, func(a *arrivals.ArrivalSeen) { a.Facts.Org = "RA2" })
		p.day(-10)
		p.lacks(p.lead, arrivals.WantLead, arrivals.WantPastoral)
		p.equal(len(p.journey(p.lead).Answers.Texts), 0)
		p.equal(p.journey(p.lead).Step("first_money").Status, arrivals.StatusLate)
		even(p.t, p.founder, former)
		p.equal([2]bool{p.journey(p.founder).PassOn, p.unfilteredJourney(former).PassOn}, [2]bool{false, true})
		do(p.t, former, arrivals.PassOnJourney{Arrival: p.guest})
		even(p.t, p.founder, former)
		p.meet()
		p.equal(p.journey(p.lead).Answers.Texts[core.FieldWorries], "The cold")
		p.equal(p.journey(p.lead).Step("first_money").Status, arrivals.StatusDone)
	},
	"late steps go to whose turn it is, the lead, the coordinator, and stop with the arrival": func(p *plan) {
		p.pastoral(p.host)
		hear := func() [3]int {
			return [3]int{p.tasksOf(p.host, arrivals.TaskJourneySteps), p.tasksOf(p.lead, arrivals.TaskSeeGaps), p.tasksOf(p.founder, arrivals.TaskLateSteps)}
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
		closing, _ := d.Closing(core.ReasonArrivalCancelled)
		p.do(p.lead, closing)
		p.equal(hear(), [3]int{})
	},
	"many newcomers share a task, and who landed long ago is left alone": func(p *plan) {
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking}) // a bed would start their calls
		p.day(100)
		p.equal(p.tasksOf(p.lead, arrivals.TaskSeeGaps)+p.tasksOf(p.founder, arrivals.TaskLateSteps), 0)
		for range 8 {
			do(p.t, p.founder, arrivals.RecordAnswers{Arrival: theArrival(p.t, p.founder, p.c, "RXX"), Buddy: core.WishYes})
		}
		p.meet()
		p.equal(p.tasksOf(p.lead, arrivals.TaskJourneySteps), 4)
	},
	"a buddy is asked after a week, and silence reaches the pastoral person": func(p *plan) {
		p.pastoral(p.lead)
		p.do(p.lead, arrivals.PlanNextHome{Arrival: p.guest, Home: core.NextHome{State: core.HomeNotNeeded}})
		p.do(p.lead, arrivals.RecordAnswers{Arrival: p.guest, Buddy: core.WishYes})
		p.day(-10)
		p.lacks(p.lead, arrivals.WantBuddy)
		offer := p.do(p.host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
		p.do(p.host, volunteers.AnswerPairing{Pairing: p.do(p.lead, volunteers.AskVolunteer{Offer: offer, Arrival: p.guest}), Accept: true})
		p.day(7)
		p.do(p.host, p.reads(p.host, "Have you been in touch with Adaeze")[3].Do)
		p.lacks(p.lead)
		p.day(10)
		p.lacks(p.lead, arrivals.WantContact)
		p.do(p.lead, p.reads(p.lead, "Nobody has heard from Adaeze")[0].Do)
		p.lacks(p.lead)
		p.tick(p.lead, core.DayAway, core.StepPlanned, p.dates.From+30)
		p.day(39)
		p.lacks(p.lead)
		p.day(85)
		p.do(p.host, p.reads(p.host, "12 weeks as a buddy for Adaeze")[1].Do)
		p.equal(p.tasksOf(p.host, arrivals.TaskKeepInTouch), 0)
	},
	"a pastoral contact reads why she left only if they are a coordinator": func(p *plan) {
		p.day(30)
		p.pastoral(p.host)
		p.do(p.lead, arrivals.RecordLeaving{Arrival: p.guest, Why: "Nearer her sister"})
		p.equal(p.unfilteredJourney(p.host).LeftWhy, "")
		p.do(p.lead, guests.ReopenArrival{Arrival: p.guest})
		p.meet()
		expect.Lacks(p.t, p.readable(p.host), "Nearer her sister")
		p.pastoral(p.founder)
		p.do(p.lead, arrivals.RecordLeaving{Arrival: p.guest, Why: "A promotion"})
		p.equal(p.journey(p.founder).LeftWhy, "A promotion")
	},
	"a buddy hears that a leaver's match has ended": func(p *plan) {
		p.leaveOnDay(83)
		p.equal(p.tasksOf(p.host, command.TaskSeePairing), 1)
		p.reads(p.host, "There is no longer any need to support")
	},
	"a buddy hears nothing of a leaver once the 12 weeks are over": func(p *plan) {
		p.leaveOnDay(85)
		p.equal(p.tasksOf(p.host, command.TaskSeePairing), 0)
		p.equal(p.page(p.lead).Pairings[0].State, core.PairingEnded)
	},
	"a finished buddy hears nothing when a record is closed for another reason": func(p *plan) {
		d := p.withBuddyOnDay(85)
		closing, _ := d.Closing(core.ReasonFoundOwnHome)
		p.do(p.lead, closing)
		p.equal(p.tasksOf(p.host, command.TaskSeePairing), 0)
		p.equal(p.page(p.lead).Pairings[0].State, core.PairingEnded)
	},
	"silence reaches a pastoral person who is not a lead": func(p *plan) {
		pastoral := invite(p.t, p.founder, p.c, p.t.TempDir(), "Joan Ede", "RXX", core.RoleVolunteer)
		evenAll(p.t, p.founder, pastoral, p.lead)
		p.pastoral(pastoral)
		offer := p.do(p.host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
		p.do(p.host, volunteers.AnswerPairing{Pairing: p.do(p.lead, volunteers.AskVolunteer{Offer: offer, Arrival: p.guest}), Accept: true})
		evenAll(p.t, p.founder, pastoral, p.lead)
		p.day(7)
		p.equal(p.tasksOf(p.host, arrivals.TaskKeepInTouch)-p.tasksOf(pastoral, arrivals.TaskNoContact), 1)
		p.day(11)
		p.equal(p.tasksOf(pastoral, arrivals.TaskNoContact), 1)
	},
	"a lead who moves to another trust can no longer open its worries": func(p *plan) {
		entry := do(p.t, p.lead, arrivals.RecordAnswers{Arrival: p.guest, Texts: map[core.Field]string{core.FieldWorries: "A loan"}}).Refs[0]
		opens := func() (text string) {
			expect.NoError(p.t, p.lead.WithView(p.t.Context(), func(v command.View) error {
				fields, err := v.Opened(entry)
				text = fields[core.FieldWorries]
				return err
			}))
			return text
		}
		p.meet()
		p.equal(opens(), "A loan")
		p.do(p.founder, members.ChangeRoles{Person: p.person(p.lead), Org: "RA2", Roles: core.RoleLead})
		p.equal(opens(), "")
	},
	"a next home counts when it begins in time and no guarantor has refused": func(p *plan) {
		p.pastoral(p.lead)
		p.day(1)
		for _, h := range []core.NextHome{{State: core.HomeLooking}, {State: core.HomeFound, From: p.dates.To + 3}, {State: core.HomeFound, Guarantor: core.GuarantorRefused}} {
			p.do(p.lead, arrivals.PlanNextHome{Arrival: p.guest, Home: h})
			p.lacks(p.lead, arrivals.WantNextHome)
		}
		p.do(p.lead, arrivals.PlanNextHome{Arrival: p.guest, Home: core.NextHome{State: core.HomeFound, From: p.dates.To}})
		p.lacks(p.lead)
		p.do(p.lead, arrivals.PlanNextHome{Arrival: p.guest})
		p.dates = core.Range{From: p.dates.To, To: p.dates.To + 28}
		p.book(p.host, p.room)
		p.lacks(p.lead)
	},
	"two records of one person keep both journeys": func(p *plan) {
		twin := theArrival(p.t, p.lead, p.c, "RXX")
		p.do(p.lead, arrivals.TickStep{Arrival: twin, Step: "first_money", State: core.StepDone})
		p.do(p.lead, arrivals.NameTeam{Arrival: twin, Role: core.TeamManager, Name: "Claire Denholm"})
		p.do(p.lead, amend.SamePerson{Arrival: p.guest, Other: twin})
		p.equal(p.journey(p.lead).Step("first_money").Status, arrivals.StatusDone)
		p.equal(p.journey(p.lead).Team[core.TeamManager].Name, "Claire Denholm")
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
func (p *plan) withBuddyOnDay(n int) arrivals.ArrivalDetail {
	offer := p.do(p.host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
	p.do(p.host, volunteers.AnswerPairing{Pairing: p.do(p.lead, volunteers.AskVolunteer{Offer: offer, Arrival: p.guest}), Accept: true})
	p.day(n)
	return p.page(p.lead)
}

// leaveOnDay records that a guest who has a buddy has left the trust.
func (p *plan) leaveOnDay(n int) {
	d := p.withBuddyOnDay(n)
	closing, _ := d.Closing(core.ReasonLeft)
	p.do(p.lead, arrivals.RecordLeaving{Arrival: p.guest, Open: closing.Open})
}
