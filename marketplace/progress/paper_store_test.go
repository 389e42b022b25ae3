package progress_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// scheme is on real stores. Its hosts have no computers.
type scheme struct {
	*storetest.World
	coordinator, lead       *storetest.Computer
	hosts, guests, bookings []core.ID
}

// newScheme confirms 4 weeks from tomorrow for some guests, each with a different host.
func newScheme(t *testing.T, guests int) *scheme {
	s := &scheme{World: &storetest.World{T: t, Now: markettest.Start, Tick: time.Second}}
	today := core.DateOf(s.Now)
	founding := markettest.Founding(today)
	s.coordinator = s.Add(sqlite.Found(t.Context(), t.TempDir(), sqlite.Founding{
		System: "Trial", Person: "Ada Price", Org: "RXX", Orgs: founding.Orgs, Cap: founding.Cap, Roles: core.RoleCoordinator | core.RoleRegistrar,
	}, s.Options()))
	s.lead = s.Invite(s.coordinator, members.InvitePerson{Name: "Lena Ward", Org: org, Roles: core.RoleLead})
	for i := range guests {
		name := fmt.Sprintf("%cna", 'A'+i)
		host := core.PersonOf(s.Do(s.coordinator, members.InvitePerson{Name: name + " Holt", Org: org, Roles: core.RoleHost}).Refs[0])
		home := s.Do(s.lead, rooms.AddHome{For: host, LodgerLimit: 1, Address: fmt.Sprint(i+1, " Elm Road")}).Began[0]
		room := s.Do(s.lead, rooms.ListRoom{
			For: host, Words: rooms.RoomWords{Title: "Attic"}, Week: 9000, Live: true, Declared: core.Declaration{Premises: core.MainHome, Consents: true},
			Facts:  core.RoomFacts{Home: home, HostOrg: org, Outcode: "GU1", Area: "Guildford", Guests: 1, Shared: core.SharedYes, Guards: core.Furnished},
			Safety: rooms.RoomSafety{VouchedBy: "HR", Gas: today, SmokeAlarm: today, COAlarm: today},
		}).Began[0]
		guest := s.Do(s.lead, arrivals.RecordArrival{
			Facts:    core.ArrivalFacts{Org: org, Group: "nurse", At: core.InstantOf(s.Now.AddDate(0, 0, 1)), Airport: "LHR", Nights: 28},
			Personal: core.Personal{Given: name, Family: "Kurian"},
		}).Began[0]
		request := bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: core.Range{From: today + 1, To: today + 29}}
		s.bookings = append(s.bookings, s.Do(s.lead, bookings.BookByPhone{Request: &request, Answer: bookings.PhoneBook}).Began[0])
		s.hosts, s.guests = append(s.hosts, host), append(s.guests, guest)
	}
	return s
}

func (s *scheme) wait(days int) { s.Now = s.Now.AddDate(0, 0, days) }

func (s *scheme) moveIn(stays []core.ID) {
	s.wait(1)
	for _, b := range stays {
		s.Do(s.lead, bookings.MarkArrived{Booking: b})
	}
}

func (s *scheme) progress() *progress.Progress {
	p, err := progress.Read(s.T.Context(), s.coordinator, s.Now)
	expect.NoError(s.T, err)
	return p
}

// firstPage returns the words on the first page of the coordinator's PDF.
func (s *scheme) firstPage(period progress.PaperPeriod) string { return s.pages(period)[0] }

func (s *scheme) pages(period progress.PaperPeriod) []string {
	paper, err := s.progress().PrintedPaper(s.T.Context(), period)
	expect.NoError(s.T, err)
	var pdf strings.Builder
	expect.NoError(s.T, report.WritePDF(&pdf, paper))
	return expect.PDFPages(s.T, pdf.String())
}

var aYear = progress.PaperPeriod{Months: 12}

