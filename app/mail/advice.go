package mail

import (
	"crypto/x509"
	"errors"
	"net"
	"strings"

	gomail "github.com/wneessen/go-mail"
)

// Advice returns what to do about an error from [Relay.Send], or nothing if the cause is not known.
func Advice(err error) string {
	if failure, ok := errors.AsType[*sendError](err); ok {
		return failure.advice
	}
	return ""
}

func is[E error](err error) bool {
	_, ok := errors.AsType[E](err)
	return ok
}

// adviceFor reads the text where the library has no type for a failure.
func adviceFor(err error) string {
	switch text := err.Error(); {
	case is[*gomail.SendError](err):
		return "The mail server did not accept the email. Check the --to and --mail-from addresses, then ask your mail team."
	case is[x509.HostnameError](err):
		return "The mail server’s certificate is for a different name. Use that name in --smtp."
	case is[x509.UnknownAuthorityError](err), is[x509.SystemRootsError](err):
		return "This computer does not trust the mail server’s certificate. Ask your mail team for their authority’s " +
			"certificate, and add it with --smtp-ca."
	case is[x509.CertificateInvalidError](err):
		return "The mail server’s certificate is not valid. Check this computer’s clock, then ask your mail team."
	case strings.Contains(text, "does not support STARTTLS"):
		return "The mail server does not offer STARTTLS. Ask your mail team to turn it on, or use --smtp-plain."
	case strings.Contains(text, "SMTP AUTH"):
		return "Settle could not log in. Check --smtp-user and the password file."
	case is[net.Error](err):
		return "Settle could not reach the mail server. Check the name and port in --smtp, and your firewall."
	}
	return ""
}
