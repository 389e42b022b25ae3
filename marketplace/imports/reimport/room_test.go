package reimport_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/rooms"
)

func TestAnOldListDoesNotBringBackAFeatureOrBlockNightsAgain(t *testing.T) {
	s := newSheet(t)
	taken := s.Stay(10, 10)
	row := func() imports.ImportRoom {
		c := s.roomRow(9000)
		c.Facts.Features, c.Known, c.Unavailable = core.NoPets, core.NoPets|core.Wifi, []core.Range{taken}
		return c
	}
	s.save(s.open("room", "hall", 0), row())
	s.id = only(s.RoomIDs())
	withCat := s.Room(s.id).Facts
	withCat.Features = 0
	s.Founder.Do(rooms.ChangeRoom{Room: s.id, Facts: withCat})
	s.Founder.Do(rooms.OpenDates{Room: s.id, Ranges: []core.Range{s.Stay(15, 5)}})

	again, list := row(), s.open("room", "hall", 0)
	again.Facts.Features |= core.Wifi
	_, err := s.row.Room(s.id, &again, false)
	expect.NoError(t, err)
	s.save(list, again)
	expect.Equal(t, s.Room(s.id).Facts.Features, core.Wifi)
	expect.Equal(t, only(s.Room(s.id).Blocks).Range, s.Stay(10, 5))
	expect.Len(t, s.row.Kept, 2)
}
