package report_test

import (
	"regexp"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/report"
)

func dialled(t *testing.T, text string) string {
	var page strings.Builder
	expect.NoError(t, report.WriteHTML(&page, report.Report{Title: "Pack", Handout: 12, Sections: []report.Section{{Paragraphs: []string{text}}}}))
	var all []string
	for _, link := range regexp.MustCompile(`href="tel:([^"]*)"`).FindAllStringSubmatch(page.String(), -1) {
		all = append(all, strings.ReplaceAll(link[1], "&#43;", "+"))
	}
	return strings.Join(all, " ")
}

func TestPhoneNumbersAreLinks(t *testing.T) {
	for text, want := range map[string]string{
		"Phone: 07700 900123":                      "+447700900123",
		"(01632) 960150 9am to 5pm":                "+441632960150",
		"+44 (0)1632 960150 or +44 1632 960151.":   "+441632960150 +441632960151",
		"0808 157 0123":                            "08081570123",
		"Ada: +91 98765 43210 (recruitment lead)":  "+919876543210",
		"+91 98765 43210 24 hours a day":           "",
		"Call 999 in an emergency, or call 111.":   "999 111",
		"Phone: 116 123":                           "116123",
		"£999 for 111 nights from 01-02-2027 1030": "",
		"Reference 0163296015012":                  "",
	} {
		expect.Equal(t, dialled(t, text), want, text)
	}
}

func FuzzPhoneLinks(f *testing.F) {
	f.Add("Call 999, (01632) 960150 or +91 98765 43210.")
	f.Fuzz(func(t *testing.T, text string) { expect.Equal(t, strings.Trim(dialled(t, text), "+0123456789 "), "") })
}
