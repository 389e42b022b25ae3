package diary

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// refsInAnErasure is the most that one erasure can name.
const refsInAnErasure = 500

// Duties is what a computer has to do about some lines.
type Duties struct {
	Erasures []core.Draft              // of the lines about people who have been erased
	Keys     map[core.DeviceID][]*Line // to pass on
}

// DutiesFor works them out. wasPassed reports whether a computer has been passed a line's key already.
func DutiesFor(v command.View, lines []*Line, wasPassed func(core.DeviceID, *Line) bool) (Duties, error) {
	return withDesk(v, func(d *desk) Duties {
		var erased []*Line
		keys := map[core.DeviceID][]*Line{}
		for _, l := range lines {
			s := d.subject(l.id(fieldAbout))
			if s.erased || d.isUndone(l, s) {
				erased = append(erased, l)
				continue
			}
			for _, a := range d.staffAt(l.Org) {
				lacks := a.Device != d.me.Device && !slices.Contains(l.SealedTo, a.Device) && !wasPassed(a.Device, l)
				if lacks && d.isFor(a, l) && d.mayPass(l, s) {
					keys[a.Device] = append(keys[a.Device], l)
				}
			}
		}
		return Duties{d.erasures(erased), keys}
	})
}

// mayPass is false until this computer knows each stop that the writer knew. It could not tell who was left out on purpose.
func (d *desk) mayPass(l *Line, s *subject) bool {
	x := d.exclusion(s)
	unknown := func(stop core.ID) bool { return !x.Ended[stop] && !slices.Contains(x.Stops, stop) }
	return d.mayRead(d.me, s, l.Org) && !slices.ContainsFunc(l.ids(fieldStops), unknown)
}

func (d *desk) mayErase(l *Line) bool {
	return d.me.Roles.Has(core.RoleCoordinator) || d.writerOf(l) == d.me.Person
}

// erasures erases those of the lines that the user may.
func (d *desk) erasures(lines []*Line) (drafts []core.Draft) {
	var refs []core.Ref
	for _, l := range lines {
		if d.mayErase(l) {
			refs = append(refs, l.Ref)
		}
	}
	for some := range slices.Chunk(refs, refsInAnErasure) {
		drafts = append(drafts, core.Draft{Fact: &core.PartsErased{Refs: some}})
	}
	return drafts
}

// LeftAfterErasing is what erasing a person may leave. It is said every time, because a computer cannot tell who the
// notes that it cannot read are about.
const LeftAfterErasing = "any note that neither its writer nor a coordinator can erase, hidden until its deletion date"

// AwaitingErasure counts the hidden notes about an erased person that the user could read until then.
func AwaitingErasure(v command.View, person core.ID) (int, error) {
	return withDesk(v, func(d *desk) int {
		before := *d.subject(person)
		before.erased = false
		hidden := func(t *thread) bool { return !d.mayRead(d.me, &before, t.Org) }
		return len(slices.DeleteFunc(d.threadsAbout(d.book(), &before), hidden))
	})
}
