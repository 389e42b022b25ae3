package people_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/people"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/held"
)

// withRecords is a fake that could also make a copy of someone's data.
type withRecords struct {
	*fake
	recordsOnly
}

// recordsOnly is nested, so that the fake's own methods come first.
type recordsOnly struct{ held.MemberSource }

func TestWhoIsOfferedACopyOfAMembersData(t *testing.T) {
	const colleague, oneself = 0, 5
	for name, test := range map[string]struct {
		roles marketplace.Roles
		row   int
		want  string
	}{
		"a coordinator":      {marketplace.RoleCoordinator, colleague, "Save a copy of their data"},
		"a host for herself": {marketplace.RoleHost, oneself, "Save a copy of my data"},
		"a registrar":        {marketplace.RoleRegistrar, colleague, ""},
	} {
		t.Run(name, func(t *testing.T) {
			d := uitest.New(t)
			d.Person.Roles = test.roles
			d.Put(people.New(d, withRecords{fake: withComputers()}, ui.To(ui.PagePeople)))
			find[*xwidget.Grid](t, d.Window().Content()).OnActivated(test.row)
			sheet := d.Sheets[len(d.Sheets)-1].Content
			if test.want == "" {
				uitest.Lacks(t, sheet, "Save a copy")
				return
			}
			press(t, sheet, test.want)
			expect.Equal(t, d.Offered, []string{"Your data in Settle.html"})
		})
	}
}
