package core_test

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

func successorOf(d *markettest.Device) *core.MemberJoined {
	return &core.MemberJoined{Proof: core.ProofSuccessor, Of: d.ID}
}

// TestAStolenKeyNamesNobody: whoever has a revoked key can date a successor before the revocation; it has no effect
// wherever it arrives first, and nor has whom that one lets in.
func TestAStolenKeyNamesNobody(t *testing.T) {
	for _, c := range []struct {
		name    string
		revoke  func(w *markettest.World, old *markettest.Device)
		thiefIn bool
	}{
		{"revoked by the command", func(w *markettest.World, old *markettest.Device) {
			w.Founder.Do(members.RevokeDevice{Device: old.ID, Reason: core.ReasonLost})
		}, false},
		{"version 1, in an old log, keeps its meaning", func(w *markettest.World, old *markettest.Device) {
			w.Founder.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberRevoked{Device: old.ID, LastGood: 1}})
		}, true},
		{"version 1, and again by the command", func(w *markettest.World, old *markettest.Device) {
			w.Founder.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberRevoked{Device: old.ID, LastGood: 2}})
			last := uint64(1)
			w.Founder.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberRevokedV2{Device: old.ID, LastGood: last}})
		}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := markettest.NewWorld(t)
			old := w.Join("Ann Lee", "RXX", core.RoleRegistrar)
			early := w.Now()
			w.Advance(24 * time.Hour)
			c.revoke(w, old)
			w.Later()
			thief := w.StrangerAt(early, successorOf(old))
			key := [32]byte{9}
			invited := thief.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberInvited{Org: "RA2", Roles: core.RoleRegistrar, Key: key}})[0]
			puppet := w.Stranger(uses(invited))
			if isIn(w, thief) != c.thiefIn || isIn(w, puppet) != c.thiefIn {
				t.Errorf("the thief is in: %v, whom they let in: %v", isIn(w, thief), isIn(w, puppet))
			}
			w.CheckRefold(1, 10)
		})
	}
}

func TestRevokingSparesTheSuccessorsThatAreKnown(t *testing.T) {
	w := markettest.NewWorld(t)
	old := w.Join("Ann Lee", "RXX", core.RoleLead)
	other := w.Join("Ola Berg", "RA2", core.RoleRegistrar)
	first := old.Second()
	other.Offline()
	w.Later()
	second := old.Second() // that the other registrar does not know
	arrival := second.Arrival()
	w.Later()
	other.Do(members.RevokeDevice{Device: old.ID, Reason: core.ReasonReplaced})
	other.Online()
	if !isIn(w, first) || isIn(w, second) || isIn(w, old) {
		t.Errorf("in are the first: %v, the second: %v, the old one: %v", isIn(w, first), isIn(w, second), isIn(w, old))
	}
	if got := w.System().Disowned(); len(got) != 1 || got[0] != second.ID {
		t.Errorf("disowned are %v", got)
	}
	_, err := w.Join("Eve", "RA2", core.RoleHost).Try(members.ChooseInvitee{Device: second.ID})
	fixture.ExpectError(t, err, core.NotAllowed, "can confirm which computer the invitation was meant for")
	w.Founder.Do(members.ChooseInvitee{Device: second.ID})
	if !isIn(w, second) || len(w.System().Disowned()) != 0 || len(w.Verdicts(arrival)) != 0 {
		t.Error("let in all the same, it is not in")
	}
	w.CheckRefold(1, 10)

	// With an earlier last good entry somebody else has had the computer: whom it named since is out.
	last := uint64(1)
	w.Founder.Do(members.RevokeDevice{Device: first.ID, LastGood: &last})
	third := w.Join("Siân Rees", "RXX", core.RoleLead)
	third.Arrival()
	stolen := third.Second()
	w.Founder.Do(members.RevokeDevice{Device: third.ID, LastGood: &last})
	if isIn(w, stolen) {
		t.Error("whom it named after its last good entry is in")
	}
	w.CheckRefold(2, 10)
}

