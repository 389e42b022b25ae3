package core_test

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

// tangle writes system entries that are mostly valid, on computers whose clocks disagree.
type tangle struct {
	*rand.Rand
	system  core.ID
	now     core.Clock
	entries []*core.Entry
	last    map[core.DeviceID]*core.Entry
	owner   map[core.DeviceID]core.ID

	devices, managers              []core.DeviceID
	people, rings                  []core.ID
	invitations, removals, datings []core.Ref
	invited                        map[core.Ref]core.ID
	manages                        map[core.ID]bool
}

// oneOf favours the newest item, and returns zero if there is none.
func oneOf[T any](r *rand.Rand, all []T) (none T) {
	switch {
	case len(all) == 0:
		return none
	case r.IntN(2) == 0:
		return all[len(all)-1]
	}
	return all[r.IntN(len(all))]
}

func (g *tangle) write(device core.DeviceID, fact core.Fact) core.Ref {
	g.now += 10
	e := &core.Entry{Ref: core.Ref{Device: device, Seq: 1}, Clock: g.now, Subject: g.system, Kind: fact.Kind(), Version: fact.Version(), Fact: fact}
	if g.IntN(4) == 0 {
		e.Clock += core.Clock(g.IntN(200)) - 100
	}
	if last := g.last[device]; last != nil {
		e.Ref.Seq, e.Clock = last.Ref.Seq+1, max(e.Clock, last.Clock+1)
	}
	g.last[device], g.entries = e, append(g.entries, e)
	return e.Ref
}

func (g *tangle) nextDevice() core.DeviceID {
	return core.DeviceID{byte(len(g.devices) * 37), byte(len(g.devices)), 1}
}

func (g *tangle) join(person core.ID, j *core.MemberJoined) {
	device := g.nextDevice()
	j.Signature = []byte{byte(g.IntN(12))}
	g.write(device, j)
	if g.devices, g.owner[device] = append(g.devices, device), person; g.manages[person] {
		g.managers = append(g.managers, device)
	}
}

// Founds and ProofHolds make a tangle a Verifier, for which one proof in twelve is forged.
func (*tangle) Founds(*core.Entry) bool { return true }

func (*tangle) ProofHolds(_ *core.Entry, j *core.MemberJoined, _ [32]byte) bool {
	return j.Signature[0] != 0
}

func (g *tangle) admit(by core.DeviceID, roles core.Roles) {
	switch n := g.IntN(16); {
	case n < 8:
		fact := &core.MemberInvited{Org: "RA2", Roles: roles, Key: [32]byte{byte(g.IntN(8))}}
		if n == 0 {
			fact.Person = oneOf(g.Rand, g.people)
		}
		ref := g.write(by, fact)
		if g.invitations, g.invited[ref] = append(g.invitations, ref), fact.Person; n > 0 {
			person := core.PersonOf(ref)
			g.people, g.invited[ref], g.manages[person] = append(g.people, person), person, roles == core.RoleRegistrar
		}
	case n < 14:
		ref := oneOf(g.Rand, g.invitations)
		g.join(g.invited[ref], &core.MemberJoined{Proof: core.ProofInvitation, Invitation: ref})
	case n == 14:
		of := oneOf(g.Rand, g.devices)
		g.join(g.owner[of], &core.MemberJoined{Proof: core.ProofSuccessor, Of: of})
	default:
		person := oneOf(g.Rand, g.people)
		g.join(person, &core.MemberJoined{Proof: core.ProofRoot, Person: person})
	}
}

