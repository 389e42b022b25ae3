package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

func TestWhoIsToldOfAMessage(t *testing.T) {
	c := newColleagues(t)
	for name, x := range map[string]struct {
		message command.UnreadMessage
		want    []string
	}{
		"from the lead":      {command.UnreadMessage{Author: c.guestsLead, Host: c.host}, tasksFor("read_message", "host")},
		"from the host":      {command.UnreadMessage{Author: c.host, Host: c.host, Org: "RXX"}, tasksFor("read_message", "guest's lead")},
		"which she has read": {command.UnreadMessage{Author: c.host, Host: c.host, Org: "RXX", ReadBy: []core.ID{c.guestsLead}}, nil},
	} {
		expect.Equal(t, c.whose(today.Rows{Messages: []command.UnreadMessage{x.message, x.message}}), x.want, name)
	}
}
