package caution

import (
	"cmp"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// erasing gives the reference for rent that finance has been sent, because later copies of the list will have no name.
func (c *checker) erasing(erase amend.ErasePerson, drafts []core.Draft) error {
	view, ok := command.ViewAs[payment.View](c)
	if !ok || drafts == nil {
		return nil
	}
	merges, err := view.Index().Merges()
	if err != nil {
		return err
	}
	host := merges.Kept(cmp.Or(erase.Person, c.Actor().Person))
	rent, err := view.HostRent(host)
	unpaid := rent.Total(payment.Sent) + rent.ToRecover()
	person := c.System().Persons[host]
	if err != nil || unpaid <= 0 || person == nil {
		return err
	}
	text, err := c.Text(person.Name)
	whose, their := cmp.Or(text[core.FieldName], "this host")+"’s", "their"
	if host == c.Actor().Person {
		whose, their = "your", "your"
	}
	c.add(CheckFirst, unpaid.String()+" of "+whose+" rent is not marked as paid. Erasing removes "+their+
		" name and contact details, but any unpaid rent is still owed. Make sure that the finance team has "+their+
		" details for payee reference "+payment.PayeeReference(host)+".")
	return err
}
