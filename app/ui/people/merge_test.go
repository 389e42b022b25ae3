package people_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/membermerge"
)

func TestOnlyTheirOwnLeadsAreOfferedAMerge(t *testing.T) {
	w := newScheme(t)
	uitest.Wants(t, sheetNamed(t, w.at(t, w.lead, tabNamed("people")), "Vik Volunteer"), "Merge with a duplicate")
	uitest.Lacks(t, sheetNamed(t, w.at(t, w.otherLead, tabNamed("people")), "Vik Volunteer"), "Merge with a duplicate")
	uitest.Lacks(t, sheetNamed(t, w.at(t, w.otherHost, tabNamed("people")), "Vik Volunteer"), "Merge with a duplicate")
}

func TestAMergeIsUndoneFromThePersonsSheet(t *testing.T) {
	w := newScheme(t)
	duplicate := marketplace.DuplicateRecord{Person: marketplace.ID{7}, Name: "Victor V"}
	w.members[len(w.members)-1].Duplicates = []marketplace.DuplicateRecord{duplicate}
	d := w.at(t, w.lead, tabNamed("people"))
	var done marketplace.Command
	d.Do = func(c marketplace.Command) (marketplace.Receipt, error) {
		done = c
		return marketplace.Receipt{}, nil
	}
	sheet := sheetNamed(t, d, "Vik Volunteer")
	uitest.Wants(t, sheet, "Merged with Victor V")
	tap(t, sheet, "Undo merge")
	uitest.Wants(t, lastDialog(d).Content, "will still not be offered")
	verbs := lastDialog(d).Verbs
	verbs[len(verbs)-1].Do()
	expect.Equal[marketplace.Command](t, done, membermerge.Undo{Duplicate: duplicate.Person})
}

func TestMembersWhoCannotBeMergedAreNotOffered(t *testing.T) {
	w := newScheme(t)
	d := w.at(t, w.lead, tabNamed("people"))
	tap(t, sheetNamed(t, d, "Vik Volunteer"), "Merge with a duplicate")
	expect.Equal(t, lastDialog(d).Title, "There are no records that you can merge with this one")
}
