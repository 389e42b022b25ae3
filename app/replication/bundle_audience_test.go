package replication_test

import (
	"path/filepath"
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
)

func exportFor(t *testing.T, s *sqlite.Store, i replication.Invitation) error {
	_, err := replication.Export(t.Context(), s, filepath.Join(t.TempDir(), "file"), replication.Exporting{For: &i})
	return err
}

func TestARemovedComputersInvitationGetsNoFile(t *testing.T) {
	for _, who := range []members.InvitePerson{host, lead} {
		t.Run(who.Name, func(t *testing.T) {
			founder := found(t)
			invitation := invited(t, founder, who)
			gone := join(t, invitation)
			carry(t, gone, founder)
			expect.NoError(t, exportFor(t, founder, invitation))
			do(t, founder, members.RevokeDevice{Device: gone.Device(), Reason: core.ReasonLost})
			expect.Equal(t, core.CodeOf(exportFor(t, founder, invitation)), core.NotAllowed)
		})
	}
}

func TestAnInvitationThatARemovedRivalHoldsGetsNoFile(t *testing.T) {
	founder := found(t)
	invitation := invited(t, founder, lead)
	tom, rival := join(t, invitation), join(t, invitation)
	hand(t, tom, founder)
	hand(t, rival, founder)
	expect.Equal(t, core.CodeOf(exportFor(t, founder, invitation)), core.NotAllowed, "before the registrar chooses")
	do(t, founder, members.ChooseInvitee{Device: tom.Device()})
	expect.Equal(t, admissionAt(t, founder, tom), sqlite.AdmissionMember)
	expect.Equal(t, core.CodeOf(exportFor(t, founder, invitation)), core.NotAllowed)
}

func TestAUsedInvitationIsAnsweredAsItsComputer(t *testing.T) {
	founder := found(t)
	invitation := invited(t, founder, host)
	ann := join(t, invitation)
	carry(t, ann, founder, ann, founder)
	file, saved := bundle(t, founder, replication.Exporting{For: &invitation})
	expect.Equal(t, saved.Entries, 0, "her last list has them all")
	take(t, ann, file)
}
