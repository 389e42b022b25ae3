package report_test

import (
	"bytes"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/report"
)

// cards has the text in every place of every layout.
func cards(text string) report.Report {
	r := report.Report{Title: "Welcome", From: text, Handout: 12}
	for _, layout := range []report.Layout{report.Glance, report.Card, report.Folded} {
		r.Sections = append(r.Sections, report.Section{Heading: text, Summary: text, Layout: layout}, report.Section{
			Heading: text, Minor: true, Lead: true, Paragraphs: []string{text},
			Rows:  []report.Row{{Label: text, Detail: text, Value: text}},
			Calls: []report.Call{{Who: text, Contact: text}, {Who: text, Contact: "07700 900123"}},
		})
	}
	return r
}

func webPage(t *testing.T, r report.Report) string {
	var page strings.Builder
	expect.NoError(t, report.WriteHTML(&page, r))
	return page.String()
}

func TestTypedTextStaysTextInCards(t *testing.T) {
	const typed = "\"><script>\u202e 🐕"
	r := cards(typed)
	page := webPage(t, r)
	expect.Lacks(t, page, "<script")
	expect.Lacks(t, page, "\u202e")
	pages(t, r)
	expect.Equal(t, r, cards(typed), "writing changes nothing")
}

func TestOnlyAWholePhoneNumberIsAButton(t *testing.T) {
	page := webPage(t, cards("01632 960150 extension 12"))
	expect.Contains(t, page, `class="call" href="tel:&#43;447700900123"`)
	expect.Lacks(t, page, `class="call" href="tel:&#43;441632`)
	expect.Contains(t, page, "01632 960150</a> extension 12")
}

func TestANameOnAButtonMayBeUnprintable(t *testing.T) {
	r := handout("", "Your host")
	r.Sections[0].Calls = []report.Call{{Who: "عمر Ali", Contact: "07700 900123"}}
	expect.Equal(t, report.Unprintable(r), "عمر")
}

func TestACardLongerThanAPageContinues(t *testing.T) {
	r := handout("", strings.Repeat("Some words. ", 600)+"Finally")
	r.Sections[0].Layout = report.Card
	_, drawn := pages(t, r)
	expect.AtLeast(t, len(drawn), 2)
	expect.Equal(t, bytes.Contains(drawn[len(drawn)-1], drawnText("Finally")), true)
}
