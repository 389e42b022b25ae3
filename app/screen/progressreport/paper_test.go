package progressreport_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"settle.example/settle/app/screen/progressreport"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestAPaperOfStarsOffersTheInternalOne(t *testing.T) {
	const cancel, internal, ordinary = 0, 1, 2
	for verb := range 3 {
		d, show := openPage(t)
		show("plan")
		facts := core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(d.Time.AddDate(0, 0, 1)), Airport: "LHR"}
		_, err := d.Do(arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"}})
		expect.NoError(t, err)
		d.Time, d.Pick = d.Time.AddDate(0, 4, 0), filepath.Join(t.TempDir(), "paper.html")
		uitest.Press(t, d, "Create board paper")
		uitest.All[*xwidget.RadioGroup](lastDialog(d))[0].SetValue("html")
		submit(d)
		offer := d.Dialogs[len(d.Dialogs)-1]
		expect.Equal(t, offer.Title, "Most figures will be hidden")
		if verb != cancel {
			offer.Verbs[verb].Do()
		}
		paper, _ := os.ReadFile(d.Pick)
		expect.Equal(t, len(paper) > 0, verb != cancel)
		expect.Equal(t, strings.Contains(string(paper), "No host should read this"), verb == internal)
		expect.Equal(t, strings.Contains(string(paper), "So few people arrived"), verb == ordinary)
		if verb == internal {
			expect.Equal(t, d.Exports, []accesslog.Export{accesslog.OfReport(true)})
		}
	}
}

func TestOnlyACoordinatorIsOfferedAnInternalPaper(t *testing.T) {
	s := smallscheme.New(t)
	for on, ticks := range map[*storetest.Computer]int{s.Founder: 1, s.Join("Tom Price", "RA2", core.RoleLead): 0} {
		d := s.Desk(on)
		d.Put(progressreport.New(d, on.Store, ui.To(ui.PageProgress).Set("view", "plan")))
		uitest.Press(t, d, "Create board paper")
		expect.Len(t, uitest.All[*xwidget.CheckBox](lastDialog(d)), ticks)
	}
}
