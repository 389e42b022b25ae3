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
)

// invitation lets the founder invite somebody.
func invitation(w *markettest.World, roles core.Roles) core.Ref {
	return w.Founder.Do(members.InvitePerson{Name: "Tom Price", Org: "RXX", Roles: roles, Key: [32]byte{1, 2, 3}}).Refs[0]
}

func uses(i core.Ref) *core.MemberJoined {
	return &core.MemberJoined{Proof: core.ProofInvitation, Invitation: i}
}

func isIn(w *markettest.World, d *markettest.Device) bool {
	_, ok := w.System().ActorOf(d.ID)
	return ok
}

func stateOf(t *testing.T, w *markettest.World, ref core.Ref) core.InvitationState {
	t.Helper()
	i, ok := w.System().InvitationByRef(ref)
	if !ok {
		t.Fatal("the invitation is not listed")
	}
	return i.StateAt(w.Instant())
}

func TestWithdrawInvitation(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Ann Lee", "RXX", core.RoleLead)
	ref := invitation(w, core.RoleHost)
	_, err := lead.Try(members.WithdrawInvitation{Invitation: ref})
	fixture.ExpectError(t, err, core.NotAllowed, "Only a Settle registrar (who manages access) or a coordinator")
	_, err = w.Founder.Try(members.WithdrawInvitation{Invitation: core.Ref{Device: lead.ID, Seq: 9}})
	fixture.ExpectError(t, err, core.NotFound, "cannot find this invitation")
	w.Founder.Do(members.WithdrawInvitation{Invitation: ref})
	if got := stateOf(t, w, ref); got != core.InvitationWithdrawn || got.String() != "withdrawn" {
		t.Errorf("it is %v", got)
	}
	_, err = w.Founder.Try(members.WithdrawInvitation{Invitation: ref})
	fixture.ExpectError(t, err, core.Refused, "has already been withdrawn")
	if d := w.Stranger(uses(ref)); isIn(w, d) || stateOf(t, w, ref) != core.InvitationWithdrawn {
		t.Error("a withdrawn invitation let somebody in")
	}
	if d := w.StrangerAt(w.Now().Add(-48*time.Hour), uses(ref)); isIn(w, d) {
		t.Error("a clock set back let somebody in")
	}

	used := w.Founder.Do(members.InvitePerson{Name: "Ola Berg", Org: "RXX", Roles: core.RoleHost, Key: [32]byte{2}}).Refs[0]
	w.Stranger(uses(used))
	_, err = w.Founder.Try(members.WithdrawInvitation{Invitation: used})
	fixture.ExpectError(t, err, core.Refused, "has already been used")
	w.Stranger(uses(used))
	w.Founder.Do(members.WithdrawInvitation{Invitation: used}) // used twice, and nobody chosen
	if got := stateOf(t, w, used); got != core.InvitationWithdrawn {
		t.Errorf("used twice and withdrawn it is %v", got)
	}
	w.CheckRefold(1, 10)
}

