package diary

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func (d *desk) exclusion(s *subject) *command.Exclusion {
	if s.exclusion == nil {
		x, err := d.index.KeptFromNotes(s.records)
		d.err = cmp.Or(d.err, err)
		s.exclusion = &x
	}
	return s.exclusion
}

func (d *desk) actsFor(a core.Actor, org string) bool {
	return a.Speaks(org) || d.sys.IsLeadAt(a, org, d.today)
}

// mayRead decides who may read a trust's notes about a person today.
func (d *desk) mayRead(a core.Actor, s *subject, org string) bool {
	if !d.actsFor(a, org) || len(s.records) == 0 || s.erased {
		return false
	}
	x := d.exclusion(s)
	return !slices.Contains(x.Barred, a.Person) && !slices.Contains(x.Stopped, a.Person) && !slices.Contains(x.Computers, a.Device)
}

func (d *desk) shows(t *thread) bool {
	s := d.subject(t.about)
	return t.Until >= d.today && d.mayRead(d.me, s, t.Org) && !d.isUndone(t.Line, s)
}

// staffAt returns the computers of a trust's leads and of the coordinators.
func (d *desk) staffAt(org string) []core.Actor {
	all, known := d.staff[org]
	if known {
		return all
	}
	for id, device := range d.sys.Devices {
		if a, member := d.sys.ActorOf(id); member && !device.Revoked && d.actsFor(a, org) {
			all = append(all, a)
		}
	}
	slices.SortFunc(all, func(x, y core.Actor) int { return slices.Compare(x.Device[:], y.Device[:]) })
	d.staff[org] = all
	return all
}

// readers returns the computers that a new note is for.
func (d *desk) readers(s *subject, org string) []core.Actor {
	return slices.DeleteFunc(slices.Clone(d.staffAt(org)), func(a core.Actor) bool { return !d.mayRead(a, s, org) })
}

// isFor reports whether a computer should be able to read a line that is already written. Appointing yourself opens no
// earlier notes.
func (d *desk) isFor(a core.Actor, l *Line) bool {
	theirs := func(id core.DeviceID) bool {
		return d.sys.Devices[id] != nil && d.sys.Devices[id].Person == a.Person
	}
	hasAccess := func(then core.Actor) bool { return d.actsFor(then, l.Org) }
	if !slices.ContainsFunc(l.SealedTo, theirs) && d.sys.AppointedThemselves(a.Person, hasAccess) {
		return false
	}
	return !slices.Contains(l.ids(fieldBarred), a.Person) && d.mayRead(a, d.subject(l.id(fieldAbout)), l.Org)
}

func (d *desk) readersOf(t *thread) []core.Actor {
	return slices.DeleteFunc(slices.Clone(d.staffAt(t.Org)), func(a core.Actor) bool { return !d.isFor(a, t.Line) })
}

// reachesOwner reports whether a reminder's owner has a computer that may read it.
func (d *desk) reachesOwner(t *thread) bool {
	return slices.ContainsFunc(d.staffAt(t.Org), func(a core.Actor) bool { return a.Person == t.owner && d.isFor(a, t.Line) })
}

// Reader is someone who can be given a reminder.
type Reader struct {
	Person core.ID
	Name   string
}

func (d *desk) peopleAt(computers []core.Actor) (all []Reader) {
	for _, a := range computers {
		if r := (Reader{a.Person, d.memberName(a.Person)}); !slices.Contains(all, r) {
			all = append(all, r)
		}
	}
	slices.SortStableFunc(all, func(x, y Reader) int { return strings.Compare(x.Name, y.Name) })
	return all
}
