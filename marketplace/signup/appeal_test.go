package signup

import (
	"html"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func example() Appeal {
	return Appeal{
		Mailbox: "welcome@example.org", Area: "guildford", trust: "St Anne’s & Wey Trust", me: command.Me{Name: "Ann <i>Lee 🙂"},
		today: core.DateOf(time.Date(2027, 1, 4, 12, 0, 0, 0, time.UTC)),
		cap:   core.Cap{Percent: 50, Services: core.Services{Bills: 20_00}, Areas: map[string]core.CapArea{"Guildford": {Average: 180_00}}},
	}
}

func saved(t *testing.T, a Appeal, name string) string {
	t.Helper()
	write, err := a.Writer(name)
	expect.NoError(t, err)
	var out strings.Builder
	expect.NoError(t, write(&out))
	return out.String()
}

func TestItOnlySaysWhatTheSchemeHasSet(t *testing.T) {
	a := example()
	bare := saved(t, a, "a.html")
	expect.Contains(t, bare, "£100.00")
	expect.Lacks(t, bare, "<i>")
	a.cap.Percent, a.checks, a.Phone = 90, safety.CheckHome, "07700 900100"
	a.terms = core.PaymentTerms{Payer: core.PayerTrust, Nights: 28, When: core.WeeklyInAdvance}
	full := saved(t, a, "a.html")
	for _, words := range []string{"£180.00", "tell HMRC", "home visit", "first 28 nights", "every week, in advance", "tel:07700900100"} {
		expect.Contains(t, full, words)
		expect.Lacks(t, bare, words)
	}
}

func TestEachLinkOpensAnOfferThatCanBeRead(t *testing.T) {
	links := regexp.MustCompile(`href="mailto:welcome@example.org\?(.*?)"`).FindAllStringSubmatch(saved(t, example(), "a.html"), -1)
	expect.Len(t, links, 3)
	for _, link := range links {
		query, err := url.ParseQuery(html.UnescapeString(link[1]))
		expect.NoError(t, err)
		blank := query.Get("body")
		answers, err := ReadOffers(strings.Replace(blank, "name: ", "name: Priya Nair", 1) + blank)
		expect.NoError(t, err)
		expect.Len(t, answers.Rows, 1)
		expect.Equal(t, answers.Rows[0].Cells[:2], []string{"Priya Nair", "St Anne's & Wey Trust"})
	}
}

func TestTheEmailHasABlankOfferAndAOnePagePoster(t *testing.T) {
	a := example()
	a.checks, a.trust = safety.AllChecks, strings.Repeat("Long ", 24)
	email := saved(t, a, "a.EML")
	_, err := ReadOffers(email)
	expect.Contains(t, core.Sentence(err), "has not been filled in")
	files := Attachments([]byte(email))
	expect.Len(t, files, 1)
	expect.Equal(t, strings.Count(string(files[0].Data), "/Type /Page\n"), 1)
}

func TestRefusals(t *testing.T) {
	for want, change := range map[string]func(*Appeal){
		"mailbox":      func(a *Appeal) { a.Mailbox = "" },
		"Atlantis":     func(a *Appeal) { a.Area = "Atlantis" },
		"phone number": func(a *Appeal) { a.Phone = `07700900100"><b>` },
	} {
		a := example()
		change(&a)
		_, err := a.Writer("a.pdf")
		expect.Contains(t, core.Sentence(err), want)
	}
}

func TestAReplyHasTheQuestionsAndOnlyHerWordsAreKept(t *testing.T) {
	a := example()
	a.Area = "Guildford"
	c, err := a.content()
	expect.NoError(t, err)
	var page strings.Builder
	expect.NoError(t, writeTemplate("email.html.tmpl", c, &page))
	const header = "From: priya@example.org\nContent-Type: "
	const attribution = "On 4 Jan 2027, at 09:00, Ann <ann@example.org> wrote:"
	for name, reply := range map[string]string{
		"Outlook":    "text/html\n\n<p>Ladies only</p><hr><b>From:</b> Ann Lee<br><b>Sent:</b> Monday<br>" + page.String(),
		"Apple Mail": "text/html\n\n<p>Ladies only</p><blockquote>" + attribution + "<br>" + page.String() + "</blockquote>",
		"inside":     "text/plain\n\n" + attribution + "\n" + strings.Replace(c.plainText(), "optional.", "optional. Ladies only", 1),
		"below":      "text/plain\n\n" + attribution + strings.ReplaceAll("\n"+c.plainText(), "\n", "\n> ") + "\nLadies only",
	} {
		answers, err := ReadOffers(header + strings.Replace(reply, "full name: ", "full name: Priya Nair", 1))
		expect.NoError(t, err, name)
		expect.Equal(t, answers.Rows[0].Words, "Ladies only", name)
		expect.Equal(t, answers.Rows[0].Sender, "priya@example.org", name)
	}
}
