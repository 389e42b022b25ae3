package accesslog_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

func guardianDetails(of *computer, phone string, key byte) members.NameGuardian {
	return members.NameGuardian{GuardianNamed: core.GuardianNamed{Org: of.Org, Person: of.Person, Key: [32]byte{key}, Reads: true}, Phone: phone}
}

func TestSettingUpWarnsNobody(t *testing.T) {
	w := newWorld(t)
	w.join("Lee Marsh", "RTP", core.RoleLead)
	w.join("Cora Dunn", "RXX", core.RoleCoordinator)
	gia := w.join("Gia Bell", "RTP", core.RoleGuardian)
	w.Do(gia, guardianDetails(gia, "01632 960140", 1))
	w.Do(w.bob, arrivals.NameTeam{Arrival: w.arrival("Anju"), Role: core.TeamPastoral, Person: w.bob.Person})
	w.Invite(w.reg, members.InvitePerson{Person: w.reg.Person})
	w.wait(100)
	hana := w.join("Hana Holt", "RTP", core.RoleHost)
	w.Do(hana, amend.SetContact{Phone: new("07700 900123")})
	w.notTold(w.Online...)
}

func TestComputerInAGuardiansName(t *testing.T) {
	w := newWorld(t)
	gia := w.join("Gia Bell", "RTP", core.RoleGuardian)
	w.Do(gia, guardianDetails(gia, "01632 960140", 1))
	w.Online = slices.DeleteFunc(w.Online, func(c *computer) bool { return c == gia })
	other := w.Invite(w.reg, members.InvitePerson{Person: gia.Person})
	w.Do(other, guardianDetails(gia, "01632 960999", 2))
	w.Online = append(w.Online, gia)
	w.wait(90)
	w.Share()
	added := w.isTold(gia, "computer_in_your_name", "Reg Shaw created the invitation", "can see what you can see")
	changed := w.isTold(gia, "guardian_changed", "phone number", "turned on reading")

	w.Do(other, added.Ways()[0].Do)
	w.Do(other, changed.Ways()[0].Do)
	w.Do(w.reg, added.Ways()[0].Do)
	w.Online = slices.DeleteFunc(w.Online, func(c *computer) bool { return c == other })
	w.Do(w.reg, members.RevokeDevice{Device: other.Actor.Device, Reason: core.ReasonNotRecognised, LastGood: new(uint64(0))})
	w.wait(90)
	added = w.isTold(gia, "computer_in_your_name", "Reg Shaw", "no longer has access")
	changed = w.isTold(gia, "guardian_changed", "changed back", "Reading has since stopped")
	expect.Equal(t, strings.Contains(strings.ToLower(added.Detail+changed.Title+changed.Detail), "concern"), false)

	w.Do(gia, added.Ways()[0].Do)
	w.Do(gia, changed.Ways()[0].Do)
	w.notTold(gia)
}

func TestInvitationInAHostsName(t *testing.T) {
	w := newWorld(t)
	hana := w.join("Hana Holt", "RTP", core.RoleHost)
	invited := w.Do(w.reg, members.InvitePerson{Person: hana.Person, Key: [32]byte{7}})
	w.isTold(hana, "computer_in_your_name", "Reg Shaw invited", "can join as you")
	w.Do(w.reg, members.WithdrawInvitation{Invitation: invited.Refs[0]})
	w.isTold(hana, "computer_in_your_name", "since been withdrawn")
	w.notTold(w.ann, w.bob)
}

func TestOthersHearWhenTheOwnerCannot(t *testing.T) {
	w := newWorld(t)
	lee := w.join("Lee Marsh", "RTP", core.RoleLead)
	w.Invite(w.reg, members.InvitePerson{Person: lee.Person})
	w.notTold(w.ann, w.bob)
	w.Do(w.reg, members.RevokeDevice{Device: lee.Actor.Device, Reason: core.ReasonLost})
	w.isTold(w.bob, "access_given", "Reg Shaw added a computer for Lee Marsh")
	w.isTold(w.ann, "access_given", "Reg Shaw added a computer for Lee Marsh")
	w.notTold(w.reg)
}

func TestSomeoneJoinedInMyNameFirst(t *testing.T) {
	w := newWorld(t)
	first := w.join("Gia Bell", "RTP", core.RoleGuardian)
	gia := w.Invite(w.ann, members.InvitePerson{Person: first.Person})
	w.isTold(gia, "computer_in_your_name", first.Actor.Device.String()[:8])
}

