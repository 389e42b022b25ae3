package caution

import (
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/giveaway"
)

func (c *checker) redacting(drafts []core.Draft) error {
	if len(drafts) > 0 {
		c.add(Read, giveaway.CopiesRemain)
	}
	return nil
}

// offering only warns, because an address may be a place to meet.
func (c *checker) offering(drafts []core.Draft) error {
	for _, d := range drafts {
		text := d.Private.Text
		if _, found := giveaway.Hide(text[core.FieldTitle]+"\n"+text[core.FieldOffers], true); found != nil {
			c.add(Read, "The offer includes “"+strings.Join(found, "” and “")+"”. Leads at every trust can read an offer, "+
				"so it should not give a home address or a door code. A public meeting place is fine.")
		}
	}
	return nil
}
