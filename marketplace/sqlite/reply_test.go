package sqlite_test

import (
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/privacy/held"
	"settle.example/settle/marketplace/sqlite"
)

// replyLink finds a link in an email that starts a reply, and captures its subject.
var replyLink = regexp.MustCompile(`<mailto:leads@example\.org\?subject=([^>]+)>`)

// links sends the one email that is due, and returns the emails that its links would start.
func (p *mailing) links() (emails []string) {
	email := p.due()[0]
	text, page := email.Parts("leads@example.org")
	for _, link := range replyLink.FindAllStringSubmatch(text, -1) {
		expect.Contains(p.t, page, link[1])
		emails = append(emails, "From: sian@example.org\nSubject: "+sure(url.QueryUnescape(link[1]))+"\n\n")
	}
	p.do(p.node, email.Record(core.NoticeMailed))
	return emails
}

// imports saves an email on the founder's computer, and returns its status and the reason.
func (p *mailing) imports(email string) string {
	var mail reply.Mail
	mail.Add("reply.eml", strings.NewReader(email))
	plan := sure(sure(reply.Preview(p.t.Context(), p.founder, mail)).Save(p.t.Context(), p.founder))
	return plan.Items[0].Status() + ". " + plan.Items[0].Reason
}

func TestRepliesFromTheLinksInEmails(t *testing.T) {
	p := newMailing(t)
	change := func(nights core.Date) []string {
		p.do(p.lead, bookings.ProposeChange{Booking: p.booking, Dates: core.Range{From: p.dates.From, To: p.dates.To - nights}})
		return p.links()
	}
	first := change(1)
	p.do(p.lead, bookings.AnswerChange{Booking: p.booking})
	second := change(2)
	expect.Contains(t, p.imports(first[0]), "For you to decide. This request has already been declined or withdrawn")
	expect.Contains(t, p.imports(second[0]), "Accepted.")
	expect.Contains(t, p.imports(second[0]), "Already recorded.")

	p.request()
	links := p.links()
	expect.Len(t, links, 2)
	expect.Contains(t, p.imports(links[1]), "Declined.")
	expect.Contains(t, p.imports(links[1]), "Already recorded.")

	p.do(p.host, amend.SetContact{LeadsAnswer: core.SwitchOff})
	p.request()
	expect.Len(t, p.links(), 0, "a lead could not record the answer")
}

func TestALeadIsNotShownAGuestsAnswerAboutTheirOwnRoom(t *testing.T) {
	p := newPlan(t)
	other := invite(t, p.founder, p.c, t.TempDir(), "Bea Moss", "RXX", core.RoleLead|core.RoleHost)
	evenAll(t, p.founder, other, p.lead)
	room := live(t, other, p.c, 0)
	evenAll(t, p.founder, other, p.lead)
	dates := core.Range{From: p.dates.To, To: p.dates.To + 28}
	booking := p.do(p.lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{p.guest}, Dates: dates})
	p.do(p.lead, arrivals.RecordMessage{Arrival: p.guest, Topic: arrivals.MessageMove, Booking: booking, Words: "Too noisy"})
	p.do(p.lead, arrivals.RecordMessage{Arrival: p.guest, Topic: arrivals.MessageCall})
	evenAll(t, p.founder, other, p.lead)
	for s, want := range map[*sqlite.Store]int{p.lead: 2, other: 1, p.founder: 0} {
		expect.Len(t, sure(s.Journey(t.Context(), p.guest)).Messages, want)
		record := sure(held.Read(t.Context(), s, sure(assets.Builtin()), p.guest))
		expect.Equal(t, strings.Contains(fmt.Sprint(record.Sections), "Too noisy"), s == p.lead)
	}
}
