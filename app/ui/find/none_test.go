package find_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/find"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/office"
)

func TestWithNoRoomLeftALeadCanRecordAHotel(t *testing.T) {
	o := office.New(t, false)
	o.Book(o.Lead, "Maria", 10)
	id := o.Guest(o.Lead, "Blessing", 10)
	o.Sit(o.Lead).Put(find.New(o.Desk, o.Lead.Store, ui.To(ui.PageFind).SetID("arrival", id)))
	uitest.Press(t, o.Desk, "Record a hotel")
	o.Press("Save")
	guest, err := o.Lead.ArrivalDetail(t.Context(), id)
	expect.NoError(t, err)
	expect.Equal(t, guest.BedArranged, true)
}
