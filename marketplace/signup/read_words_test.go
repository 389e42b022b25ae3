package signup_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/signup"
)

const condition = "Ladies only, we have a dog"

func TestHerWordsAreFoundAnywhere(t *testing.T) {
	const signature = "\nKind regards,\nPriya\nStaff Nurse, Ward 9\nTel: 01632 960123\n"
	const footer = "\n*****\nThis message may contain confidential information. If you are not\nthe intended recipient, delete it.\n"
	offer := filledIn("120 per week", "")
	for name, text := range map[string]string{
		"above":             "Hi Ann,\n\n" + condition + "\n\n" + offer + signature + footer,
		"below":             offer + "\n" + condition + "\nSent from my iPhone",
		"after her name":    offer + signature + condition,
		"before a question": strings.Replace(offer, "Trust:", condition+"\nTrust:", 1),
		"after an answer":   filledIn("120", condition),
		"joined lines":      strings.ReplaceAll(condition+"\n"+offer, "\n", " "),
		"wrapped":           wrapped(condition, 14) + offer,
		"pasted twice":      condition + "\n" + offer + quoted(condition+"\n"+offer),
		"a long offer":      condition + "\n" + wrapped(body, 50),
		"under a banner":    "This message originated from outside of NHSmail. Do not click links.\n" + condition + "\n" + offer,
		"forwarded":         "From: ann@example.org\n\nOne for you\nFrom: Priya <p@example.org>\nSent: Monday\nSubject: Room\n\n" + offer + condition,
		"an afterthought":   "From: p@example.org\n\n" + condition + "\nOn 4 Jan 2027, at 09:00, Priya <p@example.org> wrote:\n" + quoted(offer),
		"above a quotation": offer + condition + "\n-----Original Message-----\nFrom: Ann Lee\nSent: Monday\n\nPlease fill this in",
	} {
		a, err := signup.ReadOffers(text)
		expect.NoError(t, err, name)
		expect.Equal(t, a.Rows[0].Words, condition, name)
	}
	for text, want := range map[string]string{
		offer + signature + footer:                                         "",
		offer + signature + "Nurses only":                                  "Nurses only",
		"From: June onwards\n" + offer:                                     "From: June onwards",
		strings.Replace(offer, "spare room", "spare room, ladies only", 1): "How can you help? A spare room, ladies only",
	} {
		a, err := signup.ReadOffers(text)
		expect.NoError(t, err)
		expect.Equal(t, a.Rows[0].Words, want)
	}
}

func TestWordsAreNeverGivenToTheWrongHost(t *testing.T) {
	uma := strings.NewReplacer("Priya", "Uma", "p@", "u@").Replace(filledIn("90", ""))
	for between, want := range map[string][3]string{
		"No cats\nHello,\nNo dogs\n":              {"No cats", "No dogs", ""},
		"No cats\nFrom: u@example.org\nNo dogs\n": {"No cats", "No dogs", ""},
		"No cats\n": {"", "", "No cats"},
	} {
		a, err := signup.ReadOffers(filledIn("120", "") + between + uma)
		expect.NoError(t, err)
		expect.Equal(t, [3]string{a.Rows[0].Words, a.Rows[1].Words, strings.Join(a.Unclaimed, "")}, want)
	}
}

func TestWordsPastedAboveAForwardedOfferMayBeAColleagues(t *testing.T) {
	const comment = "I would not send anyone there"
	a, err := signup.ReadOffers(comment + "\n\nFrom: Priya <p@example.org>\nSent: Monday\nSubject: Room\n\n" + filledIn("120", ""))
	expect.NoError(t, err)
	expect.Equal(t, a.Rows[0].Words, "")
	expect.Equal(t, a.Unclaimed, []string{comment})
}
