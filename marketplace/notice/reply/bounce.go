package reply

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// bounces lists a delivery report for each known person who it names, unless it is already listed under a request.
func (p *planner) bounces(m Message, items []Item) ([]Item, error) {
	if err := p.readSenders(); err != nil {
		return nil, err
	}
	if p.former == nil {
		if err := p.store.WithView(p.ctx, p.readFormerAddresses); err != nil {
			return nil, err
		}
	}
	listed, failed := items != nil, strings.TrimSpace(m.failed)
	toHelper := listed
	for _, who := range p.mentioned(cmp.Or(failed, m.Body)) {
		if failed != "" || !toHelper { // an email to a host or driver can give the guest's address
			packs, err := p.bouncedPacks(m, who)
			if err != nil {
				return nil, err
			}
			if items = append(items, packs...); packs != nil && who.notices == nil {
				continue
			}
		}
		toHelper = toHelper || who.notices != nil
		it := newItem(m, ToDecide, undelivered("An email", who.name))
		if p.untell(&it, who) {
			items = append(slices.DeleteFunc(items, func(other Item) bool {
				return other.question != nil && other.question.person == who.person && other.Request == nil
			}), it)
		} else if !listed {
			if it.IsArrival = len(who.arrivals) > 0; it.IsArrival {
				it.About = who.arrivals[0]
			}
			items = append(items, it)
		}
	}
	if items == nil { // a copied row does not name the address
		items = []Item{newItem(m, ToDecide, "An email has not been delivered. Open this report to check who it was for.")}
	}
	return items, nil
}

// bouncedPacks lists the report for each guest at an address whose pack should no longer count as sent.
func (p *planner) bouncedPacks(m Message, who sender) (items []Item, _ error) {
	var at core.Instant
	if !m.sent.IsZero() {
		at = core.InstantOf(m.sent)
	}
	err := p.store.WithView(p.ctx, func(v command.View) error {
		for _, guest := range p.open {
			if !slices.Contains(who.arrivals, guest.id) {
				continue
			}
			a, err := v.Arrival(guest.id)
			if err != nil {
				return err
			}
			command, err := arrivals.PackBounce(v, a, at)
			if err != nil {
				return err
			}
			if command != nil {
				it := newItem(m, Ready, undelivered("An email", guest.name)+" Then send their pack again.")
				it.About, it.IsArrival, it.command = guest.id, true, command
				it.Summary = guest.name + " may not have their latest arrival pack."
				items = append(items, it)
			}
		}
		return nil
	})
	return items, err
}
