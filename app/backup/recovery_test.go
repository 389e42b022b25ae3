package backup

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

func TestTheRecoveryFileOnlyMovesSomewhereSafe(t *testing.T) {
	l, shared, used, library, stick := newLaptop(t), t.TempDir(), t.TempDir(), t.TempDir(), t.TempDir()
	l.use()
	ours, err := os.ReadFile(l.Recovery().Path)
	expect.NoError(t, err)
	expect.NoError(t, l.SetSetting(t.Context(), computer.SettingFolder, shared))
	expect.NoError(t, os.WriteFile(filepath.Join(used, sqlite.RecoveryName), []byte("theirs"), 0o600))
	expect.NoError(t, os.WriteFile(filepath.Join(library, ".849C9593-D756-4E56-8D6E-42412F2A707B"), nil, 0o600))
	for folder, want := range map[string]string{
		l.Dir(): "data folder", shared: "shared folder", l.drive: "your backups", l.plan().Folder: "your backups", used: "already exists",
		filepath.Join(stick, "typo"): "does not exist", library: "anyone in the team",
	} {
		_, err := MoveRecovery(t.Context(), l.Store, folder)
		expect.Contains(t, core.Sentence(err), want)
	}
	expect.NoError(t, os.WriteFile(filepath.Join(stick, sqlite.RecoveryName), ours, 0o600), "a move that was interrupted")
	moved, err := MoveRecovery(t.Context(), l.Store, stick)
	expect.NoError(t, err)
	content, err := os.ReadFile(moved)
	expect.NoError(t, err)
	expect.Equal(t, content, ours)
	expect.Equal(t, l.Recovery(), computer.RecoveryFile{})
}

// passwordStore is a [sqlite.Vault].
type passwordStore map[string]string

func (p passwordStore) Secret(name string) (string, bool, error) { return p[name], p[name] != "", nil }
func (p passwordStore) Forget(name string) error                 { return p.Keep(name, "") }

func (p passwordStore) Keep(name, secret string) error {
	p[name] = secret
	return nil
}

// keepRecovery moves the recovery file, or prints it and types it into an editor that saves UTF-16.
func (l *laptop) keepRecovery(printed bool) (file string) {
	if !printed {
		file, err := MoveRecovery(l.T.Context(), l.Store, l.T.TempDir())
		expect.NoError(l.T, err)
		return file
	}
	file = filepath.Join(l.T.TempDir(), "typed.txt")
	expect.NoError(l.T, l.ReleaseRecovery(l.T.Context(), func(page []byte) error {
		_, keys, _ := strings.Cut(string(page), "printed copy.")
		typed, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(strings.ToLower(keys))
		return errors.Join(err, os.WriteFile(file, []byte(typed), 0o600))
	}))
	return file
}

func TestASchemeThatKeptItsRecoveryFileGetsEverythingBack(t *testing.T) {
	const phone, passphrase = "07700 900123", "four words that last"
	// Each mishap returns the computer that made the backup, and whether its data folder is left.
	mishaps := map[string]func(l *laptop, store passwordStore) (_ *laptop, folderLeft bool){
		"a dead computer": func(l *laptop, _ passwordStore) (*laptop, bool) { return l, false },
		"a forgotten passphrase": func(l *laptop, _ passwordStore) (*laptop, bool) {
			expect.NoError(l.T, l.SetPassphrase(l.T.Context(), passphrase))
			return l, true
		},
		"a lost password store": func(l *laptop, store passwordStore) (*laptop, bool) {
			clear(store)
			return l, true
		},
		"a replaced key": func(l *laptop, _ passwordStore) (*laptop, bool) {
			expect.NoError(l.T, l.Renew(l.T.Context()))
			return l, false
		},
		"a registrar who has left": func(l *laptop, _ passwordStore) (*laptop, bool) {
			next := l.colleague(core.RoleLead | core.RoleRegistrar | core.RoleCoordinator)
			l.World.Do(next.Computer, members.RevokeDevice{Device: l.Store.Device(), Reason: core.ReasonLeft})
			return next, false
		},
		"a colleague’s dead computer": func(l *laptop, _ passwordStore) (*laptop, bool) { return l.colleague(core.RoleLead), false },
	}
	for name, mishap := range mishaps {
		for kept, printed := range map[string]bool{"moved": false, "printed": true} {
			t.Run(name+", "+kept, func(t *testing.T) {
				store := passwordStore{}
				l := newLaptopWith(t, store)
				guest := l.World.Do(l.Computer, arrivals.RecordArrival{
					Facts:    core.ArrivalFacts{Org: l.Org, Group: "nurse", At: core.InstantOf(l.Now.Add(30 * day)), Airport: "LHR", Nights: 28},
					Personal: core.Personal{Given: "Anjali", Family: "Menon", Phone: phone},
				}).Began[0]
				recovery := l.keepRecovery(printed)
				l, folderLeft := mishap(l, store)
				l.use()
				backup, roles, dir := l.files()[0], l.Roles, l.Dir()
				expect.NoError(t, l.Close())
				if !folderLeft {
					dir = t.TempDir()
				}

				l.Online, l.Now = nil, l.Now.Add(day)
				o := l.Options()
				o.Vault = store
				_, _, err := sqlite.Restore(t.Context(), backup, dir, sqlite.Restoring{Options: o})
				expect.NotEqual(t, err, nil, "without the recovery file")
				s, done, err := sqlite.Restore(t.Context(), backup, dir, sqlite.Restoring{Recovery: recovery, Options: o})
				restored := l.Add(s, err)
				expect.Equal(t, done.MayWrite, true)
				expect.Equal(t, strings.Contains(done.Sentence, "no longer has a passphrase"), name == "a forgotten passphrase")
				expect.Equal(t, restored.Roles, roles)
				detail, err := restored.ArrivalDetail(t.Context(), guest)
				expect.NoError(t, err)
				expect.Equal(t, detail.Personal.Phone, phone)
			})
		}
	}
}

func TestAFormerKeyOpensItsBackups(t *testing.T) {
	l := newLaptopWith(t, passwordStore{})
	l.use()
	expect.NoError(t, errors.Join(l.Renew(t.Context()), l.SetPassphrase(t.Context(), "four words that last")))
	backup := l.files()[0]
	expect.NoError(t, l.Close())
	l.Online, l.Now = nil, l.Now.Add(day)
	o := l.Options()
	o.Passphrase = "four words that last"
	s, done, err := sqlite.Restore(t.Context(), backup, l.Dir(), sqlite.Restoring{Options: o})
	l.Computer = l.Add(s, err)
	expect.Equal(t, done.MayWrite, true)
	expect.Equal(t, l.Recovery().Locked, true)
	l.keepRecovery(false)
}

func TestAnotherRegistrarIsAskedUntilTheRecoveryFileIsKnownToBeSafe(t *testing.T) {
	founder := newLaptop(t)
	next := founder.colleague(core.RoleLead | core.RoleRegistrar)
	founder.World.Do(next.Computer, members.RevokeDevice{Device: founder.Store.Device(), Reason: core.ReasonLeft})
	next.backUpUnencrypted()
	tasks := func() []command.Task {
		next.after(0)
		a, err := next.Agenda(t.Context(), today.Query{Kind: "move_recovery_file", Limit: 1})
		expect.NoError(t, err)
		return a.Tasks
	}
	expect.Len(t, tasks(), 1)
	expect.Len(t, next.plan().Unencrypted(), 1)
	next.World.Do(next.Computer, tasks()[0].Ways()[0].Do)
	expect.Len(t, tasks(), 0)
	expect.Len(t, next.plan().Unencrypted(), 0)
}
