package invite_test

import (
	"context"
	"encoding/csv"
	"errors"
	"io/fs"
	"os"
	"runtime"
	"testing"

	"settle.example/settle/app/invite"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
)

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
