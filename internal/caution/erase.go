package caution

import (
	"cmp"

	"settle.example/settle/internal/rentpaid"
	"settle.example/settle/marketplace"
)

// rentView is the store's view.
type rentView interface {
	marketplace.View
	HostRent(host marketplace.ID) (rentpaid.Amounts, error)
}

// erasing warns that finance would be left with rent to pay, and no name.
func (c *checker) erasing(command marketplace.ErasePerson) error {
	view, ok := marketplace.ViewAs[rentView](c)
	if !ok {
		return nil
	}
	host := cmp.Or(command.Person, c.Actor().Person)
	rent, err := view.HostRent(host)
	unpaid := rent.Total(rentpaid.NotSent) + rent.Total(rentpaid.Sent)
	whose := "this host’s"
	if host == c.Actor().Person {
		whose = "your"
	}
	if unpaid > 0 {
		c.add(CheckFirst, unpaid.String()+" of "+whose+" rent is not marked as paid. After erasing, lists of rent owed will not show "+
			whose+" name. Make sure that the finance team knows who to pay for payee reference "+rentpaid.Reference(host)+".")
	}
	return err
}
