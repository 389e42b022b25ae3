package notice_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/notice"
)

func TestALeadsOwnEmailHasTheRequestsReference(t *testing.T) {
	link, text := notice.MailToHost(notice.Of([]notice.Agreement{request()}, asked), bookings.MailRequest{To: "sam@example.org"}, asked)
	expect.Contains(t, link, "mailto:sam@example.org")
	expect.Contains(t, text, "Reference: "+request().ID.String()[:10])
}
