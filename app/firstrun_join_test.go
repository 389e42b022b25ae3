package app

import (
	"strings"
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/ui"
)

func TestWhoJoinsIsToldWhatToDo(t *testing.T) {
	for _, c := range []struct {
		name, does string
		status     replication.Status
	}{
		{"nothing wrong", "", replication.Status{}},
		{"not heard of yet, or withdrawn", "withdrawn. Ask your Settle registrar (who manages access) for a new one", replication.Status{Trouble: replication.TroubleStranger}},
		{"used before", "Ask your Settle registrar (who manages access) for a new one", replication.Status{Trouble: replication.TroubleUsed}},
		{"another system", "at 192.0.2.7:7946 belongs to a different system from the one in your invitation. Ask your Settle registrar", replication.Status{Trouble: replication.TroubleSystem, TroubleAt: "192.0.2.7:7946"}},
		{"removed", "Contact your Settle registrar", replication.Status{Trouble: replication.TroubleRevoked}},
		{"another version", "Install the latest version", replication.Status{Trouble: replication.TroubleNewer}},
		{"a full disk", "Free up some disk space", replication.Status{Trouble: replication.TroubleDisk}},
	} {
		t.Run(c.name, func(t *testing.T) {
			said := joiningOf(c.status, ui.Sharing{}).Problem
			if (said == "") != (c.does == "") || !strings.Contains(said, c.does) {
				t.Errorf("it says %q", said)
			}
		})
	}
}
