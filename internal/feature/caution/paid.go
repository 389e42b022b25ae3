package caution

import (
	"settle.example/settle/internal/feature/older"
	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/marketplace"
)

// markingPaid says what a payment leaves out, and whose computers may not show one host's.
func (c *checker) markingPaid(command rentpaid.Marking, drafts []marketplace.Draft) error {
	for _, sentence := range command.Surprises() {
		c.add(Read, sentence)
	}
	var hosts []marketplace.ID
	for _, draft := range drafts {
		if fact, ok := draft.Fact.(*marketplace.PayeePaid); ok {
			hosts = append(hosts, fact.Host)
		}
	}
	if len(hosts) == 0 {
		return nil
	}
	warning, err := older.Before(c.View, older.PayeePayments, hosts...)
	c.add(Read, warning.String())
	return err
}
