package settings_test

import (
	"context"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/settings"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/held"
)

type withRecords struct{ held.MemberSource }

func (withRecords) Audit(context.Context) ([]marketplace.AuditRow, error) { return nil, nil }

func TestAHostCanCopyAndEraseHerOwnDetails(t *testing.T) {
	desk := uitest.New(t)
	desk.Person.Roles = marketplace.RoleHost
	desk.Put(settings.New(desk, withRecords{}, &desktop{}, ui.To(ui.PageSettings)))
	uitest.Press(t, desk, "Save a copy of my data")
	expect.Equal(t, desk.Offered, []string{"Your data in Settle.html"})
	uitest.Press(t, desk, "Erase personal details")
	desk.Dialogs[0].Verbs[1].Do()
	expect.Equal[any](t, desk.Done[0], marketplace.ErasePerson{Person: desk.Person.Person})
}
