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
)

// move is a plan at RXX, with a lead at the trust that the guest may move to.
type move struct {
	*plan
	next *sqlite.Store
}

func (p *move) everyone() {
	evenAll(p.t, p.founder, p.lead, p.next, p.host)
	p.c.now = p.c.now.Add(time.Minute)
}

func (p *move) to(by *sqlite.Store, org string) {
	do(p.t, by, arrivals.MoveArrival{Arrival: p.guest, Org: org})
	p.everyone()
}

func (p *move) imports(by *sqlite.Store, ref, org, lands string) *intake.Plan {
	defer p.everyone()
	o := intake.ArrivalsBy(sure(assets.Builtin()))
	o.Answers = p.answers()
	list := "ref,given_name,family_name,arrival_local,nights_wanted,profession,trust_ods\n" +
		fmt.Sprintf("%s,Bisi,Elsewhere,%s %s,30,Nurse,%s\n", ref, p.dates.From, lands, org)
	plan := sure(intake.PlanArrivals(p.t.Context(), by, p.table(list), o))
	sure(plan.Apply(p.t.Context(), by, nil))
	return plan
}

func (p *move) expects(orgs string) {
	p.t.Helper()
	var all []string
	for _, k := range sure(p.founder.KnownArrivals(p.t.Context())) {
		if k.Personal.Given == "Bisi" {
			all = append(all, k.Org)
		}
	}
	p.equal(strings.Join(all, " "), orgs)
}

func (p *move) rejects(plan *intake.Plan, words string) {
	p.t.Helper()
	expect.Len(p.t, plan.Rejected, 1)
	if r := plan.Rejected[0]; r.Line != 2 || !strings.Contains(r.Reason, words) {
		p.t.Errorf("line %d is rejected with %q, want line 2 and %q", r.Line, r.Reason, words)
	}
}

