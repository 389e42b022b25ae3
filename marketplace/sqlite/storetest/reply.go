package storetest

import (
	"fmt"
	"regexp"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

// SaveBounce returns how many records the report changed.
func (p *Plan) SaveBounce(report string) int {
	defer p.Share()
	preview := Must(reply.Preview(p.T.Context(), p.Lead, MailOf(report)))
	return Must(preview.Save(p.T.Context(), p.Lead)).Count(reply.Saved)
}

// MailOf reads emails as if they were saved files.
func MailOf(emails ...string) (mail reply.Mail) {
	for i, email := range emails {
		mail.Add(fmt.Sprint(i, ".eml"), strings.NewReader(email))
	}
	return mail
}

// EmailTasks returns someone's tasks about emails from hosts, once the computers are up to date.
func (p *Mailing) EmailTasks(s *sqlite.Store) []command.Task {
	ExchangeAll(p.T, p.Founder, p.Lead, p.Host)
	return Must(s.Agenda(p.T.Context(), today.Query{Kind: today.TaskHostEmail, Every: true, Limit: 10})).Tasks
}

// ReplyLink finds a link in an email that starts a reply, and captures its subject.
var ReplyLink = regexp.MustCompile(`<mailto:leads@example\.org\?subject=([^>]+)>`)

// ImportReply saves an email on the founder's computer, and returns its status and the reason.
func (p *Mailing) ImportReply(email string) string {
	var mail reply.Mail
	mail.Add("reply.eml", strings.NewReader(email))
	plan := Must(Must(reply.Preview(p.T.Context(), p.Founder, mail)).Save(p.T.Context(), p.Founder))
	return plan.Items[0].Status() + ". " + plan.Items[0].Reason
}
