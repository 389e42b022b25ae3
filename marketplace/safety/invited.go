package safety

import (
	"slices"

	"settle.example/settle/marketplace"
)

// Invited is someone who is kept from guests and had no computer at the stop, but now has one or an invitation.
type Invited struct {
	Person marketplace.ID
	Guests []marketplace.ID
	Unused []marketplace.Ref // invitations
	Joined bool
}

// invited finds what MayInvite cannot refuse: a registrar's invitation, or one from before the stop.
func (d *desk) invited(orgs []string) (all []Invited) {
	for _, s := range d.stops().all {
		for _, person := range s.hidden {
			joined := d.firstJoined(person)
			x := Invited{Person: person, Unused: d.unusedInvitations(ids(person)), Joined: !joined.IsZero()}
			if x.Joined && joined <= s.since || !x.Joined && len(x.Unused) == 0 {
				continue
			}
			for _, a := range d.currentGuests(s, orgs) {
				x.Guests = append(x.Guests, a.ID)
			}
			if i := slices.IndexFunc(all, func(other Invited) bool { return other.Person == person }); i >= 0 {
				all[i].Guests = with(all[i].Guests, x.Guests...)
			} else if len(x.Guests) > 0 {
				all = append(all, x)
			}
		}
	}
	return all
}

// unusedInvitations returns those that could still give some people a computer.
func (d *desk) unusedInvitations(people []marketplace.ID) (all []marketplace.Ref) {
	for n := range d.sys.Invitations {
		if i := &d.sys.Invitations[n]; slices.Contains(people, i.Person) && !i.Withdrawn {
			if state := i.StateAt(d.now); state == marketplace.InvitationOpen || state == marketplace.InvitationUsedTwice {
				all = append(all, i.Ref)
			}
		}
	}
	return all
}

// firstJoined returns when the oldest of a person's computers joined, or zero if they have none.
func (d *desk) firstJoined(person marketplace.ID) marketplace.Instant {
	type key struct{}
	return cached(d, key{}, func() map[marketplace.ID]marketplace.Instant {
		rows, err := d.index.Membership()
		d.found(err)
		first := map[marketplace.ID]marketplace.Instant{}
		for _, row := range rows {
			device := d.sys.Devices[row.Ref.Device]
			if device == nil || device.Revoked || device.Joined != row.Ref {
				continue
			}
			if at, ok := first[device.Person]; !ok || row.Clock.Instant() < at {
				first[device.Person] = row.Clock.Instant()
			}
		}
		return first
	})[person]
}
