package listroom_test

import (
	"testing"

	"settle.example/settle/app/screen/listroom"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// member is someone who fills in the form on their own computer.
type member struct {
	*smallscheme.Scheme
	at *storetest.Computer
}

// newHost is a host and nothing else.
func newHost(t *testing.T) member {
	t.Helper()
	s := smallscheme.New(t)
	return member{s, s.Join("Siân Rees", "RA2", core.RoleHost)}
}

// newCoordinator is the founder of a scheme in which hosts must be approved.
func newCoordinator(t *testing.T) member {
	t.Helper()
	s := smallscheme.New(t)
	s.Do(s.Founder, requireApproval())
	return member{s, s.Founder}
}

func requireApproval() command.Command {
	policy := safety.UsualPolicy()
	policy.Required = true
	return policy
}

func (u member) open(r ui.Route) (*uitest.Desk, ui.Screen) {
	d := u.Desk(u.at)
	screen := listroom.New(d, u.at.Store, r)
	d.Put(screen)
	return d, screen
}

// newForm opens the form for a new room.
func (u member) newForm() *uitest.Desk {
	d, _ := u.open(ui.To(ui.PageListRoom))
	return d
}

// edit opens a room's form at one step.
func (u member) edit(room core.ID, step string) *uitest.Desk {
	d, _ := u.open(ui.ToID(ui.PageListRoom, room).Set("step", step))
	return d
}

// quietRoom publishes a complete listing in the member's own home.
func (u member) quietRoom(features core.Features) core.ID {
	home := u.Do(u.at, rooms.AddHome{LodgerLimit: 2, Allowance: core.AllowanceShared, Address: "4 Invented Lane, GU2 7XX"}).Began[0]
	checked := core.NewDate(2026, 10, 1)
	return u.Do(u.at, rooms.ListRoom{
		Facts: core.RoomFacts{
			Home: home, Outcode: "GU2", Area: "Guildford", Cell: core.Cell{Lat: 5124, Lon: -60}, Bed: core.BedSingle, Bathroom: core.BathroomShared,
			Shared: core.SharedYes, Guards: core.Furnished, Features: features, Household: core.Household{Adults: 2, Languages: []string{"en"}},
		},
		Words: rooms.RoomWords{Title: "Quiet room", Description: "Up the stairs."}, Contact: rooms.RoomContact{Phone: "01632 960001"}, Week: 110_00, Live: true,
		Safety:   rooms.RoomSafety{VouchedBy: "Ward manager", Gas: checked, SmokeAlarm: checked, COAlarm: checked},
		Declared: core.Declaration{Premises: core.MainHome, Consents: true},
	}).Began[0]
}

// saved reads a room on the member's computer, which has its private details.
func (u member) saved(room core.ID) *rooms.RoomDetail {
	u.T.Helper()
	detail, err := u.at.RoomDetail(u.T.Context(), room)
	expect.NoError(u.T, err)
	return &detail
}

func (u member) homes() []rooms.HomeRow {
	u.T.Helper()
	homes, err := u.at.Homes(u.T.Context())
	expect.NoError(u.T, err)
	return homes
}
