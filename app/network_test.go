package app

import (
	"testing"

	"settle.example/settle/app/replication"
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