func TestAnOpenIncidentOnHomeIsOnThePapersFirstPage(t *testing.T) {
	onHome := 0
	for seed := range expect.Rounds(uint64(30)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			s := newScheme(t, 1+random.IntN(10))
			s.moveIn(s.bookings)
			var incidents []core.ID
			open := map[core.ID]bool{}
			for range 10 {
				by := []*storetest.Computer{s.lead, s.coordinator}[random.IntN(2)]
				switch i := random.IntN(len(incidents) + 1); {
				case i == len(incidents):
					kind := []safety.Kind{safety.KindSafety, safety.KindHome, safety.KindMoney}[random.IntN(3)]
					id := s.Do(by, safety.Report{Booking: s.bookings[random.IntN(len(s.bookings))], Kind: kind, Text: "No lock."}).Began[0]
					incidents, open[id] = append(incidents, id), true
				case open[incidents[i]]:
					s.Do(s.coordinator, safety.CloseIncident{Incident: incidents[i], Outcome: "Fitted."})
					delete(open, incidents[i])
				default:
					s.Do(s.coordinator, safety.ReopenIncident{Incident: incidents[i], Text: "It has broken."})
					open[incidents[i]] = true
				}
				s.wait(random.IntN(30))
				page := s.firstPage(progress.PaperPeriod{Months: random.IntN(7), Before: core.DateOf(s.Now) - core.Date(random.IntN(90))})
				says := strings.Contains(page, "incident is still open")
				home, err := s.coordinator.Today(t.Context())
				expect.NoError(t, err)
				if slices.ContainsFunc(home.Tasks, func(task command.Task) bool { return task.Kind == "see_incident" }) {
					onHome++
					expect.Equal(t, says, true, page)
				}
				expect.Equal(t, says, len(open) > 0, page)
			}
		})
	}
	expect.AtLeast(t, onHome, 1)
}

func TestWhichHostsAreARisk(t *testing.T) {
	checks := safety.UsualPolicy().Host
	lastNight := core.DateOf(markettest.Start) + 28
	for name, c := range map[string]struct {
		until core.Date // the first host's approval
		later func(host core.ID) command.Command
		risk  bool
	}{
		"never approved":          {risk: true},
		"expired during the stay": {until: lastNight - 1, risk: true},
		"approved until the end":  {until: lastNight},
		"stopped later":           {until: lastNight, later: func(host core.ID) command.Command { return safety.StopPlacements{Subject: host} }},
		"left later":              {until: lastNight, later: func(host core.ID) command.Command { return members.ChangeRoles{Person: host, Org: org} }},
		"approved too late":       {risk: true, later: func(host core.ID) command.Command { return safety.Approve{People: []core.ID{host}, Checks: checks} }},
		"recorded late": {later: func(host core.ID) command.Command {
			return safety.Approve{People: []core.ID{host}, Checks: checks, On: lastNight - 40}
		}},
		"renewed later": {until: lastNight, later: func(host core.ID) command.Command { return safety.Approve{People: []core.ID{host}, Checks: checks} }},
		"a stricter policy later": {until: lastNight, later: func(core.ID) command.Command {
			policy := safety.UsualPolicy()
			policy.Host |= policy.Driver
			return policy
		}},
		"approved by mistake": {until: lastNight, risk: true, later: func(host core.ID) command.Command {
			return safety.Approve{People: []core.ID{host}, Checks: checks, Withdraw: true}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScheme(t, 8)
			s.Do(s.lead, safety.Approve{People: s.hosts[1:], Checks: checks})
			if !c.until.IsZero() {
				s.Do(s.lead, safety.Approve{People: s.hosts[:1], Checks: checks, On: core.DateOf(c.until.Time().AddDate(-2, 0, 0))})
			}
			s.moveIn(s.bookings)
			s.wait(70)
			if c.later != nil {
				s.Do(s.coordinator, c.later(s.hosts[0]))
			}
			page := s.firstPage(aYear)
			expect.Equal(t, strings.Contains(page, "a host who was not approved"), c.risk, page)
			expect.Contains(t, page, "224 nights in staff homes About 10 guests, and about 10 hosts")
		})
	}
}

func TestAFewGuestsApprovalsAndCallsDoNotChangeTheFirstPage(t *testing.T) {
	s := newScheme(t, 7)
	s.moveIn(s.bookings)
	s.Do(s.lead, safety.Approve{People: s.hosts[:1], Checks: safety.UsualPolicy().Host})
	s.wait(70)
	s.Do(s.lead, arrivals.TickStep{Arrival: s.guests[1], Step: "checkin_1", State: core.StepDone})
	s.Tick = 0
	before := s.firstPage(aYear)
	expect.Contains(t, before, "too few guests to say whether every host was approved")
	s.Do(s.lead, safety.Approve{People: s.hosts, Checks: safety.UsualPolicy().Host})
	s.Do(s.lead, arrivals.TickStep{Arrival: s.guests[0], Step: "checkin_1", State: core.StepDone})
	expect.Equal(t, s.firstPage(aYear), before)
}

