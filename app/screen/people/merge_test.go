package people_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/core"
)

func TestOnlyTheirOwnLeadsAreOfferedAMerge(t *testing.T) {
	s := smallscheme.New(t)
	vik := s.Member("Vik Volunteer")
	uitest.Wants(t, sheetOf(s, s.Join("Lena Lead", "RA2", core.RoleLead), vik), "Merge with a duplicate")
	uitest.Lacks(t, sheetOf(s, s.Join("Omar Other", "RTP", core.RoleLead), vik), "Merge with a duplicate")
	uitest.Lacks(t, sheetOf(s, s.Join("Abel Away", "RTP", core.RoleHost), vik), "Merge with a duplicate")
}

func TestAMergeIsUndoneFromThePersonsSheet(t *testing.T) {
	s := smallscheme.New(t)
	lead := s.Join("Lena Lead", "RA2", core.RoleLead)
	vik, victor := add(s, "Vik Volunteer", "RA2", core.RoleVolunteer), add(s, "Victor V", "RA2", core.RoleVolunteer)
	s.Do(lead, merge.Merge{Keep: vik, Duplicate: victor})
	d, sheet := openSheet(s, lead, vik)
	uitest.Wants(t, sheet, "Merged with Victor V")
	press(t, sheet, "Undo merge")
	uitest.Wants(t, d.LastDialog().Content, "will still not be offered")
	submit(d)
	expect.Equal(t, member(s, "Victor V").Person.ID, victor)
	expect.Len(t, member(s, "Vik Volunteer").Duplicates, 0)
}

func TestMembersWhoCannotBeMergedAreNotOffered(t *testing.T) {
	s := smallscheme.New(t)
	add(s, "Abel Away", "RTP", core.RoleVolunteer)
	d, sheet := openSheet(s, s.Join("Lena Lead", "RA2", core.RoleLead), s.Member("Vik Volunteer"))
	press(t, sheet, "Merge with a duplicate")
	expect.Equal(t, d.LastDialog().Title, "There are no records that you can merge with this one")
}
