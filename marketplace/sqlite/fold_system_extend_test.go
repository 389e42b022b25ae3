package sqlite_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

func reopen(t testing.TB, s *sqlite.Store, c *storetest.Clock) *sqlite.Store {
	t.Helper()
	again := storetest.Must(sqlite.Open(context.Background(), s.Dir(), sqlite.Options{Now: c.Now}))
	t.Cleanup(storetest.Closing(t, again))
	return again
}

// runsFor returns what to lacks of one device's log, as far as from has it.
func runsFor(t testing.TB, device core.DeviceID, from, to *sqlite.Store) (runs []*oplog.Run) {
	t.Helper()
	ctx, id := context.Background(), oplog.DeviceID(device)
	lacking := oplog.Range{Device: id, From: storetest.Must(to.Vector(ctx))[id] + 1, To: storetest.Must(from.Vector(ctx))[id]}
	expect.NoError(t, from.Runs(ctx, lacking, func(r *oplog.Run) error {
		runs = append(runs, r)
		return nil
	}))
	return runs
}

// growing is a system that people keep joining. Its founder, lead and host each have two processes on their folder.
type growing struct {
	*rand.Rand
	t           *testing.T
	c           *storetest.Clock
	watched     [3][2]*sqlite.Store
	all         []*sqlite.Store
	invitations []identity.Invitation
	direct      int
}

func newGrowing(t *testing.T, seed uint64) *growing {
	founder, c := storetest.Found(t)
	g := &growing{Rand: rand.New(rand.NewPCG(seed, 1)), t: t, c: c}
	g.all = []*sqlite.Store{founder, storetest.Invite(t, founder, c, t.TempDir(), "Tom Price", "RA2", core.RoleLead), storetest.Invite(t, founder, c, t.TempDir(), "Ann Lee", "RA2", core.RoleHost)}
	storetest.Exchange(t, founder, g.all[2])
	storetest.Do(t, founder, members.NameNode{Device: g.all[2].Device()})
	for i, s := range g.all {
		storetest.Exchange(t, g.all[1], founder)
		storetest.Exchange(t, g.all[2], founder)
		g.watched[i] = [2]*sqlite.Store{s, reopen(t, s, c)}
		expect.NoError(t, errors.Join(sqlite.Volatile(s), sqlite.Volatile(g.watched[i][1])))
	}
	return g
}

// process returns one of a watched folder's processes, usually the first.
func (g *growing) process(folder int) *sqlite.Store { return g.watched[folder][g.IntN(6)/5] }

// send carries only what from wrote itself.
func (g *growing) send(from, to *sqlite.Store) {
	expect.Len(g.t, storetest.Must(to.Append(g.t.Context(), runsFor(g.t, from.Device(), from, to)...)).Faults, 0)
}

func (g *growing) invitation() members.InvitePerson {
	if g.IntN(5) == 0 {
		return members.InvitePerson{Person: storetest.Must(g.all[g.IntN(len(g.all))].Me(g.t.Context())).Person, Name: "Sam Example", Org: "RA2", Roles: core.RoleHost}
	}
	roles := []core.Roles{core.RoleHost, core.RoleVolunteer, core.RoleLead, core.RoleCoordinator, core.RoleGuardian}[g.IntN(5)]
	return members.InvitePerson{Name: fmt.Sprint("Sam Example", g.Int()), Org: []string{"RA2", "RXX"}[g.IntN(2)], Roles: roles}
}

// join uses an invitation, sometimes one that has been used, on a computer whose clock may be slow.
func (g *growing) join() {
	if len(g.invitations) == 0 {
		return
	}
	slow := time.Duration(g.IntN(2)*g.IntN(20)) * time.Minute
	s := storetest.Must(sqlite.Join(g.t.Context(), g.t.TempDir(), g.invitations[0], sqlite.Options{Now: func() time.Time { return g.c.Time.Add(-slow) }}))
	g.t.Cleanup(storetest.Closing(g.t, s))
	expect.NoError(g.t, sqlite.Volatile(s))
	if g.all = append(g.all, s); g.IntN(8) > 0 {
		g.invitations = g.invitations[1:]
	}
}

