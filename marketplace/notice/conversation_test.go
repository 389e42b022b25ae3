package notice_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/notice"
)

func TestAWriterIsOnlyToldToPhoneWithANumber(t *testing.T) {
	for c, want := range map[notice.Conversation]string{
		{Reader: "Siân", WithoutSettle: true, Phone: "07700 900321"}: "cannot read messages. Phone them on 07700 900321 instead.",
		{Reader: "Siân", WithoutSettle: true, HostOrgName: "Surrey"}: "Ask the leads at Surrey to contact them.",
		{Reader: "Siân", WithoutSettle: true}:                        "No phone number is recorded",
		{Reader: "Tom", Phone: "01632 960111"}:                       "phone them on 01632 960111.",
	} {
		expect.Contains(t, c.Advice(), want)
	}
	expect.Lacks(t, notice.Conversation{Reader: "Tom"}.Advice(), "phone")
}
