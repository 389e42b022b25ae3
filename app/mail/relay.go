// Package mail sends the emails that package notice finds due, through the trust's own SMTP relay.
// Start with [Sender], which decides when to send and to try again.
package mail

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	netmail "net/mail"
	"net/netip"
	"net/textproto"
	"os"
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
	// HandshakeWait limits the wait for the greeting, and for STARTTLS and the login. Zero is the standard 5 minutes.
	HandshakeWait time.Duration
}

const maxReason = 400 // characters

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

// Warning says why emails that the relay accepts may still be lost, or is empty. It is no reason to refuse the
// settings, because a local relay may log in for Settle.
func (r *Relay) Warning() string {
	from, err := netmail.ParseAddress(r.From)
	if err != nil || r.User != "" || !strings.HasSuffix(strings.ToLower(from.Address), "@nhs.net") {
		return ""
	}
	return "NHSmail may delete emails from an nhs.net address that are sent without its login. Settle would still show " +
		"“Emailed”. Use an nhs.uk sender, or ask your mail team whether the relay logs in for you."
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
	reason string
	advice string
	then   verdict
}

func (e *sendError) Error() string { return e.reason }

var anyAddress = regexp.MustCompile(`\S*@\S*`)

func describeFailure(at step, err error) *sendError {
	words := strings.FieldsFunc(anyAddress.ReplaceAllString(err.Error(), "[address]"), func(r rune) bool { return !unicode.IsPrint(r) })
	failure := &sendError{reason: fmt.Sprintf("%.*s", maxReason, strings.Join(words, " "))}
	switch reply, replied := errors.AsType[*textproto.Error](err); {
	case replied:
		failure.then, failure.advice = classify(at, reply)
	case at == atEnd:
		failure.then, failure.advice = maybeDelivered, adviceUnconfirmed
	default:
		failure.advice = adviceFor(err)
	}
	return failure
}

// Send returns nil once the relay has taken the email. An error has the relay's own words.
func (r *Relay) Send(ctx context.Context, e notice.Email) error {
	if e.NamesGuest && r.Plain {
		return &sendError{reason: "a guest's details can only be sent over a TLS connection", then: retryOne}
	}
	message, err := r.compose(e)
	if err != nil {
		return err
	}
	conn, err := (&net.Dialer{Timeout: dialWait}).DialContext(ctx, "tcp", r.Address)
	if err != nil {
		return describeFailure(atHandshake, err)
	}
	hostname, _ := os.Hostname()                               // without one, the address is used
	local, _ := netip.ParseAddrPort(conn.LocalAddr().String()) // always valid for TCP
	return r.deliver(ctx, conn, helloName(hostname, local.Addr()), message)
}

func (r *Relay) compose(e notice.Email) (*gomail.Msg, error) {
	m := gomail.NewMsg(gomail.WithNoDefaultUserAgent())
	if to, err := netmail.ParseAddress(e.To); err != nil || to.Address != e.To || m.To(e.To) != nil {
		return nil, &sendError{reason: "the recipient must be a single valid email address", then: unknownAddress}
	}
	if err := errors.Join(r.Check(), m.From(r.From), m.ReplyTo(r.ReplyTo)); err != nil {
		return nil, describeFailure(atHandshake, err)
	}
	if from := m.GetFrom()[0].Address; e.ID != "" {
		m.SetMessageIDWithValue(e.ID + from[strings.LastIndex(from, "@"):])
	}
	m.Subject(e.Subject)
	m.SetGenHeader("Auto-Submitted", "auto-generated")
	replyTo, _ := netmail.ParseAddress(r.ReplyTo) // Check has read it
	text, page := e.Parts(replyTo.Address)
	if m.SetBodyString(gomail.TypeTextPlain, text); page != "" {
		m.AddAlternativeString(gomail.TypeTextHTML, page)
	}
	return m, nil
}
