package reply_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestOnlySettlesWordsAreDroppedFromAQuotation(t *testing.T) {
	p := storetest.NewMailing(t)
	p.RequestNext()
	sent := p.DueEmails()[0]
	text, page := sent.Parts("leads@example.org")
	wrapped := regexp.MustCompile(`(.{40}\S*) `).ReplaceAllString(text, "$1\n")
	header := "From: sian@example.org\nSubject: RE: " + sent.Subject + "\n"
	const html, wrote = "Content-Type: text/html\n\nYes", "On 4 Jan 2027, at 09:00, Settle wrote:"
	shapes := []string{
		"\nYes\n\n_____\nFrom: Settle\nSent: Monday\nTo: Siân\nSubject: " + sent.Subject + "\n\n" + text,
		"\nYes\n\n" + wrote + "\n\n> " + strings.ReplaceAll(wrapped, "\n", "\n> ") + "\n-- \nSiân Rees",
		html + "<blockquote>" + wrote + "</blockquote><blockquote>" + page + "</blockquote>",
		html + "<hr><div><b>From:</b> Settle<br><b>Sent:</b> Monday<br><b>Subject:</b> " + sent.Subject + "</div>" + page,
	}
	for _, shape := range shapes {
		it := storetest.Must(reply.Preview(t.Context(), p.Founder, storetest.MailOf(header+shape))).Items[0]
		expect.Equal(t, it.Outcome, reply.Ready, it.Text())
		for _, added := range []string{"not the first week", "?", "❌", "Decline"} {
			edited := header + strings.Replace(shape, "a week", "a week "+added, 1)
			it := storetest.Must(reply.Preview(t.Context(), p.Founder, storetest.MailOf(edited))).Items[0]
			expect.Equal(t, it.Outcome == reply.ToDecide && it.Rank() == 0, true, added)
			expect.Contains(t, it.Doubtful(), added)
		}
	}
	expect.Contains(t, p.ImportReply(header+shapes[0]), "Accepted.")
	expect.Contains(t, p.ImportReply(header+shapes[0]), "Already recorded.")
}

func TestAnAnswerSentInTimeCounts(t *testing.T) {
	for _, taken := range []bool{false, true} {
		p := storetest.NewMailing(t)
		p.RequestNext()
		undated := sendForLinks(p)[0]
		inTime := "Date: " + p.Clock.Time.Format(time.RFC1123Z) + "\n" + undated
		if p.Wait(7 * 24); taken {
			p.Do(p.Host, bookings.AcceptBooking{Booking: p.RequestNext()})
			expect.Contains(t, p.ImportReply(inTime), "For you to decide.")
			continue
		}
		expect.Contains(t, p.ImportReply(undated), "For you to decide. An answer was needed by")
		expect.Contains(t, p.ImportReply(inTime), "Accepted.")
		expect.Contains(t, p.ImportReply(inTime), "Already recorded.")
		storetest.ExchangeAll(t, p.Node, p.Founder)
		for _, email := range p.DueEmails() {
			expect.Lacks(t, email.Subject, "Can you host")
		}
	}
}

func TestMailFromKnownPeopleReachesTheLead(t *testing.T) {
	p := storetest.NewMailing(t)
	guest := p.Do(p.Founder, storetest.Nurse(p.Dates.From, "Ana", "Lopez", func(a *arrivals.RecordArrival) { a.Personal.Email = "ana@example.net" }))
	const unsafe = "From: ana@example.net\nSubject: Re: Your pack\n\nI do not feel safe. He has my passport, number A0000001"
	for email, want := range map[string]string{
		unsafe: "New task",
		"From: Ana Lopez <new@example.net>\n\nHelp":                        "For you to decide",
		"From: sian@example.org\n\nThe boiler is broken":                   "For you to decide",
		"From: hr@example.org\nContent-Type: message/rfc822\n\n" + unsafe:  "For you to decide",
		"From: hr@example.org\nSubject: FW: Help\n\n" + unsafe:             "For you to decide",
		"From: post@example.org\nX-Failed-Recipients: ana@example.net\n\n": "For you to decide",
		"From: canteen@example.org\n\nPies":                                "Ignored",
	} {
		items := storetest.Must(reply.Preview(t.Context(), p.Founder, storetest.MailOf(email))).Items
		expect.Equal(t, items[len(items)-1].Status(), want, email)
	}
	expect.Contains(t, p.ImportReply(unsafe), "Saved as a task")
	expect.Contains(t, p.ImportReply(unsafe), "Already recorded")
	saved := storetest.Must(p.Founder.Journey(t.Context(), guest)).Messages[0]
	expect.Equal(t, saved.Topic, arrivals.MessageOther)
	expect.Contains(t, saved.Key, "wrote_call_", "older versions keep this topic from hosts")
	expect.Contains(t, saved.Words, "I do not feel safe. He has my passport, number [removed]")
}
