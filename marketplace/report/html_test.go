package report_test

import (
	"bytes"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/report"
)

func TestHTMLEscapesWhatItIsGiven(t *testing.T) {
	attack := `</title><script>alert(1)</script>"' onload=x`
	r := nightsReport()
	r.Title, r.System, r.Subtitle, r.Notes = attack, attack, attack, []string{attack}
	r.Sections[0].Heading, r.Sections[0].Table.Caption = attack, attack
	r.Sections[0].Table.Rows[0][0] = report.Text(attack)
	r.Sections[1].Chart.Bars[0].Label = attack
	var b bytes.Buffer
	if err := report.WriteHTML(&b, r); err != nil {
		t.Fatal(err)
	}
	page := b.String()
	for _, bad := range []string{"<script", `" onload`, "ZgotmplZ"} {
		if strings.Contains(page, bad) {
			t.Errorf("holds %s", bad)
		}
	}
	for _, want := range []string{`<html lang="en-GB">`, `<th scope="col"`, `<th scope="row">`, "<caption>", "default-src 'none'"} {
		if !strings.Contains(page, want) {
			t.Errorf("lacks %s", want)
		}
	}
}

func TestATableWithoutACaptionIsNamedByItsHeading(t *testing.T) {
	r := single("Beds")
	r.Sections[0].Heading = "Risks"
	var page strings.Builder
	expect.NoError(t, report.WriteHTML(&page, r))
	expect.Contains(t, page.String(), `role="region" aria-label="Risks"`)
}
