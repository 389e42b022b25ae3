package diary

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace"
)

const staffRoles = marketplace.RoleLead | marketplace.RoleCoordinator

// desk answers one query or command. It keeps the first failure to read, which then replaces the answer.
type desk struct {
	view  marketplace.View
	index marketplace.Index
	sys   *marketplace.System
	me    marketplace.Actor
	today marketplace.Date
	err   error

	subjects map[marketplace.ID]*subject
	staff    map[string][]marketplace.Actor // see staffAt
}

func withDesk[T any](v marketplace.View, f func(*desk) T) (none T, _ error) {
	d := &desk{
		view: v, index: v.Index(), sys: v.System(), me: v.Actor(), today: marketplace.DateOf(v.Now()),
		subjects: map[marketplace.ID]*subject{}, staff: map[string][]marketplace.Actor{},
	}
	answer := f(d)
	if d.err != nil {
		return none, d.err
	}
	return answer, nil
}

// found keeps a failure for later. A record that has not arrived is not one.
func (d *desk) found(err error) bool {
	if err != nil && marketplace.CodeOf(err) != marketplace.NotFound {
		d.err = cmp.Or(d.err, err)
	}
	return err == nil
}

func (d *desk) book() *Book {
	if !d.me.Roles.Has(staffRoles) {
		return &Book{}
	}
	notes, err := d.index.Diary()
	if !d.found(err) {
		return &Book{}
	}
	return bookOf(notes)
}

func (d *desk) memberName(id marketplace.ID) string {
	const unknown = "a former member"
	p := d.sys.Persons[id]
	if p == nil {
		return unknown
	}
	text, err := d.view.Text(p.Name)
	d.found(err)
	return cmp.Or(text[marketplace.FieldName], unknown)
}

func (d *desk) writerOf(l *Line) marketplace.ID {
	_, author := d.sys.StandingOf(l.Ref)
	return author.Person
}

// Nobody is the subject of a general reminder. It is not zero, so that a missing ID never widens a note's readers.
var Nobody = marketplace.ID{0xff}

// subject is the person whom a note is about.
type subject struct {
	records []marketplace.ID     // the one that stays comes first; none if this computer does not know the person
	guest   *marketplace.Arrival // nil for a member
	org     string
	erased  bool
	isRoom  bool // it stands for a host who is waiting to be added

	exclusion *marketplace.Exclusion // see desk.exclusion
}

func (d *desk) subject(id marketplace.ID) *subject {
	switch {
	case d.subjects[id] != nil:
	case id == Nobody:
		d.subjects[id] = &subject{records: []marketplace.ID{Nobody}, org: d.me.Org}
	case d.sys.Persons[id] != nil:
		d.subjects[id] = d.member(id)
	default:
		d.subjects[id] = d.guest(id)
	}
	return d.subjects[id]
}

func (d *desk) member(id marketplace.ID) *subject {
	merges, err := d.view.Index().Merges()
	d.found(err)
	s := &subject{records: merges.Records(id), org: d.sys.Persons[merges.Kept(id)].Org}
	s.erased = slices.ContainsFunc(s.records, func(record marketplace.ID) bool {
		marks, err := d.index.Erasures(record)
		return d.found(err) && len(marks) > 0
	})
	return s
}

func (d *desk) guest(id marketplace.ID) *subject {
	records, err := marketplace.RecordsOf(d.view, id)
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
