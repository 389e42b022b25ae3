package invite_test

import (
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/app/invite"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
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

func TestSomeoneWhoIsKeptFromAGuestIsLeftOut(t *testing.T) {
	s, job := listed(t, 3)
	ctx, stopped := t.Context(), job.People[1].ID
	guest := must(s.Do(ctx, arrivals.RecordArrival{
		Facts: core.ArrivalFacts{
			Org: must(s.Me(ctx)).Org, Group: "nurse", At: core.InstantOf(markettest.Start.AddDate(0, 0, 9)), Airport: "LHR", Nights: 7,
		},
		Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"},
	})).Began[0]
	must(s.Do(ctx, arrivals.NameTeam{Arrival: guest, Role: core.TeamPastoral, Person: stopped}))
	must(s.Do(ctx, safety.StopPlacements{Subject: stopped}))
	expect.Equal(t, must(job.Run(ctx, s)), 2)
	expect.Lacks(t, string(must(os.ReadFile(job.Path))), "Host 1")
}
