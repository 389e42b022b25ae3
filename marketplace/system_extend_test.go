package marketplace_test

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

// tangle writes system entries that are mostly valid, on computers whose clocks disagree.
type tangle struct {
	*rand.Rand
	system  m.ID
	now     m.Clock
	entries []*m.Entry
	last    map[m.DeviceID]*m.Entry
	owner   map[m.DeviceID]m.ID

	devices, managers              []m.DeviceID
	people, rings                  []m.ID
	invitations, removals, datings []m.Ref
	invited                        map[m.Ref]m.ID
	manages                        map[m.ID]bool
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

func (g *tangle) write(device m.DeviceID, fact m.Fact) m.Ref {
	g.now += 10
	e := &m.Entry{Ref: m.Ref{Device: device, Seq: 1}, Clock: g.now, Subject: g.system, Kind: fact.Kind(), Version: fact.Version(), Fact: fact}
	if g.IntN(4) == 0 {
		e.Clock += m.Clock(g.IntN(200)) - 100
	}
	if last := g.last[device]; last != nil {
		e.Ref.Seq, e.Clock = last.Ref.Seq+1, max(e.Clock, last.Clock+1)
	}
	g.last[device], g.entries = e, append(g.entries, e)
	return e.Ref
}

func (g *tangle) nextDevice() m.DeviceID {
	return m.DeviceID{byte(len(g.devices) * 37), byte(len(g.devices)), 1}
}

func (g *tangle) join(person m.ID, j *m.MemberJoined) {
	device := g.nextDevice()
	j.Signature = []byte{byte(g.IntN(12))}
	g.write(device, j)
	if g.devices, g.owner[device] = append(g.devices, device), person; g.manages[person] {
		g.managers = append(g.managers, device)
	}
}

// Founds and ProofHolds make a tangle a Verifier, for which one proof in twelve is forged.
func (*tangle) Founds(*m.Entry) bool { return true }

func (*tangle) ProofHolds(_ *m.Entry, j *m.MemberJoined, _ [32]byte) bool { return j.Signature[0] != 0 }

func (g *tangle) admit(by m.DeviceID, roles m.Roles) {
	switch n := g.IntN(16); {
	case n < 8:
		fact := &m.MemberInvited{Org: "RA2", Roles: roles, Key: [32]byte{byte(g.IntN(8))}}
		if n == 0 {
			fact.Person = oneOf(g.Rand, g.people)
		}
		ref := g.write(by, fact)
		if g.invitations, g.invited[ref] = append(g.invitations, ref), fact.Person; n > 0 {
			person := m.PersonOf(ref)
			g.people, g.invited[ref], g.manages[person] = append(g.people, person), person, roles == m.RoleRegistrar
		}
	case n < 14:
		ref := oneOf(g.Rand, g.invitations)
		g.join(g.invited[ref], &m.MemberJoined{Proof: m.ProofInvitation, Invitation: ref})
	case n == 14:
		of := oneOf(g.Rand, g.devices)
		g.join(g.owner[of], &m.MemberJoined{Proof: m.ProofSuccessor, Of: of})
	default:
		person := oneOf(g.Rand, g.people)
		g.join(person, &m.MemberJoined{Proof: m.ProofRoot, Person: person})
	}
}

func (g *tangle) step() {
	by, anyone := oneOf(g.Rand, g.managers), oneOf(g.Rand, g.devices)
	if g.IntN(3) == 0 {
		by = g.devices[0]
	} else if g.IntN(12) == 0 {
		by = anyone
	}
	roles := []m.Roles{m.RoleHost, m.RoleLead, m.RoleRegistrar}[g.IntN(3)]
	leads := m.Audience{Ring: m.RingLeads, Org: "RA2"}
	switch g.IntN(32) {
	case 0, 1, 2:
		g.rings = append(g.rings, m.SubjectOf(g.write(anyone, &m.RingMade{For: m.Audience{Ring: m.RingPerson, Person: g.owner[anyone]}, Recipient: [32]byte{1}})))
	case 3:
		g.rings = append(g.rings, m.SubjectOf(g.write(by, &m.RingMade{For: leads, Recipient: [32]byte{1}})))
	case 4:
		g.rings = append(g.rings, m.SubjectOf(g.write(by, &m.RingMade{For: leads, Recipient: [32]byte{1}, Replaces: oneOf(g.Rand, g.rings)})))
	case 5, 6, 7:
		g.write(oneOf(g.Rand, []m.DeviceID{by, anyone}), &m.RingGranted{Ring: oneOf(g.Rand, g.rings)})
	case 8:
		g.removals = append(g.removals, g.write(by, &m.MemberRevokedV2{Device: anyone, LastGood: g.Uint64N(4), Reason: m.ReasonLeft}))
	case 9:
		g.removals = append(g.removals, g.write(by, &m.MemberRoles{Person: g.owner[anyone], Org: "RA2", Roles: roles, Until: []m.Ref{g.last[anyone].Ref}}))
	case 10:
		g.write(by, &m.MemberUninvited{Invitation: oneOf(g.Rand, g.invitations)})
	case 11:
		g.write(by, oneOf(g.Rand, []m.Fact{&m.MemberUpheld{Device: anyone}, &m.LogRewritten{Device: anyone}, &m.MemberRevoked{Device: anyone, LastGood: 1}}))
	case 12:
		g.datings = append(g.datings, g.write(by, &m.MemberDated{Of: oneOf(g.Rand, slices.Concat(g.invitations[:min(2, len(g.invitations))], g.removals))}))
	case 13:
		g.write(by, &m.LogHeld{Answers: oneOf(g.Rand, g.datings), Device: anyone, Seq: 1 + g.Uint64N(6)})
	default:
		g.admit(by, roles)
	}
}

func newTangle(seed uint64, steps int) *tangle {
	g := &tangle{
		Rand: rand.New(rand.NewPCG(seed, 1)), now: 1000,
		last: map[m.DeviceID]*m.Entry{}, owner: map[m.DeviceID]m.ID{}, invited: map[m.Ref]m.ID{}, manages: map[m.ID]bool{},
	}
	founder := g.nextDevice()
	g.system = m.SubjectOf(m.Ref{Device: founder, Seq: 1})
	person := m.PersonOf(g.write(founder, &m.SystemFounded{Org: "RA2", Roles: m.RoleRegistrar | m.RoleCoordinator, Roots: [][32]byte{{1}}}))
	g.devices, g.managers, g.people, g.owner[founder], g.manages[person] = []m.DeviceID{founder}, []m.DeviceID{founder}, []m.ID{person}, person, true
	for range steps {
		g.step()
	}
	return g
}

func inFoldOrder(entries []*m.Entry) []*m.Entry {
	return slices.SortedFunc(slices.Values(entries), func(a, b *m.Entry) int {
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
		fold, verdicts := m.NewSystemFold(nil, g)
		before := fold.System
		for held := 0; held < len(arriving); {
			added := arriving[held:min(len(arriving), held+1+g.IntN(5)/2)]
			held += len(added)
			all := inFoldOrder(arriving[:held])
			want, wantVerdicts := m.FoldSystem(all, g)
			next, ok := fold.With(added, g)
			if !reflect.DeepEqual(fold.System, before) {
				t.Fatalf("seed %d, entry %d: extending changed the old system", seed, held)
			}
			if before = want; !ok {
				fold, verdicts = m.NewSystemFold(all, g)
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
