package sqlite_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// move is a plan at RXX, with a lead at the trust that the guest may move to.
type move struct {
	*storetest.Plan
	next *sqlite.Store
}

func (p *move) everyone() {
	storetest.ExchangeAll(p.T, p.Founder, p.Lead, p.next, p.Host)
	p.Clock.Time = p.Clock.Time.Add(time.Minute)
}

func (p *move) to(by *sqlite.Store, org string) {
	storetest.Do(p.T, by, arrivals.MoveArrival{Arrival: p.Guest, Org: org})
	p.everyone()
}

func (p *move) imports(by *sqlite.Store, ref, org, lands string) *intake.Plan {
	defer p.everyone()
	o := intake.ArrivalsBy(storetest.Must(assets.Builtin()))
	o.Answers = importAnswers(p.Plan)
	list := "ref,given_name,family_name,arrival_local,nights_wanted,profession,trust_ods\n" +
		fmt.Sprintf("%s,Bisi,Elsewhere,%s %s,30,Nurse,%s\n", ref, p.Dates.From, lands, org)
	plan := storetest.Must(intake.PlanArrivals(p.T.Context(), by, readTable(list), o))
	storetest.Must(plan.Apply(p.T.Context(), by, nil))
	return plan
}

func (p *move) expects(orgs string) {
	p.T.Helper()
	var all []string
	for _, k := range storetest.Must(p.Founder.KnownArrivals(p.T.Context())) {
		if k.Personal.Given == "Bisi" {
			all = append(all, k.Org)
		}
	}
	p.Equal(strings.Join(all, " "), orgs)
}

func (p *move) rejects(plan *intake.Plan, words string) {
	p.T.Helper()
	expect.Len(p.T, plan.Rejected, 1)
	if r := plan.Rejected[0]; r.Line != 2 || !strings.Contains(r.Reason, words) {
		p.T.Errorf("line %d is rejected with %q, want line 2 and %q", r.Line, r.Reason, words)
	}
}

