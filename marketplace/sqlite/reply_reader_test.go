package sqlite_test

import (
	"fmt"
	"net/url"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

// mailOf reads emails as if they were saved files.
func mailOf(emails ...string) (mail reply.Mail) {
	for i, email := range emails {
		mail.Add(fmt.Sprint(i, ".eml"), strings.NewReader(email))
	}
	return mail
}

func TestOnlySettlesWordsAreDroppedFromAQuotation(t *testing.T) {
	p := newMailing(t)
	p.request()
	sent := p.due()[0]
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
		it := sure(reply.Preview(t.Context(), p.founder, mailOf(header+shape))).Items[0]
		expect.Equal(t, it.Outcome, reply.Ready, it.Text())
		for _, added := range []string{"not the first week", "?", "❌", "Decline"} {
			edited := header + strings.Replace(shape, "a week", "a week "+added, 1)
			it := sure(reply.Preview(t.Context(), p.founder, mailOf(edited))).Items[0]
			expect.Equal(t, it.Outcome == reply.ToDecide && it.Rank() == 0, true, added)
			expect.Contains(t, it.Doubtful(), added)
		}
	}
	expect.Contains(t, p.imports(header+shapes[0]), "Accepted.")
	expect.Contains(t, p.imports(header+shapes[0]), "Already recorded.")
}

func TestAnAnswerSentInTimeCounts(t *testing.T) {
	for _, taken := range []bool{false, true} {
		p := newMailing(t)
		p.request()
		undated := p.links()[0]
		inTime := "Date: " + p.c.now.Format(time.RFC1123Z) + "\n" + undated
		if p.wait(7 * 24); taken {
			p.do(p.host, bookings.AcceptBooking{Booking: p.request()})
			expect.Contains(t, p.imports(inTime), "For you to decide.")
			continue
		}
		expect.Contains(t, p.imports(undated), "For you to decide. An answer was needed by")
		expect.Contains(t, p.imports(inTime), "Accepted.")
		expect.Contains(t, p.imports(inTime), "Already recorded.")
		evenAll(t, p.node, p.founder)
		for _, email := range p.due() {
			expect.Lacks(t, email.Subject, "Can you host")
		}
	}
}

func TestMailFromKnownPeopleReachesTheLead(t *testing.T) {
	p := newMailing(t)
	guest := p.do(p.founder, nurse(p.dates.From, "Ana", "Lopez", func(a *arrivals.RecordArrival) { a.Personal.Email = "ana@example.net" }))
	const unsafe = "From: ana@example.net\nSubject: Re: Your pack\n\nI do not feel safe"
	for email, want := range map[string]string{
		unsafe: "New task",
		"From: Ana Lopez <new@example.net>\n\nHelp":                        "For you to decide",
		"From: sian@example.org\n\nThe boiler is broken":                   "For you to decide",
		"From: hr@example.org\nContent-Type: message/rfc822\n\n" + unsafe:  "For you to decide",
		"From: hr@example.org\nSubject: FW: Help\n\n" + unsafe:             "For you to decide",
		"From: post@example.org\nX-Failed-Recipients: ana@example.net\n\n": "For you to decide",
		"From: canteen@example.org\n\nPies":                                "Ignored",
	} {
		items := sure(reply.Preview(t.Context(), p.founder, mailOf(email))).Items
		expect.Equal(t, items[len(items)-1].Status(), want, email)
	}
	expect.Contains(t, p.imports(unsafe), "Saved as a task")
	expect.Contains(t, p.imports(unsafe), "Already recorded")
	saved := sure(p.founder.Journey(t.Context(), guest)).Messages[0]
	expect.Equal(t, saved.Topic, arrivals.MessageOther)
	expect.Contains(t, saved.Key, "wrote_call_", "older versions keep this topic from hosts")
	expect.Contains(t, saved.Words, "I do not feel safe")
}

func TestADriversEmails(t *testing.T) {
	p := newIntroducing(t)
	address := p.notices(p.pickup)[0].Email
	answer := func() string {
		return "From: " + address + "\nSubject: " + sure(url.QueryUnescape(replyLink.FindStringSubmatch(p.send())[1])) + "\n\n"
	}
	delay := func() string {
		p.change(p.founder, func(a *arrivals.ArrivalSeen) { a.Facts.At += 3 * 3600 })
		return answer()
	}
	p.allow("example.org")
	p.send()
	p.wants("[]", 1) // to give the driver her number
	expect.Contains(t, p.imports("From: post@example.org\nX-Failed-Recipients: "+address+"\n\n"), "has not been delivered")
	p.wants("[bed pickup]", 2)

	p = newIntroducing(t)
	old, latest := delay(), delay()
	expect.Contains(t, p.imports(old), "The details have changed")
	expect.Contains(t, p.imports(latest+"if I get the car"), "not sure of their answer")
	expect.Contains(t, p.imports(latest), "Accepted.")
	expect.Contains(t, p.imports(latest), "Already recorded.")
	expect.Contains(t, p.imports(old), "For you to decide.")

	p = newIntroducing(t)
	p.do(p.founder, volunteers.AskVolunteer{Offer: p.offer, Arrival: p.newGuest("Yemi", "RA2")})
	late := answer()
	p.wait(5 * 24)
	plan := sure(reply.Preview(t.Context(), p.founder, mailOf(late)))
	expect.Contains(t, plan.Items[0].Reason, "another volunteer")
	plan.Items[0].Ticked = true
	expect.Equal(t, sure(plan.Save(t.Context(), p.founder)).String(), "1 reply saved.")
	expect.Contains(t, p.imports(late), "Already recorded.")
}

// cohortReplies returns a store that is asking n hosts in turn, and their acceptances.
func cohortReplies(t testing.TB, n int) (*sqlite.Store, reply.Mail) {
	s, c := found(t)
	from := core.DateOf(c.now) + 30
	for i := range n {
		room := live(t, s, c, int32(i%10))
		guest := do(t, s, nurse(from, "Guest", fmt.Sprint(i))).Began[0]
		do(t, s, bookings.CallHosts{Arrivals: []core.ID{guest}, Nights: core.Range{From: from, To: from + 28}, Rooms: []core.ID{room}})
	}
	var emails []string
	for _, n := range sure(s.Notices(t.Context(), core.ID{})) {
		emails = append(emails, fmt.Sprintf("From: %s\nSubject: Accept (%.10s) [%s]\n\nThanks", n.Name, n.ID.String(), n.Check()))
	}
	return s, mailOf(emails...)
}

// importCohort returns the allocations and time that it takes to preview and save n replies.
func importCohort(t testing.TB, n int) (allocations, seconds float64) {
	s, mail := cohortReplies(t, n)
	var before, after runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&before)
	start := time.Now()
	plan := sure(sure(reply.Preview(t.Context(), s, mail)).Save(t.Context(), s))
	seconds = time.Since(start).Seconds()
	runtime.ReadMemStats(&after)
	expect.Equal(t, plan.Count(reply.Saved), n, plan.Items[0].Reason)
	return float64(after.Mallocs - before.Mallocs), seconds
}

// One import of 60 is too short to time, so 5 run on each side of the import of 600.
func BenchmarkReplies(b *testing.B) {
	seconds := map[int]float64{}
	for b.Loop() {
		for _, n := range []int{60, 60, 60, 60, 60, 600, 60, 60, 60, 60, 60} {
			_, took := importCohort(b, n)
			seconds[n] += took
		}
	}
	b.ReportMetric(seconds[600]/float64(b.N), "s-600")
	b.ReportMetric(seconds[600]/(seconds[60]/10), "times")
}