// step ignores refusals: a computer may not have been admitted, or may have been removed.
func (g *growing) step() {
	ctx, founder, newest := g.t.Context(), g.process(0), g.all[len(g.all)-1-g.IntN(3)]
	g.c.Time = g.c.Time.Add(2 * time.Minute)
	switch g.IntN(16) {
	case 0, 1, 2:
		g.invitations = append(g.invitations, storetest.Must(founder.Invite(ctx, g.invitation())))
	case 3, 4, 5:
		g.join()
	case 6:
		lost := errors.New("the codes could not be saved")
		err := founder.InviteMany(ctx, []members.InvitePerson{g.invitation(), g.invitation()}, nil, func([]identity.Invitation) error { return lost })
		expect.Equal(g.t, errors.Is(err, lost), true, err)
	case 7:
		email := fmt.Sprint("sam", g.IntN(99), "@example.org")
		storetest.Carry(g.t, founder, newest)
		_, _ = newest.Do(ctx, amend.SetContact{Email: &email})
	case 8:
		if len(g.all) > 5 {
			me := storetest.Must(newest.Me(ctx))
			_, _ = founder.Do(ctx, []command.Command{
				members.RevokeDevice{Device: newest.Device(), Reason: core.ReasonLeft}, members.ChangeRoles{Person: me.Person, Org: "RA2", Roles: core.RoleVolunteer},
			}[g.IntN(2)])
		}
	case 9: // rolled back unless the last of the two admits its device, and the first is known
		proof := append(storetest.Must(newest.Proof(ctx, 1)), storetest.Must(g.all[len(g.all)-1].Proof(ctx, 1))...)
		_, _, _ = g.process(g.IntN(3)).Admit(ctx, proof)
	case 10, 11:
		g.send(founder, g.process(1+g.IntN(2)))
	case 12:
		storetest.Carry(g.t, g.process(g.IntN(3)), g.process(g.IntN(3)))
	default:
		for folder := range g.watched {
			if g.IntN(3) > 0 {
				g.send(newest, g.process(folder))
			}
		}
	}
}

// compare checks each running process against one that has just opened the folder, and so has folded the whole system.
func (g *growing) compare() {
	t, ctx := g.t, g.t.Context()
	for _, both := range g.watched {
		fresh := storetest.Must(sqlite.Open(ctx, both[0].Dir(), sqlite.Options{Now: g.c.Now}))
		want, _, err := sqlite.Membership(ctx, fresh)
		expect.NoError(t, err)
		for _, s := range both {
			got, direct, err := sqlite.Membership(ctx, s)
			expect.NoError(t, err)
			expect.Equal(t, got, want, "the access log")
			expect.Equal(t, storetest.Digest(t, s), storetest.Digest(t, fresh))
			g.direct += min(direct, 1)
		}
		length := storetest.Must(fresh.Length(ctx))
		expect.NoError(t, sqlite.DoAllMemberDuties(ctx, fresh))
		expect.Equal(t, storetest.Must(fresh.Length(ctx)), length, "a duty was left undone")
		expect.NoError(t, fresh.Close())
	}
}

func TestAGrantThatCouldNotBeWrittenFollowsTheNextNewMember(t *testing.T) {
	ctx, c := t.Context(), &storetest.Clock{Time: markettest.Start}
	founder := storetest.FoundIn(t, t.TempDir(), c, func(f *sqlite.Founding) { f.Rehearsal = false })
	arrival := storetest.Do(t, founder, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(c.Time.AddDate(0, 0, 35)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"},
	}).Began[0]
	lead := storetest.Invite(t, founder, c, t.TempDir(), "Tom Price", "RA2", core.RoleLead)
	c.Time = c.Time.AddDate(0, 0, 30)
	storetest.Do(t, founder, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford"})
	length := storetest.Must(founder.Length(ctx))

	c.Time = c.Time.AddDate(0, 0, -30) // a computer whose clock is behind writes nothing
	storetest.Carry(t, lead, founder)
	expect.Equal(t, storetest.Must(founder.Length(ctx)), length)

	c.Time = c.Time.AddDate(0, 0, 30)
	storetest.Must(reopen(t, founder, c).Invite(ctx, members.InvitePerson{Name: "Ann Lee", Org: "RA2", Roles: core.RoleHost}))
	storetest.Carry(t, founder, lead)
	expect.Equal(t, storetest.Must(lead.ArrivalDetail(ctx, arrival)).Given, "Adaeze")
}

func TestOnlyOpeningReliesOnTheStoredOutcomeOfAJoin(t *testing.T) {
	ctx := t.Context()
	s, c := storetest.Found(t)
	forged := storetest.Must(s.Invite(ctx, members.InvitePerson{Name: "Tom Price", Org: "RA2", Roles: core.RoleLead}))
	forged.OneUse = identity.NewOneUseKey()
	stranger := joinWith(t, c, forged)
	admission := func(s *sqlite.Store) sqlite.Admission {
		return storetest.Must(s.Admission(ctx, oplog.DeviceID(stranger.Device())))
	}
	storetest.Carry(t, stranger, s)
	expect.Equal(t, admission(s), sqlite.AdmissionRevoked)
	expect.Equal(t, admission(reopen(t, s, c)), sqlite.AdmissionRevoked)

	tamper(t, s.Dir(), "UPDATE entry SET outcome = 0, why = NULL WHERE why = 'proof'")
	altered := reopen(t, s, c)
	expect.Equal(t, storetest.Must(altered.Verify(ctx, nil)).Stale, true)
	expect.NoError(t, altered.Rebuild(ctx))
	expect.Equal(t, admission(altered), sqlite.AdmissionRevoked)
	expect.Len(t, storetest.Must(altered.Verify(ctx, nil)).Problems, 0)
}