var moves = map[string]func(*move){
	"a coordinator moves her, and her bed and pickup continue": func(p *move) {
		name := p.Page(p.Lead).Given
		p.to(p.Founder, "RTP")
		d := p.Page(p.next)
		p.Equal(fmt.Sprint(d.Org, d.Given, d.BedState, d.HasPickup, len(d.Tasks)), fmt.Sprint("RTP", name, core.StateConfirmed, true, 1))
		expect.Contains(p.T, d.Tasks[0].Detail, "Travel time not checked") // her new trust is far from the room
		p.Equal(p.Page(p.Lead).Given, "")
		p.Equal([2]int{p.CountTasks(p.next, "moved_to_your_trust"), p.CountTasks(p.Lead, "moved_to_your_trust")}, [2]int{1, 0})
		storetest.Do(p.T, p.next, arrivals.NameTeam{Arrival: p.Guest, Role: core.TeamLead, Person: p.Person(p.next)})
		p.Equal(p.CountTasks(p.next, "moved_to_your_trust"), 0)
	},
	"her booking and her page say where she has gone": func(p *move) {
		moved := func(s *sqlite.Store) []guests.MovedGuest {
			return storetest.Must(s.BookingDetail(p.T.Context(), p.Booking)).MovedGuests
		}
		storetest.Do(p.T, p.Lead, arrivals.MoveArrival{Arrival: p.Guest, Org: "RTP"})
		p.Equal(p.Page(p.Lead).MovingTo, "RTP")
		expect.Len(p.T, moved(p.Lead), 0)
		p.everyone()
		p.everyone()
		p.Equal([2]bool{p.Page(p.Lead).MovedAway, p.Page(p.next).MovedAway}, [2]bool{true, false})
		for _, s := range []*sqlite.Store{p.Lead, p.next, p.Host} {
			expect.Equal(p.T, moved(s), []guests.MovedGuest{{Arrival: p.Guest, Org: "RTP", Mine: s == p.next}})
		}
		p.Do(p.Host, bookings.CancelBooking{Booking: p.Booking, Side: core.SideHost, Reason: core.ReasonOther})
		expect.Len(p.T, moved(p.Host), 0)
	},
	"only the new trust looks for another bed": func(p *move) {
		p.to(p.Founder, "RTP")
		p.Do(p.Host, bookings.CancelBooking{Booking: p.Booking, Side: core.SideHost, Reason: core.ReasonOther})
		p.everyone()
		p.Equal([2]int{p.CountTasks(p.next, command.TaskPlaceArrival), p.CountTasks(p.Lead, command.TaskPlaceArrival)}, [2]int{1, 0})
		p.Equal(len(storetest.Must(p.Lead.Gaps(p.T.Context(), arrivals.GapFilter{})).Rows), 0)
	},
	"a lead's move waits for a coordinator's computer, and can be cancelled": func(p *move) {
		storetest.Do(p.T, p.Lead, arrivals.MoveArrival{Arrival: p.Guest, Org: "RTP"})
		storetest.Exchange(p.T, p.Lead, p.next)
		p.Equal([2]int{p.CountTasks(p.Lead, "move_waiting"), p.CountTasks(p.next, "move_waiting")}, [2]int{1, 1})
		p.Equal(p.Page(p.next).Given, "")
		p.to(p.Lead, "RXX")
		p.Equal(p.Page(p.next).Org, "RXX")
		p.to(p.Lead, "RTP")
		p.Equal(p.Page(p.next).Org, "RTP")
		p.Equal([2]int{p.CountTasks(p.Lead, "move_waiting"), p.CountTasks(p.next, "moved_to_your_trust")}, [2]int{0, 1})
	},
	"a lead cannot take another trust's arrival": func(p *move) {
		_, err := p.next.Do(p.T.Context(), arrivals.MoveArrival{Arrival: p.Guest, Org: "RTP"})
		p.Equal(core.CodeOf(err), core.NotAllowed)
	},
	"worries stay with the trust that heard them, also after moving back": func(p *move) {
		namePastoral(p.Plan, p.Host)
		recordWorries(p.Plan, p.Lead, "The cold")
		p.to(p.Lead, "RTP")
		p.Equal(p.Journey(p.next).Answers.Texts[core.FieldWorries], "")
		p.Equal(p.Journey(p.next).Team[core.TeamPastoral].Named, false)
		storetest.Do(p.T, p.next, arrivals.RecordAnswers{Arrival: p.Guest, Texts: map[core.Field]string{core.FieldMotives: "Her sister"}})
		p.everyone()
		p.to(p.next, "RXX")
		texts := p.Journey(p.Lead).Answers.Texts
		p.Equal([2]string{texts[core.FieldWorries], texts[core.FieldMotives]}, [2]string{"The cold", ""})
		p.Equal(p.CountTasks(p.Lead, "moved_to_your_trust"), 1)
	},
	"an edit that crossed with the move reaches the new trust": func(p *move) {
		seen := new(p.Page(p.Lead)).Seen()
		edited := seen.Personal
		edited.Phone = "07700 900555"
		storetest.Do(p.T, p.Lead, arrivals.ChangeArrival{Arrival: p.Guest, Facts: seen.Facts, Personal: &edited, Was: seen})
		p.Clock.Time = p.Clock.Time.Add(time.Minute)
		p.to(p.Founder, "RTP")
		p.Equal(p.Page(p.next).Phone, "07700 900555")
	},
	"a list with only the trust changed moves her, and the old list does not move her back": func(p *move) {
		p.imports(p.Founder, "N42", "RXX", "10:00")
		p.Equal(p.imports(p.Founder, "N42", "RTP", "10:00").Updated, 1)
		p.expects("RTP")
		p.Equal(p.imports(p.Founder, "N42", "RTP", "10:00").Unchanged, 1)
		for _, by := range []*sqlite.Store{p.Founder, p.Lead} {
			for _, ref := range []string{"N42", ""} {
				p.rejects(p.imports(by, ref, "RXX", "10:00"), "Bisi Elsewhere has moved")
			}
		}
		p.Equal(p.imports(p.next, "T7", "RTP", "11:00").Updated, 1)
		p.expects("RTP")
	},
	"a coordinator imports both trusts' own lists": func(p *move) {
		p.imports(p.Founder, "N42", "RXX", "10:00")
		p.rejects(p.imports(p.Founder, "T7", "RTP", "15:00"), "Bisi Elsewhere may already be in Settle")
		p.expects("RXX")
	},
	"two people add her to one trust while apart": func(p *move) {
		add := func(by *sqlite.Store, name, ref string) core.ID {
			return storetest.Do(p.T, by, arrivals.RecordArrival{
				Facts:    core.ArrivalFacts{Org: "RXX", Group: "nurse", At: core.LandingOn(p.Dates.From), Nights: 28},
				Personal: core.Personal{Given: name, Family: "Twice", Reference: ref},
			}).Began[0]
		}
		same := amend.SamePerson{Arrival: add(p.Lead, "Bisi", ""), Other: add(p.Founder, "Bisi", "")}
		add(p.Lead, "Mary", "N1")
		add(p.Founder, "Mary", "N2")
		p.everyone()
		p.Equal(p.CountTasks(p.Lead, "expected_at_two_trusts"), 1)
		p.Equal(p.CountTasks(p.next, "expected_at_two_trusts"), 0)
		p.Do(p.Lead, same)
		p.Equal(p.CountTasks(p.Lead, "expected_at_two_trusts"), 0)
	},
	"each lead imports their own list": func(p *move) {
		p.imports(p.Lead, "N42", "RXX", "10:00")
		expect.Contains(p.T, fmt.Sprint(p.imports(p.next, "T7", "RTP", "10:00").Remarks), "Bisi Elsewhere lands at the same time")
		p.Equal([2]int{p.CountTasks(p.Founder, "expected_at_two_trusts"), p.CountTasks(p.next, "expected_at_two_trusts")}, [2]int{1, 0})
	},
}

func TestMovingToAnotherTrust(t *testing.T) {
	for name, play := range moves {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := &move{Plan: storetest.NewPlan(t)}
			p.next = storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Helen Marsh", "RTP", core.RoleLead)
			p.everyone()
			play(p)
		})
	}
}

func TestAMoveRaisesNoAlertAboutTheOldLead(t *testing.T) {
	p := newTwice(t)
	local := p.localLead()
	storetest.Exchange(t, p.Founder, local)
	p.Do(p.Lead, arrivals.NameTeam{Arrival: p.Guest, Role: core.TeamPastoral, Person: p.Person(p.Lead)})
	p.Do(p.Founder, arrivals.MoveArrival{Arrival: p.Guest, Org: storetest.Must(local.Me(t.Context())).Org})
	storetest.Exchange(t, p.Founder, local)
	for _, task := range storetest.Must(local.Today(t.Context())).Tasks {
		expect.Equal(t, strings.Contains(task.Title, "named themselves"), false, task.Title)
	}
}
