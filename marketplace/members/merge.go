package members

import (
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// MergesIn replays the statements of kind member.merged, oldest first. One about someone who has had a computer does not
// count, even if they joined later: nobody can take over such a member.
func MergesIn(sys *core.System, statements []*core.Entry) command.Merges {
	if len(statements) == 0 {
		return command.Merges{}
	}
	m, joined := command.Merges{ByDuplicate: map[core.ID]*core.Entry{}, ByKept: map[core.ID][]core.ID{}}, map[core.ID]bool{}
	for _, d := range sys.Devices {
		joined[d.Person] = true
	}
	for _, e := range statements {
		f, ok := e.Fact.(*core.MemberMerged)
		switch {
		case !ok || joined[f.Person] || !hasWorkedFor(sys, f.Person, f.Org):
		case f.Into.IsZero():
			delete(m.ByDuplicate, f.Person)
		case m.ByDuplicate[f.Person] != nil: // two leads merged it while offline, and the first counts
		case hasWorkedFor(sys, f.Into, f.Org) && m.Kept(f.Into) != f.Person:
			m.ByDuplicate[f.Person] = e
		}
	}
	for _, id := range slices.SortedFunc(maps.Keys(m.ByDuplicate), func(a, b core.ID) int { return slices.Compare(a[:], b[:]) }) {
		m.ByKept[m.Kept(id)] = append(m.ByKept[m.Kept(id)], id)
	}
	return m
}

// hasWorkedFor includes former organisations, so that a merge survives a change of employer.
func hasWorkedFor(s *core.System, person core.ID, org string) bool {
	p := s.Persons[person]
	return p != nil && slices.ContainsFunc(p.Terms, func(t core.Term) bool { return s.StatesFor(org, t.Org, core.MaxDate) })
}

// DuplicateRecord is a record that was merged into a member's.
type DuplicateRecord struct {
	Person core.ID
	Name   string
}

// forDuplicates makes a member's merged records leave, return or change organisation with them, because those records
// still hold offers of help.
func (c ChangeRoles) forDuplicates(v command.View) (drafts []core.Draft, _ error) {
	merges, err := v.Index().Merges()
	for _, id := range merges.Duplicates(c.Person) {
		p := v.System().Persons[id]
		roles := c.Roles & ImportedRoles
		if roles == 0 && c.Roles != 0 {
			roles = p.Roles
		}
		if roles != p.Roles || c.Org != p.Org {
			drafts = append(drafts, core.Draft{Subject: v.System().ID, Fact: &core.MemberRoles{Person: id, Org: c.Org, Roles: roles}})
		}
	}
	return drafts, err
}

// forDuplicates makes the merged records leave too, if this is the last computer of someone who has left.
func (c RevokeDevice) forDuplicates(v command.View, person core.ID) ([]core.Draft, error) {
	sys := v.System()
	if c.Reason != core.ReasonLeft || !v.Actor().Manages() || sys.Persons[person] == nil {
		return nil, nil
	}
	for id, d := range sys.Devices {
		if d.Person == person && !d.Revoked && id != c.Device {
			return nil, nil
		}
	}
	return ChangeRoles{Person: person, Org: sys.Persons[person].Org}.forDuplicates(v)
}