var moves = map[string]func(*move){
	"a coordinator moves her, and her bed and pickup continue": func(p *move) {
		name := p.page(p.lead).Given
		p.to(p.founder, "RTP")
		d := p.page(p.next)
		p.equal(fmt.Sprint(d.Org, d.Given, d.BedState, d.HasPickup, len(d.Tasks)), fmt.Sprint("RTP", name, core.StateConfirmed, true, 1))
		expect.Contains(p.t, d.Tasks[0].Detail, "Travel time not checked") // her new trust is far from the room
		p.equal(p.page(p.lead).Given, "")
		p.equal([2]int{p.tasksOf(p.next, "moved_to_your_trust"), p.tasksOf(p.lead, "moved_to_your_trust")}, [2]int{1, 0})
		do(p.t, p.next, arrivals.NameTeam{Arrival: p.guest, Role: core.TeamLead, Person: p.person(p.next)})
		p.equal(p.tasksOf(p.next, "moved_to_your_trust"), 0)
	},
	"her booking and her page say where she has gone": func(p *move) {
		moved := func(s *sqlite.Store) []guests.MovedGuest {
			return sure(s.BookingDetail(p.t.Context(), p.booking)).MovedGuests
		}
		do(p.t, p.lead, arrivals.MoveArrival{Arrival: p.guest, Org: "RTP"})
		p.equal(p.page(p.lead).MovingTo, "RTP")
		expect.Len(p.t, moved(p.lead), 0)
		p.everyone()
		p.everyone()
		p.equal([2]bool{p.page(p.lead).MovedAway, p.page(p.next).MovedAway}, [2]bool{true, false})
		for _, s := range []*sqlite.Store{p.lead, p.next, p.host} {
			expect.Equal(p.t, moved(s), []guests.MovedGuest{{Arrival: p.guest, Org: "RTP", Mine: s == p.next}})
		}
		p.do(p.host, bookings.CancelBooking{Booking: p.booking, Side: core.SideHost, Reason: core.ReasonOther})
		expect.Len(p.t, moved(p.host), 0)
	},
	"only the new trust looks for another bed": func(p *move) {
		p.to(p.founder, "RTP")
		p.do(p.host, bookings.CancelBooking{Booking: p.booking, Side: core.SideHost, Reason: core.ReasonOther})
		p.everyone()
		p.equal([2]int{p.tasksOf(p.next, command.TaskPlaceArrival), p.tasksOf(p.lead, command.TaskPlaceArrival)}, [2]int{1, 0})
		p.equal(len(sure(p.lead.Gaps(p.t.Context(), arrivals.GapFilter{})).Rows), 0)
	},
	"a lead's move waits for a coordinator's computer, and can be cancelled": func(p *move) {
		do(p.t, p.lead, arrivals.MoveArrival{Arrival: p.guest, Org: "RTP"})
		even(p.t, p.lead, p.next)
		p.equal([2]int{p.tasksOf(p.lead, "move_waiting"), p.tasksOf(p.next, "move_waiting")}, [2]int{1, 1})
		p.equal(p.page(p.next).Given, "")
		p.to(p.lead, "RXX")
		p.equal(p.page(p.next).Org, "RXX")
		p.to(p.lead, "RTP")
		p.equal(p.page(p.next).Org, "RTP")
		p.equal([2]int{p.tasksOf(p.lead, "move_waiting"), p.tasksOf(p.next, "moved_to_your_trust")}, [2]int{0, 1})
	},
	"a lead cannot take another trust's arrival": func(p *move) {
		_, err := p.next.Do(p.t.Context(), arrivals.MoveArrival{Arrival: p.guest, Org: "RTP"})
		p.equal(core.CodeOf(err), core.NotAllowed)
	},
	"worries stay with the trust that heard them, also after moving back": func(p *move) {
		p.pastoral(p.host)
		p.worries(p.lead, "The cold")
		p.to(p.lead, "RTP")
		p.equal(p.journey(p.next).Answers.Texts[core.FieldWorries], "")
		p.equal(p.journey(p.next).Team[core.TeamPastoral].Named, false)
		do(p.t, p.next, arrivals.RecordAnswers{Arrival: p.guest, Texts: map[core.Field]string{core.FieldMotives: "Her sister"}})
		p.everyone()
		p.to(p.next, "RXX")
		texts := p.journey(p.lead).Answers.Texts
		p.equal([2]string{texts[core.FieldWorries], texts[core.FieldMotives]}, [2]string{"The cold", ""})
		p.equal(p.tasksOf(p.lead, "moved_to_your_trust"), 1)
	},
	"an edit that crossed with the move reaches the new trust": func(p *move) {
		seen := new(p.page(p.lead)).Seen()
		edited := seen.Personal
		edited.Phone = "07700 900555"
		do(p.t, p.lead, arrivals.ChangeArrival{Arrival: p.guest, Facts: seen.Facts, Personal: &edited, Was: seen})
		p.c.now = p.c.now.Add(time.Minute)
		p.to(p.founder, "RTP")
		p.equal(p.page(p.next).Phone, "07700 900555")
	},
	"a list with only the trust changed moves her, and the old list does not move her back": func(p *move) {
		p.imports(p.founder, "N42", "RXX", "10:00")
		p.equal(p.imports(p.founder, "N42", "RTP", "10:00").Updated, 1)
		p.expects("RTP")
		p.equal(p.imports(p.founder, "N42", "RTP", "10:00").Unchanged, 1)
		for _, by := range []*sqlite.Store{p.founder, p.lead} {
			for _, ref := range []string{"N42", ""} {
				p.rejects(p.imports(by, ref, "RXX", "10:00"), "Bisi Elsewhere has moved")
			}
		}
		p.equal(p.imports(p.next, "T7", "RTP", "11:00").Updated, 1)
		p.expects("RTP")
	},
	"a coordinator imports both trusts' own lists": func(p *move) {
		p.imports(p.founder, "N42", "RXX", "10:00")
		p.rejects(p.imports(p.founder, "T7", "RTP", "15:00"), "Bisi Elsewhere may already be in Settle")
		p.expects("RXX")
	},
	"two people add her to one trust while apart": func(p *move) {
		add := func(by *sqlite.Store, name, ref string) core.ID {
			return do(p.t, by, arrivals.RecordArrival{
				Facts:    core.ArrivalFacts{Org: "RXX", Group: "nurse", At: core.LandingOn(p.dates.From), Nights: 28},
				Personal: core.Personal{Given: name, Family: "Twice", Reference: ref},
			}).Began[0]
		}
		same := amend.SamePerson{Arrival: add(p.lead, "Bisi", ""), Other: add(p.founder, "Bisi", "")}
		add(p.lead, "Mary", "N1")
		add(p.founder, "Mary", "N2")
		p.everyone()
		p.equal(p.tasksOf(p.lead, "expected_at_two_trusts"), 1)
		p.equal(p.tasksOf(p.next, "expected_at_two_trusts"), 0)
		p.do(p.lead, same)
		p.equal(p.tasksOf(p.lead, "expected_at_two_trusts"), 0)
	},
	"each lead imports their own list": func(p *move) {
		p.imports(p.lead, "N42", "RXX", "10:00")
		expect.Contains(p.t, fmt.Sprint(p.imports(p.next, "T7", "RTP", "10:00").Remarks), "Bisi Elsewhere lands at the same time")
		p.equal([2]int{p.tasksOf(p.founder, "expected_at_two_trusts"), p.tasksOf(p.next, "expected_at_two_trusts")}, [2]int{1, 0})
	},
}

func TestMovingToAnotherTrust(t *testing.T) {
	for name, play := range moves {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := &move{plan: newPlan(t)}
			p.next = invite(t, p.founder, p.c, t.TempDir(), "Helen Marsh", "RTP", core.RoleLead)
			p.everyone()
			play(p)
		})
	}
}
