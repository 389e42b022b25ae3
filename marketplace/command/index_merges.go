package command

import (
	"maps"
	"slices"

	"settle.example/settle/marketplace/core"
)

// Merges says which members are duplicates of others. The zero value has none.
type Merges struct {
	ByDuplicate map[core.ID]*core.Entry // by duplicate
	ByKept      map[core.ID][]core.ID   // by the record that stays
}

// Kept returns the record that stands for a member: the one that they were merged into, or else their own.
func (m Merges) Kept(person core.ID) core.ID {
	for m.ByDuplicate[person] != nil {
		person = m.ByDuplicate[person].Fact.(*core.MemberMerged).Into
	}
	return person
}

// Duplicates returns the records that were merged into one that stays.
func (m Merges) Duplicates(kept core.ID) []core.ID { return slices.Clip(m.ByKept[kept]) }

// AllKept returns the members who have duplicates, in no order.
func (m Merges) AllKept() []core.ID { return slices.Collect(maps.Keys(m.ByKept)) }

// Records returns all the records of a member, starting with the one that stays.
func (m Merges) Records(person core.ID) []core.ID {
	kept := m.Kept(person)
	return append([]core.ID{kept}, m.ByKept[kept]...)
}

// Since returns when a duplicate was merged. It is zero for any other member.
func (m Merges) Since(duplicate core.ID) core.Clock {
	if e := m.ByDuplicate[duplicate]; e != nil {
		return e.Clock
	}
	return 0
}
