package sqlite_test

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"path/filepath"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// unsignedFor returns the entries about keys for which a member's partial copy has no good signature, from their author
// or one of some others. It follows the documented bytes, and none of the code that signs.
func unsignedFor(t *testing.T, s *sqlite.Store, trusted ...core.DeviceID) (unsigned []sqlite.OwnEntry) {
	t.Helper()
	held, system := storetest.Must(sqlite.OwnEntries(t.Context(), s)), storetest.Must(sqlite.SystemOf(t.Context(), s))
	signed := map[[32]byte]bool{}
	for _, e := range held {
		f, ok := e.Fact.(*core.EntriesSigned)
		if !ok || f.Of != e.Ref.Device && !slices.Contains(trusted, e.Ref.Device) {
			continue
		}
		message := append([]byte("settle/entries/1"), system[:]...)
		for _, sum := range f.Sums {
			message, signed[sum] = append(message, sum[:]...), true
		}
		expect.Equal(t, ed25519.Verify(e.Ref.Device[:], message, f.Signature[:]), true, e.Ref)
	}
	for _, e := range held {
		_, aggregate, _, _ := core.NewFact(e.Kind, e.Version)
		sum := sha256.Sum256(slices.Concat([]byte("settle/entry-sum/1"), system[:], e.Ref.Device[:], binary.BigEndian.AppendUint64(nil, e.Ref.Seq), e.Body))
		if (aggregate == core.AggregateSystem || e.Kind == core.GuardianNamed{}.Kind()) && !signed[sum] {
			unsigned = append(unsigned, e)
		}
	}
	return unsigned
}

func TestAuthorsSignTheEntriesThatDecideWhoGetsKeys(t *testing.T) {
	recovery := filepath.Join(t.TempDir(), "recovery")
	founder, clock := storetest.Found(t, func(f *sqlite.Founding) { f.Recovery = recovery })
	lead := storetest.Invite(t, founder, clock, t.TempDir(), "Lea Lead", "RA2", core.RoleLead)
	guardian := storetest.Invite(t, founder, clock, t.TempDir(), "Gus Guardian", "RA2", core.RoleGuardian)
	host := storetest.Invite(t, founder, clock, t.TempDir(), "Hana Host", "RA2", core.RoleHost)
	storetest.ExchangeAll(t, founder, lead, guardian, host)
	storetest.AddArrival(t, lead, clock, "RA2") // makes her ring
	storetest.Do(t, founder, members.NameGuardian{
		GuardianNamed: core.GuardianNamed{Org: "RA2", Person: storetest.PersonAt(t, guardian)}, Phone: "01632 960001",
	})
	expect.NoError(t, lead.Recover(t.Context(), recovery, ""))
	expect.NoError(t, guardian.Renew(t.Context()))
	storetest.ExchangeAll(t, founder, lead, guardian, host)

	expect.Len(t, unsignedFor(t, host), 0)
	for _, e := range storetest.Must(sqlite.OwnEntries(t.Context(), host)) {
		if f, ok := e.Fact.(*core.EntriesSigned); ok {
			expect.Equal(t, f.Of, e.Ref.Device, "nobody needs to sign for another")
		}
	}
}

func TestEachRegistrarSignsForAComputerThatCannot(t *testing.T) {
	founder, clock := storetest.Found(t)
	leaver := storetest.Invite(t, founder, clock, t.TempDir(), "Col Coordinator", "RA2", core.RoleCoordinator)
	registrar := storetest.Invite(t, founder, clock, t.TempDir(), "Reg Access", "RA2", core.RoleRegistrar)
	host := storetest.Invite(t, founder, clock, t.TempDir(), "Hana Host", "RA2", core.RoleHost)
	storetest.ExchangeAll(t, founder, leaver, registrar, host)
	storetest.Do(t, leaver, members.RevokeDevice{Device: leaver.Device(), Reason: core.ReasonLeft}) // and then it cannot write
	storetest.Carry(t, leaver, host)
	expect.AtLeast(t, len(unsignedFor(t, host)), 1)

	storetest.ExchangeAll(t, host, founder, registrar)
	expect.Len(t, unsignedFor(t, host, founder.Device()), 0)
	expect.Len(t, unsignedFor(t, host, registrar.Device()), 0)
}
