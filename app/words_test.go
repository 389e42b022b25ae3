package app

import (
	"strings"
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/screen/sharing"
	"settle.example/settle/app/ui"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/computer"
)

func TestWhatBundlesAndKeysCameTo(t *testing.T) {
	summary := func(done replication.Imported) string {
		done.Version = 2
		return importSummary(done)
	}
	full := replication.Imported{New: 1204, NewPhotos: 1}
	worse, earlier := full, full
	worse.Faults, earlier.Version = 1, 1
	for name, c := range map[string]struct{ got, want string }{
		"nothing new":             {summary(replication.Imported{}), "This computer already has everything in the transfer file."},
		"both":                    {summary(full), "Imported 1,204 changes and 1 photo."},
		"changes":                 {summary(replication.Imported{New: 1}), "Imported 1 change."},
		"photos":                  {summary(replication.Imported{NewPhotos: 3}), "Imported 3 photos."},
		"parts":                   {summary(replication.Imported{NewParts: 2}), "Imported details that were missing from 2 changes."},
		"a part that fails":       {summary(worse), "Imported 1,204 changes and 1 photo. Some changes were not imported because they are not valid."},
		"a copied disk":           {summary(replication.Imported{New: 1, Forks: 1}), "Imported 1 change. Another computer’s data appears to have been copied. That computer will send its recent changes again, so you do not need to do anything."},
		"from an earlier version": {importSummary(earlier), "Imported 1,204 changes and 1 photo. " + computer.FileFromOutdated},
		"saved":                   {exportSummary(replication.Contents{Entries: 18_353, Photos: 40}, "/media/stick/a.bundle"), "Saved 18,353 changes and 40 photos in a.bundle."},
		"a new key":               {reissueSummary(0, 0), "This computer now has a new security key."},
		"written again":           {reissueSummary(3, 1), "This computer now has a new security key. 3 changes that you had not shared yet have been kept. 1 change could not be kept. Check your most recent work."},
	} {
		if c.got != c.want {
			t.Errorf("%s: it says %q", name, c.got)
		}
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

func TestWhatIsInTheWayOfJoiningIsSaid(t *testing.T) {
	for _, trouble := range []replication.Trouble{
		replication.TroubleStranger, replication.TroubleUsed, replication.TroubleSystem, replication.TroubleRevoked, replication.TroubleNewer, replication.TroubleDisk,
	} {
		if j := joiningOf(replication.Status{Trouble: trouble}, ui.Sharing{}); j.Problem == "" {
			t.Errorf("nothing is said of %q", trouble)
		}
		if j := joiningOf(replication.Status{Trouble: trouble, TroubleAt: "10.1.2.3:7946"}, ui.Sharing{}); trouble == replication.TroubleSystem && !strings.Contains(j.Problem, "at 10.1.2.3:7946") {
			t.Errorf("of %q it is not said where: %q", trouble, j.Problem)
		}
		linked := replication.Status{Trouble: trouble, Peers: []replication.Peer{{Linked: true}}}
		if j := joiningOf(linked, ui.Sharing{Linked: 1}); j.Problem != "" {
			t.Errorf("while another answers it says %q", j.Problem)
		}
	}
}
