package bookings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"settle.example/settle/assets"
	"settle.example/settle/internal/email"
	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// MailToHost returns the message that asks the host to answer this request. While a cohort's host has their turn, it asks
// for an answer by the end of that turn.
func (d *BookingDetail) MailToHost(from command.Me, ref *assets.Reference, now core.Instant) MailRequest {
	m := MailRequest{
		To: d.HostEmail, Host: d.HostName, Room: d.RoomTitle, People: d.People, Dates: d.Dates, Week: d.Week,
		Deadline: cmp.Or(d.AnswerBy(now), d.Fold.Facts.Deadline), Lead: from.Name, LeadOrg: from.OrgName,
		HostOnly: d.Turn.HostOnly,
	}
	m.OthersRecord = !slices.Contains(d.Actions, core.ActAccept) && !from.Speaks(d.HostOrg)
	if g, ok := ref.StaffGroup(d.Group); ok && GroupInMail(g.Code) {
		m.Group = withArticle(g.Label)
	}
	return m
}

// MailRequest is what a message to a host who rarely opens Settle says of a request. It holds nothing personal of the
// guest: mail is not sealed.
type MailRequest struct {
	To       string // the host's address; empty leaves it to the sender's mail program
	Host     string // the host's name; may be empty
	Room     string // its title
	Group    string // the display name of the guest's staff group: "a registered nurse"
	People   int
	Dates    core.Range
	Week     core.Pence
	Deadline core.Instant
	Lead     string // who asks
	LeadOrg  string
	HostOnly bool   // the host answers in person, so the lead cannot offer to record the answer
	Pays     string // who pays, in sentences; may be empty

	OthersRecord bool // the lead cannot record the answer, but those at the host's trust can
}

// withArticle turns "Registered nurse" into "a registered nurse". It leaves an abbreviation in capitals.
func withArticle(label string) string {
	if len(label) > 1 && unicode.IsLower(rune(label[1])) {
		label = strings.ToLower(label[:1]) + label[1:]
	}
	if strings.IndexAny(label, "aeiouAEIOU") == 0 {
		return "an " + label
	}
	return "a " + label
}

// MailtoRequest returns a mailto link (RFC 6068) with a ready message that asks the host to answer a request.
func MailtoRequest(m MailRequest) string {
	subject := fmt.Sprintf("Can you host a guest from %s?", m.Dates.From.Long())
	return email.MailtoLink(m.To, subject, m.Text())
}

// Text returns the body of the message, for copying.
func (m MailRequest) Text() string {
	return written.InOrder(email.PlainSymbols(strings.Join(m.lines(), "\n")))
}

func (m MailRequest) lines() []string {
	greeting := "Hello,"
	if m.Host != "" {
		greeting = "Hello " + m.Host + ","
	}
	guest := m.Group
	if guest == "" {
		guest = "a colleague"
	}
	if m.People > 1 {
		guest += " and " + plural.Of(m.People-1, "other guest")
	}
	how := "Open Settle and select Accept or Decline."
	switch {
	case m.HostOnly:
	case m.OthersRecord:
		how += " You can also ask a recruitment lead at your trust to record your answer."
	default:
		how += " You can also reply to this message or phone me, and I will record your answer."
	}
	return []string{
		greeting, "",
		strings.TrimSpace(fmt.Sprintf("Can %s stay in your room “%s” from %s (%s)? The rent would be %s. %s",
			guest, m.Room, m.Dates, plural.Of(m.Dates.Nights(), "night"), m.Week.Week(), m.Pays)), "",
		fmt.Sprintf("Please answer by %s. %s", m.Deadline, how), "",
		"The guest will only get your address after you accept and we confirm the booking.", "",
		"Thank you", m.Lead, m.LeadOrg,
	}
}

// GroupInMail reports whether mail may name a staff group. It may name neither a sealed group nor its placeholder.
func GroupInMail(group string) bool { return core.PlainGroup(group) != core.GroupOther }