// TestAWithdrawalBeatsAUseThatItDoesNotKnow: the device is excluded, with its entries and the devices that it admitted,
// until it is upheld.
func TestAWithdrawalBeatsAUseThatItDoesNotKnow(t *testing.T) {
	w := markettest.NewWorld(t)
	other := w.Join("Ann Lee", "RA2", core.RoleRegistrar)
	ref := invitation(w, core.RoleRegistrar)
	other.Offline()
	w.Later()
	joined := w.Stranger(uses(ref))
	home := joined.Home()
	guest := joined.Do(members.InvitePerson{Name: "Ola Berg", Org: "RXX", Roles: core.RoleRegistrar, Key: [32]byte{5}}).Refs[0]
	second := w.Stranger(uses(guest))
	if !isIn(w, joined) || !isIn(w, second) {
		t.Fatal("they are not in to begin with")
	}
	w.Later()
	other.Do(members.WithdrawInvitation{Invitation: ref})
	other.Online()
	if isIn(w, joined) || isIn(w, second) || stateOf(t, w, ref) != core.InvitationWithdrawn {
		t.Error("the withdrawal has no effect on a use that it did not know")
	}
	v := w.Verdicts(home)
	expect.NotEqual(t, len(v), 0)
	expect.Equal(t, v[0].Outcome, core.Void)
	w.CheckRefold(1, 10)

	_, err := w.Join("Eve", "RA2", core.RoleHost).Try(members.ChooseInvitee{Device: joined.ID})
	fixture.ExpectError(t, err, core.NotAllowed, "can confirm which computer the invitation was meant for")
	w.Founder.Do(members.ChooseInvitee{Device: joined.ID})
	if !isIn(w, joined) || !isIn(w, second) || stateOf(t, w, ref) != core.InvitationUsed || len(w.Verdicts(home)) != 0 {
		t.Error("the one that was let in all the same is not in")
	}
	_, err = w.Founder.Try(members.ChooseInvitee{Device: joined.ID})
	fixture.ExpectError(t, err, core.Refused, "do not need to choose")

	third := w.Stranger(uses(ref))
	if !isIn(w, joined) || isIn(w, third) {
		t.Error("a later use did something")
	}
	w.Founder.Do(members.ChooseInvitee{Device: third.ID}) // no, this one
	if isIn(w, joined) || !isIn(w, third) {
		t.Error("the second choice is not in effect")
	}
	w.CheckRefold(2, 10)
}

// TestNobodyUpholdsThemselves: a device admitted only by a withdrawn invitation cannot uphold itself, however early its
// clock is and however many it invites.
func TestNobodyUpholdsThemselves(t *testing.T) {
	w := markettest.NewWorld(t)
	ref := invitation(w, core.RoleRegistrar)
	past := w.Now().Add(-24 * time.Hour)
	w.Founder.Offline()
	thief := w.StrangerAt(past, uses(ref))
	write := func(d *markettest.Device, f core.Fact) core.Ref {
		return d.Write(core.Draft{Subject: w.System().ID, Fact: f})[0]
	}
	write(thief, &core.MemberUpheld{Device: thief.ID})
	puppet := w.Stranger(uses(write(thief, &core.MemberInvited{Org: "RA2", Roles: core.RoleRegistrar, Key: [32]byte{7}})))
	write(puppet, &core.MemberUpheld{Device: thief.ID})
	if !isIn(w, thief) || !isIn(w, puppet) {
		t.Fatal("they are not in to begin with")
	}
	w.Later()
	w.Founder.Do(members.WithdrawInvitation{Invitation: ref})
	w.Founder.Online()
	if isIn(w, thief) || isIn(w, puppet) {
		t.Error("they upheld one another")
	}
	w.CheckRefold(1, 10)
}

func TestAWithdrawalByWhomItConcerns(t *testing.T) {
	for _, c := range []struct {
		name string
		fact func(w *markettest.World, invited core.Ref) core.Fact
		want string
	}{
		{"of what is no invitation", func(w *markettest.World, _ core.Ref) core.Fact {
			return &core.MemberUninvited{Invitation: core.Ref{Device: w.Founder.ID, Seq: 1}}
		}, "invitation"},
		{"of somebody without a computer", func(w *markettest.World, _ core.Ref) core.Fact {
			return &core.MemberUninvited{Invitation: w.Founder.Do(members.InvitePerson{Name: "Ann", Org: "RXX", Roles: core.RoleHost}).Refs[0]}
		}, "invalid"},
		{"nobody upheld", func(*markettest.World, core.Ref) core.Fact { return &core.MemberUpheld{} }, "invalid"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := markettest.NewWorld(t)
			ref := w.Founder.Write(core.Draft{Subject: w.System().ID, Fact: c.fact(w, invitation(w, core.RoleHost))})[0]
			if got := fixture.WhyNotInEffect(w, w.System().ID, ref); got != c.want {
				t.Errorf("the verdict is %q, not %q", got, c.want)
			}
		})
	}
	// A withdrawal by a lead, and one by a device that was revoked before it, leave the invitation as it was.
	w := markettest.NewWorld(t)
	lead, lost := w.Join("Ann Lee", "RXX", core.RoleLead), w.Join("Ola Berg", "RXX", core.RoleRegistrar)
	ref := invitation(w, core.RoleHost)
	d := w.Stranger(uses(ref))
	for _, by := range []*markettest.Device{lead, lost} {
		by.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberUninvited{Invitation: ref}})
	}
	if isIn(w, d) {
		t.Error("a registrar's withdrawal has no effect")
	}
	last := uint64(1)
	w.Founder.Do(members.RevokeDevice{Device: lost.ID, LastGood: &last})
	if !isIn(w, d) {
		t.Error("a withdrawal without authority is in effect")
	}
	w.CheckRefold(1, 10)
}

