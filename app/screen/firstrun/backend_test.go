package firstrun_test

import (
	"context"
	"net/url"
	"time"

	"settle.example/settle/app/screen/firstrun"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/signup"
)

const bareCode = "SETTLE1 NAMES NOBODY"

var invitation = firstrun.Invitation{
	System: "Surrey Heartlands", Person: "Tom Price", Until: time.Date(2026, 12, 7, 12, 0, 0, 0, time.UTC), Rehearsal: true,
	Addresses: []string{"node.invented.example:7946"},
}

// backend records what the first run asked for.
type backend struct {
	err       error
	temporary bool // its folder is deleted at log-off
	settings  map[string]string

	founded []firstrun.Founding
	demos   []core.Roles
	tried   []string // passphrases
	link    *url.URL

	read, typed, saved, added []string
	opened, joined, stopped   int
}

func (b *backend) Found(_ context.Context, f firstrun.Founding) error {
	b.founded = append(b.founded, f)
	return b.err
}

func (b *backend) DemoAs(_ context.Context, role core.Roles, progress func(done, total int)) error {
	b.demos = append(b.demos, role)
	progress(1, 2)
	return b.err
}

func (b *backend) HasDemo() bool { return len(b.demos) > 0 }

func (b *backend) DiscardDemo(context.Context) error {
	b.demos = nil
	return b.err
}

func (b *backend) Restore(_ context.Context, given firstrun.Restoring, _ func(done, total int)) (string, error) {
	if given.CheckOwner != nil {
		return "", given.CheckOwner(computer.BackupOwner{Name: "Lee Other"})
	}
	return "You take part again.", b.err
}

func (b *backend) Unlock(passphrase string) {
	b.tried = append(b.tried, passphrase)
	b.err = nil
}

func (b *backend) Folder() string { return "/home/mo/.local/share/settle" }
func (b *backend) Open()          { b.opened++ }

func (b *backend) DeletedAtLogOff() bool                 { return b.temporary }
func (b *backend) EarlierCopy(error) (string, time.Time) { return "", time.Time{} }
func (b *backend) KeyLost(error) bool                    { return false }
func (b *backend) SetAside() (string, error)             { return b.Folder() + "-locked", b.err }
func (b *backend) KeptAside() string                     { return "" }

func (b *backend) Setting(key string) string    { return b.settings[key] }
func (b *backend) SetSetting(key, value string) { b.settings = map[string]string{key: value} }

func (b *backend) Scheme() signup.Scheme { return signup.Scheme{} }
func (b *backend) Now() time.Time        { return time.Date(2027, 1, 5, 9, 0, 0, 0, time.UTC) }

func (b *backend) OpenLink(link *url.URL) error {
	b.link = link
	return b.err
}

func (b *backend) ReadInvitation(_ context.Context, path string) (firstrun.Invitation, error) {
	b.read = append(b.read, path)
	return invitation, b.err
}

func (b *backend) ParseInvitation(_ context.Context, text string) (firstrun.Invitation, error) {
	b.typed = append(b.typed, text)
	if text == bareCode {
		return firstrun.Invitation{}, b.err
	}
	return invitation, b.err
}

func (b *backend) Join(context.Context) error {
	b.joined++
	return b.err
}

func (b *backend) ReadBundle(_ context.Context, file string, _ func(done, total int)) (string, error) {
	b.read = append(b.read, file)
	return "The bundle brought 1,204 changes.", b.err
}

func (b *backend) SaveBundle(_ context.Context, folder string, _ func(done, total int)) (string, error) {
	b.saved = append(b.saved, folder)
	return "Saved 1 change.", b.err
}

func (b *backend) AddAddress(_ context.Context, address string) error {
	b.added = append(b.added, address)
	return b.err
}

func (b *backend) StopJoining(context.Context) error {
	b.stopped++
	return b.err
}

func (b *backend) UseFolder(context.Context, string) error { return b.err }
