package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

// allEven brings every store up to date through the first.
func allEven(t *testing.T, hub *sqlite.Store, others ...*sqlite.Store) {
	t.Helper()
	for range 3 { // duties answer each other
		for _, s := range others {
			even(t, hub, s)
		}
	}
}

func TestConfidencesReachLeadsAndNoCoordinator(t *testing.T) {
	const worry, step = "owes the agency money", "wellbeing"
	coordinator, c := found(t)
	lead := invite(t, coordinator, c, t.TempDir(), "Bob Lead", "RTP", core.RoleLead)
	allEven(t, coordinator, lead)
	ada := theArrival(t, lead, c, "RTP")
	do(t, lead, arrivals.RecordAnswers{Arrival: ada, Texts: map[core.Field]string{
		core.FieldWorries: worry, core.FieldContactBy: "WhatsApp",
	}})
	do(t, lead, arrivals.TickStep{Arrival: ada, Step: step, State: core.StepDone})
	check := func(who string, s *sqlite.Store, reads bool) {
		t.Helper()
		j, err := s.Journey(t.Context(), ada)
		expect.NoError(t, err)
		expect.Equal(t, j.Answers.Texts[core.FieldContactBy], "WhatsApp", who)
		expect.Equal(t, j.Answers.Texts[core.FieldWorries] == worry, reads, who)
		expect.Equal(t, j.Step(step) != nil, reads, who) // it must not show as open either
		expect.Equal(t, reads && j.Step(step).Answered(), reads, who)
	}
	allEven(t, coordinator, lead)
	check("her lead", lead, true)
	check("a coordinator", coordinator, false)

	later := invite(t, coordinator, c, t.TempDir(), "Lena Later", "RTP", core.RoleLead)
	allEven(t, coordinator, later, lead)
	check("a lead who joined later", later, true)
	check("a coordinator, after that", coordinator, false)

	other := theArrival(t, coordinator, c, "RTP")
	do(t, coordinator, arrivals.Arrange{Arrival: other, Gap: core.GapPickup})
	do(t, coordinator, bookings.RequestBooking{
		Room: live(t, coordinator, c, 0), Arrivals: []core.ID{other},
		Dates: core.Range{From: core.DateOf(c.now) + 35, To: core.DateOf(c.now) + 63},
	})
	_, err := coordinator.Do(t.Context(), amend.SamePerson{Arrival: ada, Other: other})
	expect.Equal(t, core.CodeOf(err), core.Refused, "a join that would lose the worry")

	do(t, lead, arrivals.NameTeam{Arrival: ada, Role: core.TeamPastoral, Person: person(t, coordinator)})
	allEven(t, coordinator, lead)
	check("a coordinator who gives her pastoral support", coordinator, true)
}

func TestOtherComputersFinishAnErasure(t *testing.T) {
	founder, c := found(t)
	first := invite(t, founder, c, t.TempDir(), "Bob Lead", "RTP", core.RoleLead)
	second := invite(t, founder, c, t.TempDir(), "Lena Lead", "RTP", core.RoleLead)
	room := live(t, founder, c, 0)
	allEven(t, founder, first, second)
	ada, from := theArrival(t, first, c, "RTP"), core.DateOf(c.now)+35
	booking := do(t, first, bookings.RequestBooking{Room: room, Arrivals: []core.ID{ada}, Dates: core.Range{From: from, To: from + 28}}).Began[0]
	do(t, first, bookings.WriteLetter{About: booking, Text: "Adaeze plays the cello."})
	allEven(t, founder, first, second)

	do(t, second, amend.EraseSubject{Subject: ada}) // who wrote none of it
	d, err := first.ArrivalDetail(t.Context(), ada)
	expect.NoError(t, err)
	edit := d.Seen()
	edit.Personal.Phone = "07700 900123"
	do(t, first, arrivals.ChangeArrival{Arrival: ada, Facts: edit.Facts, Personal: &edit.Personal}) // before hearing of it
	even(t, first, second)
	for _, s := range []*sqlite.Store{first, second} {
		d, err := s.ArrivalDetail(t.Context(), ada)
		expect.NoError(t, err)
		expect.Equal(t, d.Personal, core.Personal{})
		expect.Equal(t, d.Bookings[0].Guest, "A colleague")
		messages, err := s.Thread(t.Context(), booking)
		expect.NoError(t, err)
		expect.Len(t, messages, 0)
	}
}

func TestAPickupRequestedMeanwhileFollowsAJoin(t *testing.T) {
	founder, c := found(t)
	lead := invite(t, founder, c, t.TempDir(), "Bob Lead", "RA2", core.RoleLead)
	both := []core.ID{theArrival(t, founder, c, "RA2"), theArrival(t, founder, c, "RA2")}
	offer := do(t, founder, drafts{{
		Fact: &core.OfferMade{Facts: core.OfferFacts{Kind: core.OfferPickup, Org: "RA2", Volunteer: person(t, founder), Capacity: 1}},
	}}).Began[0]
	allEven(t, founder, lead)
	stays := do(t, founder, amend.SamePerson{Arrival: both[0], Other: both[1]}).Subjects[0]
	duplicate := both[0]
	if duplicate == stays {
		duplicate = both[1]
	}
	do(t, lead, volunteers.AskVolunteer{Offer: offer, Arrival: duplicate})
	allEven(t, founder, lead)
	d, err := lead.ArrivalDetail(t.Context(), stays)
	expect.NoError(t, err)
	expect.Equal(t, d.HasPickup, true)
}
