package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
)

func TestANewMembersDetailsAreOnlyForTheirOwnTrustsLeads(t *testing.T) {
	w := &storetest.World{T: t, Now: markettest.Start}
	coordinator := w.Add(sqlite.Found(t.Context(), t.TempDir(), founding(w.Now), w.Options()))
	own := w.Invite(coordinator, m.InvitePerson{Name: "Megan Price", Org: "RXX", Roles: m.RoleLead})
	other := w.Invite(coordinator, m.InvitePerson{Name: "Tom Price", Org: coordinator.Org, Roles: m.RoleLead})
	added := w.Do(coordinator, m.ImportPerson{Name: "Rita Royal", Org: "RXX", Roles: m.RoleHost, Phone: "07700 900111"})

	for reader, want := range map[*storetest.Computer]string{coordinator: "07700 900111", own: "07700 900111", other: ""} {
		expect.NoError(t, reader.WithView(t.Context(), func(v m.View) error {
			details, err := m.ContactOf(v, m.PersonOf(added.Refs[0]))
			expect.Equal(t, details.Phone, want, reader.Org)
			return err
		}))
	}
}
