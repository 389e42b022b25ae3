package reply_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

const signature = "\n\nNora Field RN, BSc (she/her)\nSenior Sister | Cardiology\nExample Hospital\n" +
	"Guildford\nTel: 01632 960123\nWorking days: Monday to Thursday\n"

func TestSignatures(t *testing.T) {
	o := newOffice(t)
	for _, body := range []string{signature, "Thanks\n-- \n*Dr Nora Field* | Consultant\nEgerton Road\n[image: Our logo]"} {
		starts(t, o.preview(o.email("Accept TAG", body)), accepts, body)
	}
	for body, signatureOnly := range map[string]bool{
		signature + "Please consider the environment before printing": true,
		signature + "I work flexibly, and you may reply later.":       true,
		"Nora Field\nNight Sister\nTel: 01632 960123":                 true,
		signature + "Please note I do not work Fridays":               true,
		signature + "\nCaring | Safe | Kind":                          true,
		"Many thanks\nNorrie\n\nNorrie Field\nMatron, Surgery":        true,
		"Norrie x": true,
		"Pharmacy Department\nLevel B, Egerton Road\n01632 960444":                        true,
		"Nora Field\nClinical Educator\nTel: 01632 960123":                                true,
		"Cofion cynnes / Kind regards\nNora Field\nEstates & Facilities":                  true,
		"Nora Field BSc (Hons)\nSpeak Up Champion\n\nCaring together | Learning together": true,
		signature + "\nI work flexibly and do not expect a reply outside your own hours.": true,
		"Yes, happy to host.\nNorrie x":                                                   true,
		"#hellomynameis Nora" + signature:                                                 true,
		"Nora Field\nPA to Dr Marsh and Dr Iqbal\nDirect line: 01632 960120":              true,
		"Take care,\nRevd Nora Field\nChaplain\nMon-Fri 08:00-16:00":                      true,
		"Nora Field\nSecurity Officer\nSmall car, hand luggage":                           false,
		"Yes, women please\nNora":                                                         false,
		"Unable to help\nNora":                                                            false,
		"This email is confidential.\nShe should email first.":                            false,
		signature + strings.Repeat("Blood Sciences Level B\n", 200):                       false,
		"This email is confidential.\nCan she email first?":                               false,
		"Nope":                             false,
		"Weekdays" + signature:             false,
		"Nora Field\nWeekdays" + signature: false,
		"Nora Field\nFrom March\nTel: 01632 960123":             false,
		"Nora Field NO PETS":                                    false,
		signature + "P.S. The boiler is broken":                 false,
		signature + "No":                                        false,
		"This email is confidential.\nThe boiler is broken":     false,
		"On 5 March I am away\nOn 4 Jan 2027, Settle wrote:\n>": false,
		"From: Manila\nTo: Gatwick\nDate: only 24 March":        false,
		"From: 25 March\nDate: only then":                       false,
	} {
		plan := o.preview(o.email("Accept TAG", body))
		starts(t, plan, map[bool]string{false: unclear, true: "For you to decide. They accept."}[signatureOnly || plan.Items[0].WithNote()], body)
		expect.Equal(t, plan.Items[0].SignatureOnly(), signatureOnly, body)
	}
}

func TestWordsBelowASignatureAreAMessage(t *testing.T) {
	o := newOffice(t)
	for _, words := range []string{
		"Actually I am on nights, cannot do it", "Does she smoke?", "Women only", "Rent: £120", "Room Now Let", "Bills Extra",
		"The boiler is broken", "In hospital", "I work that day", "Please ignore this email", "👎",
		"New mobile: 07700 900999",
	} {
		for _, gap := range []string{"", "\n"} {
			plan := o.preview(o.email("Accept TAG", signature+gap+words))
			starts(t, plan, "For you to decide.", words)
			expect.Contains(t, plan.Items[0].Doubtful(), words)
			expect.Equal(t, plan.Items[0].SignatureOnly(), false, gap+words)
		}
	}
}
