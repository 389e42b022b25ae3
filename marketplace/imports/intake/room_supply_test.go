package intake_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/rooms"
)

const bareRoom = "Room,Postcode,Weekly rent\nAttic,GU2 7XX,90"

func TestARoomWithNoHostNeedsAType(t *testing.T) {
	w := newTrust(t)
	w.givesNoType = true
	for list, want := range map[string]struct {
		rejected int
		asks     bool
	}{
		bareRoom: {1, true},
		"Room,Postcode,Weekly rent,Supply\nAttic,GU2 7XX,90,":                           {1, true},
		"Room,Postcode,Weekly rent,Supply\nAttic,GU2 7XX,90,Studio":                     {1, true},
		"Room,Postcode,Weekly rent,Supply\nAttic,GU2 7XX,90,trust":                      {},
		"Room,Postcode,Weekly rent,Supply\nAttic,GU2 7XX,90,home":                       {},
		"Room,Postcode,Weekly rent,Host\nAttic,GU2 7XX,90,Nora Field":                   {},
		"Room,Postcode,Weekly rent,Type of home\nAttic,GU2 7XX,90,Student residence":    {},
		"Room,Postcode,Weekly rent,Host\nAttic,GU2 7XX,90,Nora Field\nLoft,GU1 1XX,90,": {1, false},
		"Room,Postcode,Weekly rent,Supply\nAttic,GU2 7XX,90,trust\nLoft,GU1 1XX,90,":    {1, false},
	} {
		p := w.preview("rooms", list)
		expect.Len(t, p.Rejected, want.rejected, list)
		expect.Equal(t, slices.Contains(p.Asks, intake.AskSupply), want.asks, list)
	}
}

func TestAListedRoomIsNotAskedForItsTypeAgain(t *testing.T) {
	w := newTrust(t)
	w.givesNoType, w.all = true, map[string]string{intake.AskSupply: "trust"}
	w.bring("rooms", "a", bareRoom)
	w.all = nil
	expect.Equal(t, w.preview("rooms", bareRoom).Result(), intake.Result{Unchanged: 1})
	expect.Equal(t, only(w, w.rooms()).Supply, core.SupplyTrust)
}

func TestUndoingAnImportLetsItsRoomsHaveAnotherType(t *testing.T) {
	w := newTrust(t)
	w.bring("rooms", "a", bareRoom)
	w.undo()
	w.all = map[string]string{intake.AskSupply: "trust"}
	w.bring("rooms", "a", bareRoom)
	w.bring("rooms", "a", bareRoom)
	live := slices.DeleteFunc(w.rooms(), func(r rooms.RoomRow) bool { return r.State != core.RoomLive })
	expect.Equal(t, only(w, live).Supply, core.SupplyTrust)
}
