package safety

import (
	"bytes"
	"crypto/sha256"
	"slices"

	"settle.example/settle/marketplace/core"
)

// If every reader has been a host or volunteer, leads' computers name safe readers for each match, as a duty. The names
// must not tell the volunteer who hosts the guest. So they are those who have no room, or else any one safe reader, and
// they are kept for as long as they will do.

// copiedLeads returns the readers who were last named for a match.
func (d *desk) copiedLeads(pairing core.ID) []core.ID {
	copies := d.listed(ListLeads, pairing)
	if len(copies) == 0 {
		return nil
	}
	return copies[len(copies)-1].Fact.(*core.LeadsCopied).Leads
}

// copyLeads looks at the matches that some changes may affect, or at all of them.
func (d *desk) copyLeads(changes *Changes, all bool) {
	all = all || changes.Members
	if !all && len(changes.Listers) == 0 || d.isEveryTrustCovered() {
		return
	}
	offers := changes.Offers
	if all || slices.ContainsFunc(d.leadsAndCoordinators(), func(r reader) bool { return changes.Listers[r.Person] }) {
		var err error
		offers, err = d.index.OffersEverAsked()
		d.found(err)
	}

	for _, id := range slices.Compact(slices.SortedFunc(slices.Values(offers), compareIDs)) {
		o, err := d.Offer(id)
		if !d.found(err) || !d.isPartialMember(d.merges().Kept(o.Facts.Volunteer)) {
			continue
		}
		for _, p := range o.Pairings {
			d.copyLeadsFor(p, d.merges().Kept(o.Facts.Volunteer))
		}
	}
}

// isEveryTrustCovered reports whether no match that the actor deals with can need a copy. It saves reading them.
func (d *desk) isEveryTrustCovered() bool {
	sure := d.neverHelped(d.leadsAndCoordinators())
	isColleague := func(r reader) bool { return !d.isCoordinator() && r.Org == d.me.Org }
	return slices.ContainsFunc(sure, isCoordinator) || slices.ContainsFunc(sure, isColleague)
}

func (d *desk) isPartialMember(person core.ID) bool {
	return d.sys.Reachable(person) && !d.sys.Persons[person].Roles.Has(core.FullRoles)
}

func (d *desk) copyLeadsFor(p *core.Pairing, volunteer core.ID) {
	guest, err := d.Arrival(p.Facts.Arrival)
	if !d.found(err) || guest.Erased || !d.actsFor(d.me, guest.Facts.Org) {
		return
	}
	able := d.readersFor(guest.Facts.Org, nil)
	if len(d.neverHelped(able)) > 0 {
		return
	}
	copied := d.copiedLeads(p.ID)
	named := readersAmong(able, copied)
	if len(named) > 0 && !d.mayFollowGuest(p, volunteer) {
		return
	}

	safe := readersExcept(able, d.around(guest.ID, volunteer))
	leads := d.chooseLeads(p.ID, safe, copied)
	if !slices.Equal(leads, copied) {
		d.drafts = append(d.drafts, core.Draft{Fact: &core.LeadsCopied{Org: guest.Facts.Org, Pairing: p.ID, Leads: leads}})
	}
}

// mayFollowGuest is false if a change to a match's copy could tell its volunteer of a move that they must not hear of.
func (d *desk) mayFollowGuest(p *core.Pairing, volunteer core.ID) bool {
	state := p.StateAt(d.now)
	if state != core.PairingAsked && state != core.PairingAccepted || d.stops().people[volunteer] {
		return false
	}
	for _, t := range d.ties(d.guestRecords(ids(p.Facts.Arrival))) {
		if hasHosted(t) && t.Person == volunteer {
			return false
		}
	}
	return true
}

// chooseLeads drops a reader as soon as they list a room, which is before any guest can be booked into it.
func (d *desk) chooseLeads(pairing core.ID, safe []reader, copied []core.ID) []core.ID {
	var roomless, withRooms []core.ID
	lots := map[core.ID][]byte{}
	for _, r := range safe {
		rooms := d.roomsOf(r.Person)
		if len(rooms) == 0 {
			roomless = append(roomless, r.Person)
			continue
		}
		withRooms = append(withRooms, r.Person)
		// The volunteer lacks the room's ID, and so cannot tell whether anyone was passed over.
		lot := sha256.Sum256(slices.Concat(pairing[:], rooms[0].ID[:]))
		lots[r.Person] = lot[:]
	}

	candidates := roomless
	if len(roomless) == 0 {
		candidates = withRooms
	}
	kept := slices.DeleteFunc(slices.Clone(copied), func(person core.ID) bool { return !slices.Contains(candidates, person) })
	switch {
	case len(kept) > 0:
		return kept
	case len(roomless) > 0 || len(withRooms) == 0:
		return roomless
	}
	return ids(slices.MinFunc(withRooms, func(a, b core.ID) int { return bytes.Compare(lots[a], lots[b]) }))
}
