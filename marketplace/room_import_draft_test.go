package marketplace_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

func TestARoomWithoutARentIsADraftUntilOneIsAgreed(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", m.RoleLead)
	row := importRoom(1, w.Stay(1, 2))
	row.Week, row.RentToAgree = 0, true
	lead.Do(row)
	room := w.RoomIDs()[0]
	_, err := lead.Try(m.RequestBooking{Room: room, Arrivals: []m.ID{lead.Arrival()}, Dates: w.Stay(35, 28)})
	expect.Equal(t, m.CodeOf(err), m.Refused)
	_, err = lead.Try(m.PriceRoom{Room: room, Week: 400_00, Publish: true})
	expect.Equal(t, m.CodeOf(err), m.OverCap)
	expect.Equal(t, w.Room(room).State, m.RoomDraft)
	lead.Do(m.PriceRoom{Room: room, Week: 100_00, Publish: true})
	expect.Equal(t, w.Room(room).State, m.RoomLive)

	row.Facts.Import[0]++
	other := lead.Do(row).Subjects[0]
	lead.Do(m.PriceRoom{Room: other, Week: 100_00})
	expect.Equal(t, w.Room(other).State, m.RoomDraft, "the listing form publishes separately")
}

func TestAnImportAddsThePhotosThatFitAndItsUndoRemovesThem(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", m.RoleLead)
	row := importRoom(1, w.Stay(1, 2))
	for n := range byte(m.MaxPhotos + 1) {
		row.Photos = append(row.Photos, m.RoomPhotoAdded{Photo: m.BlobID{1, n}, Width: 4, Height: 3, Size: 100})
	}
	refs := lead.Do(row).Refs
	room := w.RoomIDs()[0]
	expect.Len(t, w.Room(room).Photos, m.MaxPhotos)
	lead.Do(m.TakeBack{Device: refs[0].Device, From: refs[0].Seq, To: refs[len(refs)-1].Seq})
	expect.Len(t, w.Room(room).Photos, 0)
	expect.Equal(t, w.Room(room).State, m.RoomRetired)
}
