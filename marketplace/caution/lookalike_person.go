package caution

import (
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers/match"
)

// askIfDifferent asks about anyone who may be a stopped person under another name. It comes before approving them, which
// ends the comparison, and before sending them a guest. It only asks about stops that the user may know of.
func (c *checker) askIfDifferent(people []core.ID, rooms ...core.ID) error {
	found, err := safety.CheckLookalikes(c, people, rooms)
	c.ask(DifferentPerson, found.Alike...)
	return err
}

// addingHost only warns, because the new member is still compared with the stops afterwards.
func (c *checker) addingHost(room core.ID) error {
	found, err := safety.CheckLookalikes(c, nil, []core.ID{room})
	c.add(CheckFirst, found.Alike...)
	return err
}

// naming warns of a newly named driver, buddy or mentor who may be someone who is stopped.
func (c *checker) naming(was, is core.Personal) error {
	before := namedIn(was)
	for i, who := range namedIn(is) {
		if who.name == "" || who == before[i] {
			continue
		}
		alike, err := safety.Guards{}.Resembles(c, who.name, who.phone)
		if err != nil {
			return err
		}
		for _, sentence := range alike {
			c.add(CheckFirst, sentence+" Settle will treat them as unavailable unless they are added and approved.")
		}
	}
	return nil
}

type nameAndNumber struct{ name, phone string }

func namedIn(p core.Personal) []nameAndNumber {
	driver, phone := p.Meeter()
	return []nameAndNumber{{driver, phone}, {p.Buddy, p.BuddyPhone}, {p.Mentor, p.MentorPhone}}
}

// takingOn warns whoever adds or matches a named helper.
func (c *checker) takingOn(guest core.ID, kind core.OfferKind) error {
	h, err := match.HelperOf(c, guest, kind)
	if err != nil || h.Member.IsZero() {
		c.add(CheckFirst, h.Alike...)
		return err
	}
	c.add(Read, h.Clearance.Warning())
	return c.warnAbout([]core.ID{guest, h.Member})
}
