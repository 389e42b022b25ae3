package merge_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members/merge"
	"settle.example/settle/marketplace/rooms"
)

func TestUndoingAMergeRestoresAReplacedNumber(t *testing.T) {
	const own, other = "07700 900001", "07700 900002"
	w := newWorld(t)
	w.do(amend.SetContact{Person: w.keep, Phone: new(own)})
	w.do(amend.SetContact{Person: w.duplicate, Phone: new(other)})
	cmd := w.merge()
	cmd.Choices = &written.MergeChoices{Keep: map[string]string{"Phone": other}}
	w.do(cmd)
	expect.Equal(t, cmd.Choices.Found, []written.MergeDifference{{Label: "Phone", Kept: other, Dropped: own}})
	expect.Equal(t, w.contact(w.keep).Phone, other)
	w.do(merge.Undo{Duplicate: w.duplicate})
	expect.Equal(t, w.contact(w.keep).Phone, own)
}

func TestTheKeptListingGainsWhatTheOtherKnew(t *testing.T) {
	w := newWorld(t)
	keep := w.room(w.keep, func(c *rooms.ListRoom) {
		c.Week, c.Facts.Features, c.Words.HouseRules = 9000, core.Wifi|core.NoPets, ""
	})
	other := w.room(w.keep, func(c *rooms.ListRoom) {
		c.Week, c.Facts.Features = 9500, core.StepFree|core.WomenGuests
		c.Words.HouseRules, c.Words.Pets = "No shoes indoors", "A cat"
	})
	w.do(rooms.StateCommute{Room: other, Commute: core.Commute{Site: "RA201", By: "bus", Minutes: 20}})
	choices := written.MergeChoices{Keep: map[string]string{"Pets": "A cat", "Rent": core.Pence(9500).Week()}}
	w.do(merge.KeepListing{Keep: keep, Other: other, Choices: &choices})
	expect.Len(t, choices.Found, 3, "the rent, features and pets")
	room := w.Room(keep)
	words, err := room.Words(w.view().Text)
	expect.NoError(t, err)
	expect.Equal(t, words[core.FieldHouseRules], "No shoes indoors")
	expect.Contains(t, words[core.FieldHousehold], "A cat")
	expect.Equal(t, room.Facts.Features, core.Wifi|core.WomenGuests)
	expect.Equal(t, room.Week, 9500)
	expect.Equal(t, rooms.CommuteTo(room, "RA201").Minutes, 20)
}

func TestALeadDoesNotChangeAHostsOwnListing(t *testing.T) {
	w := newWorld(t)
	host := w.Join("Hana Host", "RA2", core.RoleHost)
	keep := host.Room(func(c *rooms.ListRoom) { c.Words.HouseRules = "" })
	other := host.Room(func(c *rooms.ListRoom) { c.Words.HouseRules = "No shoes indoors" })
	var choices written.MergeChoices
	drafts, err := imports.TakeRoomDetails(w.view(), w.Room(keep), w.Room(other), &choices)
	expect.NoError(t, err)
	expect.Len(t, drafts, 0)
	expect.Equal(t, choices.Found, []written.MergeDifference{{Label: "House rules", Kept: "Not recorded", Dropped: "No shoes indoors", Fixed: true}})
}
