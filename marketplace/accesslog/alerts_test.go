package accesslog_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func guardianDetails(of *computer, phone string, key byte) m.NameGuardian {
	return m.NameGuardian{GuardianNamed: m.GuardianNamed{Org: of.Org, Person: of.Person, Key: [32]byte{key}, Reads: true}, Phone: phone}
}

func TestSettingUpWarnsNobody(t *testing.T) {
	w := newWorld(t)
	w.join("Lee Marsh", "RTP", m.RoleLead)
	w.join("Cora Dunn", "RXX", m.RoleCoordinator)
	gia := w.join("Gia Bell", "RTP", m.RoleGuardian)
	w.Do(gia, guardianDetails(gia, "01632 960140", 1))
	w.Do(w.bob, m.NameTeam{Arrival: w.arrival("Anju"), Role: m.TeamPastoral, Person: w.bob.Person})
	w.Invite(w.reg, m.InvitePerson{Person: w.reg.Person})
	w.wait(100)
	hana := w.join("Hana Holt", "RTP", m.RoleHost)
	w.Do(hana, m.SetContact{Phone: new("07700 900123")})
	w.notTold(w.Online...)
}

func TestComputerInAGuardiansName(t *testing.T) {
	w := newWorld(t)
	gia := w.join("Gia Bell", "RTP", m.RoleGuardian)
	w.Do(gia, guardianDetails(gia, "01632 960140", 1))
	w.Online = slices.DeleteFunc(w.Online, func(c *computer) bool { return c == gia })
	other := w.Invite(w.reg, m.InvitePerson{Person: gia.Person})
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
	w.Do(w.reg, m.RevokeDevice{Device: other.Actor.Device, Reason: m.ReasonNotRecognised, LastGood: new(uint64(0))})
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
	hana := w.join("Hana Holt", "RTP", m.RoleHost)
	invited := w.Do(w.reg, m.InvitePerson{Person: hana.Person, Key: [32]byte{7}})
	w.isTold(hana, "computer_in_your_name", "Reg Shaw invited", "can join as you")
	w.Do(w.reg, m.WithdrawInvitation{Invitation: invited.Refs[0]})
	w.isTold(hana, "computer_in_your_name", "since been withdrawn")
	w.notTold(w.ann, w.bob)
}

func TestOthersHearWhenTheOwnerCannot(t *testing.T) {
	w := newWorld(t)
	lee := w.join("Lee Marsh", "RTP", m.RoleLead)
	w.Invite(w.reg, m.InvitePerson{Person: lee.Person})
	w.notTold(w.ann, w.bob)
	w.Do(w.reg, m.RevokeDevice{Device: lee.Actor.Device, Reason: m.ReasonLost})
	w.isTold(w.bob, "access_given", "Reg Shaw added a computer for Lee Marsh")
	w.isTold(w.ann, "access_given", "Reg Shaw added a computer for Lee Marsh")
	w.notTold(w.reg)
}

func TestSomeoneJoinedInMyNameFirst(t *testing.T) {
	w := newWorld(t)
	first := w.join("Gia Bell", "RTP", m.RoleGuardian)
	gia := w.Invite(w.ann, m.InvitePerson{Person: first.Person})
	w.isTold(gia, "computer_in_your_name", first.Actor.Device.String()[:8])
}

func TestNewLeadsAreOneTask(t *testing.T) {
	w := newWorld(t)
	elsewhere := w.join("Eve Nair", "RXX", m.RoleLead)
	w.arrival("Anju")
	lee := w.join("Lee Marsh", "RTP", m.RoleLead)
	w.isTold(w.bob, "access_given", "Ann Price added a computer for Lee Marsh")
	hana := w.join("Hana Holt", "RTP", m.RoleHost)
	w.Do(w.ann, m.ChangeRoles{Person: hana.Person, Org: "RTP", Roles: m.RoleHost | m.RoleLead})
	w.Do(w.ann, m.ChangeRoles{Person: hana.Person, Org: "RTP", Roles: m.RoleHost})
	w.isTold(w.bob, "access_given", "Lee Marsh", "Hana Holt", "since undone")
	w.isTold(lee, "access_given", "gave Hana Holt a new role", "since been undone")
	w.isTold(hana, "your_roles_changed", "Ann Price changed your roles", "since been undone")
	w.notTold(elsewhere, w.ann)
}

