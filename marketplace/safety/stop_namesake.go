package safety

import (
	"cmp"
	"crypto/sha256"
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// originNamesake marks a stop that Settle began because of a name.
const originNamesake = "namesake"

// stopNamesakes stops a host or volunteer who was added after someone of the same name was stopped, by whatever route.
// A coordinator resumes it if they are someone else, and it then does not return.
func (d *desk) stopNamesakes() {
	stops := map[string]*stop{}
	for _, s := range slices.Backward(d.stops().all) { // the oldest counts
		if d.sys.Persons[s.person] != nil && !s.namesake {
			for _, name := range append(d.namesOf(s.person), s.name) {
				stops[firstAndLast(name)] = s
			}
		}
	}
	if delete(stops, ""); len(stops) == 0 {
		return
	}
	for _, person := range slices.SortedFunc(maps.Keys(d.sys.Persons), compareIDs) {
		p := d.sys.Persons[person]
		if !p.Roles.Has(members.ImportedRoles) || person == d.me.Person || d.stops().people[person] {
			continue
		}
		var s *stop
		for _, name := range d.namesOf(person) {
			s = cmp.Or(s, stops[firstAndLast(name)])
		}
		if s == nil || !d.addedSince(p, s) {
			continue
		}
		sum := sha256.Sum256(slices.Concat([]byte("settle/stop/namesake"), s.id[:], person[:]))
		if id := core.ID(sum[:16]); len(d.threads(core.NoteStop, id)) == 0 {
			target := d.coverOfPerson(person)
			target.hidden = with(target.hidden, s.hidden...) // it would give the first stop away
			content := d.keepName(target.fields(), person)
			content[fieldOrigin] = originNamesake
			d.add(&thread{id: id, topic: core.NoteStop}, 0, target.hidden, content)
		}
	}
}

// namesOf includes former names, so that changing a name does not get round a stop.
func (d *desk) namesOf(person core.ID) (names []string) {
	for _, ref := range d.sys.Persons[person].Names() {
		names = append(names, d.text(ref, core.FieldName))
	}
	return names
}

func (d *desk) addedSince(p *core.Person, s *stop) bool {
	past, ok := command.ViewAs[command.PastView](d.View)
	if !ok {
		return true
	}
	since := s.since
	if d.text(d.sys.Persons[s.person].Name, core.FieldName) == "" {
		since -= day // nothing else would show an erased person's second record, so allow for a slow clock
	}
	first := p.Added()
	added, err := past.Written(first.Device, first.Seq, first.Seq)
	return d.found(err) && len(added) > 0 && added[0].Clock.Instant() > since
}
