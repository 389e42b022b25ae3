package app

import (
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/screen/sharing"
	"settle.example/settle/app/ui"
	"settle.example/settle/internal/test/expect"
)

func TestARemovedComputerIsKnownAsOne(t *testing.T) {
	d := newDesktop(t)
	c := &connection{store: d.store}
	for _, tc := range []struct {
		name string
		with replication.Status
		want ui.Sharing
	}{
		{"nothing wrong", replication.Status{}, ui.Sharing{Alone: true}},
		{"removed", replication.Status{Trouble: replication.TroubleRevoked}, ui.Sharing{Alone: true, Trouble: true, Removed: true}},
		{"an invitation that was used before", replication.Status{Trouble: replication.TroubleUsed}, ui.Sharing{Alone: true, Trouble: true}},
		{"a full disk", replication.Status{Trouble: replication.TroubleDisk}, ui.Sharing{Alone: true, Trouble: true}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			got, err := c.sharing(t.Context(), tc.with)
			expect.NoError(t, err)
			expect.Equal(t, got, tc.want)
		})
	}
}

func TestHowThisComputerIsConnectedIsKept(t *testing.T) {
	for name, c := range map[string]struct {
		settings map[string]string
		want     sharing.Connection
	}{
		"as it comes":    {nil, sharing.Connection{Listen: true, Discover: true, Port: 7946}},
		"all off":        {map[string]string{ui.SettingListen: "off", ui.SettingDiscover: "off", ui.SettingApart: "yes"}, sharing.Connection{Apart: true, Port: 7946}},
		"another port":   {map[string]string{ui.SettingPort: "8000"}, sharing.Connection{Listen: true, Discover: true, Port: 8000}},
		"no port at all": {map[string]string{ui.SettingPort: "-5"}, sharing.Connection{Listen: true, Discover: true, Port: 7946}},
	} {
		t.Run(name, func(t *testing.T) {
			expect.Equal(t, connectionOf(c.settings), c.want)
		})
	}
}

func TestAPolicyDecidesOverPreferences(t *testing.T) {
	chosen := sharing.Connection{Listen: true, Port: 8000}
	expect.Equal(t, underPolicy(chosen, false, false), chosen)
	expect.Equal(t, underPolicy(chosen, false, true), sharing.Connection{Port: 8000, Managed: true})
	expect.Equal(t, underPolicy(chosen, true, true), sharing.Connection{Listen: true, Discover: true, Port: 8000, Managed: true})
}