// TestInvitationsFoldAlike writes invitations, uses, withdrawals, choices and revocations from several devices, some of
// them offline, and folds them in many orders. Nobody is in by a withdrawn invitation whom no registrar let in.
func TestInvitationsFoldAlike(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := markettest.NewWorld(t)
		devices := []*markettest.Device{w.Founder, w.Join("Ann Lee", "RXX", core.RoleRegistrar), w.Join("Eve", "RXX", core.RoleLead)}
		var invitations []core.Ref
		for range rapid.IntRange(1, 20).Draw(t, "steps") {
			d := rapid.SampledFrom(devices).Draw(t, "by")
			w.Later()
			write := func(f core.Fact) core.Ref {
				return d.Write(core.Draft{Subject: w.System().ID, Fact: f})[0]
			}
			what := rapid.IntRange(0, 7).Draw(t, "what")
			if len(invitations) == 0 {
				what = 2
			}
			switch what {
			case 0:
				d.Offline()
			case 1:
				d.Online()
			case 2:
				invitations = append(invitations, write(&core.MemberInvited{Org: "RA2", Roles: core.RoleRegistrar, Key: [32]byte{1}}))
			case 3, 4:
				at := w.Now().Add(time.Duration(rapid.IntRange(-20, 0).Draw(t, "minutes")) * time.Minute)
				devices = append(devices, w.StrangerAt(at, uses(rapid.SampledFrom(invitations).Draw(t, "used"))))
			case 5:
				write(&core.MemberUninvited{Invitation: rapid.SampledFrom(invitations).Draw(t, "withdrawn")})
			case 6:
				write(&core.MemberUpheld{Device: rapid.SampledFrom(devices).Draw(t, "upheld").ID})
			case 7:
				write(&core.MemberRevoked{Device: rapid.SampledFrom(devices).Draw(t, "revoked").ID, LastGood: rapid.Uint64Range(0, 4).Draw(t, "good")})
			}
		}
		for _, d := range devices {
			d.Online()
		}
		w.CheckRefold(rapid.Uint64().Draw(t, "seed"), 4)
		for _, i := range w.System().Invitations {
			for _, id := range i.Uses {
				if _, in := w.System().ActorOf(id); in && i.Withdrawn && len(i.Upheld) == 0 {
					t.Fatalf("%x is in by an invitation that is withdrawn", id[:4])
				}
			}
		}
	})
}

// datingOf is the entry that says since when the last removal or change of roles holds.
func datingOf(t *testing.T, w *markettest.World) core.Ref {
	t.Helper()
	var last core.Ref
	for _, e := range w.Written() {
		if _, ok := e.Entry.Fact.(*core.MemberDated); ok {
			last = e.Entry.Ref
		}
	}
	if last.IsZero() {
		t.Fatal("nothing was dated")
	}
	return last
}

func says(d *markettest.Device, dated core.Ref, of core.DeviceID, seq uint64) core.Ref {
	return d.Write(core.Draft{Fact: &core.LogHeld{Answers: dated, Device: of, Seq: seq}})[0]
}

// arrives writes down a newcomer, whether or not the device may.
func arrives(w *markettest.World, d *markettest.Device) core.ID {
	return core.SubjectOf(d.Write(core.Draft{Fact: &core.ArrivalRecorded{Facts: core.ArrivalFacts{
		Org: "RA2", Group: "nurse", At: w.Instant() + 35*86400, Airport: "LHR", Nights: 28,
	}}})[0])
}

