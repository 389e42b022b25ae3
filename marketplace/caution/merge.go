package caution

import (
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// mergingHosts warns that a merge would combine 2 amounts that finance has been sent separately.
func (c *checker) mergingHosts(join merge.Merge) error {
	view, ok := command.ViewAs[payment.View](c)
	if !ok {
		return nil
	}
	var lists []payment.ListKey
	open := map[payment.ListKey]*[2]core.Pence{}
	for i, host := range []core.ID{join.Keep, join.Duplicate} {
		rent, err := view.HostRent(host)
		if err != nil {
			return err
		}
		for _, a := range rent {
			if open[a.List] == nil {
				open[a.List] = &[2]core.Pence{}
				lists = append(lists, a.List)
			}
			if a.State == payment.Sent {
				open[a.List][i] += a.Pence
			}
		}
	}
	for _, list := range lists {
		if kept, duplicate := open[list][0], open[list][1]; kept != 0 && duplicate != 0 {
			c.add(CheckFirst, "Finance’s list for "+payment.MonthProgress{First: list.Month}.Name()+" has "+payment.DescribeNet(kept)+
				" for one of these records, and "+payment.DescribeNet(duplicate)+" for the other. Merging combines the amounts in Settle, "+
				"but not on that list. Record any payment while the records are separate.")
		}
	}
	return nil
}