// TestNoSuccessorUpholdsItself: a device admitted only by a stolen key cannot uphold itself.
func TestNoSuccessorUpholdsItself(t *testing.T) {
	w := markettest.NewWorld(t)
	old := w.Join("Ann Lee", "RXX", core.RoleRegistrar)
	w.Founder.Offline()
	thief, second := w.Stranger(successorOf(old)), w.Stranger(successorOf(old))
	for _, d := range []*markettest.Device{thief, second} {
		d.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberUpheld{Device: thief.ID}})
		d.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberUpheld{Device: second.ID}})
	}
	w.Advance(time.Hour)
	w.Founder.Do(members.RevokeDevice{Device: old.ID, Reason: core.ReasonLost})
	w.Founder.Online()
	if isIn(w, thief) || isIn(w, second) {
		t.Error("they upheld one another")
	}
	w.CheckRefold(1, 10)
}

// TestSuccessorsFoldAlike names successors, revokes and upholds from several devices, some offline and with any clock,
// and folds the entries in many orders. Nobody is in whose old key was revoked by version 2 without sparing them, unless
// they were upheld.
func TestSuccessorsFoldAlike(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := markettest.NewWorld(t)
		devices := []*markettest.Device{w.Founder, w.Join("Ann Lee", "RXX", core.RoleRegistrar), w.Join("Ola Berg", "RA2", core.RoleRegistrar)}
		pick := func(what string) *markettest.Device { return rapid.SampledFrom(devices).Draw(t, what) }
		upheld := map[core.DeviceID]bool{}
		for range rapid.IntRange(1, 20).Draw(t, "steps") {
			d := pick("by")
			w.Later()
			write := func(f core.Fact) { d.Write(core.Draft{Subject: w.System().ID, Fact: f}) }
			switch rapid.IntRange(0, 6).Draw(t, "what") {
			case 0:
				d.Offline()
			case 1:
				d.Online()
			case 2, 3:
				at := w.Now().Add(time.Duration(rapid.IntRange(-20, 20).Draw(t, "minutes")) * time.Minute)
				devices = append(devices, w.StrangerAt(at, successorOf(pick("old"))))
			case 4:
				write(&core.MemberRevoked{Device: pick("revoked").ID, LastGood: rapid.Uint64Range(0, 4).Draw(t, "good")})
			case 5:
				write(&core.MemberRevokedV2{
					Device: pick("revoked").ID, LastGood: rapid.Uint64Range(0, 4).Draw(t, "good"), Successors: []core.DeviceID{pick("spared").ID},
				})
			case 6:
				id := pick("upheld").ID
				upheld[id] = true
				write(&core.MemberUpheld{Device: id})
			}
		}
		for _, d := range devices {
			d.Online()
		}
		w.CheckRefold(rapid.Uint64().Draw(t, "seed"), 4)
		sys := w.System()
		for _, e := range w.Written() {
			m, ok := e.Entry.Fact.(*core.MemberRevokedV2)
			if why := fixture.WhyNotInEffect(w, sys.ID, e.Entry.Ref); !ok || why != "" {
				continue
			}
			for _, id := range sys.SuccessorsOf(m.Device) {
				if _, in := sys.ActorOf(id); in && id != m.Successors[0] && !upheld[id] {
					t.Fatalf("%x is in by a key that was revoked", id[:4])
				}
			}
		}
	})
}

func TestWhatSomebodyWroteOutlivesTheirPart(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	id := lead.Arrival()
	w.Later()
	w.Founder.Do(members.RevokeDevice{Device: lead.ID, Reason: core.ReasonLeft})
	w.Founder.Do(members.ChangeRoles{Person: lead.Person, Org: "RXX"})
	expect.Equal(t, w.Arrival(id).Facts.Org, "RXX") // the newcomer of a lead who has left
}