// TestWhatOthersHeldStays: a registrar who was not up to date removes a lost laptop; what a colleague held by then counts.
func TestWhatOthersHeldStays(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, other := w.Join("Lea Lead", "RA2", core.RoleLead), w.Join("Bob Lead", "RA2", core.RoleLead)
	behind := w.Join("Cat Registrar", "RTP", core.RoleRegistrar)
	behind.Offline()
	w.Later()
	shared, last := lead.Arrival(), lead.Arrival()
	behind.Do(members.RevokeDevice{Device: lead.ID, Reason: core.ReasonLost})
	behind.Online()
	counts := func(arrival core.ID) bool { return len(w.Verdicts(arrival)) == 0 }
	if counts(shared) {
		t.Fatal("it counts although nobody said that they held it")
	}
	_, before := w.System().StandingOf(core.Ref{Device: lead.ID, Seq: 1})
	says(other, datingOf(t, w), lead.ID, 2)
	if !counts(shared) || counts(last) {
		t.Errorf("what was held counts: %v; what was not: %v", counts(shared), counts(last))
	}
	if isIn(w, lead) || w.System().Devices[lead.ID].LastGood != 1 || before.Person != lead.Person {
		t.Error("what others held lets the lost computer in again")
	}
	w.CheckRefold(1, 10)

	// A second removal that reaches less decides, until it is answered as well.
	one := uint64(1)
	w.Founder.Write(core.Draft{Subject: w.System().ID, Fact: &core.MemberRevokedV2{Device: lead.ID, LastGood: one}})
	if counts(shared) {
		t.Error("of two removals the one that reaches further decides")
	}
	w.CheckRefold(2, 10)
}

// TestTwoStolenComputersVouchForNobody: a statement counts only within its author's valid log.
func TestTwoStolenComputersVouchForNobody(t *testing.T) {
	w := markettest.NewWorld(t)
	a, b := w.Join("Ann Lee", "RA2", core.RoleLead), w.Join("Tom Price", "RA2", core.RoleLead)
	honest := w.Join("Ola Berg", "RA2", core.RoleLead)
	w.Founder.Do(members.RevokeDevice{Device: a.ID, Reason: core.ReasonLost})
	first := datingOf(t, w)
	w.Founder.Do(members.RevokeDevice{Device: b.ID, Reason: core.ReasonLost})
	second := datingOf(t, w)
	stolen := []core.ID{arrives(w, a), arrives(w, b)}
	says(a, second, b.ID, 9)
	says(b, first, a.ID, 9)
	for _, id := range stolen {
		if len(w.Verdicts(id)) == 0 {
			t.Error("two stolen computers vouch for each other")
		}
	}
	w.CheckRefold(1, 10)
	says(honest, second, b.ID, 3) // whose log then counts up to its statement about the other's
	if len(w.Verdicts(stolen[0])) != 0 || len(w.Verdicts(stolen[1])) != 0 {
		t.Error("what rests on the word of somebody who takes part does not count")
	}
	w.CheckRefold(2, 10)
}

// TestTheOwnerIsHeardWhereTrusted: a removed key's successor states how far its log went, once it is trusted.
func TestTheOwnerIsHeardWhereTrusted(t *testing.T) {
	for _, reason := range []core.Reason{core.ReasonLost, core.ReasonOther, core.ReasonReplaced} {
		w := markettest.NewWorld(t)
		old := w.Join("Ann Lee", "RA2", core.RoleLead)
		next := old.Second()
		w.Founder.Do(members.RevokeDevice{Device: old.ID, Reason: reason})
		unshared := arrives(w, old)
		word := says(next, datingOf(t, w), old.ID, 2)
		if counts := len(w.Verdicts(unshared)) == 0; counts != (reason == core.ReasonReplaced) {
			t.Errorf("removed as %v its unshared work counts: %v", reason, counts)
		}
		// Inviting the person again sets a new date for the removal.
		w.Later()
		w.Founder.Do(members.InvitePerson{Person: old.Person, Key: [32]byte{4}})
		says(next, datingOf(t, w), old.ID, 2)
		if counts := len(w.Verdicts(unshared)) == 0; counts != (reason != core.ReasonLost) {
			t.Errorf("removed as %v and invited again its unshared work counts: %v (%v)", reason, counts, word)
		}
		w.CheckRefold(1, 10)
	}
}

