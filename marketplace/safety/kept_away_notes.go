package safety

import (
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

// KeptFromNotes returns who must not read the notes on the records of one guest or member. A note about a member or
// nobody can mention any guest, so it is kept from everyone who is kept from one.
func (g Guards) KeptFromNotes(v command.View, index command.TieIndex, records []core.ID) (command.Exclusion, error) {
	rule, err := g.KeptAway(v)
	if err != nil {
		return command.Exclusion{}, err
	}
	return withDesk(v, func(d *desk) (command.Exclusion, error) {
		x := command.Exclusion{Computers: slices.Collect(maps.Keys(d.unconfirmed())), Ended: rule.Ended}
		guests := records
		isMember := d.sys.Persons[records[0]] != nil
		if isMember || records[0] == diary.Nobody {
			guests = slices.Collect(maps.Keys(rule.Orders))
		}
		if isMember {
			x.Barred = d.coverOfPerson(records[0]).hidden
		}
		for _, guest := range guests {
			for _, o := range rule.Orders[guest] {
				x.Stops = with(x.Stops, o.Stop)
				x.Stopped = with(x.Stopped, o.People...)
				x.Computers = with(x.Computers, o.Computers...)
			}
		}
		ties, err := index.Ties(records)
		for _, t := range ties {
			isMembersRoom := !t.Room.ID.IsZero() && !t.Person.IsZero()
			if isMembersRoom && (t.Hosted || t.Open) {
				x.Barred = with(x.Barred, d.coverOfPerson(t.Person).hidden...)
			}
		}
		return x, err
	})
}
