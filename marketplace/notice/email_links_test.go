package notice_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

func TestARequestGivesOneWayToAnswer(t *testing.T) {
	n := newNode(t)
	_, a := n.host("Sam")
	email := n.emails(asked, []notice.Agreement{a})[0]
	text, page := email.Parts("team@example.org")
	expect.Contains(t, email.Body, "Please reply")
	expect.Lacks(t, text+page, "Please reply")
	expect.Equal(t, strings.Count(text, "send the email that opens"), 1)
}

func TestAReplyAnswersOnlyItsOwnQuestion(t *testing.T) {
	check := func(id byte) string {
		return newest(edited(request(), proposal(notice.Change{ID: core.ID{id}}))).Check()
	}
	expect.NotEqual(t, check(1), check(2))
	expect.Equal(t, edited(request(), pickup, confirmed).Request().Key, newest(edited(request(), pickup)).Key)
}
