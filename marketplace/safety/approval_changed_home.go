package safety

import (
	"cmp"
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// ChangedHome has kept its visit although its address changed, because an earlier version took that for a correction.
// [rooms.RecordMove] says that it was a move, and recording the visit again says that it was not.
type ChangedHome struct {
	Host, Room core.ID
	Name       string
	Was, Is    string // empty if only the host can read the change
	Visited    core.Date
}

func (d *desk) changedHomes(wanted func(*core.Person) bool) (all []ChangedHome) {
	entries, err := d.index.HomeChanges()
	d.found(err)
	versions, edits := map[core.ID][]*core.Entry{}, map[core.Ref]*core.RecordEdited{}
	for _, e := range entries {
		switch f := e.Fact.(type) {
		case *core.HomeAdded, *core.HomeChanged:
			versions[e.Subject] = append(versions[e.Subject], e)
		case *core.RecordEdited:
			edits[core.Ref{Device: e.Ref.Device, Seq: e.Ref.Seq - 1}] = f
		}
	}
	keepsAddress := func(e *core.Entry) bool { return edits[e.Ref] != nil && len(edits[e.Ref].Fields) == 0 }
	guessed := func(e *core.Entry) bool { return edits[e.Ref] == nil || !edits[e.Ref].Asked }
	for _, r := range privateRooms(d.rooms(command.RoomSet{Homes: slices.Collect(maps.Keys(versions))})) {
		p, addresses := d.sys.Persons[r.Host], slices.DeleteFunc(versions[r.Home], keepsAddress)
		delete(versions, r.Home) // one question for all its rooms
		if p == nil || !wanted(p) || d.sys.HasLeft(p.ID, 0) || len(addresses) < 2 || !slices.ContainsFunc(addresses[1:], guessed) {
			continue
		}
		if home, changed := d.compareWithVisit(r, addresses, guessed); changed {
			all = append(all, home)
		}
	}
	return all
}

// compareWithVisit follows the address that was visited through any corrections that someone has answered for.
func (d *desk) compareWithVisit(r command.RoomPlace, addresses []*core.Entry, guessed func(*core.Entry) bool) (ChangedHome, bool) {
	visit, home := d.lastVisit(r), ChangedHome{Host: r.Host, Room: r.ID, Name: d.personName(r.Host)}
	hidden := false
	for i, e := range addresses {
		address := d.open(e.Ref)[core.FieldAddress]
		unchecked := i > 0 && guessed(e) && !visit.covers(e)
		hostTypedUnreadable := unchecked && address == "" && d.authorOf(e).Person == r.Host
		hidden = hidden || hostTypedUnreadable

		correctsVisitedHome := !unchecked && rooms.IsSameAddress(home.Was, home.Is)
		if home.Was == "" || visit.covers(e) || correctsVisitedHome {
			home.Was = cmp.Or(address, home.Was)
		}
		home.Is = cmp.Or(address, home.Is)
	}
	if home.Visited = visit.on; hidden {
		home.Was, home.Is = "", ""
	}
	return home, !visit.on.IsZero() && (hidden || !rooms.IsSameAddress(home.Was, home.Is))
}

// visit is the latest word on a home's check.
type visit struct {
	on       core.Date // zero if there is none
	recorded core.Clock
	repeated bool // with the same date, to say that it is still the same home
}

func (v visit) covers(change *core.Entry) bool {
	return change.Clock < v.recorded && (v.repeated || change.Clock.Instant().Date() <= v.on)
}

func (d *desk) lastVisit(r command.RoomPlace) (last visit) {
	var list checkList
	for _, e := range d.approvalEntries(r.Host) {
		before, was := slices.Clone(list), last
		list = list.read(d.open(e.Ref).lines(fieldChecks))
		for _, c := range list {
			if c.check == CheckHome && d.isAt(r, c.place) && !slices.Contains(before, c) {
				last = visit{c.on, e.Clock, c.on == was.on}
			}
		}
	}
	return last
}
