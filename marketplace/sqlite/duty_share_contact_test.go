package sqlite_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

func TestANewNumberReachesAnotherTrustsLead(t *testing.T) {
	p := storetest.NewPlan(t) // the host is the driver too
	p.Do(p.Host, amend.SetContact{Phone: new("07700 900101")})
	pickup := p.Lift().Pairing
	p.Do(p.Host, volunteers.GivePhone{Pairing: pickup, Phone: "07700 900101"})
	p.Do(p.Lead, p.Journey(p.Lead).Tick(core.StepPack, core.StepDone, 0))
	p.Do(p.Host, amend.SetContact{Phone: new("07700 900999")})
	expect.Equal(t, p.Stay(p.Lead).Phone, "07700 900999")
	expect.Equal(t, p.Lift().VolunteerPhone, "07700 900999")
	expect.Equal(t, p.Journey(p.Lead).Step(core.StepPack).Status, arrivals.StatusOpen)

	p.Do(p.Host, volunteers.GivePhone{Pairing: pickup, Phone: "07700 900555"})
	p.Do(p.Host, amend.SetContact{Phone: new("07700 900777")})
	expect.Equal(t, p.Lift().VolunteerPhone, "07700 900555", "a number for this pickup only")
}

func TestAFormerLeadStillSendsHerOwnNumberToGuests(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	k.Do(k.Hana, amend.SetContact{Phone: new(storetest.ChangedPhone)})
	k.Do(k.Coordinator, members.ChangeRoles{Person: k.Person(k.Hana), Org: "RXX", Roles: core.RoleHost})
	k.BookWithHana()
	expect.Equal(t, storetest.Must(k.Hana.BookingDetail(t.Context(), k.WithHana)).Phone, storetest.ChangedPhone)
}

func TestCorrectedLeadNumberFollowsHerRecord(t *testing.T) {
	for entered, want := range map[string][]string{
		"+44 7700 900111":              {"07700 900222", ""},
		"lea@example.org, 07700900111": {"lea@example.org, 07700 900222", "lea@example.org"},
		"01632 960111":                 {"01632 960111", "01632 960111"},
	} {
		k := storetest.NewKeptAway(t, core.RoleHost)
		k.Do(k.Lead, amend.SetContact{Phone: new("07700 900111")})
		k.Do(k.Lead, arrivals.NameTeam{Arrival: k.Guest, Role: core.TeamLead, Person: k.Person(k.Lead), Contact: entered})
		k.BookWithHana()
		k.NameHana(core.TeamPastoral)
		for i, phone := range []string{"07700 900222", ""} {
			k.Do(k.Lead, amend.SetContact{Phone: &phone})
			expect.Equal(t, storetest.Must(k.Lead.Journey(t.Context(), k.Guest)).Team[core.TeamLead].Contact, want[i])
			expect.Equal(t, storetest.Must(k.Hana.Journey(t.Context(), k.Guest)).Team[core.TeamLead].Contact, want[i])
			expect.Equal(t, storetest.Must(k.Hana.Plan(t.Context(), k.WithHana)).LeadPhone.Text, want[i])
		}
	}
}

func TestCorrectedNumberCanBeRemovedFromAnotherTrustsBooking(t *testing.T) {
	p := storetest.NewMailing(t)
	changeListedContact(p.Plan, rooms.ContactChange{Phone: new("07700 900321")})
	p.Equal(p.Stay(p.Lead).Phone, "07700 900321")
	for _, phone := range []string{"", "07700 900322"} {
		p.Do(p.Host, amend.SetContact{Phone: &phone})
		p.Equal(p.Stay(p.Lead).Phone, phone)
		p.Equal(p.Stay(p.Host).Phone, phone)
	}
}

func TestCorrectedLeadNumberIsPassedOnByPhone(t *testing.T) {
	p := newIntroducing(t)
	p.phone(p.Booking)
	p.phone(p.pickup)
	p.Clock.Time = p.Clock.Time.Add(time.Minute)
	p.Do(p.Founder, amend.SetContact{Phone: new("01632 960778")})
	for _, id := range []core.ID{p.Booking, p.pickup} {
		toPhone := func(n notice.Notice) bool {
			return n.ID == id && n.Call != "" && strings.Contains(n.Introduction.Lead, "01632 960778")
		}
		p.Equal(slices.ContainsFunc(p.notices(core.ID{}), toPhone), true)
		p.phone(id)
		p.Equal(slices.ContainsFunc(p.notices(core.ID{}), toPhone), false)
	}
}

func TestCorrectedLeadNumberIsKeptFromAStoppedPastoralContact(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.Do(k.Lead, storetest.SetPhone("07700 900111"))
	k.Do(k.Lead, arrivals.NameTeam{Arrival: k.Guest, Role: core.TeamLead, Person: k.Person(k.Lead), Contact: "07700 900111"})
	k.NameHana(core.TeamPastoral)
	k.StopHana()
	k.Do(k.Lead, storetest.SetPhone(storetest.ChangedPhone))
	expect.Equal(t, storetest.Must(k.Hana.Journey(t.Context(), k.Guest)).Team[core.TeamLead].Contact, "07700 900111")
}