func TestSelfAppointment(t *testing.T) {
	for name, c := range map[string]struct {
		role           m.Roles
		tasksElsewhere int
	}{"lead": {m.RoleLead, 0}, "guardian": {m.RoleGuardian, 0}, "coordinator": {m.RoleCoordinator, 1}} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			gia, hana, eve := w.join("Gia Bell", "RTP", m.RoleGuardian), w.join("Hana Holt", "RTP", m.RoleHost), w.join("Eve Nair", "RA2", m.RoleLead)
			w.Do(w.reg, m.ChangeRoles{Person: w.reg.Person, Org: "RTP", Roles: m.RoleRegistrar | c.role})
			w.Do(w.reg, m.ChangeRoles{Person: w.reg.Person, Org: "RXX", Roles: m.RoleRegistrar})
			for _, told := range []*computer{w.ann, w.bob, gia} {
				w.isTold(told, "self_appointed", "Reg Shaw gave themselves", name, "since been undone")
			}
			expect.Len(t, w.alerts(eve), c.tasksElsewhere)
			w.notTold(hana, w.reg, w.join("Lee Marsh", "RTP", m.RoleLead))
		})
	}
}

func TestSelfAppointmentOnAComputerThatIsThenDisowned(t *testing.T) {
	w := newWorld(t)
	second := w.Invite(w.reg, m.InvitePerson{Person: w.reg.Person})
	w.Do(second, m.ChangeRoles{Person: w.reg.Person, Org: "RTP", Roles: m.RoleRegistrar | m.RoleLead})
	w.Online = w.Online[:3]
	w.Do(w.reg, m.RevokeDevice{Device: second.Actor.Device, Reason: m.ReasonLost, LastGood: new(uint64(1))})
	w.isTold(w.bob, "self_appointed", "Reg Shaw", "since been undone")
}

func TestCoordinatorNamesHerself(t *testing.T) {
	w := newWorld(t)
	anju, binu := w.arrival("Anju"), w.arrival("Binu")
	w.Do(w.ann, m.NameTeam{Arrival: anju, Role: m.TeamPastoral, Person: w.ann.Person})
	w.Do(w.ann, m.NameTeam{Arrival: anju, Role: m.TeamPastoral})
	read := w.isTold(w.bob, "team_chosen", "Ann Price named themselves as pastoral contact for Anju Kurian", "since been undone")
	w.Do(w.bob, read.Ways()[0].Do)
	w.Do(w.ann, m.NameTeam{Arrival: binu, Role: m.TeamLead, Person: w.bob.Person})
	w.notTold(w.bob)
	w.Do(w.ann, m.NameTeam{Arrival: binu, Role: m.TeamLead, Person: w.ann.Person})
	w.isTold(w.bob, "team_chosen", "recruitment lead for Binu Kurian", "choose someone else")
	w.notTold(w.ann, w.reg)
}

func TestContactDetailsChanged(t *testing.T) {
	w := newWorld(t)
	hana := w.join("Hana Holt", "RTP", m.RoleHost)
	w.Do(hana, m.SetContact{Phone: new("07700 900123")})
	w.Do(w.bob, m.SetContact{Person: hana.Person, Phone: new("07700 900999")})
	task := w.isTold(hana, "contact_changed", "Bob Okafor changed your contact details", "your phone number")
	expect.Equal(t, strings.Contains(task.Detail, "same as before"), false)
	w.Do(w.bob, m.SetContact{Person: hana.Person, Phone: new("07700 900123")})
	w.isTold(hana, "contact_changed", "same as before")
	w.notTold(w.bob, w.ann)
}

func TestAnErasedMemberIsTold(t *testing.T) {
	w := newWorld(t)
	hana := w.join("Hana Holt", "RTP", m.RoleHost)
	w.Do(w.ann, m.ErasePerson{Person: hana.Person})
	var titles []string
	for _, task := range w.alerts(hana) {
		titles = append(titles, task.Title)
	}
	contains(t, strings.Join(titles, ". "), "erased your personal details")
}

func TestAHostIsNotWarnedOfTheirFirstComputer(t *testing.T) {
	w := newWorld(t)
	first := w.join("Hana Holt", "RTP", m.RoleHost)
	w.notTold(w.Invite(w.reg, m.InvitePerson{Person: first.Person}))
	w.isTold(first, "computer_in_your_name", "Reg Shaw created the invitation")
}
