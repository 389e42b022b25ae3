package sqlite_test

import (
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// renewal is a scheme whose registrar has replaced a lost recovery file.
type renewal struct {
	*testing.T
	clock                        *storetest.Clock
	registrar, lead, coordinator *sqlite.Store
	file, number                 string
	earlierBackup                string // the registrar's
}

func newRenewal(t *testing.T) *renewal {
	r := &renewal{T: t, file: filepath.Join(t.TempDir(), sqlite.RecoveryName)}
	r.registrar, r.clock = storetest.Found(t)
	r.lead = storetest.Invite(t, r.registrar, r.clock, t.TempDir(), "Bob Lead", "RA2", core.RoleLead)
	r.coordinator = storetest.Invite(t, r.registrar, r.clock, t.TempDir(), "Ola Berg", "RA2", core.RoleCoordinator)
	storetest.ExchangeAll(t, r.registrar, r.lead, r.coordinator)
	storetest.Do(t, r.registrar, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(r.clock.Time.AddDate(0, 1, 0)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Ada", Family: "Obi"},
	})
	expect.NoError(t, r.registrar.ReleaseRecovery(t.Context(), func([]byte) error { return nil }))
	r.earlierBackup = r.backUp(r.registrar)

	r.number = storetest.Must(r.registrar.RenewRecovery(t.Context(), func(text []byte) error { return os.WriteFile(r.file, text, 0o600) }))
	storetest.ExchangeAll(t, r.registrar, r.lead, r.coordinator)
	return r
}

func (r *renewal) backUp(s *sqlite.Store) string {
	file := filepath.Join(r.TempDir(), "saved.backup")
	expect.NoError(r, s.Backup(r.Context(), file, nil))
	return file
}

// restore uses the new file on a new computer.
func (r *renewal) restore(backup string) (*sqlite.Store, error) {
	s, _, err := sqlite.Restore(r.Context(), backup, r.TempDir(), sqlite.Restoring{Recovery: r.file, Options: sqlite.Options{Now: r.clock.Now}})
	if err == nil {
		r.Cleanup(storetest.Closing(r, s))
	}
	return s, err
}

func TestANewRecoveryFileReplacesALostComputer(t *testing.T) {
	r := newRenewal(t)
	restored, err := r.restore(r.backUp(r.registrar))
	expect.NoError(t, err)
	expect.Equal(t, storetest.Must(restored.Arrivals(t.Context(), guests.ArrivalFilter{}))[0].Name, "Ada Obi")

	storetest.Exchange(t, restored, r.lead)
	expect.NoError(t, restored.CaughtUp(t.Context()))
	removal := tasksOf(t, restored, "remove_old_computer")
	expect.Len(t, removal, 1)
	storetest.Do(t, restored, removal[0].Ways()[0].Do)
	storetest.Exchange(t, restored, r.lead)
	expect.Equal(t, storetest.Must(r.lead.Me(t.Context())).Removed, false)
	storetest.Must(restored.Invite(t.Context(), members.InvitePerson{Name: "Cat Price", Org: "RA2", Roles: core.RoleLead}))

	_, err = r.restore(r.backUp(restored))
	expect.NoError(t, err, "the new computer's own backup")
	_, err = r.restore(r.earlierBackup)
	expect.Contains(t, core.Sentence(err), "does not open the backup")
}

func TestANewRecoveryFileOpensAColleaguesBackupOnlyWhileSheAgrees(t *testing.T) {
	r := newRenewal(t)
	opens := func() bool {
		_, err := r.restore(r.backUp(r.lead))
		return err == nil
	}
	expect.Contains(t, tasksOf(t, r.coordinator, "move_recovery_file")[0].Title, "has made a new recovery file")
	expect.Equal(t, opens(), false, "before she has answered")

	inHerName := storetest.Must(r.registrar.Invite(t.Context(), members.InvitePerson{Person: storetest.PersonAt(t, r.lead)}))
	impostor := storetest.Must(sqlite.Join(t.Context(), t.TempDir(), inHerName, sqlite.Options{Now: r.clock.Now}))
	t.Cleanup(storetest.Closing(t, impostor))
	storetest.Exchange(t, r.registrar, impostor)
	storetest.Do(t, impostor, computer.AnswerRenewal{Number: r.number, Agree: true})
	storetest.Exchange(t, impostor, r.lead)
	expect.Equal(t, opens(), false, "after an answer on a computer that the registrar added")

	storetest.Do(t, r.lead, computer.AnswerRenewal{Number: r.number, Agree: true})
	expect.Equal(t, opens(), true, "once she has agreed")
	storetest.Do(t, r.lead, computer.AnswerRenewal{Number: r.number})
	expect.Equal(t, opens(), false, "once she has changed her mind")
}

func TestANewRecoveryFileAppointsNobody(t *testing.T) {
	r := newRenewal(t)
	expect.Contains(t, core.Sentence(r.lead.Recover(t.Context(), r.file, "")), "cannot appoint a registrar")
	_, err := r.lead.RenewRecovery(t.Context(), func([]byte) error { return nil })
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
}

func TestOnlyAPresentRegistrarIsBelievedAboutTheRecoveryFile(t *testing.T) {
	founder, clock := storetest.Found(t)
	successor := storetest.Invite(t, founder, clock, t.TempDir(), "Lee Other", "RA2", core.RoleRegistrar)
	expect.NoError(t, founder.ReleaseRecovery(t.Context(), func([]byte) error { return nil }))
	storetest.Exchange(t, founder, successor)
	expect.Equal(t, storetest.Must(successor.IsRecoveryKept(t.Context())), true)

	storetest.Do(t, successor, members.RevokeDevice{Device: founder.Device(), Reason: core.ReasonLeft})
	expect.Equal(t, storetest.Must(successor.IsRecoveryKept(t.Context())), false)
}

func TestARestoreSaysWhoseBackupItIsBeforeItChangesAnything(t *testing.T) {
	r := newRenewal(t)
	storetest.Do(t, r.lead, computer.AnswerRenewal{Number: r.number, Agree: true})
	dir := t.TempDir()
	_, _, err := sqlite.Restore(t.Context(), r.backUp(r.lead), dir, sqlite.Restoring{
		Recovery: r.file, Options: sqlite.Options{Now: r.clock.Now},
		CheckOwner: func(owner computer.BackupOwner) error { return core.Errorf(core.Refused, "%s", owner.Sentence()) },
	})
	expect.Contains(t, core.Sentence(err), "Bob Lead")
	expect.Equal(t, sqlite.Exists(dir), false)
}
