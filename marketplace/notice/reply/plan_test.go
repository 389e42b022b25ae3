package reply_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/notice"
)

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
