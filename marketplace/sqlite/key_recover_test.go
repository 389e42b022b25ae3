package sqlite_test

import (
	"context"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/sync/oplog"
)

func tasksOf(t testing.TB, s *sqlite.Store, kind core.TaskKind) (found []command.Task) {
	t.Helper()
	today, err := s.Today(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(today.Tasks, func(task command.Task) bool { return task.Kind != kind })
}

// TestTheRecoveryFileNamesARegistrar where the only one's computer is gone, also on computers that hear of it later.
func TestTheRecoveryFileNamesARegistrar(t *testing.T) {
	ctx := context.Background()
	founder, c := storetest.Found(t)
	lead := storetest.Invite(t, founder, c, t.TempDir(), "Bob Lead", "RA2", core.RoleLead)
	other := storetest.Invite(t, founder, c, t.TempDir(), "Ola Berg", "RA2", core.RoleCoordinator)
	storetest.Exchange(t, founder, lead)
	storetest.Exchange(t, founder, other)
	file := filepath.Join(founder.Dir(), sqlite.RecoveryName)
	if err := founder.Recover(ctx, file, ""); core.CodeOf(err) != core.Refused {
		t.Errorf("a registrar recovers: %v", err)
	}
	stranger, _ := storetest.Found(t)
	if err := lead.Recover(ctx, filepath.Join(stranger.Dir(), sqlite.RecoveryName), ""); core.CodeOf(err) != core.Invalid {
		t.Errorf("another system's file: %v", err)
	}
	if err := lead.Recover(ctx, file, ""); err != nil {
		t.Fatal(err)
	}
	third := storetest.Invite(t, lead, c, t.TempDir(), "Cat Registrar", "RA2", core.RoleRegistrar)
	storetest.Exchange(t, lead, other)
	storetest.Exchange(t, lead, third)
	for name, s := range map[string]*sqlite.Store{"herself": lead, "a coordinator": other, "the next registrar": third} {
		told := tasksOf(t, s, command.TaskRecovered)
		expect.Len(t, told, 1, name)
		expect.Contains(t, told[0].Title, "Bob Lead", name)
	}
	c.Time = c.Time.Add(15 * 24 * time.Hour)
	expect.Len(t, tasksOf(t, other, command.TaskRecovered), 0) // gone after two weeks
}

// TestWhatARemovalLeftOutIsRead: an older Settle does not date a removal. A registrar reads what does not count, and dates it.
func TestWhatARemovalLeftOutIsRead(t *testing.T) {
	founder, c := storetest.Found(t)
	lead := storetest.Invite(t, founder, c, t.TempDir(), "Lea Lead", "RA2", core.RoleLead)
	storetest.Exchange(t, founder, lead)
	known := written(t, lead)
	c.Time = c.Time.Add(time.Hour)
	storetest.AddArrival(t, lead, c, "RA2")
	storetest.Exchange(t, founder, lead)
	c.Time = c.Time.Add(time.Hour)
	storetest.Do(t, founder, members.RevokeDevice{Device: lead.Device(), LastGood: &known})
	told := tasksOf(t, founder, command.TaskDateRemoval)
	expect.Len(t, told, 1)
	expect.Contains(t, told[0].Title, "Lea Lead")
	expect.Equal(t, countArrivals(t, founder), 0)
	storetest.Do(t, founder, members.RevokeDevice{Device: lead.Device()})
	expect.Len(t, tasksOf(t, founder, command.TaskDateRemoval), 0)
	expect.Equal(t, countArrivals(t, founder), 1)
}

func written(t testing.TB, s *sqlite.Store) uint64 {
	t.Helper()
	n, err := s.Length(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// TestAFastClockEndsNobodysDeadline: what a computer writes comes after its own log and what it is about, not after all
// that it has seen.
func TestAFastClockEndsNobodysDeadline(t *testing.T) {
	founder, c := storetest.Found(t)
	fast := &storetest.Clock{Time: c.Time.Add(20 * time.Hour)}
	volunteer := storetest.Invite(t, founder, fast, t.TempDir(), "Carl Fast", "RTP", core.RoleVolunteer)
	storetest.Exchange(t, founder, volunteer)
	storetest.Do(t, volunteer, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
	storetest.Exchange(t, founder, volunteer)
	storetest.AddArrival(t, founder, c, "RA2")
	own := written(t, founder)
	err := founder.Runs(t.Context(), oplog.Range{Device: oplog.DeviceID(founder.Device()), From: own, To: own}, func(r *oplog.Run) error {
		e, err := oplog.DecodeBody(oplog.Position{Device: r.Device, Seq: own}, r.Records[len(r.Records)-1].Body)
		if late := e.Clock.Time().Sub(c.Time); late > time.Minute {
			t.Errorf("what it writes is of %v from now", late)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestTheRecoveryFileDoesNotWorkOnAPartialComputer(t *testing.T) {
	founder, c := storetest.Found(t)
	host := storetest.Invite(t, founder, c, t.TempDir(), "Hana Host", "RA2", core.RoleHost)
	storetest.Exchange(t, founder, host)
	own, file := partialOf(t, host), filepath.Join(founder.Dir(), sqlite.RecoveryName)
	for _, stolen := range []core.DeviceID{{}, founder.Device()} {
		err := own.RecoverFrom(t.Context(), file, "", stolen, core.InstantOf(c.Now()))
		expect.Equal(t, core.CodeOf(err), core.Refused)
		expect.Contains(t, core.Sentence(err), "only holds your own records")
	}
}

func TestAPartialBackupMakesNobodyARegistrar(t *testing.T) {
	founder, c := storetest.Found(t)
	host := storetest.Invite(t, founder, c, t.TempDir(), "Hana Host", "RA2", core.RoleHost)
	storetest.Visit(t, host, founder)
	file, dir := filepath.Join(t.TempDir(), "backup"), t.TempDir()
	expect.NoError(t, host.Backup(t.Context(), file, nil))

	r := sqlite.Restoring{Recovery: filepath.Join(founder.Dir(), sqlite.RecoveryName), AsRegistrar: true, Options: sqlite.Options{Now: c.Now}}
	_, _, err := sqlite.Restore(t.Context(), file, dir, r)
	expect.Equal(t, core.CodeOf(err), core.Refused)
	expect.Contains(t, core.Sentence(err), "You cannot become a registrar with this backup")
	expect.Equal(t, sqlite.Exists(dir), false)

	r.AsRegistrar = false
	restored, done, err := sqlite.Restore(t.Context(), file, dir, r)
	expect.NoError(t, err)
	t.Cleanup(storetest.Closing(t, restored))
	expect.Equal(t, done.MayWrite, true)
	expect.Contains(t, done.Sentence, "Give the recovery file back")
	expect.Equal(t, strings.Contains(done.Sentence, "settlectl recover"), false)
}