func TestNewLeadsAreOneTask(t *testing.T) {
	w := newWorld(t)
	elsewhere := w.join("Eve Nair", "RXX", core.RoleLead)
	w.arrival("Anju")
	lee := w.join("Lee Marsh", "RTP", core.RoleLead)
	w.isTold(w.bob, "access_given", "Ann Price added a computer for Lee Marsh")
	hana := w.join("Hana Holt", "RTP", core.RoleHost)
	w.Do(w.ann, members.ChangeRoles{Person: hana.Person, Org: "RTP", Roles: core.RoleHost | core.RoleLead})
	w.Do(w.ann, members.ChangeRoles{Person: hana.Person, Org: "RTP", Roles: core.RoleHost})
	w.isTold(w.bob, "access_given", "Lee Marsh", "Hana Holt", "since undone")
	w.isTold(lee, "access_given", "gave Hana Holt a new role", "since been undone")
	w.isTold(hana, "your_roles_changed", "Ann Price changed your roles", "since been undone")
	w.notTold(elsewhere, w.ann)
}

func TestSelfAppointment(t *testing.T) {
	for name, c := range map[string]struct {
		role           core.Roles
		tasksElsewhere int
	}{"lead": {core.RoleLead, 0}, "guardian": {core.RoleGuardian, 0}, "coordinator": {core.RoleCoordinator, 1}} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			gia, hana, eve := w.join("Gia Bell", "RTP", core.RoleGuardian), w.join("Hana Holt", "RTP", core.RoleHost), w.join("Eve Nair", "RA2", core.RoleLead)
			w.Do(w.reg, members.ChangeRoles{Person: w.reg.Person, Org: "RTP", Roles: core.RoleRegistrar | c.role})
			w.Do(w.reg, members.ChangeRoles{Person: w.reg.Person, Org: "RXX", Roles: core.RoleRegistrar})
			for _, told := range []*computer{w.ann, w.bob, gia} {
				w.isTold(told, "self_appointed", "Reg Shaw gave themselves", name, "since been undone")
			}
			expect.Len(t, w.alerts(eve), c.tasksElsewhere)
			w.notTold(hana, w.reg, w.join("Lee Marsh", "RTP", core.RoleLead))
		})
	}
}

func TestSelfAppointmentOnAComputerThatIsThenDisowned(t *testing.T) {
	w := newWorld(t)
	second := w.Invite(w.reg, members.InvitePerson{Person: w.reg.Person})
	w.Do(second, members.ChangeRoles{Person: w.reg.Person, Org: "RTP", Roles: core.RoleRegistrar | core.RoleLead})
	w.Online = w.Online[:3]
	w.Do(w.reg, members.RevokeDevice{Device: second.Actor.Device, Reason: core.ReasonLost, LastGood: new(uint64(1))})
	w.isTold(w.bob, "self_appointed", "Reg Shaw", "since been undone")
}

func TestCoordinatorNamesHerself(t *testing.T) {
	w := newWorld(t)
	anju, binu := w.arrival("Anju"), w.arrival("Binu")
	w.Do(w.ann, arrivals.NameTeam{Arrival: anju, Role: core.TeamPastoral, Person: w.ann.Person})
	w.Do(w.ann, arrivals.NameTeam{Arrival: anju, Role: core.TeamPastoral})
	read := w.isTold(w.bob, "team_chosen", "Ann Price named themselves as pastoral contact for Anju Kurian", "since been undone")
	w.Do(w.bob, read.Ways()[0].Do)
	w.Do(w.ann, arrivals.NameTeam{Arrival: binu, Role: core.TeamLead, Person: w.bob.Person})
	w.notTold(w.bob)
	w.Do(w.ann, arrivals.NameTeam{Arrival: binu, Role: core.TeamLead, Person: w.ann.Person})
	w.isTold(w.bob, "team_chosen", "recruitment lead for Binu Kurian", "choose someone else")
	w.notTold(w.ann, w.reg)
}

func TestContactDetailsChanged(t *testing.T) {
	w := newWorld(t)
	hana := w.join("Hana Holt", "RTP", core.RoleHost)
	w.Do(hana, amend.SetContact{Phone: new("07700 900123")})
	w.Do(w.bob, amend.SetContact{Person: hana.Person, Phone: new("07700 900999")})
	task := w.isTold(hana, "contact_changed", "Bob Okafor changed your contact details", "your phone number")
	expect.Equal(t, strings.Contains(task.Detail, "same as before"), false)
	w.Do(w.bob, amend.SetContact{Person: hana.Person, Phone: new("07700 900123")})
	w.isTold(hana, "contact_changed", "same as before")
	w.notTold(w.bob, w.ann)
}

func TestAnErasedMemberIsTold(t *testing.T) {
	w := newWorld(t)
	hana := w.join("Hana Holt", "RTP", core.RoleHost)
	w.Do(w.ann, amend.ErasePerson{Person: hana.Person})
	var titles []string
	for _, task := range w.alerts(hana) {
		titles = append(titles, task.Title)
	}
	contains(t, strings.Join(titles, ". "), "erased your personal details")
}

func TestAHostIsNotWarnedOfTheirFirstComputer(t *testing.T) {
	w := newWorld(t)
	first := w.join("Hana Holt", "RTP", core.RoleHost)
	w.notTold(w.Invite(w.reg, members.InvitePerson{Person: first.Person}))
	w.isTold(first, "computer_in_your_name", "Reg Shaw created the invitation")
}
