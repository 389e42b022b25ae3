package mail

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"log/slog"
	"net"
	netmail "net/mail"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-sasl"
	"github.com/emersion/go-smtp"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/notice"
)

// mailbox is a session of the test relay. It passes on each recipient, and then the message.
type mailbox chan string

var refusals = map[string]error{
	"gone@example.org":   &smtp.SMTPError{Code: 550, EnhancedCode: smtp.EnhancedCode{5, 1, 1}, Message: "<gone@example.org> unknown"},
	"full@example.org":   &smtp.SMTPError{Code: 452, EnhancedCode: smtp.EnhancedCode{4, 2, 2}, Message: "mailbox full"},
	"far@example.org":    &smtp.SMTPError{Code: 554, EnhancedCode: smtp.EnhancedCode{5, 7, 1}, Message: "relay denied"},
	"strict@example.org": &smtp.SMTPError{Code: 550, EnhancedCode: smtp.EnhancedCode{5, 1, 0}, Message: "Sender address rejected"},
}

func (mailbox) Reset()                               {}
func (mailbox) Logout() error                        { return nil }
func (mailbox) Mail(string, *smtp.MailOptions) error { return nil }
func (mailbox) AuthMechanisms() []string             { return []string{sasl.Plain} }

func (mailbox) Auth(string) (sasl.Server, error) {
	return sasl.NewPlainServer(func(_, _, password string) error {
		if password != "right" {
			return smtp.ErrAuthFailed
		}
		return nil
	}), nil
}

func (b mailbox) Rcpt(to string, _ *smtp.RcptOptions) error {
	b <- to
	return refusals[to]
}

func (b mailbox) Data(r io.Reader) error {
	text, err := io.ReadAll(r)
	b <- string(text)
	return err
}

func startRelay(t *testing.T, withTLS bool) (*Relay, mailbox) {
	public, private, err := ed25519.GenerateKey(nil)
	expect.NoError(t, err)
	certificate := &x509.Certificate{IPAddresses: []net.IP{{127, 0, 0, 1}}, NotAfter: time.Now().Add(time.Hour)}
	der, err := x509.CreateCertificate(rand.Reader, certificate, certificate, public, private)
	expect.NoError(t, err)
	certificate, err = x509.ParseCertificate(der)
	expect.NoError(t, err)
	box := make(mailbox, 10)
	server := smtp.NewServer(smtp.BackendFunc(func(*smtp.Conn) (smtp.Session, error) { return box, nil }))
	if server.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, slog.LevelError); withTLS {
		server.TLSConfig = &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: private}}}
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	expect.NoError(t, err)
	go func() { _ = server.Serve(listener) }()
	t.Cleanup(func() { _, _ = server.Close(), listener.Close() })
	r := &Relay{Address: listener.Addr().String(), From: "Settle <settle@example.org>", ReplyTo: "leads@example.org", Roots: x509.NewCertPool()}
	r.Roots.AddCert(certificate)
	return r, box
}

func TestTextAddsNoHeaderOrRecipient(t *testing.T) {
	r, box := startRelay(t, true)
	typed := "Siân\r\nBcc: x@example.org\r\n.\r\nRCPT TO:<x@example.org>\r\n"
	expect.NoError(t, r.Send(t.Context(), notice.Email{To: "o'neill@example.org", Subject: typed, Body: typed, ID: "settle.1"}))
	expect.Equal(t, len(box), 2)
	expect.Equal(t, <-box, "o'neill@example.org")
	got, err := netmail.ReadMessage(strings.NewReader(<-box))
	expect.NoError(t, err)
	for header, want := range map[string]string{
		"Bcc": "", "Auto-Submitted": "auto-generated", "Message-ID": "<settle.1@example.org>", "Reply-To": "<leads@example.org>",
		"Content-Type": "text/plain; charset=UTF-8",
	} {
		expect.Equal(t, got.Header.Get(header), want)
	}
}

func TestOnlyAnUnknownRecipientIsFinal(t *testing.T) {
	r, _ := startRelay(t, true)
	for to, final := range map[string]bool{
		"gone@example.org": true, "full@example.org": false, "far@example.org": false, "strict@example.org": false,
		"a@example.org, b@example.org": true, "a@example.org\r\nBcc: b@example.org": true,
	} {
		failure, _ := errors.AsType[*sendError](r.Send(t.Context(), notice.Email{To: to}))
		expect.Equal(t, failure.then, map[bool]verdict{true: unknownAddress, false: retryOne}[final], to)
		expect.Lacks(t, failure.reason, "@")
	}
}

func TestAFailureComesWithAdvice(t *testing.T) {
	for _, c := range []struct {
		withTLS    bool
		edit       func(*Relay)
		to, advice string
	}{
		{false, func(*Relay) {}, "nora", "--smtp-plain"},
		{true, func(r *Relay) { r.Roots = x509.NewCertPool() }, "nora", "--smtp-ca"},
		{true, func(r *Relay) { r.Address = strings.Replace(r.Address, "127.0.0.1", "localhost", 1) }, "nora", "a different name"},
		{true, func(r *Relay) { r.User, r.Password = "settle", "wrong" }, "nora", adviceWrongPassword},
		{true, func(*Relay) {}, "far", "--mail-from"},
	} {
		r, _ := startRelay(t, c.withTLS)
		c.edit(r)
		expect.Contains(t, Advice(r.Send(t.Context(), notice.Email{To: c.to + "@example.org"})), c.advice)
	}
	expect.Contains(t, adviceFor(&net.OpError{Op: "dial", Err: errors.New("connection refused")}), "firewall")
}

func TestTheConnectionIsVerified(t *testing.T) {
	for name, c := range map[string]struct {
		withTLS bool
		edit    func(*Relay)
		fails   string
	}{
		"no STARTTLS":         {false, func(*Relay) {}, "STARTTLS"},
		"plain by choice":     {false, func(r *Relay) { r.Plain = true }, ""},
		"unknown certificate": {true, func(r *Relay) { r.Roots = x509.NewCertPool() }, "certificate"},
		"a login":             {true, func(r *Relay) { r.User, r.Password = "settle", "right" }, ""},
		"a wrong password":    {true, func(r *Relay) { r.User, r.Password = "settle", "wrong" }, "535"},
		"a password, no TLS":  {false, func(r *Relay) { r.Plain, r.User = true, "settle" }, "only be sent over a TLS connection"},
	} {
		t.Run(name, func(t *testing.T) {
			r, box := startRelay(t, c.withTLS)
			c.edit(r)
			err := r.Send(t.Context(), notice.Email{To: "nora@example.org"})
			expect.Equal(t, len(box) > 0, c.fails == "")
			if c.fails != "" {
				expect.Contains(t, err.Error(), c.fails)
			}
		})
	}
}

func TestAnNHSmailSenderNeedsALogin(t *testing.T) {
	for relay, warned := range map[Relay]bool{
		{From: "invented@nhs.net"}:                   true,
		{From: "Team <Invented@NHS.net>"}:            true,
		{From: "invented@nhs.net", User: "invented"}: false,
		{From: "nhs.net@example.org"}:                false,
	} {
		expect.Equal(t, relay.Warning() != "", warned, relay.From)
	}
}
