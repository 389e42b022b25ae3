package reply_test

import (
	"strings"
	"testing"
	"unicode/utf8"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

const wantsMentor = "I would like a mentor (support page)"

func supportEmail(from, subject, body string) string {
	return "From: " + from + "\r\nSubject: " + subject + "\r\n\r\n" + body
}

func (o *office) addColleague(given, email string) core.ID {
	return o.lead.Do(arrivals.RecordColleague{Personal: core.Personal{Given: given, Family: "Cole", Email: email}}).Subjects[0]
}

func (o *office) colleagues() []match.Colleague {
	all, err := match.Colleagues(o.lead.View(), "")
	expect.NoError(o.t, err)
	return all
}

func TestSavingRepliesAddsNoColleague(t *testing.T) {
	o := newOffice(t)
	it := o.save(supportEmail(`"COLE, Remi (ROYAL SURREY)" <remi@example.org>`, "[External] "+wantsMentor, "My full name: \nMy phone number: 07700 900321")).Items[0]
	expect.Equal(t, it.Outcome, reply.ToDecide)
	expect.Equal(t, it.Excerpt(), "My phone number: 07700 900321")
	expect.Equal(t, it.Support.Details.Personal.Given, "Remi")
	expect.Len(t, o.colleagues(), 0)
}

func TestASupportRequestMayHaveItsLinesJoined(t *testing.T) {
	body := "My full name: Meena Rao My job and where I work: Nurse, Ward 4 My phone number: 07700 900321"
	who := newOffice(t).save(supportEmail("meena@example.org", wantsMentor, body)).Items[0].Support.Details.Personal
	expect.Equal(t, []string{who.Given, who.Family, who.Phone}, []string{"Meena", "Rao", "07700 900321"})
}

func TestASupportRequestOnlyUsesAnOpenRecordWithItsAddress(t *testing.T) {
	o := newOffice(t)
	remi, noAddress := o.addColleague("Remi", "remi@example.org"), o.addColleague("Ife", "")
	o.addColleague("Ayo", "home@example.org")
	bola := o.addColleague("Bola", "home@example.org")
	o.lead.Do(arrivals.CloseArrival{Arrival: o.addColleague("Dayo", "dayo@example.org")})
	for from, want := range map[string]core.ID{
		"R <REMI@example.org>":          remi,
		"Remi Cole <other@example.org>": {},
		"Dayo Cole <dayo@example.org>":  {},
		"Bola Cole <home@example.org>":  bola,
		"Tayo Cole <home@example.org>":  {},
	} {
		if got := o.preview(supportEmail(from, wantsMentor, "")).Items[0].Support.Person; got != want {
			t.Errorf("%s has the record %v, not %v", from, got, want)
		}
	}
	row := o.preview("From\tSubject\nIfe Cole\t" + wantsMentor + "\n").Items[0]
	expect.Equal(t, row.Support.Person == noAddress, false)
}

func TestASupportRequestIsDealtWithOnceAVolunteerIsAsked(t *testing.T) {
	o := newOffice(t)
	email, remi := supportEmail("remi@example.org", wantsMentor, ""), o.addColleague("Remi", "remi@example.org")
	o.host.Do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferMentor, Capacity: 1}})
	o.lead.Do(match.AskInTurn{Requests: []match.Request{{Need: match.Need{Arrival: remi, Kind: core.OfferMentor}}}})
	expect.Equal(t, statuses(o.preview(email)), "Already recorded. A volunteer has already been asked.")
	expect.Equal(t, o.preview(strings.Replace(email, "mentor", "coach", 1)).Items[0].Support.Person, remi)
}

func TestWhoeverForwardsASupportRequestIsNotAdded(t *testing.T) {
	o := newOffice(t)
	for _, prefix := range []string{"FW: ", "RE: "} {
		it := o.preview(supportEmail("Pat Shaw <pat@example.org>", prefix+wantsMentor, "Can you help her?")).Items[0]
		expect.Equal(t, it.Outcome, reply.ToDecide)
		expect.Equal(t, it.Support == nil, true)
	}
	away := o.preview(supportEmail("pat@example.org", "Automatic reply: "+wantsMentor, "")).Items[0]
	expect.Equal(t, away.Outcome, reply.Ignored)
}

func TestTwoSupportRequestsAddOneColleague(t *testing.T) {
	o := newOffice(t)
	email := supportEmail("Remi Cole <remi@example.org>", wantsMentor, "")
	plan := o.save(email, strings.Replace(email, "mentor", "coach", 1))
	expect.NoError(t, plan.AddColleague(t.Context(), o, "file1"))
	expect.NoError(t, plan.AddColleague(t.Context(), o, "file2"))
	expect.Len(t, o.colleagues(), 1)
	expect.Equal(t, plan.Count(reply.Saved), 2)
}

func FuzzSupportRequest(f *testing.F) {
	f.Add("Remi Cole", "My full name: Cole, Remi\nMy phone number: 07700 900321")
	f.Add("(NHS)", "My full name:\x00\u202e"+strings.Repeat("é", 900))
	o := newOffice(f)
	f.Fuzz(func(t *testing.T, name, body string) {
		message := reply.Message{Name: name, Address: "remi@example.org", Subject: wantsMentor, Body: body}
		plan, err := reply.Preview(t.Context(), o, reply.Mail{Messages: []reply.Message{message}})
		expect.NoError(t, err)
		who := plan.Items[0].Support.Details.Personal
		for _, text := range []string{who.Given, who.Family, who.Phone} {
			if strings.ContainsAny(text, "\n\x00\u202e") || utf8.RuneCountInString(text) > core.MaxName {
				t.Errorf("%q is not a short line", text)
			}
		}
	})
}
