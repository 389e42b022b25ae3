package reply_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/held"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// sendForLinks sends the one email that is due, and returns the emails that its links would start.
func sendForLinks(p *storetest.Mailing) (emails []string) {
	email := p.DueEmails()[0]
	text, page := email.Parts("leads@example.org")
	for _, link := range storetest.ReplyLink.FindAllStringSubmatch(text, -1) {
		expect.Contains(p.T, page, link[1])
		emails = append(emails, "From: sian@example.org\nSubject: "+storetest.Must(url.QueryUnescape(link[1]))+"\n\n")
	}
	p.Do(p.Node, email.Record(core.NoticeMailed))
	return emails
}

func TestRepliesFromTheLinksInEmails(t *testing.T) {
	p := storetest.NewMailing(t)
	change := func(nights core.Date) []string {
		p.Do(p.Lead, bookings.ProposeChange{Booking: p.Booking, Dates: core.Range{From: p.Dates.From, To: p.Dates.To - nights}})
		return sendForLinks(p)
	}
	first := change(1)
	p.Do(p.Lead, bookings.AnswerChange{Booking: p.Booking})
	second := change(2)
	expect.Contains(t, p.ImportReply(first[0]), "For you to decide. This request has already been declined or withdrawn")
	expect.Contains(t, p.ImportReply(second[0]), "Accepted.")
	expect.Contains(t, p.ImportReply(second[0]), "Already recorded.")

	p.RequestNext()
	links := sendForLinks(p)
	expect.Len(t, links, 2)
	expect.Contains(t, p.ImportReply(links[1]), "Declined.")
	expect.Contains(t, p.ImportReply(links[1]), "Already recorded.")

	p.Do(p.Host, amend.SetContact{LeadsAnswer: core.SwitchOff})
	p.RequestNext()
	expect.Len(t, sendForLinks(p), 0, "a lead could not record the answer")
}

func TestALeadIsNotShownAGuestsAnswerAboutTheirOwnRoom(t *testing.T) {
	p := storetest.NewPlan(t)
	other := storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Bea Moss", "RXX", core.RoleLead|core.RoleHost)
	storetest.ExchangeAll(t, p.Founder, other, p.Lead)
	room := storetest.AddRoom(t, other, p.Clock, 0)
	storetest.ExchangeAll(t, p.Founder, other, p.Lead)
	dates := core.Range{From: p.Dates.To, To: p.Dates.To + 28}
	booking := p.Do(p.Lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{p.Guest}, Dates: dates})
	p.Do(p.Lead, arrivals.RecordMessage{Arrival: p.Guest, Topic: arrivals.MessageMove, Booking: booking, Words: "Too noisy"})
	p.Do(p.Lead, arrivals.RecordMessage{Arrival: p.Guest, Topic: arrivals.MessageCall})
	storetest.ExchangeAll(t, p.Founder, other, p.Lead)
	for s, want := range map[*sqlite.Store]int{p.Lead: 2, other: 1, p.Founder: 0} {
		expect.Len(t, storetest.Must(s.Journey(t.Context(), p.Guest)).Messages, want)
		record := storetest.Must(held.Read(t.Context(), s, storetest.Must(assets.Builtin()), p.Guest))
		expect.Equal(t, strings.Contains(fmt.Sprint(record.Sections), "Too noisy"), s == p.Lead)
	}
}
