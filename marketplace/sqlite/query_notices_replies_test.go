package sqlite_test

import (
	"net/url"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

func TestADriversEmails(t *testing.T) {
	p := newIntroducing(t)
	address := p.notices(p.pickup)[0].Email
	answer := func() string {
		return "From: " + address + "\nSubject: " + storetest.Must(url.QueryUnescape(storetest.ReplyLink.FindStringSubmatch(p.send())[1])) + "\n\n"
	}
	delay := func() string {
		p.Change(p.Founder, func(a *arrivals.ArrivalSeen) { a.Facts.At += 3 * 3600 })
		return answer()
	}
	p.allow("example.org")
	p.send()
	p.wants("[]", 1) // to give the driver her number
	expect.Contains(t, p.ImportReply("From: post@example.org\nX-Failed-Recipients: "+address+"\n\n"), "has not been delivered")
	p.wants("[bed pickup]", 2)

	p = newIntroducing(t)
	old, latest := delay(), delay()
	expect.Contains(t, p.ImportReply(old), "The details have changed")
	expect.Contains(t, p.ImportReply(latest+"if I get the car"), "not sure of their answer")
	expect.Contains(t, p.ImportReply(latest), "Accepted.")
	expect.Contains(t, p.ImportReply(latest), "Already recorded.")
	expect.Contains(t, p.ImportReply(old), "For you to decide.")

	p = newIntroducing(t)
	p.Do(p.Founder, volunteers.AskVolunteer{Offer: p.Offer, Arrival: p.newGuest("Yemi", "RA2")})
	late := answer()
	p.Wait(5 * 24)
	plan := storetest.Must(reply.Preview(t.Context(), p.Founder, storetest.MailOf(late)))
	expect.Contains(t, plan.Items[0].Reason, "another volunteer")
	plan.Items[0].Ticked = true
	expect.Equal(t, storetest.Must(plan.Save(t.Context(), p.Founder)).String(), "1 reply saved.")
	expect.Contains(t, p.ImportReply(late), "Already recorded.")
}
