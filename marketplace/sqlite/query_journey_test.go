package sqlite_test

import (
	"fmt"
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
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// unfilteredPage returns what a store can open of the guest's page, even if its user is not shown that page.
func unfilteredPage(p *storetest.Plan, s *sqlite.Store) arrivals.ArrivalDetail {
	return storetest.Must(sqlite.Unfiltered{Of: s}.ArrivalDetail(p.T.Context(), p.Guest))
}

// unfilteredJourney does the same for her journey.
func unfilteredJourney(p *storetest.Plan, s *sqlite.Store) *arrivals.Journey {
	return new(storetest.Must(sqlite.Unfiltered{Of: s}.Journey(p.T.Context(), p.Guest)))
}

func namePastoral(p *storetest.Plan, s *sqlite.Store) {
	p.Do(p.Lead, arrivals.NameTeam{Arrival: p.Guest, Role: core.TeamPastoral, Person: p.Person(s)})
}

func recordWorries(p *storetest.Plan, by *sqlite.Store, text string) {
	p.Do(by, arrivals.RecordAnswers{Arrival: p.Guest, Texts: map[core.Field]string{core.FieldWorries: text}})
}

func wantGaps(p *storetest.Plan, s *sqlite.Store, want ...arrivals.Want) {
	p.T.Helper()
	var got []arrivals.Want
	for _, r := range storetest.Must(s.Gaps(p.T.Context(), arrivals.GapFilter{})).Rows {
		got = append(got, r.Missing()...)
	}
	p.Equal(fmt.Sprint(got), fmt.Sprint(want))
}

var journeys = map[string]func(*storetest.Plan){
	"a flight that moved before the tick, unheard of, is told again": func(p *storetest.Plan) {
		seen := p.Page(p.Lead)
		next := seen.Seen()
		next.Facts.At += 2 * 86400
		storetest.Do(p.T, p.Lead, arrivals.ChangeArrival{Arrival: p.Guest, Facts: next.Facts})
		p.SetDay(-20)
		p.Tick(p.Founder, "manager_ready", core.StepDone, 0)
		p.Equal(p.Journey(p.Lead).Step("bank").Due, p.Dates.From+7)
		p.Equal(p.Journey(p.Lead).Step("pickup_arranged").Status, arrivals.StatusOpen)
		p.Do(p.Lead, p.WantTask(p.Lead, "Send an update: the flight now lands on "+(p.Dates.From+2).Long())[0].Do)
		p.Equal(p.Journey(p.Founder).Step("manager_ready").Status, arrivals.StatusDone)
	},
	"of two ticks the earlier day counts, and an undo takes only what it saw": func(p *storetest.Plan) {
		today := core.DateOf(p.Clock.Time)
		storetest.Do(p.T, p.Lead, arrivals.TickStep{Arrival: p.Guest, Step: "bank", State: core.StepDone, On: today - 2})
		p.Tick(p.Founder, "bank", core.StepDone, 0)
		p.Equal(p.Journey(p.Founder).Step("bank").On, today-2)
		p.Tick(p.Founder, "bank", core.StepOpen, 0)
		p.Equal(p.Journey(p.Lead).Step("bank").Status, arrivals.StatusOpen)
		storetest.Do(p.T, p.Founder, arrivals.TickStep{Arrival: p.Guest, Step: "gp", State: core.StepDone})
		storetest.Do(p.T, p.Lead, arrivals.TickStep{Arrival: p.Guest, Step: "gp", State: core.StepDone})
		p.Tick(p.Lead, "gp", core.StepOpen, 0)
		p.Equal(p.Journey(p.Lead).Step("gp").Status, arrivals.StatusDone)
	},
	"a pastoral person who is no lead reads and ticks until they leave": func(p *storetest.Plan) {
		recordWorries(p, p.Lead, "The cold")
		_, err := p.Host.Do(p.T.Context(), arrivals.TickStep{Arrival: p.Guest, Step: "gp", State: core.StepDone})
		p.Equal(core.CodeOf(err), core.NotAllowed)
		namePastoral(p, p.Host)
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Personal.Phone, a.Personal.Note = "07700 900111", "For leads" })
		p.Equal(unfilteredPage(p, p.Host).Phone+unfilteredPage(p, p.Host).Note, "07700 900111")
		p.Equal(unfilteredJourney(p, p.Host).Answers.Texts[core.FieldWorries], "The cold")
		p.WantTask(p.Host, "Adaeze Nwosu: Hold a welcome call")
		p.SetDay(-10)
		p.Tick(p.Host, "osce_passed", core.StepDone, 0)
		p.Equal(p.Journey(p.Lead).Step("preceptor_met").Due, p.Dates.From+21)
		p.Do(p.Founder, members.ChangeRoles{Person: p.Person(p.Host), Org: "RA2"})
		wantGaps(p, p.Lead, arrivals.WantBed, arrivals.WantPickup, arrivals.WantPastoral)
		p.Equal(p.Journey(p.Lead).Step("welcome_call").Turn, p.Person(p.Lead))
		p.Equal(len(unfilteredJourney(p, p.Host).Answers.Texts), 0)
	},
	"the pastoral person's new laptop reads what the lost one did": func(p *storetest.Plan) {
		namePastoral(p, p.Host)
		recordWorries(p, p.Host, "The cold")
		p.Do(p.Founder, members.RevokeDevice{Device: p.Host.Device(), Reason: core.ReasonLost})
		person := p.Journey(p.Lead).Team[core.TeamPastoral].Person
		p.Host = (&stores{p.T, sqlite.Options{Now: p.Clock.Now}}).Join(p.Founder, members.InvitePerson{Person: person}).(*sqlite.Store)
		p.Share()
		p.Share()
		p.Equal(unfilteredJourney(p, p.Host).Answers.Texts[core.FieldWorries], "The cold")
	},
	"erasing reaches answers and copies": func(p *storetest.Plan) {
		namePastoral(p, p.Host)
		recordWorries(p, p.Lead, "The cold")
		p.Do(p.Lead, amend.EraseSubject{Subject: p.Guest})
		p.Equal(len(p.Journey(p.Lead).Answers.Texts)+len(unfilteredJourney(p, p.Host).Answers.Texts), 0)
		p.Equal(unfilteredPage(p, p.Host).Given, "")
	},
	"a lead's erasure reaches what colleagues wrote, also unheard of": func(p *storetest.Plan) {
		p.Do(p.Founder, arrivals.NameTeam{Arrival: p.Guest, Role: core.TeamPastoral, Person: p.Person(p.Host)})
		recordWorries(p, p.Founder, "The cold")
		storetest.Do(p.T, p.Host, arrivals.RecordAnswers{Arrival: p.Guest, Texts: map[core.Field]string{core.FieldMotives: "Debts"}})
		p.Do(p.Lead, amend.EraseSubject{Subject: p.Guest})
		p.Share()
		p.Equal(fmt.Sprint(p.Journey(p.Lead).Answers.Texts, unfilteredJourney(p, p.Host).Answers.Texts, unfilteredPage(p, p.Host).Given), "map[] map[]")
		_, err := p.Host.Do(p.T.Context(), arrivals.RecordAnswers{Arrival: p.Guest, Texts: map[core.Field]string{core.FieldMotives: "Debts"}})
		p.Equal(core.CodeOf(err), core.Invalid)
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Personal.Given = "Ada" })
		recordWorries(p, p.Lead, "Rain")
		p.Equal(unfilteredPage(p, p.Host).Given+unfilteredJourney(p, p.Host).Answers.Texts[core.FieldWorries], "AdaRain")
	},
	"a pastoral person who has sealed nothing reads on a second computer": func(p *storetest.Plan) {
		p.Host = storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Pat Care", "RXX", core.RoleVolunteer)
		p.Share()
		namePastoral(p, p.Host)
		recordWorries(p, p.Lead, "The cold")
		p.Host = (&stores{p.T, sqlite.Options{Now: p.Clock.Now}}).Join(p.Founder, members.InvitePerson{Person: p.Person(p.Host)}).(*sqlite.Store)
		p.Share()
		p.Equal(unfilteredJourney(p, p.Host).Answers.Texts[core.FieldWorries], "The cold")
	},
	"who cannot see a trust's gaps is not told that there are none": func(p *storetest.Plan) {
		_, err := p.Host.Gaps(p.T.Context(), arrivals.GapFilter{Org: "RXX"})
		p.Equal(core.CodeOf(err), core.Invalid)
	},
	"answers outlast a visa that is months late, and go with the retention": func(p *storetest.Plan) {
		p.Do(p.Lead, amend.SetRetention{Org: "RXX", Days: 30})
		namePastoral(p, p.Host)
		recordWorries(p, p.Host, "The cold")
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.At += 120 * 86400 })
		for i, want := range []string{"The cold", ""} {
			p.SetDay(130 + 70*i)
			for _, s := range []*sqlite.Store{p.Lead, p.Host} {
				p.Equal(s.Ripen(p.T.Context()), nil)
				p.Equal(unfilteredJourney(p, s).Answers.Texts[core.FieldWorries], want)
			}
		}
	},
	"a new trust reads the answers once they are passed on": func(p *storetest.Plan) {
		recordWorries(p, p.Lead, "The cold")
		p.Tick(p.Lead, "first_money", core.StepDone, 0)
		former := p.Lead
		p.Lead = storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Helen Marsh", "RA2", core.RoleLead)
		p.Share()
		p.Equal(p.Journey(p.Lead).Step("first_money") == nil, true)
		p.Change(p.Founder, func(a *arrivals.ArrivalSeen) { a.Facts.Org = "RA2" })
		p.SetDay(-10)
		wantGaps(p, p.Lead, arrivals.WantLead, arrivals.WantPastoral)
		p.Equal(len(p.Journey(p.Lead).Answers.Texts), 0)
		p.Equal(p.Journey(p.Lead).Step("first_money").Status, arrivals.StatusLate)
		storetest.Exchange(p.T, p.Founder, former)
		p.Equal([2]bool{p.Journey(p.Founder).PassOn, unfilteredJourney(p, former).PassOn}, [2]bool{false, true})
		storetest.Do(p.T, former, arrivals.PassOnJourney{Arrival: p.Guest})
		storetest.Exchange(p.T, p.Founder, former)
		p.Share()
		p.Equal(p.Journey(p.Lead).Answers.Texts[core.FieldWorries], "The cold")
		p.Equal(p.Journey(p.Lead).Step("first_money").Status, arrivals.StatusDone)
	},
	"late steps go to whose turn it is, the lead, the coordinator, and stop with the arrival": func(p *storetest.Plan) {
		namePastoral(p, p.Host)
		hear := func() [3]int {
			return [3]int{p.CountTasks(p.Host, arrivals.TaskJourneySteps), p.CountTasks(p.Lead, arrivals.TaskSeeGaps), p.CountTasks(p.Founder, arrivals.TaskLateSteps)}
		}
		p.Equal(hear(), [3]int{1, 0, 0})
		p.SetDay(-32)
		p.Equal(hear(), [3]int{1, 1, 0})
		p.SetDay(-25)
		p.Equal(hear(), [3]int{1, 1, 1})
		for reader, want := range map[*sqlite.Store][2]int{p.Host: {1, 0}, p.Lead: {0, 0}, p.Founder: {0, 1}} {
			home, err := reader.Agenda(p.T.Context(), today.Query{Summary: true, Journeys: true, Brief: true})
			p.Equal(err, nil)
			p.Equal([2]int{len(home.Journeys), len(home.Trusts)}, want)
		}
		d := p.Page(p.Lead)
		closing, _ := d.Closing(core.ReasonArrivalCancelled)
		p.Do(p.Lead, closing)
		p.Equal(hear(), [3]int{})
	},
	"many newcomers share a task, and who landed long ago is left alone": func(p *storetest.Plan) {
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking}) // a bed would start their calls
		p.SetDay(100)
		p.Equal(p.CountTasks(p.Lead, arrivals.TaskSeeGaps)+p.CountTasks(p.Founder, arrivals.TaskLateSteps), 0)
		for range 8 {
			storetest.Do(p.T, p.Founder, arrivals.RecordAnswers{Arrival: storetest.AddArrival(p.T, p.Founder, p.Clock, "RXX"), Buddy: core.WishYes})
		}
		p.Share()
		p.Equal(p.CountTasks(p.Lead, arrivals.TaskJourneySteps), 4)
	},
	"a buddy is asked after a week, and silence reaches the pastoral person": func(p *storetest.Plan) {
		namePastoral(p, p.Lead)
		p.Do(p.Lead, arrivals.PlanNextHome{Arrival: p.Guest, Home: core.NextHome{State: core.HomeNotNeeded}})
		p.Do(p.Lead, arrivals.RecordAnswers{Arrival: p.Guest, Buddy: core.WishYes})
		p.SetDay(-10)
		wantGaps(p, p.Lead, arrivals.WantBuddy)
		offer := p.Do(p.Host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
		p.Do(p.Host, volunteers.AnswerPairing{Pairing: p.Do(p.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: p.Guest}), Accept: true})
		p.SetDay(7)
		p.Do(p.Host, p.WantTask(p.Host, "Have you been in touch with Adaeze")[3].Do)
		wantGaps(p, p.Lead)
		p.SetDay(10)
		wantGaps(p, p.Lead, arrivals.WantContact)
		p.Do(p.Lead, p.WantTask(p.Lead, "Nobody has heard from Adaeze")[0].Do)
		wantGaps(p, p.Lead)
		p.Tick(p.Lead, core.DayAway, core.StepPlanned, p.Dates.From+30)
		p.SetDay(39)
		wantGaps(p, p.Lead)
		p.SetDay(85)
		p.Do(p.Host, p.WantTask(p.Host, "12 weeks as a buddy for Adaeze")[1].Do)
		p.Equal(p.CountTasks(p.Host, arrivals.TaskKeepInTouch), 0)
	},
	"a pastoral contact reads why she left only if they are a coordinator": func(p *storetest.Plan) {
		p.SetDay(30)
		namePastoral(p, p.Host)
		p.Do(p.Lead, arrivals.RecordLeaving{Arrival: p.Guest, Why: "Nearer her sister"})
		p.Equal(unfilteredJourney(p, p.Host).LeftWhy, "")
		p.Do(p.Lead, guests.ReopenArrival{Arrival: p.Guest})
		p.Share()
		expect.Lacks(p.T, readableAt(p, p.Host), "Nearer her sister")
		namePastoral(p, p.Founder)
		p.Do(p.Lead, arrivals.RecordLeaving{Arrival: p.Guest, Why: "A promotion"})
		p.Equal(p.Journey(p.Founder).LeftWhy, "A promotion")
	},
	"a buddy hears that a leaver's match has ended": func(p *storetest.Plan) {
		leaveOnDay(p, 83)
		p.Equal(p.CountTasks(p.Host, command.TaskSeePairing), 1)
		p.WantTask(p.Host, "There is no longer any need to support")
	},
	"a buddy hears nothing of a leaver once the 12 weeks are over": func(p *storetest.Plan) {
		leaveOnDay(p, 85)
		p.Equal(p.CountTasks(p.Host, command.TaskSeePairing), 0)
		p.Equal(p.Page(p.Lead).Pairings[0].State, core.PairingEnded)
	},
	"a finished buddy hears nothing when a record is closed for another reason": func(p *storetest.Plan) {
		d := withBuddyOnDay(p, 85)
		closing, _ := d.Closing(core.ReasonFoundOwnHome)
		p.Do(p.Lead, closing)
		p.Equal(p.CountTasks(p.Host, command.TaskSeePairing), 0)
		p.Equal(p.Page(p.Lead).Pairings[0].State, core.PairingEnded)
	},
	"silence reaches a pastoral person who is not a lead": func(p *storetest.Plan) {
		pastoral := storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Joan Ede", "RXX", core.RoleVolunteer)
		storetest.ExchangeAll(p.T, p.Founder, pastoral, p.Lead)
		namePastoral(p, pastoral)
		offer := p.Do(p.Host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
		p.Do(p.Host, volunteers.AnswerPairing{Pairing: p.Do(p.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: p.Guest}), Accept: true})
		storetest.ExchangeAll(p.T, p.Founder, pastoral, p.Lead)
		p.SetDay(7)
		p.Equal(p.CountTasks(p.Host, arrivals.TaskKeepInTouch)-p.CountTasks(pastoral, arrivals.TaskNoContact), 1)
		p.SetDay(11)
		p.Equal(p.CountTasks(pastoral, arrivals.TaskNoContact), 1)
	},
	"a lead who moves to another trust can no longer open its worries": func(p *storetest.Plan) {
		entry := storetest.Do(p.T, p.Lead, arrivals.RecordAnswers{Arrival: p.Guest, Texts: map[core.Field]string{core.FieldWorries: "A loan"}}).Refs[0]
		opens := func() (text string) {
			expect.NoError(p.T, p.Lead.WithView(p.T.Context(), func(v command.View) error {
				fields, err := v.Opened(entry)
				text = fields[core.FieldWorries]
				return err
			}))
			return text
		}
		p.Share()
		p.Equal(opens(), "A loan")
		p.Do(p.Founder, members.ChangeRoles{Person: p.Person(p.Lead), Org: "RA2", Roles: core.RoleLead})
		p.Equal(opens(), "")
	},
	"a next home counts when it begins in time and no guarantor has refused": func(p *storetest.Plan) {
		namePastoral(p, p.Lead)
		p.SetDay(1)
		for _, h := range []core.NextHome{{State: core.HomeLooking}, {State: core.HomeFound, From: p.Dates.To + 3}, {State: core.HomeFound, Guarantor: core.GuarantorRefused}} {
			p.Do(p.Lead, arrivals.PlanNextHome{Arrival: p.Guest, Home: h})
			wantGaps(p, p.Lead, arrivals.WantNextHome)
		}
		p.Do(p.Lead, arrivals.PlanNextHome{Arrival: p.Guest, Home: core.NextHome{State: core.HomeFound, From: p.Dates.To}})
		wantGaps(p, p.Lead)
		p.Do(p.Lead, arrivals.PlanNextHome{Arrival: p.Guest})
		p.Dates = core.Range{From: p.Dates.To, To: p.Dates.To + 28}
		p.Book(p.Host, p.Room)
		wantGaps(p, p.Lead)
	},
	"two records of one person keep both journeys": func(p *storetest.Plan) {
		twin := storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")
		p.Do(p.Lead, arrivals.TickStep{Arrival: twin, Step: "first_money", State: core.StepDone})
		p.Do(p.Lead, arrivals.NameTeam{Arrival: twin, Role: core.TeamManager, Name: "Claire Denholm"})
		p.Do(p.Lead, amend.SamePerson{Arrival: p.Guest, Other: twin})
		p.Equal(p.Journey(p.Lead).Step("first_money").Status, arrivals.StatusDone)
		p.Equal(p.Journey(p.Lead).Team[core.TeamManager].Name, "Claire Denholm")
	},
}

func TestJourneys(t *testing.T) {
	for name, play := range journeys {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := storetest.NewPlan(t)
			play(p)
			p.Share()
			p.Equal(storetest.Must(p.Lead.Digest(t.Context())), storetest.Must(p.Founder.Digest(t.Context())))
		})
	}
}

// withBuddyOnDay gives the guest a buddy, and returns her page on a later day.
func withBuddyOnDay(p *storetest.Plan, n int) arrivals.ArrivalDetail {
	offer := p.Do(p.Host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
	p.Do(p.Host, volunteers.AnswerPairing{Pairing: p.Do(p.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: p.Guest}), Accept: true})
	p.SetDay(n)
	return p.Page(p.Lead)
}

// leaveOnDay records that a guest who has a buddy has left the trust.
func leaveOnDay(p *storetest.Plan, n int) {
	d := withBuddyOnDay(p, n)
	closing, _ := d.Closing(core.ReasonLeft)
	p.Do(p.Lead, arrivals.RecordLeaving{Arrival: p.Guest, Open: closing.Open})
}
