package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestANewMembersDetailsAreOnlyForTheirOwnTrustsLeads(t *testing.T) {
	w := &storetest.World{T: t, Now: markettest.Start}
	coordinator := w.Add(sqlite.Found(t.Context(), t.TempDir(), founding(w.Now), w.Options()))
	own := w.Invite(coordinator, members.InvitePerson{Name: "Megan Price", Org: "RXX", Roles: core.RoleLead})
	other := w.Invite(coordinator, members.InvitePerson{Name: "Tom Price", Org: coordinator.Org, Roles: core.RoleLead})
	added := w.Do(coordinator, imports.ImportPerson{Name: "Rita Royal", Org: "RXX", Roles: core.RoleHost, Phone: "07700 900111"})

	for reader, want := range map[*storetest.Computer]string{coordinator: "07700 900111", own: "07700 900111", other: ""} {
		expect.NoError(t, reader.WithView(t.Context(), func(v command.View) error {
			details, err := members.ContactOf(v, core.PersonOf(added.Refs[0]))
			expect.Equal(t, details.Phone, want, reader.Org)
			return err
		}))
	}
}