func (g *tangle) step() {
	by, anyone := oneOf(g.Rand, g.managers), oneOf(g.Rand, g.devices)
	if g.IntN(3) == 0 {
		by = g.devices[0]
	} else if g.IntN(12) == 0 {
		by = anyone
	}
	roles := []core.Roles{core.RoleHost, core.RoleLead, core.RoleRegistrar}[g.IntN(3)]
	leads := core.Audience{Ring: core.RingLeads, Org: "RA2"}
	switch g.IntN(32) {
	case 0, 1, 2:
		g.rings = append(g.rings, core.SubjectOf(g.write(anyone, &core.RingMade{For: core.Audience{Ring: core.RingPerson, Person: g.owner[anyone]}, Recipient: [32]byte{1}})))
	case 3:
		g.rings = append(g.rings, core.SubjectOf(g.write(by, &core.RingMade{For: leads, Recipient: [32]byte{1}})))
	case 4:
		g.rings = append(g.rings, core.SubjectOf(g.write(by, &core.RingMade{For: leads, Recipient: [32]byte{1}, Replaces: oneOf(g.Rand, g.rings)})))
	case 5, 6, 7:
		g.write(oneOf(g.Rand, []core.DeviceID{by, anyone}), &core.RingGranted{Ring: oneOf(g.Rand, g.rings)})
	case 8:
		g.removals = append(g.removals, g.write(by, &core.MemberRevokedV2{Device: anyone, LastGood: g.Uint64N(4), Reason: core.ReasonLeft}))
	case 9:
		g.removals = append(g.removals, g.write(by, &core.MemberRoles{Person: g.owner[anyone], Org: "RA2", Roles: roles, Until: []core.Ref{g.last[anyone].Ref}}))
	case 10:
		g.write(by, &core.MemberUninvited{Invitation: oneOf(g.Rand, g.invitations)})
	case 11:
		g.write(by, oneOf(g.Rand, []core.Fact{&core.MemberUpheld{Device: anyone}, &core.LogRewritten{Device: anyone}, &core.MemberRevoked{Device: anyone, LastGood: 1}}))
	case 12:
		g.datings = append(g.datings, g.write(by, &core.MemberDated{Of: oneOf(g.Rand, slices.Concat(g.invitations[:min(2, len(g.invitations))], g.removals))}))
	case 13:
		g.write(by, &core.LogHeld{Answers: oneOf(g.Rand, g.datings), Device: anyone, Seq: 1 + g.Uint64N(6)})
	default:
		g.admit(by, roles)
	}
}

func newTangle(seed uint64, steps int) *tangle {
	g := &tangle{
		Rand: rand.New(rand.NewPCG(seed, 1)), now: 1000,
		last: map[core.DeviceID]*core.Entry{}, owner: map[core.DeviceID]core.ID{}, invited: map[core.Ref]core.ID{}, manages: map[core.ID]bool{},
	}
	founder := g.nextDevice()
	g.system = core.SubjectOf(core.Ref{Device: founder, Seq: 1})
	person := core.PersonOf(g.write(founder, &core.SystemFounded{Org: "RA2", Roles: core.RoleRegistrar | core.RoleCoordinator, Roots: [][32]byte{{1}}}))
	g.devices, g.managers, g.people, g.owner[founder], g.manages[person] = []core.DeviceID{founder}, []core.DeviceID{founder}, []core.ID{person}, person, true
	for range steps {
		g.step()
	}
	return g
}

func inFoldOrder(entries []*core.Entry) []*core.Entry {
	return slices.SortedFunc(slices.Values(entries), func(a, b *core.Entry) int {
		if a.Before(b) {
			return -1
		}
		return 1
	})
}

func TestExtendingTheSystemEqualsFoldingItAgain(t *testing.T) {
	taken := map[string]int{}
	for seed := range expect.Rounds(uint64(3000)) {
		g := newTangle(seed, 50)
		arriving := slices.Clone(g.entries)
		for range g.IntN(12) { // some come late
			i := 1 + g.IntN(len(arriving)-1)
			late := arriving[i]
			arriving = slices.Delete(arriving, i, i+1)
			arriving = slices.Insert(arriving, i+g.IntN(len(arriving)-i+1), late)
		}
		fold, verdicts := core.NewSystemFold(nil, g)
		before := fold.System
		for held := 0; held < len(arriving); {
			added := arriving[held:min(len(arriving), held+1+g.IntN(5)/2)]
			held += len(added)
			all := inFoldOrder(arriving[:held])
			want, wantVerdicts := core.FoldSystem(all, g)
			next, ok := fold.With(added, g)
			if !reflect.DeepEqual(fold.System, before) {
				t.Fatalf("seed %d, entry %d: extending changed the old system", seed, held)
			}
			if before = want; !ok {
				fold, verdicts = core.NewSystemFold(all, g)
				continue
			}
			if !reflect.DeepEqual(next.System, want) || !slices.Equal(verdicts, wantVerdicts) {
				t.Fatalf("seed %d, entry %d: extending with %s differs from a full fold", seed, held, added[0].Kind)
			}
			fold = next
			taken[added[0].Kind]++
			if !slices.Contains(added, all[len(all)-1]) {
				taken[added[0].Kind+" out of order"]++
			}
		}
	}
	for _, kind := range []string{"member.invited", "member.joined", "ring.made", "ring.granted"} {
		expect.AtLeast(t, taken[kind], 20, kind)
		expect.AtLeast(t, taken[kind+" out of order"], 5, kind)
	}
}
