package mail

import (
	"fmt"
	"testing"
	"time"

	"settle.example/settle/internal/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

func TestAStopChangesNoEmail(t *testing.T) {
	n := newNode(t, 2)
	due := func() string {
		emails, err := n.DueEmails(t.Context(), m.InstantOf(time.Date(2027, time.March, 1, 10, 0, 0, 0, time.UTC)))
		expect.NoError(t, err)
		expect.Len(t, emails, 2)
		return fmt.Sprint(emails[0].Subject, emails[0].Body, emails[1].Subject, emails[1].Body)
	}
	before := due()
	pairings, err := n.Pairings(t.Context(), m.PairingFilter{})
	expect.NoError(t, err)
	n.do(safety.Report{Pairing: pairings[0].Pairing, Kind: safety.KindSafety, Text: "He followed her home."})
	stops, err := safety.ReadAll(t.Context(), n, safety.Stops)
	expect.NoError(t, err)
	expect.Len(t, stops, 1)
	expect.Equal(t, due(), before)
}
