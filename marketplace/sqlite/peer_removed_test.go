package sqlite_test

import (
	"path/filepath"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func readsToday(t *testing.T, s *sqlite.Store, kind core.TaskKind, want int) []command.Task {
	t.Helper()
	today, err := s.Today(t.Context())
	of := slices.DeleteFunc(today.Tasks, func(task command.Task) bool { return task.Kind != kind })
	expect.NoError(t, err, kind)
	expect.Len(t, of, want, kind)
	return of
}

func inviteBack(t *testing.T, by, s *sqlite.Store, who members.InvitePerson) {
	t.Helper()
	i, err := by.Invite(t.Context(), who)
	if err == nil {
		err = s.JoinAgain(t.Context(), i)
	}
	if err != nil {
		t.Fatal(err)
	}
	storetest.Exchange(t, by, s)
}

func TestASecondRegistrarIsAskedForAndCanActAtOnce(t *testing.T) {
	founder, c := storetest.Found(t)
	slow := &storetest.Clock{Time: c.Time}
	second := storetest.Invite(t, founder, slow, t.TempDir(), "Reg Second", "RA2", core.RoleLead)
	storetest.Exchange(t, founder, second)
	if err := founder.NoteClock(t.Context(), computer.ClockOff{}); err != nil { // it has been connected
		t.Fatal(err)
	}
	readsToday(t, founder, command.TaskSecondRegistrar, 1)
	c.Time = c.Time.Add(time.Hour)
	storetest.Do(t, founder, members.ChangeRoles{Person: storetest.PersonAt(t, second), Org: "RA2", Roles: core.RoleRegistrar})
	readsToday(t, founder, command.TaskSecondRegistrar, 0)
	storetest.Exchange(t, founder, second)
	storetest.Do(t, second, members.InvitePerson{Name: "Hal Host", Org: "RA2", Roles: core.RoleHost})
}

func TestWhatALostRegistrarDidIsDoneAgain(t *testing.T) {
	founder, c := storetest.Found(t)
	lost := storetest.Invite(t, founder, c, t.TempDir(), "Reg Lost", "RA2", core.RoleRegistrar)
	witness := storetest.Invite(t, founder, c, t.TempDir(), "Wit Ness", "RA2", core.RoleLead)
	leaver := storetest.Invite(t, founder, c, t.TempDir(), "Lee Ver", "RA2", core.RoleHost)
	storetest.ExchangeAll(t, founder, lost, witness, leaver)
	c.Time = c.Time.Add(time.Hour)
	lead := storetest.Invite(t, lost, c, t.TempDir(), "Lea Lead", "RA2", core.RoleLead|core.RoleHost)
	storetest.Exchange(t, lost, lead)
	storetest.AddArrival(t, lead, c, "RA2")
	storetest.Do(t, lead, rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"})
	storetest.Do(t, lost, members.ChangeRoles{Person: storetest.PersonAt(t, witness), Org: "RA2", Roles: core.RoleLead | core.RoleVolunteer})
	storetest.Do(t, lost, members.RevokeDevice{Device: leaver.Device()})
	storetest.ExchangeAll(t, lost, lead, witness)
	c.Time = c.Time.Add(time.Hour)
	storetest.Do(t, founder, members.RevokeDevice{Device: lost.Device(), Reason: core.ReasonLost})
	storetest.Exchange(t, founder, witness)

	readsToday(t, founder, command.TaskLeftOut, 1)
	for _, task := range readsToday(t, founder, command.TaskDoAgain, 3) {
		if who, ok := task.Ways()[0].Do.(members.InvitePerson); ok {
			inviteBack(t, founder, lead, who)
		} else {
			storetest.Do(t, founder, task.Ways()[0].Do)
		}
	}
	readsToday(t, founder, command.TaskDoAgain, 0)
	readsToday(t, founder, command.TaskLeftOut, 0)
	readsToday(t, lead, command.TaskWrittenAgain, 0) // nothing was left
	rows, err := founder.Arrivals(t.Context(), guests.ArrivalFilter{})
	expect.NoError(t, err)
	expect.Len(t, rows, 1)
	expect.NotEqual(t, rows[0].Name, rows[0].Alias)
}

func TestALostComputerThatIsFoundBringsItsWork(t *testing.T) {
	founder, c := storetest.Found(t)
	lead := storetest.Invite(t, founder, c, t.TempDir(), "Lea Lead", "RA2", core.RoleLead)
	storetest.Exchange(t, founder, lead)
	storetest.AddArrival(t, lead, c, "RA2")
	storetest.Do(t, founder, members.RevokeDevice{Device: lead.Device(), Reason: core.ReasonLost})
	c.Time = c.Time.Add(time.Hour)
	inviteBack(t, founder, lead, members.InvitePerson{Person: storetest.PersonAt(t, lead), Found: true})
	if n := countArrivals(t, founder); n != 1 {
		t.Errorf("%d newcomers are there", n)
	}
}

func TestTheRecoveryFileUndoesAThief(t *testing.T) {
	founder, c := storetest.Found(t)
	stolen := storetest.Invite(t, founder, c, t.TempDir(), "Reg Stolen", "RA2", core.RoleRegistrar)
	other := storetest.Invite(t, founder, c, t.TempDir(), "Co Ordinator", "RA2", core.RoleCoordinator)
	storetest.ExchangeAll(t, founder, stolen, other)
	since := core.InstantOf(c.Time)
	c.Time = c.Time.Add(time.Hour)
	storetest.Do(t, stolen, members.RevokeDevice{Device: founder.Device()})
	storetest.Exchange(t, stolen, other)
	readsToday(t, other, command.TaskRegistrarRemoved, 1)
	storetest.Do(t, stolen, members.RevokeDevice{Device: other.Device()})
	storetest.Exchange(t, stolen, other)
	if err := other.RecoverFrom(t.Context(), filepath.Join(founder.Dir(), sqlite.RecoveryName), "", stolen.Device(), since); err != nil {
		t.Fatal(err)
	}
	storetest.Exchange(t, other, founder)
	all, err := founder.Standings(t.Context())
	for s, want := range map[*sqlite.Store]sqlite.Admission{founder: sqlite.AdmissionMember, other: sqlite.AdmissionMember, stolen: sqlite.AdmissionRevoked} {
		if got := all[[32]byte(s.Device())]; got != want {
			t.Errorf("%s stands as %d, not %d (%v)", s.Device(), got, want, err)
		}
	}
	readsToday(t, founder, command.TaskDoAgain, 0) // nothing of the thief's is offered
}

func TestWhatAForkCutIsOfferedUntilItIsWrittenAgain(t *testing.T) {
	for _, by := range []string{"the copy", "a lead", "nobody"} {
		founder, one, _, c, proof := copiedAs(t, core.RoleLead|core.RoleHost)
		storetest.AddArrival(t, one, c, "RA2")
		storetest.Exchange(t, founder, one)
		want := countArrivals(t, founder)
		for _, s := range []*sqlite.Store{founder, one} {
			if _, _, err := s.Fork(t.Context(), proof[0], proof[1]); err != nil {
				t.Fatal(err)
			}
		}
		readsToday(t, founder, command.TaskWriteAgain, 0)
		c.Time = c.Time.Add(25 * time.Hour)
		task := readsToday(t, founder, command.TaskWriteAgain, 1)[0]
		switch by {
		case "a lead":
			storetest.Do(t, founder, task.Ways()[0].Do)
			storetest.Exchange(t, founder, one)
		case "nobody":
			c.RunOn(t, 61, founder)
			readsToday(t, founder, command.TaskWriteAgain, 0)
			continue
		}
		if _, err := one.Reissue(t.Context()); err != nil {
			t.Fatal(err)
		}
		storetest.Exchange(t, founder, one)
		readsToday(t, founder, command.TaskWriteAgain, 0)
		if n := countArrivals(t, founder); n != want {
			t.Errorf("written again by %s, there are %d newcomers, not %d", by, n, want)
		}
	}
}
