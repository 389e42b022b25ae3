package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
)

func TestRemovingTheirComputers(t *testing.T) {
	w := withHana(t, core.RoleHost|core.RoleLead)
	w.Invite(w.cora, members.InvitePerson{Person: w.hana.Person})
	must(w.cora.Invite(t.Context(), members.InvitePerson{Person: w.hana.Person}))
	remove := safety.RemoveComputers{Subject: w.hana.Person}
	w.refused(w.cora, remove, core.Refused, "have not been stopped")
	w.stop()
	w.refused(w.lea, remove, core.NotAllowed, "Only a coordinator")
	expect.Len(t, w.tasks(w.cora, toRemove), 0, "while Ada is in the house")
	expect.Contains(t, must(safety.Read(t.Context(), w.cora, safety.AttentionOf, nil)).Invited[0].Remove.Say, "still staying")

	w.leave()
	expect.Len(t, w.tasks(w.lea, toRemove), 0)
	way := w.task(w.cora, toRemove).Ways()[0]
	for _, words := range []string{"Hana will notice", "not shared will not count", "unable to work as a lead", "take over"} {
		expect.Contains(t, way.Say, words)
	}
	expect.Lacks(t, way.Say, "still staying")
	w.remove()
	w.refused(w.cora, remove, core.Refused, "no computers or invitations")
	expect.Equal(t, must(w.lea.ArrivalDetail(t.Context(), w.ada)).Traceable, false)
	expect.Len(t, w.tasks(w.cora, command.TaskKeeperGone), 0)

	w.Do(w.cora, safety.ResumePlacements{Subject: w.hana.Person, Note: "A misunderstanding."})
	expect.NoError(t, w.lea.WithView(t.Context(), func(v command.View) error {
		expect.Equal(t, v.System().Reachable(w.hana.Person), false)
		expect.Len(t, v.System().Removals(), 2)
		for _, r := range v.System().Removals() {
			expect.Equal(t, r.Reason, 0)
		}
		return nil
	}))
}

func TestTheLastRegistrarIsNotRemoved(t *testing.T) {
	w := withHana(t, core.RoleHost|core.RoleRegistrar)
	w.Invite(w.cora, members.InvitePerson{Person: w.hana.Person})
	w.Do(w.cora, members.ChangeRoles{Person: w.cora.Person, Org: "RA2", Roles: core.RoleCoordinator})
	w.stop()
	w.refused(w.cora, safety.RemoveComputers{Subject: w.hana.Person}, core.Refused, "no Settle registrar")
	reg := w.join("Reg", core.RoleRegistrar)
	w.remove()
	advice := w.task(reg, command.TaskKeeperGone).Detail
	expect.Contains(t, advice, "ask whoever removed it")
	expect.Lacks(t, advice, "invite")
}

func TestAComputerThatNobodyNeedsIsATask(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	vic, eve := w.join("Vic", core.RoleVolunteer), w.join("Eve", core.RoleHost)
	w.Do(w.cora, members.ChangeRoles{Person: vic.Person, Org: "RA2"})
	w.Do(w.cora, amend.ErasePerson{Person: eve.Person})
	w.Online = []*computer{w.cora, w.lea}
	expect.Len(t, w.tasks(w.lea, needless), 0)
	expect.Contains(t, w.task(w.cora, needless).Title, "Vic has no role")
	w.Do(w.cora, w.task(w.cora, needless).Ways()[0].Do)
	w.wait(13)
	expect.Len(t, w.tasks(w.cora, needless), 0)
	w.wait(1)
	expect.Contains(t, w.task(w.cora, needless).Title, "A member has been erased")
}
