package signup_test

import (
	"encoding/base64"
	"fmt"
	"mime/quotedprintable"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/signup"
)

var (
	now   = time.Date(2027, 1, 4, 9, 5, 7, 0, time.UTC)
	today = core.DateOf(now)
	zoe   = signup.Offer{
		Name: "Zoë O’Field", Email: "zoe@example.org", Phone: "07700 900101", Trust: "Royal Surrey NHS Foundation Trust",
		Help: []core.OfferKind{core.OfferPickup}, Postcode: "gu27xx", Room: true,
		Address: "Flat 2, The Old Invented Bakery, 4 Made-up Road, Stoughton, Guildford, Surrey", Week: 9550,
		From: core.NewDate(2027, 2, 1), Until: core.NewDate(2027, 8, 1),
	}
	body = zoe.EmailTo(signup.Scheme{}, now).Body
)

const zoesRow = "Zoë O’Field|zoe@example.org|07700 900101|Royal Surrey NHS Foundation Trust|A spare room; Airport pickup|GU2 7XX|" +
	"Flat 2, The Old Invented Bakery, 4 Made-up Road, Stoughton, Guildford, Surrey|95.50|1 February 2027|1 August 2027|No bills|" +
	"4 January 2027 09:05:07"

func wrapped(text string, width int) string {
	var out strings.Builder
	for line := range strings.Lines(text) {
		length := 0
		for word := range strings.FieldsSeq(line) {
			if n := len([]rune(word)); length > 0 && length+n > width {
				out.WriteString("\n")
				length = 0
			}
			out.WriteString(word + " ")
			length += len([]rune(word)) + 1
		}
		out.WriteString("\n")
	}
	return out.String()
}

func quoted(text string) string { return "> " + strings.ReplaceAll(text, "\n", "\n> ") }

func printable(text string) string {
	var out strings.Builder
	w := quotedprintable.NewWriter(&out)
	_, _ = w.Write([]byte(text))
	_ = w.Close()
	return out.String()
}

func delivered() map[string]string {
	const signature = "\nKind regards\nAnn Lee\nMobile: 07700 900999\nTrust: Another\nAddress: Ward 9\n\nThis message may be confidential."
	const mime = "From: zoe@example.org\r\nMIME-Version: 1.0\r\n"
	all := map[string]string{
		"as written":          body,
		"Windows line ends":   strings.ReplaceAll(body, "\n", "\r\n"),
		"double spacing":      strings.ReplaceAll(wrapped(body, 60), "\n", "\n\n"),
		"one paragraph":       strings.ReplaceAll(body, "\n", " "),
		"tabs":                strings.ReplaceAll(body, ": ", ":\t"),
		"non-breaking spaces": "\u200b" + strings.ReplaceAll(body, " ", "\u00a0"),
		"forwarded":           "FYI\n---- Forwarded message ----\nFrom: Zoë <zoe@example.org>\nSubject: Offer\n\n" + body + signature,
		"quoted twice":        "Thanks!" + signature + "\n" + quoted(quoted(wrapped(body, 72))),
		"quoted and wrapped":  wrapped(quoted(wrapped(body, 72)), 68),
		"quoted and joined":   strings.ReplaceAll(quoted(body), "\n", " "),
		"pasted twice":        body + signature + quoted(body),
		"with links": strings.NewReplacer("zoe@example.org", "zoe@example.org<mailto:zoe@example.org>", "900101", "900101 <07700%20900101>",
			"Surrey\n", "Surrey\n<https://maps.example/search/4+Made-up>\n").Replace(body),
		"bold":   strings.NewReplacer("Your full name:", "*Your full name:*", "Mobile:", "*Mobile*:").Replace(body),
		"saved":  mime + "Content-Transfer-Encoding: quoted-printable\r\n\r\n" + printable(body),
		"cp1252": mime + "Content-Type: text/plain; charset=Windows-1252\r\n\r\n" + strings.NewReplacer("ë", "\xeb", "’", "\x92").Replace(body),
		"mixed line ends": mime + "Content-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\nContent-Transfer-Encoding: base64\r\n\r\n" +
			base64.StdEncoding.EncodeToString([]byte(body)) + "\r\n--b\r\nContent-Type: image/jpeg\r\n\r\nAAAA\n--b--\r\n",
		"saved with parts": mime + "Content-Type: multipart/alternative; boundary=b\r\n\r\n--b\r\nContent-Transfer-Encoding: base64\r\n\r\n" +
			base64.StdEncoding.EncodeToString([]byte(body)) + "\r\n--b\r\nContent-Type: text/html\r\n\r\n<p>Start of offer for Settle</p>\r\n--b--",
	}
	for width := 16; width < 90; width++ {
		all[fmt.Sprint("wrapped at ", width)] = wrapped(body, width)
	}
	return all
}

func TestAnOfferSurvivesMailPrograms(t *testing.T) {
	for name, text := range delivered() {
		expect.Equal(t, signup.IsEmail(text), true, name)
		got, err := signup.ReadOffers(text)
		expect.NoError(t, err, name)
		expect.Len(t, got.Rows, 1, name)
		expect.Len(t, got.Ignored, 0, name)
		expect.Equal(t, strings.Join(got.Rows[0].Cells, "|"), zoesRow, name)
	}
}

func TestWhatSomeoneHasAddedIsNotAnAnswer(t *testing.T) {
	for _, added := range []string{"I know her from Ward 9", "Languages: Welsh"} {
		got, err := signup.ReadOffers(strings.Replace(body, "Work email", added+"\nWork email", 1))
		expect.NoError(t, err)
		expect.Equal(t, strings.Join(got.Rows[0].Cells, "|"), zoesRow)
		expect.Equal(t, got.Ignored, []signup.Line{{Number: 7, Text: added}})
	}
}

func TestUnreadableTextNamesItsCause(t *testing.T) {
	for text, cause := range map[string]string{
		body[:200]:        "starts on line 5 is missing its last line",
		body[:200] + body: "starts on line 5 is missing its last line",
		body[200:]:        "missing its first line",
		"Your full name: Ann Lee\nWork email: ann@example.org": "cannot find an offer",
		strings.Replace(body, "Trust:", "Mobile:", 1):          "“Mobile” is answered for a second time on line 9",
		strings.Replace(body, "Zoë O’Field", "", 1):            "no answer to “Your full name”",
	} {
		expect.Equal(t, signup.IsEmail(text), true, cause)
		_, err := signup.ReadOffers(text)
		expect.Contains(t, core.Sentence(err), cause)
	}
	expect.Equal(t, signup.IsEmail("Your full name:,Work email:\nAnn Settle,ann@example.org\n"), false)
}

func FuzzRead(f *testing.F) {
	for _, text := range delivered() {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		got, err := signup.ReadOffers(text)
		if err != nil {
			expect.Equal(t, core.CodeOf(err), core.Invalid)
			return
		}
		for _, row := range got.Rows {
			expect.Len(t, row.Cells, len(got.Questions))
		}
	})
}

func TestACorrectionBeatsTheOfferThatItQuotes(t *testing.T) {
	corrected := strings.Replace(body, "95.50", "80.00", 1)
	for _, text := range []string{corrected + quoted(body), quoted(body) + "\n" + corrected} {
		got, err := signup.ReadOffers(text)
		expect.NoError(t, err)
		expect.Len(t, got.Rows, 1)
		expect.Contains(t, fmt.Sprint(got.Rows), "80.00")
	}
	_, err := signup.ReadOffers(corrected + body)
	expect.Contains(t, fmt.Sprint(err), "different answers")
}
