package invite_test

import (
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"settle.example/settle/app/invite"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// listed returns a system with people who have no computer, and the job that invites them.
func listed(t *testing.T, people int) (*sqlite.Store, invite.MailMerge) {
	ctx, f := t.Context(), markettest.Founding(core.DateOf(markettest.Start))
	founding := sqlite.Founding{System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap}
	s := must(sqlite.Found(ctx, t.TempDir(), founding, sqlite.Options{Now: func() time.Time { return markettest.Start }}))
	t.Cleanup(func() { expect.NoError(t, s.Close()) })
	var batch command.Batch
	for i := range people {
		batch.Commands = append(batch.Commands, members.InvitePerson{Name: fmt.Sprint("Host ", i), Org: f.Org, Roles: core.RoleHost})
	}
	job := invite.MailMerge{Path: filepath.Join(t.TempDir(), invite.MailMergeFile), Until: core.InstantOf(markettest.Start.AddDate(0, 0, invite.MailMergeDays))}
	for i, ref := range must(s.Do(ctx, batch)).Refs {
		job.People = append(job.People, members.KnownMember{
			Person: &core.Person{ID: core.PersonOf(ref), Roles: core.RoleHost},
			Name:   fmt.Sprint("Host ", i), Contact: members.ContactDetails{Email: fmt.Sprintf("host%d@example.org", i)},
		})
	}
	return s, job
}

// expectCodes checks that the file has a code for each of the n invitations that exist, beside the right name.
func expectCodes(t *testing.T, s *sqlite.Store, job invite.MailMerge, n int) {
	t.Helper()
	invited := map[uint64]string{}
	for _, i := range must(s.Invitations(t.Context())) {
		invited[i.Ref.Seq] = i.Name
	}
	file := must(os.Open(job.Path))
	defer file.Close()
	rows := must(csv.NewReader(file).ReadAll())[1:]
	expect.Len(t, rows, n)
	expect.Equal(t, len(invited), n)
	for _, row := range rows {
		expect.Equal(t, invited[must(identity.ParseInvitation([]byte(row[2]))).Seq], row[0])
	}
}

func TestManyPeopleAreInvitedInFewTransactions(t *testing.T) {
	s, job := listed(t, 200)
	revision := func() int64 {
		_, now, err := s.MovedSince(t.Context(), -1)
		expect.NoError(t, err)
		return now
	}
	before := revision()
	expect.Equal(t, must(job.Run(t.Context(), s)), 200)
	expect.AtMost(t, revision()-before, 3, "transactions")
	expectCodes(t, s, job, 200)
}

var errNotSaved = errors.New("the transaction failed")

// failing fails its second transaction after the codes have been written.
type failing struct {
	*sqlite.Store
	calls int
}

func (f *failing) InviteMany(ctx context.Context, people []members.InvitePerson, at []identity.Address, save func([]identity.Invitation) error) error {
	if f.calls++; f.calls == 1 {
		return f.Store.InviteMany(ctx, people, at, save)
	}
	return f.Store.InviteMany(ctx, people, at, func(all []identity.Invitation) error { return errors.Join(save(all), errNotSaved) })
}

func TestAfterAFailureTheFileHasExactlyTheInvitationsThatExist(t *testing.T) {
	s, job := listed(t, 130)
	n, err := job.Run(t.Context(), &failing{Store: s})
	expect.Equal(t, errors.Is(err, errNotSaved), true, err)
	expect.Equal(t, n, 100)
	expectCodes(t, s, job, n)

	job.Path = filepath.Join(t.TempDir(), invite.MailMergeFile)
	expect.Equal(t, must(job.Run(t.Context(), s)), 30)
}

// namesIn returns the first column of the file, without its heading.
func namesIn(path string) (names []string) {
	file := must(os.Open(path))
	defer file.Close()
	for _, row := range must(csv.NewReader(file).ReadAll())[1:] {
		names = append(names, row[0])
	}
	return names
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

func TestOnlyHostsAndVolunteersWithoutAccessAreInvited(t *testing.T) {
	s, job := listed(t, 8)
	p := job.People
	invite := func(person core.ID) { must(s.Invite(t.Context(), members.InvitePerson{Person: person})) }
	p[0].Name, p[0].Roles = "a host and volunteer", core.RoleHost|core.RoleVolunteer
	p[1].Name, p[1].Roles = "also a lead", core.RoleHost|core.RoleLead
	p[2].Name, p[2].Roles = "a guardian", core.RoleGuardian
	p[3].Name, p[3].Roles = "has left", 0
	p[4].Name, p[4].Contact.Email = "no email address", ""
	p[5].Name, p[5].ID = "has a computer", must(s.Me(t.Context())).Person
	p[6].Name, p[7].Name = "invitation withdrawn", "invitation open"
	invite(p[6].ID)
	must(s.Do(t.Context(), members.WithdrawInvitation{Invitation: must(s.Invitations(t.Context()))[0].Ref}))
	invite(p[7].ID)

	expect.Equal(t, must(job.Run(t.Context(), s)), 2)
	expect.Equal(t, namesIn(job.Path), []string{"a host and volunteer", "invitation withdrawn"})

	job.Path += ".again"
	expect.Equal(t, must(job.Run(t.Context(), s)), 0)
	expect.Equal(t, exists(job.Path), false, "a file with nobody in it")
}

func TestTheFileIsPrivateHasNoFormulasAndItsCodesExpire(t *testing.T) {
	s, job := listed(t, 1)
	job.People[0].Name = "=1+1"
	must(job.Run(t.Context(), s))
	expect.Equal(t, namesIn(job.Path), []string{"'=1+1"})
	expect.Equal(t, must(s.Invitations(t.Context()))[0].Until, job.Until)
	if runtime.GOOS != "windows" {
		expect.Equal(t, must(os.Stat(job.Path)).Mode().Perm(), 0o600)
	}
}

func TestEarlierCodesAreNeverOverwritten(t *testing.T) {
	s, job := listed(t, 1)
	expect.NoError(t, os.WriteFile(job.Path, []byte("earlier codes"), 0o600))
	_, err := job.Run(t.Context(), s)
	expect.Equal(t, core.CodeOf(err), core.Refused)
	expect.Equal(t, string(must(os.ReadFile(job.Path))), "earlier codes")
	expect.Len(t, must(s.Invitations(t.Context())), 0)
}

// unlogged cannot write to the access log.
type unlogged struct{ *sqlite.Store }

func (unlogged) Do(context.Context, command.Command) (command.Receipt, error) {
	return command.Receipt{}, errNotSaved
}

func TestAFailureBeforeTheFirstCodeLeavesNoFileInTheWay(t *testing.T) {
	s, job := listed(t, 1)
	for name, store := range map[string]invite.Store{"the access log": unlogged{s}, "the invitations": &failing{Store: s, calls: 1}} {
		_, err := job.Run(t.Context(), store)
		expect.Equal(t, errors.Is(err, errNotSaved), true, name, err)
		expect.Len(t, must(s.Invitations(t.Context())), 0, name)
		expect.Equal(t, exists(job.Path), false, name)
	}
	expect.Equal(t, must(job.Run(t.Context(), s)), 1)
}
