package mail

import (
	"fmt"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

func TestAStopChangesNoEmail(t *testing.T) {
	n := newNode(t, 2)
	soon := core.InstantOf(time.Date(2027, time.March, 1, 10, 0, 0, 0, time.UTC))
	due := func() string {
		emails, err := n.DueEmails(t.Context(), soon)
		expect.NoError(t, err)
		expect.Len(t, emails, 2)
		return fmt.Sprint(emails[0].Subject, emails[0].Body, emails[1].Subject, emails[1].Body)
	}
	before := due()
	pairings, err := n.Pairings(t.Context(), volunteers.PairingFilter{})
	expect.NoError(t, err)
	n.do(safety.Report{Pairing: pairings[0].Pairing, Kind: safety.KindSafety, Text: "He followed her home."})
	stops, err := safety.ReadAll(t.Context(), n, safety.Stops)
	expect.NoError(t, err)
	expect.Len(t, stops, 1)
	expect.Equal(t, due(), before)
	notices, err := n.Notices(t.Context(), core.ID{})
	expect.NoError(t, err)
	expect.Len(t, notice.CallSheet(notices), 1, "no lead is asked to chase him")
}