func TestRevocation(t *testing.T) {
	w := markettest.NewWorld(t)
	lost := w.Join("Ann Lee", "RXX", core.RoleRegistrar)
	invite := members.InvitePerson{Name: "Tom Price", Org: "RXX", Roles: core.RoleHost}
	good := lost.Do(invite).Refs[0]
	w.Later()
	bad := lost.Do(invite).Refs[0]
	thief := w.Founder.Second() // stands for any device: revoked below by the lost one
	theft := lost.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberRevoked{Device: thief.ID}})[0]
	if standing, _ := w.System().StandingOf(core.Ref{Device: thief.ID, Seq: 1}); standing != core.StandingRevoked {
		t.Fatalf("the device is not revoked: %v", standing)
	}
	w.Later()
	revoke := func(lastGood uint64) {
		w.Founder.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberRevoked{Device: lost.ID, LastGood: lastGood}})
	}
	revoke(good.Seq)
	revoke(good.Seq + 1) // the lowest wins
	sys := w.System()
	if sys.Persons[core.PersonOf(good)] == nil || sys.Persons[core.PersonOf(bad)] != nil {
		t.Errorf("what the device wrote up to its last good entry should stand, and nothing later")
	}
	if got := fixture.WhyNotInEffect(w, sys.ID, theft); got != "revoked" {
		t.Errorf("the revocation by the lost device is %q", got)
	}
	if standing, _ := sys.StandingOf(core.Ref{Device: thief.ID, Seq: 1}); standing != core.StandingMember {
		t.Errorf("the device that the lost one revoked is not back: %v", standing)
	}
	w.CheckRefold(1, 10)
}

// TestRevokedDeviceHasNoSuccessor: whoever holds a stolen laptop cannot make another member with its key.
func TestRevokedDeviceHasNoSuccessor(t *testing.T) {
	w := markettest.NewWorld(t)
	old := w.Join("Ann Lee", "RXX", core.RoleLead)
	next := old.Second()
	w.Later()
	w.Founder.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberRevoked{Device: old.ID, LastGood: 1}})
	w.Later()
	thief := w.Stranger(&core.MemberJoined{Proof: core.ProofSuccessor, Of: old.ID})
	if _, ok := w.System().ActorOf(next.ID); !ok {
		t.Error("the device that took over in time is no member any more")
	}
	if _, ok := w.System().ActorOf(thief.ID); ok {
		t.Error("the key of a revoked device made a member")
	}
	w.CheckRefold(1, 5)
}

func TestRootAdmits(t *testing.T) {
	w := markettest.NewWorldWith(t, markettest.Options{Founding: func(f *rooms.SystemFounding) { f.Roots = [][32]byte{{7}} }})
	d := w.Stranger(&core.MemberJoined{Proof: core.ProofRoot, Person: w.Founder.Person})
	a, ok := w.System().ActorOf(d.ID) // admitted by a root key
	expect.Equal(t, ok, true)
	expect.Equal(t, a.Person, w.Founder.Person)
	nobody := w.Stranger(&core.MemberJoined{Proof: core.ProofRoot, Person: core.ID{1}})
	if standing, _ := w.System().StandingOf(core.Ref{Device: nobody.ID, Seq: 1}); standing != core.StandingUnknown {
		t.Errorf("a device of nobody stands at %v", standing)
	}
}

func TestInvitationIsForOne(t *testing.T) {
	w := markettest.NewWorld(t)
	inv := w.Founder.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberInvited{
		Org: "RXX", Roles: core.RoleLead, Key: [32]byte{1}, Until: w.Instant() + 3600,
	}})[0]
	use := func() *markettest.Device {
		return w.Stranger(&core.MemberJoined{Proof: core.ProofInvitation, Invitation: inv})
	}
	member := func(d *markettest.Device) bool { _, ok := w.System().ActorOf(d.ID); return ok }

	first := use()
	if !member(first) {
		t.Fatal("the first use did not make a member")
	}
	second := use()
	if member(first) || member(second) {
		t.Error("two used one invitation and one of them is a member")
	}
	w.Founder.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberRevoked{Device: second.ID}})
	if !member(first) || member(second) {
		t.Error("the registrar chose, and it is not so")
	}
	w.Advance(2 * 3600e9)
	if late := use(); member(late) || !member(first) {
		t.Error("an invitation that has run out was used")
	}
	w.CheckRefold(1, 10)
}

