package notice

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
)

// Desk decides who is told what, from a store's plain rows. The who_ files have its rules.
type Desk struct {
	command.Desk
	store Records

	since    core.Instant // anything that happened by then is no longer news
	upgrades *Upgrades
	overTLS  *safety.KeptAwayRule // set while writing emails that may name guests
}

// NewDesk returns a desk for one query.
func NewDesk(store Records) *Desk {
	d := &Desk{Desk: command.DeskOf(store.View()), store: store}
	d.since = d.Now - NewsDays*day
	return d
}

func (d *Desk) upgraded() *Upgrades {
	if d.upgrades == nil {
		d.upgrades = new(d.store.Upgrades())
	}
	return d.upgrades
}

// keptAway returns who is kept from which guests. A node has this too, although it cannot read stops.
func (d *Desk) keptAway() *safety.KeptAwayRule {
	rule, err := safety.Guards{}.KeptAway(d.View)
	if err != nil {
		d.store.Keep(err)
		return &safety.KeptAwayRule{}
	}
	return rule
}

func (d *Desk) isKeptFromAnyone(person core.ID) bool {
	return d.keptAway().KeepsFromAnyone(core.Actor{Person: person})
}

// isLead reports whether a person can read what is sealed to leads.
func (d *Desk) isLead(person core.ID) bool {
	return d.Sys.Reachable(person) && d.Sys.Persons[person].Roles.Has(core.RoleLead|core.RoleCoordinator)
}

func (d *Desk) opened(entry core.Ref) map[core.Field]string {
	fields, err := d.View.Opened(entry)
	d.store.Keep(err)
	return fields
}

func (d *Desk) authorOf(e *core.Entry) core.ID {
	_, author := d.Sys.StandingOf(e.Ref)
	return author.Person
}

func (d *Desk) contactChoices(person core.ID) members.ContactDetails {
	contact, err := members.ContactChoicesOf(d.View, person)
	d.store.Keep(err)
	return contact
}

func (d *Desk) contactHistory(person core.ID) members.ContactHistory {
	history, err := members.ContactHistoryOf(d.View, person)
	d.store.Keep(err)
	return history
}

// pairing returns nil twice if it is not here.
func (d *Desk) pairing(id core.ID) (*core.Offer, *core.Pairing) {
	offer, err := d.View.OfferOfPairing(id)
	if err != nil {
		d.store.Keep(err)
		return nil, nil
	}
	if p, found := offer.PairingByID(id); found {
		return offer, p
	}
	return nil, nil
}

// Progress returns how far some entries, which were written at a time, have got towards a person.
func (d *Desk) Progress(person core.ID, at core.Instant, entries []core.Ref) computer.Delivery {
	return d.store.Tracker().Progress(person, at, entries, d.store.Holds)
}
