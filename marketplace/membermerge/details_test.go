package membermerge_test

import (
	"testing"

	"settle.example/settle/internal/differ"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/membermerge"
)

func TestUndoingAMergeRestoresAReplacedNumber(t *testing.T) {
	const own, other = "07700 900001", "07700 900002"
	w := newWorld(t)
	w.do(m.SetContact{Person: w.keep, Phone: new(own)})
	w.do(m.SetContact{Person: w.duplicate, Phone: new(other)})
	merge := w.merge()
	merge.Choices = &differ.Choices{Keep: map[string]string{"Phone": other}}
	w.do(merge)
	expect.Equal(t, merge.Choices.Found, []differ.Difference{{Label: "Phone", Kept: other, Dropped: own}})
	expect.Equal(t, w.contact(w.keep).Phone, other)
	w.do(membermerge.Undo{Duplicate: w.duplicate})
	expect.Equal(t, w.contact(w.keep).Phone, own)
}

func TestTheKeptListingGainsWhatTheOtherKnew(t *testing.T) {
	w := newWorld(t)
	keep := w.room(w.keep, func(c *m.ListRoom) { c.Week, c.Facts.Features, c.Words.HouseRules = 9000, m.Wifi|m.NoPets, "" })
	other := w.room(w.keep, func(c *m.ListRoom) {
		c.Week, c.Facts.Features = 9500, m.StepFree|m.WomenGuests
		c.Words.HouseRules, c.Words.Pets = "No shoes indoors", "A cat"
	})
	w.do(m.StateCommute{Room: other, Commute: m.Commute{Site: "RA201", By: "bus", Minutes: 20}})
	choices := differ.Choices{Keep: map[string]string{"Pets": "A cat", "Rent": m.Pence(9500).Week()}}
	w.do(membermerge.KeepListing{Keep: keep, Other: other, Choices: &choices})
	expect.Len(t, choices.Found, 3, "the rent, features and pets")
	room := w.Room(keep)
	words, err := room.Words(w.view().Text)
	expect.NoError(t, err)
	expect.Equal(t, words[m.FieldHouseRules], "No shoes indoors")
	expect.Contains(t, words[m.FieldHousehold], "A cat")
	expect.Equal(t, room.Facts.Features, m.Wifi|m.WomenGuests)
	expect.Equal(t, room.Week, 9500)
	expect.Equal(t, room.CommuteTo("RA201").Minutes, 20)
}

func TestALeadDoesNotChangeAHostsOwnListing(t *testing.T) {
	w := newWorld(t)
	host := w.Join("Hana Host", "RA2", m.RoleHost)
	keep := host.Room(func(c *m.ListRoom) { c.Words.HouseRules = "" })
	other := host.Room(func(c *m.ListRoom) { c.Words.HouseRules = "No shoes indoors" })
	var choices differ.Choices
	drafts, err := w.Room(keep).TakeDetails(w.view(), w.Room(other), &choices)
	expect.NoError(t, err)
	expect.Len(t, drafts, 0)
	expect.Equal(t, choices.Found, []differ.Difference{{Label: "House rules", Kept: "Not recorded", Dropped: "No shoes indoors", Fixed: true}})
}
