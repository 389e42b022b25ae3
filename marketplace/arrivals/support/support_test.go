package support_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// scheme has a coordinator with no other job.
type scheme struct {
	*storetest.World
	coordinator *storetest.Computer
}

func newScheme(t *testing.T) scheme {
	w := &storetest.World{T: t, Now: markettest.Start, Tick: time.Second}
	founding := markettest.Founding(core.DateOf(w.Now))
	return scheme{w, w.Add(sqlite.Found(t.Context(), t.TempDir(), sqlite.Founding{
		System: "Trial", Person: "Ada Price", Org: "RA2", Orgs: founding.Orgs, Cap: founding.Cap, Roles: core.RoleCoordinator | core.RoleRegistrar,
	}, w.Options()))}
}

func (s scheme) wait(days int) { s.Now = s.Now.AddDate(0, 0, days) }

// add records someone who lands in 10 days.
func (s scheme) add(by *storetest.Computer, facts core.ArrivalFacts) core.ID {
	facts.At, facts.Airport, facts.Nights = core.InstantOf(s.Now.AddDate(0, 0, 10)), "LHR", 28
	return s.Do(by, arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"}}).Began[0]
}

func (s scheme) people(on *storetest.Computer, detail support.Detail) support.People {
	all, err := on.Arrived(s.T.Context(), support.Filter{Landed: core.Range{To: core.DateOf(s.Now) + 1}, Detail: detail})
	expect.NoError(s.T, err)
	return all
}

// named reports whether the board paper's risks say that a trust's support is low, or could be.
func (s scheme) named(org string) bool {
	p, err := progress.Read(s.T.Context(), s.coordinator, s.Now)
	expect.NoError(s.T, err)
	paper, err := p.BoardPaper(s.T.Context(), progress.PaperPeriod{Months: 12})
	expect.NoError(s.T, err)
	return slices.ContainsFunc(paper.Sections[:paper.Front], func(s report.Section) bool {
		return slices.ContainsFunc(s.Paragraphs, func(risk string) bool {
			isAboutSupport := strings.HasPrefix(risk, "Support:") || strings.Contains(risk, "so it could be low")
			return isAboutSupport && strings.Contains(risk, p.Name(org))
		})
	})
}

var nurse = core.ArrivalFacts{Org: "RA2", Group: "nurse"}

func TestWhoCountsOnceTheirRecordIsClosed(t *testing.T) {
	for name, c := range map[string]struct {
		day                         int // from the landing
		why                         core.Reason
		arrived, left, missedAGPToo int
	}{
		"left":                        {30, core.ReasonLeft, 1, 1, 1},
		"left before a step was due":  {3, core.ReasonLeft, 1, 1, 0},
		"resigned before the flight":  {-3, core.ReasonLeft, 0, 0, 0},
		"found a home":                {30, core.ReasonFoundOwnHome, 1, 0, 1},
		"tidied away":                 {30, core.ReasonOther, 1, 0, 1},
		"never came, and closed late": {30, core.ReasonArrivalCancelled, 0, 0, 0},
		"a mistake":                   {30, core.ReasonAddedByMistake, 0, 0, 0},
	} {
		s := newScheme(t)
		id := s.add(s.coordinator, nurse)
		s.wait(10 + c.day)
		s.Do(s.coordinator, arrivals.CloseArrival{Arrival: id, Reason: c.why})
		s.wait(60)
		all := s.people(s.coordinator, support.Steps)
		expect.Equal(t, all.Count("welcome_call"), support.Count{Due: c.arrived}, name)
		expect.Equal(t, all.Count("gp"), support.Count{Due: c.missedAGPToo}, name)
		dates := s.people(s.coordinator, support.DatesOnly)
		expect.Len(t, dates, c.arrived, name)
		expect.Len(t, dates.Leavers(), c.left, name)
	}
}

func TestBadNewsNeverImprovesSupport(t *testing.T) {
	orgs := []string{"RA2", "RXX"}
	for seed := range expect.Rounds(uint64(100)) {
		t.Run("", func(t *testing.T) {
			s, random := newScheme(t), rand.New(rand.NewPCG(seed, 0))
			for _, org := range orgs {
				care := 0.6 + random.Float64()/2
				for range 7 + random.IntN(10) {
					id, ticks := s.add(s.coordinator, core.ArrivalFacts{Org: org, Group: "nurse"}), command.Batch{}
					for _, step := range progress.CoverSteps {
						if random.Float64() < care {
							ticks.Commands = append(ticks.Commands, arrivals.TickStep{Arrival: id, Step: step.Key, State: core.StepDone})
						}
					}
					s.Do(s.coordinator, ticks)
				}
			}
			s.wait(70)
			for range 12 {
				s.wait(random.IntN(10))
				before := s.people(s.coordinator, support.Steps)
				who, step := before[random.IntN(len(before))], progress.CoverSteps[random.IntN(len(progress.CoverSteps))].Key
				wasNamed, want := s.named(who.Org), before.At(who.Org).Count(step)
				switch {
				case who.Closed:
					s.Do(s.coordinator, guests.ReopenArrival{Arrival: who.Arrival})
				case who.Outcome(step) == support.Received && random.IntN(3) > 0:
					s.Do(s.coordinator, arrivals.TickStep{Arrival: who.Arrival, Step: step, State: core.StepOpen})
					want.Received--
				default:
					s.Do(s.coordinator, arrivals.RecordLeaving{Arrival: who.Arrival, On: core.DateOf(s.Now) - core.Date(random.IntN(30))})
				}
				expect.Equal(t, s.people(s.coordinator, support.Steps).At(who.Org).Count(step), want, step)
				if wasNamed || want.Due >= 8 && want.Low() {
					expect.Equal(t, s.named(who.Org), true, step)
				}
			}
		})
	}
}

func TestWhoCanCountWishesAndRegistration(t *testing.T) {
	s := newScheme(t)
	lead := s.Invite(s.coordinator, members.InvitePerson{Name: "Tom Price", Org: "RA2", Roles: core.RoleLead})
	other := s.Invite(s.coordinator, members.InvitePerson{Name: "Joan Ede", Org: "RXX", Roles: core.RoleLead})
	worker := core.ArrivalFacts{Org: "RA2", Group: "msw"}
	s.add(lead, worker)
	s.Do(lead, amend.EraseSubject{Subject: s.add(lead, worker)})
	j, err := lead.Journey(t.Context(), s.add(lead, core.ArrivalFacts{Org: "RA2", Group: "doctor", Route: core.RouteMSW}))
	expect.NoError(t, err)
	s.Do(lead, j.SetStage(arrivals.StageRegistered))
	s.Do(lead, arrivals.RecordAnswers{Arrival: s.add(lead, nurse), Texts: map[core.Field]string{core.FieldHelp: "worship,mentor"}})
	s.wait(38)
	expect.Equal(t, s.people(lead, support.Wishes).Count(support.Mentor), support.Count{})
	s.wait(1)
	for reader, due := range map[*storetest.Computer]int{lead: 1, s.coordinator: 1, other: 0} {
		expect.Equal(t, s.people(reader, support.Wishes).Count(support.Mentor), support.Count{Due: due})
	}
	own := s.people(lead, support.Private)
	expect.Len(t, own.Where(func(p *support.Person) bool { return p.SupportWorker }), 2)
	expect.Len(t, own.Where(func(p *support.Person) bool { return p.Stage == arrivals.StageRegistered }), 1)
	expect.Len(t, own.Where(func(p *support.Person) bool { return p.Unreadable }), 1)
	expect.Len(t, s.people(other, support.Private), 0)
	expect.Len(t, s.people(s.coordinator, support.Private), 0)
}

func TestAPickupOutsideSettleCountsOnceItHasHappened(t *testing.T) {
	for name, c := range map[string]struct {
		pickup core.Personal
		want   support.Outcome
	}{
		"a colleague":   {core.Personal{MetBy: "Nora Field"}, support.Received},
		"a taxi":        {core.Personal{Taxi: "Wey Cars"}, support.Received},
		"their own way": {core.Personal{MetBy: core.MetByNobody}, support.NotDue},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScheme(t)
			guest := s.add(s.coordinator, core.ArrivalFacts{Org: "RA2", Group: "nurse"})
			s.Do(s.coordinator, arrivals.Arrange{Arrival: guest, Gap: core.GapPickup})
			s.Do(s.coordinator, arrivals.EditPersonal{Arrival: guest, Edit: func(p *core.Personal) { p.SetPickup(c.pickup) }})
			s.Now = s.Now.AddDate(0, 0, 10).Add(-time.Hour)
			expect.Equal(t, s.people(s.coordinator, support.Steps)[0].Outcome("pickup_arranged"), support.NotDue)
			s.wait(1)
			expect.Equal(t, s.people(s.coordinator, support.Steps)[0].Outcome("pickup_arranged"), c.want)
		})
	}
}

func TestPickupsThatTheReaderCannotOpenGiveNoShare(t *testing.T) {
	s := newScheme(t)
	other := s.Invite(s.coordinator, members.InvitePerson{Name: "Joan Ede", Org: "RXX", Roles: core.RoleLead})
	for i := range 16 {
		if guest := s.add(s.coordinator, nurse); i%2 == 0 {
			s.Do(s.coordinator, arrivals.Arrange{Arrival: guest, Gap: core.GapPickup})
			s.Do(s.coordinator, arrivals.EditPersonal{Arrival: guest, Edit: func(p *core.Personal) { p.Taxi = "Wey Cars" }})
		}
	}
	s.wait(20)
	for reader, want := range map[*storetest.Computer]string{s.coordinator: "50%", other: "Not known"} {
		p, err := progress.Read(t.Context(), reader, s.Now)
		expect.NoError(t, err)
		cover, err := p.Cover(t.Context(), 12)
		expect.NoError(t, err)
		expect.Equal(t, cover.Share("RA2", "pickup_arranged").Cell().String(), want)
	}
	expect.Equal(t, s.people(other, support.Steps).Count("pickup_arranged"), support.Count{})
}
