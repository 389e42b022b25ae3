package reply_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/notice"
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

func TestEmailsAfterAnAcceptance(t *testing.T) {
	o := newOffice(t)
	o.asked[0].LeadName = "Bea Moss"
	starts(t, o.save(o.email("Accept TAG", "Thanks Bea")), "Accepted.")
	starts(t, o.preview(o.email("Accept TAG", "Norrie x")), "Already recorded.")
	starts(t, o.preview(o.email("Accept TAG", "Women only")), "For you to decide.")
	expect.Contains(t, statuses(o.preview(o.email("Decline TAG", "Sorry, changed my mind"))), "says the opposite")
	o.asked[0].Stage = notice.Confirmed
	starts(t, o.preview(o.email("Automatic reply: Confirmed", "On leave")), "For you to decide. This is an automatic reply")
	starts(t, o.preview(o.email("Read: Confirmed", "")), "Ignored.")
	expect.Equal(t, o.preview(o.email("Boiler", "It is broken")).Items[0].About, o.asked[0].ID)
}

func TestATickIsOnlyForWhatWasShown(t *testing.T) {
	for people, want := range map[int]string{1: "Accepted.", 2: "For you to decide. The details have changed"} {
		o := newOffice(t)
		shown := o.preview(o.email(asked, "Delighted to"))
		shown.Items[0].Ticked, o.asked[0].People = true, people
		saved, err := shown.Save(t.Context(), o)
		expect.NoError(t, err)
		starts(t, saved, want)
	}
}

func TestPastedEmailsAreReadSeparately(t *testing.T) {
	o := newOffice(t)
	pasted := func(from, subject, body string) string {
		return o.fill(strings.Join([]string{"From:\t" + from, "Sent: 04 January 2021 09:00", "To: Leads", "Subject: " + subject, "", body, ""}, "\r\n"))
	}
	yes := pasted("Nora Field", asked, "Yes") + pasted("Leads", "Can you host a guest? TAG", quoted)
	expect.Equal(t, o.preview(pasted("Canteen", "Pies", "")+yes).String(), "1 reply ready to save, 1 ignored.")
	expect.Equal(t, o.preview(yes+pasted("Nora Field", "Decline TAG", "")).String(), "1 reply for you to decide.")
}

func TestEveryDoubtfulLineIsShownInOrder(t *testing.T) {
	o := newOffice(t)
	for body, want := range map[string]string{
		"Yes, happy to host.\nNorrie x":                          "Yes, happy to host. / Norrie x",
		"Nora Field\nNon Smokers\nTel: 01632 960123":             "Non Smokers",
		"Nora Field\nVegetarian Household\nMatron\n01632 960123": "Vegetarian Household",
		"See below\n> One week\n> Reference: REF\n> No":          "See below / One week / No",
		"No": "No",
	} {
		plan := o.preview(o.email("Accept TAG", body))
		starts(t, plan, "For you to decide.", body)
		expect.Equal(t, plan.Items[0].Doubtful(), want)
	}
}

func TestRepliesAreRankedWithAProposedAnswer(t *testing.T) {
	o := newOffice(t)
	for _, c := range []struct {
		subject, body, choice string
		rank                  int
	}{
		{"Accept TAG", "Norrie x", "accept", 1},
		{"Accept TAG", signature + "We put our patients first", "accept", 2},
		{"Accept TAG", "#hello my name is Nora" + signature, "accept", 3},
		{asked, "Sorry, I cannot host this time." + signature, "decline", 3},
		{asked, "I'm afraid we are unable to help", "decline", 3},
		{asked, "Yes, I would be glad to host.", "accept", 3},
		{asked, "Yes, the room is free.", "accept", 3},
		{asked, "I cannot wait!", "decline", 0},
		{"Accept TAG", "Fine as long as the guest is female.", "accept", 0},
		{"Accept TAG", signature + "Working days: Thu (am only)", "accept", 2},
		{"Accept TAG", signature + "Annual leave: 8-19 June", "accept", 4},
		{"Accept TAG", signature + "New address: 4 Invented Close, Woking", "accept", 4},
		{"Accept TAG", signature + "Please note: women only", "accept", 0},
		{"Accept TAG", "The room is taken", "accept", 0},
		{"Decline TAG", signature + "Please take me off the list", "decline", 0},
		{asked, "Yes, but not the first week", "accept", 0},
		{asked, "Sorry for the delay, happy to host", "accept", 0},
		{asked, "I cannot, unless she comes later", "decline", 0},
		{asked, "I will think about it", "accept", 0},
	} {
		plan := o.preview(o.email(c.subject, c.body))
		starts(t, plan, "For you to decide.", c.body)
		expect.Equal(t, plan.Items[0].Choice(), c.choice, c.body)
		expect.Equal(t, plan.Items[0].Rank(), c.rank, c.body)
	}
	expect.Equal(t, o.preview(o.email("Accept TAG", "[cid:image001.png@01DC]")).Items[0].Excerpt(), "(picture)")
}

