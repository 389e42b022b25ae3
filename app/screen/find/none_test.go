package find_test

import (
	"testing"

	"settle.example/settle/app/screen/find"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
)

func TestWithNoRoomLeftALeadCanRecordAHotel(t *testing.T) {
	s := smallscheme.New(t)
	s.Book(s.Room(s.Member("Ruth Adams")), s.Guest("Maria", 10), 10)
	id := s.Guest("Blessing", 10)
	d := s.Desk(s.Founder)
	d.Put(find.New(d, s.Founder.Store, ui.To(ui.PageFind).SetID("arrival", id)))
	uitest.Press(t, d, "Record a hotel")
	uitest.Answer(t, d, "Save")
	expect.Equal(t, s.Arrival(id).BedArranged, true)
}
