package reply_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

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
