package diary

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

const staffRoles = core.RoleLead | core.RoleCoordinator

// desk answers one query or command. It keeps the first failure to read, which then replaces the answer.
type desk struct {
	view  command.View
	index command.Index
	sys   *core.System
	me    core.Actor
	today core.Date
	err   error

	subjects map[core.ID]*subject
	staff    map[string][]core.Actor // see staffAt
}

func withDesk[T any](v command.View, f func(*desk) T) (none T, _ error) {
	d := &desk{
		view: v, index: v.Index(), sys: v.System(), me: v.Actor(), today: core.DateOf(v.Now()),
		subjects: map[core.ID]*subject{}, staff: map[string][]core.Actor{},
	}
	answer := f(d)
	if d.err != nil {
		return none, d.err
	}
	return answer, nil
}

// found keeps a failure for later. A record that has not arrived is not one.
func (d *desk) found(err error) bool {
	if err != nil && core.CodeOf(err) != core.NotFound {
		d.err = cmp.Or(d.err, err)
	}
	return err == nil
}

func (d *desk) book() *notebook {
	if !d.me.Roles.Has(staffRoles) {
		return &notebook{}
	}
	notes, err := d.index.OpenNotes()
	if !d.found(err) {
		return &notebook{}
	}
	return bookOf(notes)
}

func (d *desk) memberName(id core.ID) string {
	const unknown = "a former member"
	p := d.sys.Persons[id]
	if p == nil {
		return unknown
	}
	text, err := d.view.Text(p.Name)
	d.found(err)
	return cmp.Or(text[core.FieldName], unknown)
}

func (d *desk) writerOf(l *Line) core.ID {
	_, author := d.sys.StandingOf(l.Ref)
	return author.Person
}

// Nobody is the subject of a general reminder. It is not zero, so that a missing ID never widens a note's readers.
var Nobody = core.ID{0xff}

// subject is the person whom a note is about.
type subject struct {
	records []core.ID     // the one that stays comes first; none if this computer does not know the person
	guest   *core.Arrival // nil for a member
	org     string
	erased  bool
	isRoom  bool // it stands for a host who is waiting to be added

	exclusion *command.Exclusion // see desk.exclusion
}

func (d *desk) subject(id core.ID) *subject {
	switch {
	case d.subjects[id] != nil:
	case id == Nobody:
		d.subjects[id] = &subject{records: []core.ID{Nobody}, org: d.me.Org}
	case d.sys.Persons[id] != nil:
		d.subjects[id] = d.member(id)
	default:
		d.subjects[id] = d.guest(id)
	}
	return d.subjects[id]
}

func (d *desk) member(id core.ID) *subject {
	merges, err := d.view.Index().Merges()
	d.found(err)
	s := &subject{records: merges.Records(id), org: d.sys.Persons[merges.Kept(id)].Org}
	s.erased = slices.ContainsFunc(s.records, func(record core.ID) bool {
		marks, err := d.index.Erasures(record)
		return d.found(err) && len(marks) > 0
	})
	return s
}

func (d *desk) guest(id core.ID) *subject {
	records, err := guests.RecordsOf(d.view, id)
	if !d.found(err) {
		return d.hostOf(id)
	}
	s := &subject{guest: records[0], org: records[0].Facts.Org}
	for _, a := range records {
		s.records = append(s.records, a.ID)
		s.erased = s.erased || a.Erased
	}
	return s
}

func (d *desk) nameOf(s *subject) string {
	if s.records[0] == Nobody {
		return ""
	}
	if s.guest == nil {
		return d.memberName(s.records[0])
	}
	name, err := d.index.ArrivalName(s.guest.ID)
	d.found(err)
	return name
}
