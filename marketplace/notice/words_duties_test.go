package notice_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

func TestAnEmailSaysWhatIsExpectedAndHowToGetTheName(t *testing.T) {
	confirmed, pickup, buddy := stage(notice.Confirmed), help(core.OfferPickup), help(core.OfferBuddy)
	for name, c := range map[string]struct {
		edits []edit
		want  string
	}{
		"a host":                {[]edit{confirmed}, "we will give you their name separately"},
		"a host with Settle":    {[]edit{confirmed, usesSettle}, "Open Settle to see who your guest is"},
		"asking a buddy":        {[]edit{buddy}, "once a week for 12 weeks"},
		"a buddy":               {[]edit{buddy, confirmed}, "once a week for 12 weeks"},
		"asking a mentor":       {[]edit{help(core.OfferMentor)}, "every few weeks, to share their experience of the NHS. You agree together how long"},
		"a mentor with Settle":  {[]edit{help(core.OfferMentor), confirmed, usesSettle}, "Open Settle to see who you will be helping"},
		"who rings a colleague": {[]edit{help(core.OfferMentor), confirmed}, "will expect you to get in touch"},
		"no room yet":           {[]edit{landsIn(200), pickup}, "Going to: Ask the recruitment lead"},
		"a room":                {[]edit{landsIn(200), pickup, func(a *notice.Agreement) { a.Going = "Guildford GU2" }}, "Going to: Guildford GU2"},
		"a driver":              {[]edit{landsIn(200), pickup, confirmed}, "agree the meeting point"},
	} {
		_, text := lastEmail(t, edited(request(), c.edits...))
		expect.Contains(t, text, c.want, name)
	}
}
