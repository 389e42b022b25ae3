package safety

import (
	"crypto/sha256"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// What stops, incidents and approvals make of two records of one member. Stops and incidents keep the record that they
// were written about and follow the merge when they are read, so that undoing it puts them back.

func (d *desk) merges() command.Merges {
	if d.merged == nil {
		merges, err := d.View.Index().Merges()
		d.found(err)
		d.merged = &merges
	}
	return *d.merged
}

// allRecords adds the other records of some members.
func (d *desk) allRecords(people []core.ID) []core.ID {
	for _, id := range people {
		people = with(people, d.merges().Records(id)...)
	}
	return people
}

// followMerges makes a cover apply to all of its person's records.
func (d *desk) followMerges(c *cover) {
	c.person = d.merges().Kept(c.person)
	c.duplicates, c.hidden = d.merges().Duplicates(c.person), d.allRecords(c.hidden)
}

// stopOtherRecords gives each record of a stopped person its own stop. Older versions need that, and it means that only
// a coordinator can lift the stop: undoing the merge does not.
func (d *desk) stopOtherRecords() {
	done := map[core.ID]bool{}
	for _, s := range d.stops().all {
		done[s.recorded] = true
	}
	for _, s := range d.stops().all {
		for _, person := range with(s.duplicates, s.person) {
			sum := sha256.Sum256(slices.Concat([]byte("settle/stop/merged"), s.id[:], person[:]))
			if id := core.ID(sum[:16]); !done[person] && len(d.threads(core.NoteStop, id)) == 0 {
				done[person] = true
				d.stop(id, cover{person: person, hidden: s.hidden})
			}
		}
	}
}

// CarryChecks records a duplicate's checks for the record that stays, as part of a merge. A home visit counts only for
// the home that was seen. It never replaces a later or a withdrawn check, or copies checks that the person recorded.
type CarryChecks struct{ From, To core.ID }

// Decide implements [command.Command].
func (c CarryChecks) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		theirOwn := func(e *core.Entry) bool { return d.authorOf(e).Person == c.To }
		list, complete := d.checksOf(c.To)
		if !complete || !d.mayRecordFor(c.From) || !d.mayRecordFor(c.To) || slices.ContainsFunc(d.approvalEntries(c.From), theirOwn) {
			return nil
		}
		before := list.String()
		if home, ok := d.firstHome(c.To); ok { // or the visit could pass to a room that the duplicate listed earlier
			if i := list.index(CheckHome, place{}); i >= 0 && !list[i].on.IsZero() {
				list = list.carried(CheckHome, home, list[i].on).set(CheckHome, place{}, 0)
			}
		}
		theirs, _ := d.checksOf(c.From)
		for _, made := range theirs {
			if made.check == CheckHome && made.id.IsZero() {
				home, listed := d.firstHome(c.From)
				if _, other := d.firstHome(c.To); !listed && other {
					continue // nothing says that this is the home that was seen
				}
				made.place = home
			}
			list = list.carried(made.check, made.place, made.on)
			for _, same := range d.homesAt(made.place, c.From, c.To) {
				list = list.carried(made.check, same, made.on)
			}
		}
		if list.String() != before {
			d.writeChecks(d.sys.Persons[c.To], list)
		}
		return nil
	})
}

// homesAt returns the homes of one record that have the address of another record's home.
func (d *desk) homesAt(home place, of, other core.ID) (same []place) {
	for _, seen := range d.roomsOf(of) {
		for _, r := range d.roomsOf(other) {
			if d.houseOf(seen) == home && matches(d.addressOf(seen), d.addressOf(r), rooms.IsSameAddress) {
				same = with(same, d.houseOf(r))
			}
		}
	}
	return same
}

// CarryVisit makes the home visit to one listing count for another listing of the same bed.
type CarryVisit struct{ From, To core.ID }

// Decide implements [command.Command].
func (c CarryVisit) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		from, to := d.rooms(command.RoomSet{IDs: ids(c.From)}), d.rooms(command.RoomSet{IDs: ids(c.To)})
		if len(from) == 0 || len(to) == 0 || from[0].Host != to[0].Host || from[0].Outcode != to[0].Outcode || !d.mayRecordFor(to[0].Host) {
			return nil
		}
		list, complete := d.checksOf(to[0].Host)
		before := list.String()
		for _, made := range slices.Clone(list) {
			if made.check == CheckHome && !made.on.IsZero() && d.isAt(from[0], made.place) {
				list = list.carried(CheckHome, d.houseOf(to[0]), made.on)
			}
		}
		if complete && list.String() != before {
			d.writeChecks(d.sys.Persons[to[0].Host], list)
		}
		return nil
	})
}

func (l checkList) carried(check Checks, at place, on core.Date) checkList {
	if i := l.index(check, at); i >= 0 && (l[i].on.IsZero() || l[i].on > on) {
		return l
	}
	return l.set(check, at, on)
}

func (d *desk) mayRecordFor(person core.ID) bool {
	p := d.sys.Persons[person]
	return p != nil && person != d.me.Person && d.actsFor(d.me, p.Org)
}

// firstHome returns the home that a visit without a place applies to.
func (d *desk) firstHome(host core.ID, except ...core.ID) (place, bool) {
	for _, r := range d.roomsOf(host) {
		if r.Supply == core.SupplyHome && !slices.Contains(except, r.ID) {
			return placeOf(r), true
		}
	}
	return place{}, false
}

// ReturnChecks undoes [CarryChecks]. Checks with other dates that were recorded since the merge stay.
type ReturnChecks struct {
	From, To core.ID // as they were carried
	Merged   core.Clock
	Rooms    []core.ID // that go back to From
}

// Decide implements [command.Command].
func (c ReturnChecks) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) error {
		if !d.mayRecordFor(c.To) {
			return nil
		}
		var earlier checkList
		for _, e := range d.approvalEntries(c.To) {
			if e.Clock < c.Merged {
				earlier = earlier.read(d.open(e.Ref).lines(fieldChecks))
			}
		}
		list, _ := d.checksOf(c.To)
		theirs, _ := d.checksOf(c.From)
		before := list.String()
		ownHome, hasHome := d.firstHome(c.To, c.Rooms...)
		for _, made := range slices.Clone(list) {
			if made.on.IsZero() || !slices.ContainsFunc(theirs, func(x madeCheck) bool { return x.check == made.check && x.on == made.on }) {
				continue
			}
			i := earlier.index(made.check, made.place)
			if i < 0 && made.check == CheckHome && hasHome && made.place == ownHome {
				i = earlier.index(CheckHome, place{})
			}
			var was core.Date
			if i >= 0 {
				was = earlier[i].on
			}
			list = list.set(made.check, made.place, was)
		}
		if list.String() != before {
			d.writeChecks(d.sys.Persons[c.To], list)
		}
		return nil
	})
}
