package safety

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// A registrar can add a computer in a lead's name and keep it. So a lead's computer that was added by someone who has
// been stopped or reported counts as theirs, until another lead confirms it.

// UnconfirmedComputers returns those computers, each with the person who added it.
func (Guards) UnconfirmedComputers(v command.View) (map[core.DeviceID]core.ID, error) {
	return withDesk(v, func(d *desk) (map[core.DeviceID]core.ID, error) { return d.unconfirmed(), nil })
}

func (d *desk) unconfirmed() map[core.DeviceID]core.ID {
	if !isStaff(d.me) {
		return nil
	}
	type key struct{}
	return cached(d, key{}, func() map[core.DeviceID]core.ID {
		all := map[core.DeviceID]core.ID{}
		d.eachUnshared(func(t *thread, _ []*event, hidden []core.ID) {
			for _, r := range d.lacking(t, t.events[0]) {
				for _, device := range r.devices {
					if by := d.adderAmong(hidden, device, t.events[0]); !by.IsZero() && !slices.Contains(hidden, r.Person) {
						all[device] = by
					}
				}
			}
		})
		return all
	})
}

// eachUnshared visits the stops, and the incidents that some reader lacks. It decrypts no other incident.
func (d *desk) eachUnshared(visit func(t *thread, read []*event, hidden []core.ID)) {
	for _, s := range d.stops().all {
		visit(s.thread, s.read, s.hidden)
	}
	d.eachUnsharedIncident(func(x *incident) { visit(x.thread, x.read, x.hidden) })
}

// adderAmong returns which of some people invited a computer, directly or through computers added since an event.
func (d *desk) adderAmong(people []core.ID, id core.DeviceID, since *event) core.ID {
	direct := true
	for range d.sys.Devices { // bounds the chain
		device := d.sys.Devices[id]
		if device == nil || since.lists(id) {
			break
		}
		i := slices.IndexFunc(d.sys.Invitations, func(x core.Invitation) bool { return slices.Contains(x.Uses, id) })
		if i < 0 {
			id = device.Of
			continue
		}
		invitation := d.sys.Invitations[i]
		if !direct && invitation.At < since.entries[0].Clock.Instant() {
			break
		}
		if slices.Contains(people, invitation.By) {
			return invitation.By
		}
		id, direct = invitation.Ref.Device, false
	}
	return core.ID{}
}

// addedBy returns the unconfirmed computers that some people added.
func (d *desk) addedBy(people []core.ID) (all []core.DeviceID) {
	for id, by := range d.unconfirmed() {
		if slices.Contains(people, by) && d.sys.Devices[id].Person != d.confirming {
			all = append(all, id)
		}
	}
	slices.SortFunc(all, func(a, b core.DeviceID) int { return slices.Compare(a[:], b[:]) })
	return all
}

// withoutAddedBy drops those computers from a note's readers.
func (d *desk) withoutAddedBy(hidden []core.ID, readers []reader) (rest []reader) {
	added := d.addedBy(hidden)
	for _, r := range readers {
		r.devices = slices.DeleteFunc(slices.Clone(r.devices), func(id core.DeviceID) bool { return slices.Contains(added, id) })
		if len(r.devices) > 0 {
			rest = append(rest, r)
		}
	}
	return rest
}

// unconfirmedOwners returns the people in whose names those computers are.
func (d *desk) unconfirmedOwners() (people []core.ID) {
	for id := range d.unconfirmed() {
		people = with(people, d.sys.Devices[id].Person)
	}
	slices.SortFunc(people, compareIDs)
	return people
}

// ConfirmComputers says that a lead or coordinator really has the computers that were added in their name. They are then
// given the stops and incidents that were held back.
type ConfirmComputers struct{ Person core.ID }

// Decide implements [command.Command].
func (c ConfirmComputers) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		if !slices.Contains(d.unconfirmedOwners(), c.Person) {
			return core.Errorf(core.Refused, "This person has no computer for you to confirm. Check your tasks.")
		}
		d.confirming = c.Person
		d.eachUnshared(d.copyForNewReaders)
		return nil
	})
}