// TestOldRolesHoldUntilTheirOwnerHears: roles that were changed by somebody who was not up to date take nothing back.
func TestOldRolesHoldUntilTheirOwnerHears(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, other := w.Join("Lea Lead", "RA2", core.RoleLead), w.Join("Bob Lead", "RA2", core.RoleLead)
	behind := w.Join("Cat Registrar", "RTP", core.RoleRegistrar)
	behind.Offline()
	w.Later()
	shared, unshared := lead.Arrival(), lead.Arrival()
	behind.Do(members.ChangeRoles{Person: lead.Person, Org: "RA2", Roles: core.RoleHost})
	behind.Online()
	counts := func(arrival core.ID) bool { return len(w.Verdicts(arrival)) == 0 }
	says(other, datingOf(t, w), lead.ID, 2)
	if !counts(shared) || counts(unshared) {
		t.Errorf("what others held counts: %v; what they did not: %v", counts(shared), counts(unshared))
	}
	says(lead, datingOf(t, w), lead.ID, 3)
	after := arrives(w, lead)
	if !counts(shared) || !counts(unshared) || counts(after) {
		t.Errorf("before she heard: %v, %v; afterwards: %v", counts(shared), counts(unshared), counts(after))
	}
	says(lead, datingOf(t, w), lead.ID, 99) // nobody speaks for what they have not written
	if counts(after) {
		t.Error("she keeps her old roles by her own word")
	}
	w.CheckRefold(1, 10)
}

// TestLogsHeldFoldAlike dates removals and answers them from several devices, some offline, and folds the entries in many
// orders. Who takes part is never changed by what others held.
func TestLogsHeldFoldAlike(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := markettest.NewWorld(t)
		devices := []*markettest.Device{w.Founder}
		for _, roles := range []core.Roles{core.RoleRegistrar, core.RoleCoordinator, core.RoleLead, core.RoleLead} {
			devices = append(devices, w.Join("Someone", "RA2", roles))
		}
		pick := func(what string) *markettest.Device { return rapid.SampledFrom(devices).Draw(t, what) }
		var removals, dated []core.Ref
		for range rapid.IntRange(1, 25).Draw(t, "steps") {
			d, other := pick("by"), pick("about")
			w.Advance(time.Duration(rapid.IntRange(1, 90).Draw(t, "minutes")) * time.Minute)
			write := func(f core.Fact) core.Ref { return d.Write(core.Draft{Fact: f})[0] }
			switch what := rapid.IntRange(0, 6).Draw(t, "what"); {
			case what == 0:
				d.Offline()
			case what == 1:
				d.Online()
			case what == 2 || len(removals) == 0:
				var f core.Fact = &core.MemberRevokedV2{Device: other.ID, LastGood: rapid.Uint64Range(1, 4).Draw(t, "good")}
				if rapid.Bool().Draw(t, "roles") {
					f = &core.MemberRoles{Person: other.Person, Org: "RA2", Roles: core.RoleHost, Until: []core.Ref{{Device: other.ID, Seq: 2}}}
				}
				removals = append(removals, d.Write(core.Draft{Subject: w.System().ID, Fact: f})[0])
			case what == 3 || len(dated) == 0:
				dated = append(dated, write(&core.MemberDated{Of: rapid.SampledFrom(removals).Draw(t, "of"), Since: w.Instant(), Trusted: rapid.Bool().Draw(t, "trusted")}))
			case what == 4:
				arrives(w, d)
			default:
				write(&core.LogHeld{Answers: rapid.SampledFrom(dated).Draw(t, "answers"), Device: other.ID, Seq: rapid.Uint64Range(0, 12).Draw(t, "held")})
			}
		}
		for _, d := range devices {
			d.Online()
		}
		w.CheckRefold(rapid.Uint64().Draw(t, "seed"), 4)
	})
}
