package caution

import (
	"settle.example/settle/internal/feature/older"
	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/membermerge"
	"settle.example/settle/marketplace/payment"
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

// mergingHosts warns that a merge would combine 2 amounts that finance has been sent separately.
func (c *checker) mergingHosts(command membermerge.Merge) error {
	view, ok := marketplace.ViewAs[payment.View](c)
	if !ok {
		return nil
	}
	var lists []rentpaid.List
	open := map[rentpaid.List]*[2]marketplace.Pence{}
	for i, host := range []marketplace.ID{command.Keep, command.Duplicate} {
		rent, err := view.HostRent(host)
		if err != nil {
			return err
		}
		for _, a := range rent {
			if open[a.List] == nil {
				open[a.List] = &[2]marketplace.Pence{}
				lists = append(lists, a.List)
			}
			if a.State == rentpaid.Sent {
				open[a.List][i] += a.Pence
			}
		}
	}
	for _, list := range lists {
		if kept, duplicate := open[list][0], open[list][1]; kept != 0 && duplicate != 0 {
			c.add(CheckFirst, "Finance’s list for "+rentpaid.Month{First: list.Month}.Name()+" has "+rentpaid.Leaves(kept)+
				" for one of these records, and "+rentpaid.Leaves(duplicate)+" for the other. Merging combines the amounts in Settle, "+
				"but not on that list. Record any payment while the records are separate.")
		}
	}
	return nil
}
