package ui

import (
	"testing"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestSearchFindsPeopleWhoAreNotMembersForTheirOwnTrust(t *testing.T) {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	w := storetest.World{T: t, Now: time.Date(2027, 3, 2, 9, 0, 0, 0, time.UTC)}
	founding := setup.Founding{System: "Trial", Person: "Ann Price", Org: "RA2", Roles: core.RoleCoordinator | core.RoleRegistrar, Rehearsal: true}
	ann := w.Add(setup.Found(t.Context(), t.TempDir(), ref, founding, w.Options()))
	w.Do(ann, arrivals.RecordColleague{Group: "nurse", Personal: core.Personal{Given: "Remi", Family: "Cole", Phone: "07700 900444"}})
	facts := core.RoomFacts{HostOrg: "RA2", Outcode: "GU2", Area: "Guildford", Guests: 1, Import: [16]byte{1}}
	w.Do(ann, imports.ImportRoom{Facts: facts, Week: 7000, HostName: "Meena Patel", OnlyKeepName: true, Phone: "07700 900555"})
	other := w.Invite(ann, members.InvitePerson{Name: "Ned Other", Org: "RTP", Roles: core.RoleLead})
	for text, page := range map[string]Page{"remi": PageMatch, "900444": PageMatch, "patel": PagePeople, "900555": PagePeople} {
		found, err := findAll(t.Context(), ann, text, founding.Roles)
		expect.NoError(t, err)
		expect.Equal(t, len(found) > 0 && found[0].route.Page == page, true, text)
		found, err = findAll(t.Context(), other, text, core.RoleLead)
		expect.NoError(t, err)
		expect.Len(t, found, 0, text)
	}
}
