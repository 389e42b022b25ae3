package sqlite_test

import (
	"database/sql"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

const olderSchema = "CREATE TABLE obsolete (a); UPDATE projection SET hash = 'older', tables = tables || ' obsolete'"

func atStart() sqlite.Options {
	return sqlite.Options{Now: (&storetest.Clock{Time: markettest.Start}).Now}
}

// outdated returns a folder as an older Settle left it.
func outdated(t *testing.T, change string) string {
	t.Helper()
	dir := t.TempDir()
	expect.NoError(t, lived(t, dir).Close())
	tamper(t, dir, change)
	return dir
}

func hasUpdateCopy(dir string) bool {
	_, _, ok := sqlite.CopyBeforeUpdate(dir)
	return ok
}

func TestRaceAnUpdateWaitsForTheOtherWindow(t *testing.T) {
	for _, change := range []string{olderSchema, "UPDATE meta SET rules = rules - 1"} {
		dir := outdated(t, change)
		before := tables(t, dir)
		old := must[*sql.DB](t)(sql.Open("sqlite3", filepath.Join(dir, "settle.db")))
		must[sql.Result](t)(old.Exec("UPDATE meta SET clock = clock"))

		_, err := sqlite.Open(t.Context(), dir, atStart())
		expect.Contains(t, core.Sentence(err), "Settle has been updated. To continue, close any other Settle windows")
		expect.Equal(t, tables(t, dir), before)
		expect.Equal(t, hasUpdateCopy(dir), false)
		must[sql.Result](t)(old.Exec("UPDATE meta SET clock = clock"))

		expect.NoError(t, old.Close())
		first := must[*sqlite.Store](t)(sqlite.Open(t.Context(), dir, atStart()))
		second := must[*sqlite.Store](t)(sqlite.Open(t.Context(), dir, atStart()))
		expect.Len(t, must[[]rooms.RoomRow](t)(second.Rooms(t.Context(), rooms.RoomFilter{})), 1)
		expect.NoError(t, errors.Join(first.Close(), second.Close()))
	}
}

func TestRaceTwoNewProgramsStartTogether(t *testing.T) {
	dir := outdated(t, olderSchema)
	var stores [2]*sqlite.Store
	var errs [2]error
	var opening sync.WaitGroup
	for i := range stores {
		opening.Go(func() { stores[i], errs[i] = sqlite.Open(t.Context(), dir, atStart()) })
	}
	opening.Wait()
	expect.NoError(t, errors.Join(errs[:]...))
	expect.NoError(t, errors.Join(stores[0].Close(), stores[1].Close()))
}

func TestGoingBackToTheCopy(t *testing.T) {
	dir := outdated(t, olderSchema)
	expect.Equal(t, hasUpdateCopy(dir), false)
	expect.NoError(t, must[*sqlite.Store](t)(sqlite.Open(t.Context(), dir, atStart())).Close())
	path, _, _ := sqlite.CopyBeforeUpdate(dir)
	kept := t.TempDir()
	expect.NoError(t, os.WriteFile(filepath.Join(kept, "settle.db"), must[[]byte](t)(os.ReadFile(path)), 0o600))
	expect.Equal(t, slices.Contains(tables(t, kept), "obsolete"), true, "the copy has the older form")

	tamper(t, dir, "INSERT INTO migration (number, name) VALUES (999, '0999_later')")
	_, err := sqlite.Open(t.Context(), dir, atStart())
	expect.Equal(t, errors.Is(err, sqlite.ErrNewer), true)
	s, restored, err := sqlite.Restore(t.Context(), path, dir, sqlite.Restoring{Options: atStart()})
	expect.NoError(t, err)
	defer s.Close()
	expect.Equal(t, restored.MayWrite, true)
	expect.Len(t, must[[]rooms.RoomRow](t)(s.Rooms(t.Context(), rooms.RoomFilter{})), 1)
}

func TestTheCopyIsKeptFor30Days(t *testing.T) {
	dir := outdated(t, olderSchema)
	expect.NoError(t, must[*sqlite.Store](t)(sqlite.Open(t.Context(), dir, atStart())).Close())
	path, made, _ := sqlite.CopyBeforeUpdate(dir)
	for _, days := range []time.Duration{29, 31} {
		expect.NoError(t, os.Chtimes(path, made, made.Add(-days*24*time.Hour)))
		expect.NoError(t, must[*sqlite.Store](t)(sqlite.Open(t.Context(), dir, atStart())).Close())
		expect.Equal(t, hasUpdateCopy(dir), days < 30)
	}
}

func TestAnErasureDeletesTheCopy(t *testing.T) {
	dir := outdated(t, olderSchema)
	s := must[*sqlite.Store](t)(sqlite.Open(t.Context(), dir, atStart()))
	defer s.Close()
	arrival := storetest.Do(t, s, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(markettest.Start.AddDate(0, 0, 30)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"},
	}).Began[0]
	expect.Equal(t, hasUpdateCopy(dir), true)
	storetest.Do(t, s, amend.EraseSubject{Subject: arrival})
	expect.Equal(t, hasUpdateCopy(dir), false)
}

func TestFirstSettingsAreOnlyForNewFolders(t *testing.T) {
	o := atStart()
	o.FirstSettings = map[string]string{"share.listen": "off"}
	listen := func(s *sqlite.Store) string {
		defer s.Close()
		return must[string](t)(s.Setting(t.Context(), "share.listen"))
	}
	dir, backup := t.TempDir(), filepath.Join(t.TempDir(), "backup.db")
	existing := lived(t, dir)
	expect.NoError(t, errors.Join(existing.BackUpUnencrypted(t.Context(), backup), existing.Close()))
	tamper(t, dir, olderSchema)
	expect.Equal(t, listen(must[*sqlite.Store](t)(sqlite.Open(t.Context(), dir, o))), "")
	for into, want := range map[string]string{dir: "", t.TempDir(): "off"} {
		s, _, err := sqlite.Restore(t.Context(), backup, into, sqlite.Restoring{Options: o})
		expect.NoError(t, err)
		expect.Equal(t, listen(s), want)
	}
}

func TestAProfileDiskKeepsItsKeyOnEveryServer(t *testing.T) {
	dir := t.TempDir()
	expect.NoError(t, lived(t, dir).Close())
	for _, c := range []struct {
		server, disk string
		moved        bool
	}{{"one", "", false}, {"one", "1234", false}, {"two", "1234", false}, {"two", "5678", true}} {
		o := atStart()
		o.MachineID, o.DiskID = c.server, func(string) string { return c.disk }
		s := must[*sqlite.Store](t)(sqlite.Open(t.Context(), dir, o))
		due, err := s.RenewalDue(t.Context())
		expect.NoError(t, errors.Join(err, s.Close()))
		expect.Equal(t, due != sqlite.RenewalNotDue, c.moved, c)
	}
}
