package marketplace

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// Merges says which members are duplicates of others. The zero value has none.
type Merges struct {
	said       map[ID]*Entry // by duplicate
	duplicates map[ID][]ID   // by the record that stays
}

// MergesIn replays the statements of kind member.merged, oldest first. One about someone who has had a computer does not
// count, even if they joined later: nobody can take over such a member.
func MergesIn(sys *System, statements []*Entry) Merges {
	if len(statements) == 0 {
		return Merges{}
	}
	m, joined := Merges{said: map[ID]*Entry{}, duplicates: map[ID][]ID{}}, map[ID]bool{}
	for _, d := range sys.Devices {
		joined[d.Person] = true
	}
	for _, e := range statements {
		f, ok := e.Fact.(*MemberMerged)
		switch {
		case !ok || joined[f.Person] || !sys.hasWorkedFor(f.Person, f.Org):
		case f.Into.IsZero():
			delete(m.said, f.Person)
		case m.said[f.Person] != nil: // two leads merged it while offline, and the first counts
		case sys.hasWorkedFor(f.Into, f.Org) && m.Kept(f.Into) != f.Person:
			m.said[f.Person] = e
		}
	}
	for _, id := range slices.SortedFunc(maps.Keys(m.said), func(a, b ID) int { return slices.Compare(a[:], b[:]) }) {
		m.duplicates[m.Kept(id)] = append(m.duplicates[m.Kept(id)], id)
	}
	return m
}

// hasWorkedFor includes former organisations, so that a merge survives a change of employer.
func (s *System) hasWorkedFor(person ID, org string) bool {
	p := s.Persons[person]
	return p != nil && slices.ContainsFunc(p.Terms, func(t Term) bool { return s.statesFor(org, t.Org, MaxDate) })
}

// Kept returns the record that stands for a member: the one that they were merged into, or else their own.
func (m Merges) Kept(person ID) ID {
	for m.said[person] != nil {
		person = m.said[person].Fact.(*MemberMerged).Into
	}
	return person
}

// Duplicates returns the records that were merged into one that stays.
func (m Merges) Duplicates(kept ID) []ID { return slices.Clip(m.duplicates[kept]) }

// AllKept returns the members who have duplicates, in no order.
func (m Merges) AllKept() []ID { return slices.Collect(maps.Keys(m.duplicates)) }

// Records returns all the records of a member, starting with the one that stays.
func (m Merges) Records(person ID) []ID {
	kept := m.Kept(person)
	return append([]ID{kept}, m.duplicates[kept]...)
}

// Since returns when a duplicate was merged. It is zero for any other member.
func (m Merges) Since(duplicate ID) Clock {
	if e := m.said[duplicate]; e != nil {
		return e.Clock
	}
	return 0
}

// DuplicateRecord is a record that was merged into a member's.
type DuplicateRecord struct {
	Person ID
	Name   string
}

// withoutDuplicates folds the names and email addresses of merged records into the ones that stay.
func withoutDuplicates(v View, all []KnownMember) ([]KnownMember, error) {
	merges, err := v.Index().Merges()
	if err != nil || len(merges.said) == 0 {
		return all, err
	}
	at := make(map[ID]int, len(all))
	for i := range all {
		at[all[i].ID] = i
	}
	for i := range all {
		for _, id := range merges.Duplicates(all[i].ID) {
			other := &all[at[id]]
			all[i].Emails = slices.Concat(other.Emails, all[i].Emails)
			all[i].Duplicates = append(all[i].Duplicates, *other)
		}
	}
	return slices.DeleteFunc(all, func(m KnownMember) bool { return merges.said[m.ID] != nil }), nil
}

// forDuplicates makes a member's merged records leave, return or change organisation with them, because those records
// still hold offers of help.
func (c ChangeRoles) forDuplicates(v View) (drafts []Draft, _ error) {
	merges, err := v.Index().Merges()
	for _, id := range merges.Duplicates(c.Person) {
		p := v.System().Persons[id]
		roles := c.Roles & ImportedRoles
		if roles == 0 && c.Roles != 0 {
			roles = p.Roles
		}
		if roles != p.Roles || c.Org != p.Org {
			drafts = append(drafts, Draft{Subject: v.System().ID, Fact: &MemberRoles{Person: id, Org: c.Org, Roles: roles}})
		}
	}
	return drafts, err
}

// forDuplicates makes the merged records leave too, if this is the last computer of someone who has left.
func (c RevokeDevice) forDuplicates(v View, person ID) ([]Draft, error) {
	sys := v.System()
	if c.Reason != ReasonLeft || !v.Actor().manages() || sys.Persons[person] == nil {
		return nil, nil
	}
	for id, d := range sys.Devices {
		if d.Person == person && !d.Revoked && id != c.Device {
			return nil, nil
		}
	}
	return ChangeRoles{Person: person, Org: sys.Persons[person].Org}.forDuplicates(v)
}

// addProfilesOf adds what a volunteer's merged records said, until the profile is next saved.
func (w *Volunteer) addProfilesOf(v View, merges Merges) error {
	for _, id := range merges.Duplicates(w.Person) {
		if w.described.Clock > merges.Since(id) {
			continue
		}
		other := Volunteer{Person: id}
		if err := other.readProfile(v); err != nil {
			return err
		}
		if len(other.Away) > 0 {
			w.Away = joinRanges(slices.Concat(w.Away, other.Away))
		}
		if w.Limit == 0 || other.Limit != 0 && other.Limit < w.Limit {
			w.Limit = other.Limit
		}
		w.Group, w.Site, w.FromAbroad = cmp.Or(w.Group, other.Group), cmp.Or(w.Site, other.Site), w.FromAbroad || other.FromAbroad
	}
	return nil
}

// dropDuplicatesDetails stops a row for a merged record from replacing the details of the record that was kept.
func (c *SetContact) dropDuplicatesDetails(v View) error {
	merges, err := v.Index().Merges()
	for _, id := range merges.Duplicates(c.Person) {
		was, err := ContactOf(v, id)
		if err != nil {
			return err
		}
		if c.Email != nil && strings.EqualFold(*c.Email, was.Email) {
			c.Email = nil
		}
		if c.Phone != nil && *c.Phone == was.Phone {
			c.Phone = nil
		}
	}
	return err
}
