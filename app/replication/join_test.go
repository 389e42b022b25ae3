package replication_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/sync/gossip"
	"settle.example/settle/sync/oplog"
)

// lostWorld is a host who has shared a room with an always-on computer.
type lostWorld struct {
	t            *testing.T
	node, host   *sqlite.Store
	address      gossip.Address
	first        replication.Invitation
	person, room core.ID
	dir, file    string
}

func sure[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func newLostWorld(t *testing.T) *lostWorld {
	w := &lostWorld{t: t, node: found(t), dir: t.TempDir()}
	service := start(t, w.node)
	t.Cleanup(func() { stop(t, service) })
	w.address, w.file = at(w.node, service), filepath.Join(w.dir, "settle.db")
	w.first = invited(t, w.node, host, w.address)
	w.join(w.first)
	w.person = sure(w.host.Me(t.Context())).Person
	home := do(t, w.host, rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"}).Began[0]
	w.room = do(t, w.host, aRoom(home)).Began[0]
	once(t, w.host)
	return w
}

func (w *lostWorld) invitation() replication.Invitation {
	return invited(w.t, w.node, members.InvitePerson{Person: w.person}, w.address)
}

func (w *lostWorld) use(i replication.Invitation) {
	w.host = sure(replication.Join(w.t.Context(), w.dir, i, options))
	w.t.Cleanup(closing(w.t, w.host))
}

func (w *lostWorld) join(i replication.Invitation) {
	w.use(i)
	once(w.t, w.host)
}

func (w *lostWorld) lose() {
	expect.NoError(w.t, w.host.Close())
	expect.NoError(w.t, os.Truncate(w.file, 20_000))
}

func (w *lostWorld) aside() []string { return sure(filepath.Glob(w.file + ".before-*")) }

// carriesOn checks that the host reads her address, and that everyone knows her computer as the room's keeper.
func (w *lostWorld) carriesOn() {
	w.t.Helper()
	ctx := w.t.Context()
	expect.Equal(w.t, sure(w.host.Homes(ctx))[0].Address, "1 Mill Lane")
	expect.NoError(w.t, w.node.WithView(ctx, func(v command.View) error {
		r := sure(v.Room(w.room))
		expect.Equal(w.t, r.Keeper, w.host.Device())
		expect.Equal(w.t, r.Kept.Begun, true)
		return nil
	}))
	expect.Len(w.t, sure(w.node.Cuts(ctx)), 0)
}

func TestJoiningAgainAfterEachKindOfLoss(t *testing.T) {
	w := newLostWorld(t)
	for _, damage := range []func() error{
		func() error { return os.Remove(w.file) },
		func() error { return os.Truncate(w.file, 0) },
		func() error { return os.Truncate(w.file, 20_000) },
		func() error { return os.WriteFile(w.file, []byte("This is not a database."), 0o600) },
	} {
		old := w.host.Device()
		expect.NoError(t, w.host.Close())
		expect.NoError(t, damage())
		expect.NoError(t, os.WriteFile(w.file+"-wal", []byte(old.String()), 0o600))
		w.join(w.invitation())
		expect.Equal(t, w.host.Device() == old, false)
		expect.Equal(t, string(sure(os.ReadFile(strings.TrimSuffix(w.host.Kept(), "-wal")+"-wal"))), old.String())
		w.carriesOn()
	}
}

func TestJoiningAgainByTransferFile(t *testing.T) {
	w := newLostWorld(t)
	w.lose()
	w.use(w.invitation())
	carry(t, w.host, w.node, w.host, w.node)
	w.carriesOn()
}

func TestJoiningAgainSetsNothingAsideWithoutNeed(t *testing.T) {
	w := newLostWorld(t)
	refused := func(i replication.Invitation, o sqlite.Options, code core.Code) {
		t.Helper()
		_, err := replication.Join(t.Context(), w.dir, i, o)
		expect.Equal(t, core.CodeOf(err), code, err)
		expect.Len(t, w.aside(), 0)
	}
	unlocked := sqlite.Options{Now: now, Passphrase: "four words to remember"}
	refused(w.invitation(), options, core.Refused) // healthy
	expect.NoError(t, w.host.SetPassphrase(t.Context(), unlocked.Passphrase))
	release, _, err := w.host.Lock("window")
	expect.NoError(t, err)
	defer release()
	expect.NoError(t, w.host.Close())
	refused(w.invitation(), options, core.Locked)
	c := sure(db.Connect(w.file, ""))
	expect.NoError(t, errors.Join(c.Script("INSERT INTO migration VALUES (9999, 'newer')"), c.Close()))
	refused(w.invitation(), options, core.Unavailable)
	w.lose()
	refused(w.first, options, core.Invalid)
	refused(w.invitation(), options, core.Locked)
	refused(w.invitation(), unlocked, core.Unavailable) // the window is open
}

// Earlier versions did not note which invitation a key had used.
func TestARefusedInvitationIsNeverSharedLater(t *testing.T) {
	w := newLostWorld(t)
	w.lose()
	expect.NoError(t, os.Remove(sure(filepath.Glob(filepath.Join(w.dir, "keys", "invitation-*")))[0]))
	w.use(w.first)
	status, _, err := replication.SyncOnce(t.Context(), w.host, loopback(), time.Minute)
	expect.NoError(t, errors.Join(err, w.host.Close()))
	expect.Equal(t, status.Trouble, replication.TroubleUsed)
	w.join(w.invitation())
	w.carriesOn()
}

func TestJoiningAgainAsSomeoneElseCanBeCorrected(t *testing.T) {
	w := newLostWorld(t)
	w.lose()
	w.join(invited(t, w.node, host, w.address))
	expect.Len(t, sure(w.host.Homes(t.Context())), 0)
	expect.NoError(t, w.host.Close())
	w.join(w.invitation())
	w.carriesOn()
	expect.Equal(t, sure(w.host.NeedsInvitation(t.Context())), false)
}

func TestSettingUpNeverReusesAKey(t *testing.T) {
	old := found(t)
	expect.NoError(t, errors.Join(old.Close(), os.Remove(filepath.Join(old.Dir(), "settle.db")),
		os.Remove(filepath.Join(old.Dir(), sqlite.RecoveryName))))
	next := foundIn(t, old.Dir())
	expect.Equal(t, next.Device() == old.Device(), false)
	expect.Len(t, next.FormerKeys(), 1)
}

func (w *lostWorld) backUp() string {
	file := filepath.Join(w.t.TempDir(), "backup")
	expect.NoError(w.t, w.host.Backup(w.t.Context(), file, nil))
	return file
}

func (w *lostWorld) restore(file string) {
	expect.NoError(w.t, w.host.Close())
	s, _, err := sqlite.Restore(w.t.Context(), file, w.dir, sqlite.Restoring{Options: options})
	expect.NoError(w.t, err)
	w.t.Cleanup(closing(w.t, s))
	w.host = s
	once(w.t, s)
}

func TestABackupFoundAfterJoiningAgain(t *testing.T) {
	for _, rightPerson := range []bool{true, false} {
		w := newLostWorld(t)
		backup := w.backUp()
		w.lose()
		if rightPerson {
			do(t, w.node, members.RevokeDevice{Device: w.host.Device(), Reason: core.ReasonReplaced})
			w.join(w.invitation())
		} else {
			w.join(invited(t, w.node, host, w.address))
		}
		w.restore(backup)
		w.carriesOn()
	}
}

// secondStart signs another first entry with the host's key, as joining again did up to 0.3.0.
func (w *lostWorld) secondStart(after time.Duration) (first, second *oplog.Run) {
	ctx := w.t.Context()
	system, key, err := w.host.Identity(ctx)
	expect.NoError(w.t, err)
	first = sure(w.host.Proof(ctx, 1))[0]
	joined := sure(oplog.DecodeBody(oplog.Position{Device: key.ID(), Seq: 1}, first.Records[0].Body))
	log := sure(oplog.NewWriter(key, system, oplog.Tip{}, 0))
	l := sure(log.Append(now().Add(after),
		oplog.Draft{Kind: joined.Kind, Version: joined.Version, Subject: joined.Subject, Facts: joined.Facts}))
	return first, &oplog.Run{
		Device: key.ID(), First: 1, Prev: system, Records: []oplog.Record{{Body: l.Body}},
		Hash: l.Hash, Signature: sure(log.Heads())[0].Signature,
	}
}

func TestAFalseStartGivesWayToTheAdmittedLog(t *testing.T) {
	w := newLostWorld(t)
	_, second := w.secondStart(time.Hour)
	misled := join(t, invited(t, w.node, lead, w.address))
	expect.Equal(t, sure(misled.Append(t.Context(), second)).Entries, 1)
	once(t, misled)
	equal(t, misled, w.node)
	w.carriesOn()
}

func TestABackdatedStartReplacesNoWork(t *testing.T) {
	w := newLostWorld(t)
	_, second := w.secondStart(-time.Hour)
	misled := join(t, invited(t, w.node, lead, w.address))
	sure(misled.Append(t.Context(), second))
	once(t, misled)
	equal(t, misled, w.node)
	expect.Len(t, sure(misled.Cuts(t.Context())), 1)
}

func TestABackupBringsBackALogThatAnOlderVersionCut(t *testing.T) {
	w := newLostWorld(t)
	backup := w.backUp()
	first, second := w.secondStart(time.Hour)
	_, backdated := w.secondStart(-time.Hour)
	// Cut the log, then leave the proof that 0.3.0 would have kept.
	struck := join(t, invited(t, w.node, lead, w.address))
	once(t, struck)
	_, left, err := struck.Fork(t.Context(), first, backdated)
	expect.NoError(t, err)
	expect.Equal(t, left.Seq, 0)
	c := sure(db.Connect(filepath.Join(struck.Dir(), "settle.db"), ""))
	proof := []any{sure(first.MarshalBinary()), sure(second.MarshalBinary())}
	expect.NoError(t, errors.Join(c.Exec("UPDATE fork SET a = ?, b = ?", proof), c.Close()))

	old := w.host.Device()
	w.restore(backup)
	once(t, struck)
	equal(t, struck, w.node)
	w.carriesOn()
	_, err = struck.Do(t.Context(), amend.WriteAgain{Device: old})
	expect.Equal(t, core.CodeOf(err), core.NotFound, "the work would be there twice")
}
