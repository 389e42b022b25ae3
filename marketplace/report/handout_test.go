package report_test

import (
	"io"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/report"
)

func handout(language, text string) report.Report {
	return report.Report{Title: "Welcome", Handout: 12, Sections: []report.Section{{Language: language, Paragraphs: []string{text}}}}
}

func TestUnprintable(t *testing.T) {
	for name, c := range map[string]struct{ language, text, want string }{
		"accents of a name":       {"", "Nguyễn meets Adébáyọ̀", ""},
		"emoji and hyphens":       {"fr", "Wi‑Fi ❤️", ""},
		"Cyrillic":                {"uk", "Ласкаво просимо, їжа", ""},
		"accents of a language":   {"yo", "Ẹ káàbọ̀", ""},
		"a name in Hebrew":        {"", "Your host: דוד", "דוד"},
		"a name in Arabic":        {"", "Your host: عمر", "عمر"},
		"a script that is shaped": {"ml", "NHS സ്വാഗതം", "സ്വാഗതം"},
	} {
		expect.Equal(t, report.Unprintable(handout(c.language, c.text)), c.want, name)
	}
}

func TestATelephoneNumberKeepsItsOrderInArabic(t *testing.T) {
	var page strings.Builder
	expect.NoError(t, report.WriteHTML(&page, handout("ar", "NHS الرقم 496 000 أو 01483 496 000")))
	expect.Contains(t, page.String(), "dir=\"rtl\">NHS الرقم \u2066496 000\u2069")
	expect.Contains(t, page.String(), `dir="ltr">01483 496 000</a>`)
}

func TestSymbolsThatAPDFReplacesAreReported(t *testing.T) {
	expect.Contains(t, report.PDFWarning(handout("", "❌ smoking ✅ visitors ❌ pets 👍🏽")), "cannot show ❌ ✅ 👍.")
	expect.Contains(t, report.PDFWarning(handout("", "Your host: عمر")), "“عمر”")
	expect.Equal(t, report.PDFWarning(handout("", "Fọláṣadé, Nguyễn and Ɗanjuma have Wi‑Fi")), "")
}

func TestAddressesBecomeLinks(t *testing.T) {
	long := "https://www.example.org/" + strings.Repeat("bus-timetables/", 12) + "route_(4).pdf"
	for text, want := range map[string]string{
		"See " + long + ", please":        long,
		"(at gov.uk/view-right-to-rent).": "https://www.gov.uk/view-right-to-rent",
		"Website: www.example.ie":         "https://www.example.ie",
		"Use bit.ly/AbC!":                 "https://bit.ly/AbC",
		"Email ann.lee@example.nhs.uk.":   "mailto:ann.lee@example.nhs.uk",
		"Take the bus.Then walk, e.g. 5m": "",
		"javascript:alert(1) and/or £9.5": "",
	} {
		var page, pdf strings.Builder
		expect.NoError(t, report.WriteHTML(&page, handout("", text)))
		expect.NoError(t, report.WritePDF(&pdf, handout("", text)))
		expect.Equal(t, strings.Contains(page.String(), "<a href=\"h") || strings.Contains(page.String(), "<a href=\"m"), want != "", text)
		if want != "" {
			expect.Contains(t, strings.NewReplacer("%28", "(", "%29", ")").Replace(page.String()), `href="`+want+`"`)
			expect.Contains(t, strings.ReplaceAll(pdf.String(), `\`, ""), "/URI ("+want+")")
		}
	}
}

func FuzzHandout(f *testing.F) {
	f.Add("See (https://example.org/a_(b)). ✅ ann@example.org www.example.org/ẹ́")
	f.Fuzz(func(t *testing.T, text string) {
		expect.NoError(t, report.WriteHTML(io.Discard, handout("ar", text)))
		expect.NoError(t, report.WritePDF(io.Discard, handout("", text)))
		expect.NoError(t, report.WritePDF(io.Discard, cards(text)))
	})
}

func TestAReportKeepsTheAccentsOfAName(t *testing.T) {
	pdfOf := func(name string) string {
		var pdf strings.Builder
		expect.NoError(t, report.WritePDF(&pdf, report.Report{Title: "Rent owed", Notes: []string{name}}))
		return pdf.String()
	}
	expect.Equal(t, pdfOf("Fọláṣadé") == pdfOf("F?lá?adé"), false)
}

func TestAHandoutLeavesALineForANameThatItCannotShow(t *testing.T) {
	_, drawn := pages(t, handout("", "Lodger: ലീല"))
	expect.Contains(t, string(drawn[0]), string(drawnText("______")))
}