func TestJoinerWithASlowClock(t *testing.T) {
	w := markettest.NewWorld(t)
	inv := w.Founder.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberInvited{Org: "RXX", Roles: core.RoleLead, Key: [32]byte{1}}})[0]
	d := w.StrangerAt(w.Now().Add(-3600e9), &core.MemberJoined{Proof: core.ProofInvitation, Invitation: inv})
	a, ok := w.System().ActorOf(d.ID) // its clock is an hour slow
	expect.Equal(t, ok, true)
	expect.Equal(t, a.Roles.Has(core.RoleLead), true)
	w.CheckRefold(1, 5)
}

func TestChangeRolesKeepsHistory(t *testing.T) {
	w := markettest.NewWorld(t)
	was := w.Join("Ann Lee", "RXX", core.RoleRegistrar)
	first := was.Do(members.InvitePerson{Name: "Tom Price", Org: "RXX", Roles: core.RoleHost}).Refs[0]
	w.Founder.Do(members.ChangeRoles{Person: was.Person, Org: "RA2", Roles: core.RoleHost})
	if _, err := was.Try(members.InvitePerson{Name: "Tom Price", Org: "RXX", Roles: core.RoleHost}); core.CodeOf(err) != core.NotAllowed {
		t.Errorf("a registrar no longer may still invite: %v", err)
	}
	if w.System().Persons[core.PersonOf(first)] == nil {
		t.Error("the invitation from before the change has lost its effect")
	}
	_, a := w.System().StandingOf(first)
	expect.Equal(t, a.Org, "RXX")
	expect.Equal(t, a.Roles.Has(core.RoleRegistrar), true)
	w.CheckRefold(1, 5)
}

func TestGivingUpRolesIsInEffect(t *testing.T) {
	w := markettest.NewWorld(t)
	w.Join("Ann Lee", "RXX", core.RoleRegistrar|core.RoleCoordinator)
	w.Founder.Do(members.ChangeRoles{Person: w.Founder.Person, Org: "RA2", Roles: core.RoleHost})
	a, _ := w.System().ActorOf(w.Founder.ID)
	expect.Equal(t, a.Roles, core.RoleHost)
	if len(w.System().Orgs) == 0 {
		t.Error("what the founder recorded has lost its effect")
	}
}

// Whoever may not give roles any more can give them as often as they like: no fold gets slower by it.
func TestFloodOfRoles(t *testing.T) {
	m := fixture.NewMarket(t)
	ex := m.Join("Odd Registrar", "RXX", core.RoleRegistrar)
	m.Founder.Write(core.Draft{Subject: m.System().ID, Fact: &core.MemberRoles{
		Person: ex.Person, Org: "RXX", Roles: core.RoleHost, Until: []core.Ref{{Device: ex.ID, Seq: 1}},
	}})
	var flood []core.Draft
	for range 200_000 { // quadratic code would take 20 billion steps
		flood = append(flood, core.Draft{Subject: m.System().ID, Fact: &core.MemberRoles{Person: ex.Person, Org: "RXX", Roles: core.RoleLead}})
	}
	s, _ := core.FoldSystem(append(about(m, m.System().ID), fixture.EntriesOf(m, ex, flood)...), doubting{})
	p := s.Persons[ex.Person]
	expect.NotEqual(t, p, nil)
	expect.Equal(t, p.Roles, core.RoleHost)
}
