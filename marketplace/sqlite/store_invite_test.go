package sqlite_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// TestAnInvitationOnPaper takes invitations through what people hand over.
func TestAnInvitationOnPaper(t *testing.T) {
	s, c := storetest.Found(t)
	ctx := context.Background()
	address := identity.Address{HostPort: "node.invented.example:7946", Device: oplog.DeviceID(s.Device())}
	until := core.InstantOf(c.Time.Add(14 * 24 * time.Hour))
	i, err := s.Invite(ctx, members.InvitePerson{Name: "Tom Price", Org: "RA2", Roles: core.RoleLead, Until: until}, address)
	if err != nil {
		t.Fatal(err)
	}
	if me, err := s.Me(ctx); err != nil || i.Name != me.System || i.Person != "Tom Price" || !i.Rehearsal || core.InstantOf(i.Until) != until {
		t.Errorf("%q, %q, rehearsal %v, until %v (%v)", i.Name, i.Person, i.Rehearsal, i.Until, err)
	}
	file, err := identity.FormatInvitation(i)
	if err != nil {
		t.Fatal(err)
	}
	read, err := identity.ParseInvitation(file)
	if err != nil || !slices.Equal(read.Addresses, []identity.Address{address}) {
		t.Fatal(read.Addresses, err)
	}
	lead := joinWith(t, c, read)
	storetest.Exchange(t, s, lead)
	me, err := lead.Me(ctx)
	expect.NoError(t, err)
	expect.Equal(t, me.Name, "Tom Price")
	expect.Equal(t, me.Roles, core.RoleLead)

	second, err := s.Invite(ctx, members.InvitePerson{Person: me.Person})
	if err != nil || second.Person != "Tom Price" {
		t.Fatal(second.Person, err)
	}
	code, err := second.Code()
	if err != nil {
		t.Fatal(err)
	}
	if read, err = identity.ParseInvitation([]byte(identity.GroupCode(code))); err != nil {
		t.Fatal(err)
	}
	laptop := joinWith(t, c, read)
	storetest.Exchange(t, s, laptop)
	again, err := laptop.Me(ctx)
	expect.NoError(t, err)
	expect.Equal(t, again.Person, me.Person)
	expect.NotEqual(t, again.Device, me.Device)
}

func joinWith(t testing.TB, c *storetest.Clock, i identity.Invitation) *sqlite.Store {
	t.Helper()
	s, err := sqlite.Join(context.Background(), t.TempDir(), i, sqlite.Options{Now: c.Now})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(storetest.Closing(t, s))
	return s
}

func TestInviteIsRefused(t *testing.T) {
	s, _ := storetest.Found(t)
	good := identity.Address{HostPort: "10.0.0.1:7946", Device: oplog.DeviceID(s.Device())}
	person := members.InvitePerson{Name: "Tom Price", Org: "RA2", Roles: core.RoleLead}
	before := length(t, s)
	for name, try := range map[string]struct {
		c         members.InvitePerson
		addresses []identity.Address
	}{
		"nowhere":             {person, []identity.Address{{HostPort: "somewhere", Device: good.Device}}},
		"too many addresses":  {person, slices.Repeat([]identity.Address{good}, 9)},
		"nobody answers":      {person, []identity.Address{{HostPort: good.HostPort}}},
		"nobody":              {members.InvitePerson{Org: "RA2", Roles: core.RoleLead}, nil},
		"nobody that is here": {members.InvitePerson{Person: core.ID{1}}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := s.Invite(context.Background(), try.c, try.addresses...)
			if name == "nobody" { // complete, though shorter than wantSentence allows
				expect.Equal(t, core.CodeOf(err), core.Invalid)
				expect.Equal(t, core.Sentence(err), "Enter the name.")
				return
			}
			wantSentence(t, err)
		})
	}
	if length(t, s) != before {
		t.Error("an invitation that was refused is in the log")
	}
}

func TestAnInvitationDoesNotGuessBetweenHostsWithOneName(t *testing.T) {
	t.Parallel()
	p := storetest.NewPlan(t)
	importSignUps(p, signUpForm)
	_, err := p.Founder.Invite(t.Context(), members.InvitePerson{Name: "Nora Field", Org: "RA2", Roles: core.RoleHost})
	expect.Equal(t, core.CodeOf(err), core.Invalid)
}
