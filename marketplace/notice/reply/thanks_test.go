package reply

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

const (
	rentEmail = `Hello Priya,

We have asked finance to pay you £257.14.

Guest: Anjali Thomas
For: 12 nights, 17 to 28 February
Leaves: Wednesday 17 March
Deposit: £150, to return when they leave

Tell us if this is wrong, or if your guest has left, did not come or is
staying longer. Otherwise you do not need to reply.

Recruitment lead: Ann Marsh, 01632 960101<tel:01632960101>
Reference: 6dd234d03d
`
	footer = `
************************************************************************************** ******************************

This message may contain confidential information. If you are not the intended recipient please:
i) inform the sender that you have received the message in error before deleting it; and
ii) do not disclose, copy or distribute information in this e-mail or take any action in relation to its content (to do so is strictly prohibited and may be unlawful).
Thank you for your co-operation.

NHSmail is the secure email, collaboration and directory service available for all NHS staff in England. NHSmail is approved for exchanging patient data and other sensitive information with NHSmail and other accredited email services.

For more information and to find out how you can switch visit Joining NHSmail – NHSmail Support<https://support.nhs.net/article-categories/joining-nhsmail/>
`
)

func isOnlyThanks(words, quoted string) bool {
	m := Message{Body: words + "\n\n-----Original Message-----\nFrom: Ann\n\n" + quoted}
	return m.readByPattern("Hello Priya,\nThank you.\nReference: 6dd234d03d\n").isOnlyThanks(leadIn(m.Body), "Priya Nair")
}

func TestOnlyThanksAndPlainAgreementNeedNoTask(t *testing.T) {
	for want, replies := range map[bool][]string{
		true: {
			"Thanks", "OK", "ok thanks Ann", "All correct", "That’s right, thank you", "Yes, all correct.", "Great, thank you so much!", "👍",
			"Hi Ann,\n\nThanks for letting me know. Looks fine.\n\nKind regards\nPriya", "No problem", "Noted with thanks\n\nSent from my iPhone",
			"Thank you\n\nPriya Nair\nStaff nurse, Ward 5\nTel: 01632 960123", "Thanks\nPriya\n" + footer,
			"Thank you, payment received.", "Confirmed, thanks", "Hi Ann, I can confirm this is correct.", "No changes, thanks",
			"All good here", "Looks right to me", "Ta\nPriya Nair\nMidwife\n01632 960123 x2231",
			"Good morning Ann,\n\nThank you\n\nPriya\n07700 900101",
			"Thanks\n\nPriya Nair\nBank Nurse\nNew Cross Hospital\n12 New Road\nWV10 0QP", "Thank you\n\nYahoo Mail: Search, organise, conquer",
			"[like] Priya Nair reacted to your message:", "[heart]\tNAIR, Priya (EXAMPLE TRUST) reacted to your message:",
			"👍\n\nPriya Nair reacted via Gmail\n<https://example.org/gmail>",
		},
		false: {
			"No", "No thanks", "Not correct", "Please correct", "Correct please", "Incorrect, thanks", "OK?", "Thanks, left", "Departed, thanks",
			"She left on the 12th", "All correct except the nights", "OK but she is staying longer", "Guest departed,\nPriya", "👎",
			"Thanks\nPriya\nPS she never came", "Right, 10 nights", "", "Fine until the 12th",
			"Payment not received", "No payment received", "I cannot confirm", "I can confirm she has left", "Payment received?",
			"Thanks\nPriya\n\nNew address: 77 Sample Street, Woking GU21 6AA", "Thanks\nPriya\n77 Sample Street", "Thanks\nPriya\nUse 07700 900999",
			"Thanks\nPriya Nair - New mobile 07700 900999", "Thanks\nPriya Nair\nStaff nurse\nSort code 12-34-56", "Thanks\nPriya Nair\nBoiler Broken",
			"Thanks\nPriya\nAnjali In Hospital", "Thanks\nPriya Nair\nMidwife\nTel: 01632 960123\n5 Mill Lane", "Thanks\nPriya Nair\nMidwife\nRing 07700 900999",
			"[sad] NAIR, Priya (ROYAL SURREY NHS FOUNDATION TRUST) reacted to your message:", "😊\n\nPriya Nair reacted via Gmail",
		},
	} {
		for _, words := range replies {
			for _, below := range []string{"", footer, "\nAnn Marsh\nRecruitment lead\nTel: 01632 960101\n" + footer} {
				expect.Equal(t, isOnlyThanks(words, rentEmail+below), want, words, below)
			}
		}
	}
}

func TestThanksForARentEmailThatBeganWithItsAmountNeedsNoTask(t *testing.T) {
	earlier := strings.Replace(strings.TrimPrefix(rentEmail, "Hello Priya,\n\n"), "Guest:", "Hello Priya,\n\nGuest:", 1)
	expect.Equal(t, isOnlyThanks("Thanks", earlier), true)
	expect.Equal(t, isOnlyThanks("She has left", earlier), false)
}

func TestWordsInsideOrBelowAQuotationAreNews(t *testing.T) {
	for after, typed := range map[string]string{
		"28 February":      " no, the 12th",
		"17 March":         "\n12 February",
		"12 nights":        " 10",
		"Anjali Thomas":    " LEFT",
		"£257.14.":         " was £300",
		"6dd234d03d":       "\n\nShe has moved to a friend’s",
		"need to reply.\n": "No\n",
	} {
		expect.Equal(t, isOnlyThanks("Thanks", strings.Replace(rentEmail, after, after+typed, 1)+footer), false, typed)
	}
}
