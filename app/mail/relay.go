// Package mail sends the emails that package notice finds due, through the trust's own SMTP relay.
package mail

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	netmail "net/mail"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"

	gomail "github.com/wneessen/go-mail"

	"settle.example/settle/marketplace/notice"
)

// Relay is a mail server that accepts the trust's email.
type Relay struct {
	Address        string // host:port
	From, ReplyTo  string
	Plain          bool           // no STARTTLS
	Roots          *x509.CertPool // nil is the system's
	User, Password string
}

const (
	sendTimeout   = time.Minute
	maxReplyBytes = 1 << 20 // all that a relay may say while one email is sent
	maxReason     = 400     // characters
)

// Check returns what is wrong with the settings.
func (r *Relay) Check() error {
	if _, port := r.hostAndPort(); port == 0 {
		return errors.New("enter the mail server (relay) as HOST:PORT, such as relay.example.org:25")
	}
	if _, err := netmail.ParseAddress(r.From); err != nil {
		return errors.New("enter one email address for the sender, such as settle@example.org")
	}
	if _, err := netmail.ParseAddress(r.ReplyTo); err != nil {
		return errors.New("enter one email address for replies, such as recruitment@example.org")
	}
	if r.Plain && r.User != "" {
		return errors.New("a password can only be sent over a TLS connection")
	}
	return nil
}

func (r *Relay) hostAndPort() (string, int) {
	host, digits, _ := net.SplitHostPort(r.Address) // both are empty after an error
	port, err := strconv.ParseUint(digits, 10, 16)
	if host == "" || err != nil {
		return "", 0
	}
	return host, int(port)
}

// sendError is a failure whose text is one line without email addresses, so it can be logged.
type sendError struct {
	reason     string
	advice     string
	oneEmail   bool // the relay works, so other emails may still go
	badAddress bool // trying again will not help
}

func (e *sendError) Error() string { return e.reason }

var (
	anyAddress = regexp.MustCompile(`\S*@\S*`)
	// 5.1.7 and 5.1.8 are about the sender, although many relays only report them after the recipient.
	noSuchRecipient = regexp.MustCompile(`\b5\d\d[ "-]+#?5\.1\.([0-69]|\d\d)\b`)
)

func describeFailure(err error) *sendError {
	text, _, _ := strings.Cut(err.Error(), ", affected ")
	words := strings.FieldsFunc(anyAddress.ReplaceAllString(text, "[address]"), func(r rune) bool { return !unicode.IsPrint(r) })
	failure := &sendError{reason: fmt.Sprintf("%.*s", maxReason, strings.Join(words, " ")), advice: adviceFor(err)}
	if refusal, ok := errors.AsType[*gomail.SendError](err); ok && refusal.ErrorCode() != 0 {
		failure.oneEmail = refusal.Reason == gomail.ErrSMTPRcptTo || refusal.Reason == gomail.ErrSMTPDataClose
		failure.badAddress = refusal.Reason == gomail.ErrSMTPRcptTo && noSuchRecipient.MatchString(text) &&
			!strings.Contains(strings.ToLower(failure.reason), "sender") // Postfix says 5.1.0 for an unknown sender
	}
	return failure
}

// Send returns nil once the relay has taken the email. An error has the relay's own words.
func (r *Relay) Send(ctx context.Context, e notice.Email) error {
	message, err := r.compose(e)
	if err != nil {
		return err
	}
	ctx, hangUp := context.WithTimeout(ctx, sendTimeout)
	defer hangUp()
	client, err := r.client(ctx)
	if err == nil {
		err = client.DialAndSendWithContext(ctx, message)
	}
	if err == nil || message.IsDelivered() { // a failed goodbye must not repeat the email
		return nil
	}
	return describeFailure(err)
}

func (r *Relay) compose(e notice.Email) (*gomail.Msg, error) {
	m := gomail.NewMsg(gomail.WithNoDefaultUserAgent())
	if to, err := netmail.ParseAddress(e.To); err != nil || to.Address != e.To || m.To(e.To) != nil {
		return nil, &sendError{reason: "the recipient must be a single valid email address", oneEmail: true, badAddress: true}
	}
	if err := errors.Join(r.Check(), m.From(r.From), m.ReplyTo(r.ReplyTo)); err != nil {
		return nil, describeFailure(err)
	}
	if from := m.GetFrom()[0].Address; e.ID != "" {
		m.SetMessageIDWithValue(e.ID + from[strings.LastIndex(from, "@"):])
	}
	m.Subject(e.Subject)
	m.SetGenHeader("Auto-Submitted", "auto-generated")
	m.SetBodyString(gomail.TypeTextPlain, e.Body)
	return m, nil
}

// client returns a client whose connection closes with ctx. The library leaves it open after a failed handshake.
func (r *Relay) client(ctx context.Context) (*gomail.Client, error) {
	host, port := r.hostAndPort()
	dial := func(dialling context.Context, _, _ string) (net.Conn, error) {
		conn, err := new(net.Dialer).DialContext(dialling, "tcp", r.Address)
		if err != nil {
			return nil, err
		}
		context.AfterFunc(ctx, func() { _ = conn.Close() }) // usually closed already
		return &boundedConn{Conn: conn}, nil
	}
	options := []gomail.Option{
		gomail.WithPort(port), gomail.WithDialContextFunc(dial), gomail.WithTimeout(sendTimeout / 2),
		gomail.WithoutNoop(), gomail.WithoutRset(), gomail.WithoutSMTPUTF8(), gomail.WithTLSPolicy(gomail.TLSMandatory),
		gomail.WithTLSConfig(&tls.Config{ServerName: host, RootCAs: r.Roots, MinVersion: tls.VersionTLS12}),
	}
	if r.Plain {
		options = append(options, gomail.WithTLSPolicy(gomail.NoTLS))
	} else if r.User != "" {
		options = append(options,
			gomail.WithSMTPAuth(gomail.SMTPAuthAutoDiscover), gomail.WithUsername(r.User), gomail.WithPassword(r.Password))
	}
	return gomail.NewClient(host, options...)
}

// boundedConn stops reading from a relay that never stops talking.
type boundedConn struct {
	net.Conn
	read int
}

func (c *boundedConn) Read(p []byte) (int, error) {
	if c.read > maxReplyBytes {
		return 0, errors.New("the mail server's reply is too long")
	}
	n, err := c.Conn.Read(p)
	c.read += n
	return n, err
}
