package sqlite_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestAReplacedDataFileIsDeletedAfterAnErasureOr30Days(t *testing.T) {
	c, dir := &storetest.Clock{Time: time.Date(2030, time.May, 1, 9, 0, 0, 0, time.UTC)}, t.TempDir()
	aside := func(day string) string {
		path := filepath.Join(dir, "settle.db.before-"+day+"T090000Z")
		expect.NoError(t, os.WriteFile(path, []byte("Ada Guest"), 0o600))
		return path
	}
	left := func() []string { return storetest.Must(filepath.Glob(filepath.Join(dir, "settle.db.before-*"))) }
	expect.NoError(t, storetest.FoundIn(t, dir, c).Close())
	old, recent, afterErasure := aside("2020-01-01"), aside("2030-04-30"), aside("2030-05-02")
	expect.NoError(t, os.Chtimes(old, time.Unix(1e9, 0), time.Unix(1e9, 0)))
	s := storetest.Must(sqlite.Open(t.Context(), dir, sqlite.Options{Now: c.Now}))
	t.Cleanup(storetest.Closing(t, s))
	hana := storetest.Invite(t, s, c, t.TempDir(), "Hana Host", "RA2", core.RoleHost)
	storetest.Exchange(t, s, hana)
	host := storetest.Must(hana.Me(t.Context())).Person
	storetest.Do(t, s, safety.StopPlacements{Subject: host})
	storetest.Do(t, s, safety.ResumePlacements{Subject: host, Note: "Stopped by mistake."})
	expect.Equal(t, left(), []string{recent, afterErasure})
	storetest.Do(t, s, amend.EraseSubject{Subject: storetest.AddArrival(t, s, c, "RA2")})
	expect.Equal(t, left(), []string{afterErasure})
}