func TestNotesAreGroupedAndConditionsAreNot(t *testing.T) {
	o := newOffice(t)
	for body, grouped := range map[string]bool{
		"Happy to help! Nora":                                                   true,
		"Looking forward to it\nNora":                                           true,
		signature + "Chat with me on Teams":                                     true,
		signature + "Sent from my iPhone, please excuse typos":                  true,
		signature + "Have you had your flu jab? Book on the intranet.":          true,
		"Nora Field\nFinance Business Partner\nChat with me on Teams":           true,
		signature + "For urgent referrals please call the hub on ext 2210.":     true,
		signature + "I will need to ask the landlord before anything is agreed": false,
		signature + "My working days are Mon, Tue, Thu (am only)":               true,
		"Sorry!":                                false,
		"Nope":                                  false,
		"Unable to help":                        false,
		"Vegetarian household\nNora":            false,
		"Nora\n\nMy brother will drive instead": false,
		signature + "We have a dog":             false,
		signature + "Who pays?":                 false,
		signature + "Rent: £120":                false,
		signature + "Women only":                false,
		signature + "I work that day":           false,
		signature + "No":                        false,
		signature + "👎":                         false,
	} {
		it := o.preview(o.email("Accept TAG", body)).Items[0]
		expect.Equal(t, [2]bool{it.WithNote(), it.SignatureOnly()}, [2]bool{grouped, false}, body)
	}
	sorry := o.email("Decline TAG", "Sorry!")
	expect.Equal(t, o.preview(sorry).Items[0].WithNote(), true)
	expect.Equal(t, o.preview(sorry, o.email("Accept TAG", "")).Items[0].WithNote(), false)
	expect.Equal(t, o.preview(strings.Replace(sorry, "Nora@", "other@", 1)).Items[0].WithNote(), false)
}

func TestARefusalMayGiveReasonsButNotMakeAnOffer(t *testing.T) {
	o := newOffice(t)
	for body, grouped := range map[string]bool{
		"Sorry, not this time.\nNora":                     true,
		"I can't, as we are away and my son has the room": true,
		"I could do it from 1 April":                      false,
		"Pressed the wrong one, I can take her":           false,
		"Is there a later guest?":                         false,
	} {
		expect.Equal(t, o.preview(o.email("Decline TAG", body)).Items[0].WithNote(), grouped, body)
	}
}

func TestAConditionInTheSubjectIsShownWithTheAnswer(t *testing.T) {
	o := newOffice(t)
	for _, subject := range []string{"Decline TAG weekdays only", "Decline weekdays only TAG"} {
		it := o.preview(o.email(subject, "")).Items[0]
		expect.Equal(t, it.Doubtful(), "Subject: Decline weekdays only")
		expect.Equal(t, it.Choice(), "decline")
		expect.Equal(t, it.WithNote() || it.SignatureOnly(), false)
	}
}

func TestOnlyTheExactFooterIsHidden(t *testing.T) {
	o := newOffice(t)
	const footer = "Nora\n\nThis message may contain confidential\ninformation.\nThank you for your co-operation."
	expect.Equal(t, o.preview(o.email("Accept TAG", footer)).Items[0].Excerpt(), "Nora")
	expect.Contains(t, o.preview(o.email("Accept TAG", footer+" No pets")).Items[0].Excerpt(), "No pets")
}

func TestARefusalSentWithAcceptCannotBeTicked(t *testing.T) {
	o := newOffice(t)
	expect.Equal(t, o.preview(o.email("Accept TAG", "Pressed the wrong one, I meant decline")).Items[0].Choice(), "")
}

func TestAnOutOfOfficeReplyIsIgnoredOnceTheyAnswer(t *testing.T) {
	o := newOffice(t)
	plan := o.preview(o.email("Automatic reply: Can you host?", "On leave"), o.email("Accept TAG", ""))
	starts(t, plan, "Ignored")
	expect.Contains(t, statuses(plan), "Accepts")
}

func TestOneEmailIsNotAMailbox(t *testing.T) {
	o := newOffice(t)
	one := "From nora@example.org  Mon Mar  2 08:30:00 2037\r\n" + o.email("My room", "From Monday we are away.\r\n")
	expect.Len(t, o.preview(one).Items, 1)
	expect.Contains(t, statuses(o.preview(one+one)), "is a whole mailbox")
}
