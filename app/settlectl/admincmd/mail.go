package admincmd

import (
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"settle.example/settle/app/mail"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/sqlite"
)

// mailFlags describe the trust's relay.
type mailFlags struct {
	SMTP             string `name:"smtp" placeholder:"HOST:PORT" help:"The mail server (SMTP relay) to send emails through. Default: no emails are sent."`
	MailFrom         string `placeholder:"ADDR" help:"The email address to send from."`
	MailReplyTo      string `placeholder:"ADDR" help:"The email address for replies. Use the mailbox of your trust’s recruitment leads."`
	SMTPPlain        bool   `name:"smtp-plain" xor:"tls" help:"Do not use STARTTLS. Emails will then never name a guest."`
	SMTPCA           string `name:"smtp-ca" xor:"tls" type:"path" placeholder:"FILE" help:"A file of PEM certificates for verifying the mail server. Default: the operating system’s certificates."`
	SMTPUser         string `name:"smtp-user" and:"login" placeholder:"NAME" help:"The username for logging in to the mail server. Microsoft 365 turns off these logins by default from the end of December 2026."`
	SMTPPasswordFile string `name:"smtp-password-file" and:"login" type:"path" placeholder:"FILE" help:"The file that contains the password for the mail server."`
}

// relay returns nil if no flag is set.
func (f *mailFlags) relay() (r *mail.Relay, err error) {
	if *f == (mailFlags{}) {
		return nil, nil
	}
	if f.SMTP == "" || f.MailFrom == "" || f.MailReplyTo == "" {
		return nil, cli.UsageError{Err: errors.New("to send emails, use --smtp, --mail-from and --mail-reply-to together")}
	}
	r = &mail.Relay{Address: f.SMTP, From: f.MailFrom, ReplyTo: f.MailReplyTo, Plain: f.SMTPPlain, User: f.SMTPUser}
	certificates, badCA := readFlagFile("--smtp-ca", f.SMTPCA)
	password, badPassword := readFlagFile("--smtp-password-file", f.SMTPPasswordFile)
	if err := cmp.Or(r.Check(), badCA, badPassword); err != nil {
		return nil, cli.UsageError{Err: err}
	}
	if r.Password = strings.TrimRight(strings.TrimPrefix(string(password), "\ufeff"), "\r\n"); f.SMTPCA != "" {
		if r.Roots = x509.NewCertPool(); !r.Roots.AppendCertsFromPEM(certificates) {
			return nil, cli.UsageError{Err: errors.New("the --smtp-ca file does not contain a PEM certificate")}
		}
	}
	return r, nil
}

// readFlagFile reads at most 1 MiB.
func readFlagFile(flag, path string) ([]byte, error) {
	if path == "" {
		return nil, nil
	}
	file, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", flag, err)
	}
	content, err := io.ReadAll(io.LimitReader(file, 1<<20))
	return content, errors.Join(err, file.Close())
}

// overTLS is the store of a node whose emails may name guests.
type overTLS struct{ *sqlite.Store }

// DueEmails implements [mail.Store].
func (s overTLS) DueEmails(ctx context.Context, began core.Instant) ([]notice.Email, error) {
	return s.DueEmailsOverTLS(ctx, began)
}

// MailCmd groups the commands that test email and choose which domains receive guests' details.
type MailCmd struct {
	Domains mailDomainsCmd `cmd:"" help:"Show or change the work email domains at which confirmed hosts and volunteers are sent their guest’s name and flight. Requests also include the lead’s note."`
	Test    mailTestCmd    `cmd:"" help:"Send a test email. This command uses the same email options as settlectl node."`
}

type mailDomainsCmd struct {
	Set string           `xor:"change" placeholder:"DOMAINS" help:"The domains, separated by commas, such as nhs.net. They replace the current list."`
	Off bool             `xor:"change" help:"Stop emailing guests’ details. Leads will be asked to pass them on instead."`
	Org cli.Organisation `placeholder:"TRUST" help:"The organisation. Default: your organisation."`
}

// Run shows or changes them.
func (c *mailDomainsCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		org := cmp.Or(string(c.Org), me.Org)
		if c.Set != "" || c.Off {
			if _, err := e.Do(s, members.SetMailDomains{Org: org, Domains: c.Set}); err != nil {
				return err
			}
		}
		var allowed members.MailDomains
		if err := s.WithView(e.Ctx, func(v command.View) (err error) {
			allowed, err = members.MailDomainsOf(v, org)
			return err
		}); err != nil {
			return err
		}
		return e.Answer(struct {
			Org     string   `json:"org"`
			Domains []string `json:"domains"`
		}{org, cli.OrEmpty(allowed.Domains)}, func(p *cli.Paper) {
			p.Printf("Work email domains: %s\n%s\n", cli.OneLine(cmp.Or(strings.Join(allowed.Domains, ", "), "none, so emails do not name guests")),
				members.MailDomainsAdvice)
		})
	})
}

type mailTestCmd struct {
	To string `required:"" placeholder:"ADDR" help:"The address to send the test email to."`
	mailFlags
}

// testHandshakeWait is short because someone is waiting, and a wrong port may never answer.
const testHandshakeWait = 30 * time.Second

// Run needs no data folder.
func (c *mailTestCmd) Run(e *cli.Env) error {
	c.MailReplyTo = cmp.Or(c.MailReplyTo, c.MailFrom, c.To)
	to, err := members.CheckEmail(cmp.Or(strings.TrimSpace(c.To), "?"))
	if err != nil {
		return err
	}
	relay, err := c.relay()
	if err != nil {
		return err
	}
	e.Warn(relay.Warning())
	relay.HandshakeWait = testHandshakeWait
	test := notice.Email{To: to, Subject: "Test email from Settle", Body: "This is a test email. Reply to it to check that " +
		"your recruitment leads receive replies.\n"}
	if err := relay.Send(e.Ctx, test); err != nil {
		return core.Errorf(core.Unavailable, "The test email was not sent. %s\nDetails: %s",
			cmp.Or(mail.Advice(err), "Send these details to your mail team."), err.Error())
	}
	return e.Answer(struct {
		To string `json:"to"`
	}{to}, func(p *cli.Paper) {
		p.Printf("The mail server has accepted the test email. Check that it arrives at %s.\n", to)
	})
}
