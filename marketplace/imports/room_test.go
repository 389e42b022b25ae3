package imports_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

func TestARoomWithoutARentIsADraftUntilOneIsAgreed(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	row := fixture.ImportRoom(1, w.Stay(1, 2))
	row.Week, row.RentToAgree = 0, true
	lead.Do(row)
	room := w.RoomIDs()[0]
	_, err := lead.Try(bookings.RequestBooking{Room: room, Arrivals: []core.ID{lead.Arrival()}, Dates: w.Stay(35, 28)})
	expect.Equal(t, core.CodeOf(err), core.Refused)
	_, err = lead.Try(rooms.PriceRoom{Room: room, Week: 400_00, Publish: true})
	expect.Equal(t, core.CodeOf(err), core.OverCap)
	expect.Equal(t, w.Room(room).State, core.RoomDraft)
	lead.Do(rooms.PriceRoom{Room: room, Week: 100_00, Publish: true})
	expect.Equal(t, w.Room(room).State, core.RoomLive)

	row.Facts.Import[0]++
	other := lead.Do(row).Subjects[0]
	lead.Do(rooms.PriceRoom{Room: other, Week: 100_00})
	expect.Equal(t, w.Room(other).State, core.RoomDraft, "the listing form publishes separately")
}

func TestAnImportAddsThePhotosThatFitAndItsUndoRemovesThem(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	row := fixture.ImportRoom(1, w.Stay(1, 2))
	for n := range byte(core.MaxPhotos + 1) {
		row.Photos = append(row.Photos, core.RoomPhotoAdded{Photo: core.BlobID{1, n}, Width: 4, Height: 3, Size: 100})
	}
	refs := lead.Do(row).Refs
	room := w.RoomIDs()[0]
	expect.Len(t, w.Room(room).Photos, core.MaxPhotos)
	lead.Do(imports.TakeBack{Device: refs[0].Device, From: refs[0].Seq, To: refs[len(refs)-1].Seq})
	expect.Len(t, w.Room(room).Photos, 0)
	expect.Equal(t, w.Room(room).State, core.RoomRetired)
}

// TestImportLeavesGuestsAlone: nights of a guest are not blocked by a list that calls them unavailable.
func TestImportLeavesGuestsAlone(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	lead.Do(fixture.ImportRoom(1, w.Stay(1, 2)))
	room := w.RoomIDs()[0]
	stay := w.Stay(35, 28)
	lead.Booked(lead, room, lead.Arrival(), stay)
	lead.Do(fixture.ImportRoom(1, w.Stay(30, 40)))
	r := w.Room(room)
	if len(r.Blocks) != 3 || r.Blocks[1].To != stay.From || r.Blocks[2].From != stay.To {
		t.Errorf("beside %v the calendar blocks %v", stay, r.Blocks)
	}
}
