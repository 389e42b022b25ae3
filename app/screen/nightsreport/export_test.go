package nightsreport_test

import (
	"path/filepath"
	"strings"
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

const chooseFile = "Choose where to save"

func TestExportsAreSuppressedUnlessInternal(t *testing.T) {
	s, _ := busyFebruary(t)
	d := s.open(s.Founder, page.Set("by", "host_org"))
	for _, internal := range []bool{false, true} {
		startExport(t, d, "csv")[0].SetChecked(internal)
		file := finishExport(t, d, chooseFile)
		expect.Equal(t, strings.Contains(file, "*"), !internal, file)
		expect.Equal(t, strings.Contains(file, ",28,"), internal, file)
	}
}

func TestAnExportSaysWhatItCovers(t *testing.T) {
	s, _ := busyFebruary(t)
	d := s.open(s.Founder, page.Set("host", "RA2"))
	for name, period := range map[string]string{"Last quarter": "1 January 2027 to 31 March 2027", "Last 12 months": "1 June 2026 to 31 May 2027"} {
		choosePeriod(d, name)
		startExport(t, d, "html")
		expect.Contains(t, finishExport(t, d, chooseFile), period+", hosts from Royal Surrey")
	}
}

func TestAReportOfStarsAloneIsSaidFirst(t *testing.T) {
	s := oneStay(t)
	d := s.open(s.Join("Tom Price", "RA2", core.RoleLead), page)
	startExport(t, d, "xlsx")
	uitest.Answer(t, d, chooseFile)
	expect.Len(t, d.Offered, 0, "nothing is saved yet")
	uitest.Wants(t, d.LastDialog().Content, "Ask a coordinator")
	expect.Len(t, d.LastDialog().Verbs, 2)
	expect.NotEqual(t, finishExport(t, d, "Save anyway"), "")
}

func TestASmallSchemeIsLedToTheInternalReport(t *testing.T) {
	s := oneStay(t)
	d := s.open(s.Founder, page)
	startExport(t, d, "html")
	uitest.Answer(t, d, chooseFile)
	uitest.Wants(t, d.LastDialog().Content, "for the scheme’s managers")
	uitest.Lacks(t, d.LastDialog().Content, "longer period", "Ask a coordinator")
	report := finishExport(t, d, "Save internal report")
	expect.Contains(t, report, "Total: 7 nights for 1 person.")
	expect.Contains(t, report, "No host should read this.")
}

func TestAFolderThatCannotBeWrittenIsOneSentence(t *testing.T) {
	s := oneStay(t)
	d := s.open(s.Founder, page)
	startExport(t, d, "csv")[0].SetChecked(true)
	d.Pick = filepath.Join(t.TempDir(), "missing", "out.csv")
	uitest.Answer(t, d, chooseFile)
	expect.Len(t, d.Failed, 1)
	expect.Equal(t, core.CodeOf(d.Failed[0]), core.Unavailable)
}