func TestEverySmallNumberOfCallsGivesTheSameShare(t *testing.T) {
	s := newScheme(t, 10)
	s.moveIn(s.bookings)
	calledOn := core.DateOf(s.Now) + 1
	s.wait(70)
	for i, want := range append(slices.Repeat([]string{"Fewer than 8 of about 10"}, 7), "80%", "85% or more", "85% or more") {
		s.Do(s.lead, arrivals.TickStep{Arrival: s.guests[i], Step: "checkin_1", State: core.StepDone, On: calledOn})
		expect.Contains(t, s.firstPage(aYear), "phoned after arriving "+want)
	}
}

func TestANoShowOnlyCountsOnceSheIsKnownToBeHere(t *testing.T) {
	s := newScheme(t, 8)
	s.moveIn(s.bookings[1:])
	s.wait(1)
	s.Do(s.lead, bookings.MarkNoShow{Booking: s.bookings[0]})
	s.wait(70)
	expect.Lacks(t, s.firstPage(aYear), "arrived with no bed")
	expect.Contains(t, s.firstPage(aYear), "Too few people arrived in the last 24 months")
	s.Do(s.lead, arrivals.TickStep{Arrival: s.guests[0], Step: "induction", State: core.StepDone})
	expect.Contains(t, s.firstPage(aYear), "arrived with no bed")
}

func TestAllPhonedMeansEveryGuest(t *testing.T) {
	s := newScheme(t, 20)
	s.moveIn(s.bookings)
	calledOn := core.DateOf(s.Now) + 1
	s.wait(70)
	for _, guest := range s.guests[1:] {
		s.Do(s.lead, arrivals.TickStep{Arrival: guest, Step: "checkin_1", State: core.StepDone, On: calledOn})
	}
	for _, c := range []struct {
		state core.StepState
		want  string
	}{{core.StepNotNeeded, "95% or more"}, {core.StepOpen, "95% or more"}, {core.StepDone, "100%"}} {
		s.Do(s.lead, arrivals.TickStep{Arrival: s.guests[0], Step: "checkin_1", State: c.state, On: calledOn})
		expect.Contains(t, s.firstPage(aYear), "phoned after arriving "+c.want)
	}
}

func TestAPaperNeverSaysThatThereAreEnoughBeds(t *testing.T) {
	s := newScheme(t, 2)
	s.Do(s.lead, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: org, Group: "nurse", At: core.InstantOf(s.Now.AddDate(0, 0, 40)), Airport: "LHR", Nights: 28, Budget: 50_00},
		Personal: core.Personal{Given: "Ada", Family: "Obi"},
	})
	expect.Lacks(t, strings.Join(s.pages(aYear), " "), "No shortage")
}

func TestAFirstPaperComparesWithNothing(t *testing.T) {
	s := newScheme(t, 8)
	s.moveIn(s.bookings)
	s.wait(70)
	paper := strings.Join(s.pages(aYear), " ")
	for _, words := range []string{"revious period", "£0", "Not due for anyone", "Nights by", "No shortage"} {
		expect.Lacks(t, paper, words)
	}
	s.wait(365)
	expect.Contains(t, s.firstPage(aYear), "Previous period")
}

func TestTheSafetySheetHasAnOpenIncident(t *testing.T) {
	s := newScheme(t, 1)
	s.Do(s.lead, safety.Report{Booking: s.bookings[0], Kind: safety.KindHome, Text: "No lock."})
	paper, err := s.progress().BoardPaper(t.Context(), aYear)
	expect.NoError(t, err)
	i := slices.IndexFunc(paper.Sections, func(s report.Section) bool { return s.Heading == "Guest safety" })
	expect.Contains(t, fmt.Sprint(paper.Sections[i].Table.Rows), "Incidents still open")
}
