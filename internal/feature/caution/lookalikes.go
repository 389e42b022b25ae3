package caution

import (
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

// admitting warns whoever adds or approves someone who may be a stopped person under another name.
func (c *checker) admitting(people []marketplace.ID, rooms ...marketplace.ID) error {
	found, err := safety.CheckLookalikes(c, people, rooms)
	c.add(CheckFirst, found.Alike...)
	return err
}
