package mail

import (
	"net/textproto"
	"strconv"
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestRepliesAreClassified(t *testing.T) {
	for _, c := range []struct {
		at     step
		reply  string
		then   verdict
		advice string
	}{
		{atRecipient, "550 5.1.1 <sender@example.org> User unknown in relay recipient table", unknownAddress, adviceUnknownAddress},
		{atRecipient, "550 5.1.10 RESOLVER.ADR.RecipientNotFound", unknownAddress, adviceUnknownAddress},
		{atRecipient, "550 5.4.1 Recipient address rejected: Access denied", unknownAddress, adviceUnknownAddress},
		{atRecipient, "550 #5.1.0 Address rejected", unknownAddress, adviceUnknownAddress},
		{atRecipient, "550 5.2.1 Mailbox disabled", unknownAddress, adviceUnknownAddress},
		{atRecipient, "550 5.5.0 Requested action not taken: mailbox unavailable", unknownAddress, adviceUnknownAddress},
		{atRecipient, "550 No such user here", unknownAddress, adviceUnknownAddress},
		{atEnd, "550 5.1.1 User unknown", unknownAddress, adviceUnknownAddress},

		{atRecipient, "550 relay not permitted", retryOne, adviceNotAllowed},
		{atRecipient, "550 5.4.1 Relay Access Denied", retryOne, adviceNotAllowed},
		{atRecipient, "550 5.7.64 TenantAttribution; Relay Access Denied", retryOne, adviceNotAllowed},
		{atRecipient, "550 5.1.0 Sender address rejected: User unknown", retryOne, adviceSender},
		{atRecipient, "550 5.1.8 Access denied, bad outbound sender", retryOne, adviceSender},
		{atSender, "550 5.1.1 User unknown", retryAll, adviceSender},
		{atRecipient, "504 5.5.2 <pc>: Helo command rejected", retryAll, adviceComputerName},
		{atHandshake, "554 No service", retryAll, adviceNotAllowed},
		{atEnd, "554 5.7.1 Spam", retryOne, adviceRefused},

		{atRecipient, "451 4.7.1 Greylisted", retryOne, adviceTemporary},
		{atRecipient, "450 4.1.1 User unknown", retryOne, adviceTemporary},
		{atEnd, "432 4.3.2 Thread limit exceeded", retryOne, adviceTemporary},
		{atRecipient, "421 4.3.2 Shutting down", retryAll, adviceTemporary},
		{atHandshake, "454 4.7.0 Temporary authentication failure", retryAll, adviceTemporary},
		{atRecipient, "552 5.2.2 Mailbox full", retryOne, adviceMailboxFull},

		{atRecipient, "550 5.1.90 You have reached your daily limit for message recipients", restAll, adviceDailyLimit},
		{atEnd, "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException", restAll, adviceDailyLimit},
		{atRecipient, "550 5.7.233 Your tenant exceeded its daily limit", restOne, adviceDailyLimit},

		{atHandshake, "535 5.7.8 Wrong password", retryAll, adviceWrongPassword},
		{atHandshake, "535 5.7.139 Authentication unsuccessful, the user credentials were incorrect", retryAll, adviceWrongPassword},
		{atHandshake, "535 5.7.139 SmtpClientAuthentication is disabled for the Tenant", retryAll, advicePasswordsOff},
		{atHandshake, "550 5.7.30 Basic authentication is not supported", retryAll, advicePasswordsOff},
		{atSender, "530 5.7.57 Client not authenticated", retryAll, adviceNeedsLogin},
		{atSender, "530 5.7.0 Must issue a STARTTLS command first", retryAll, adviceNeedsTLS},
		{atSender, "451 5.7.3 STARTTLS is required to send mail", retryAll, adviceNeedsTLS},
		{atData, "250 Not what was expected", retryAll, ""},
	} {
		code, err := strconv.Atoi(c.reply[:3])
		expect.NoError(t, err)
		then, advice := classify(c.at, &textproto.Error{Code: code, Msg: c.reply[4:]})
		expect.Equal(t, then, c.then, c.reply)
		expect.Equal(t, advice, c.advice, c.reply)
	}
}
