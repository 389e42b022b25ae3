package core_test

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
)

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
