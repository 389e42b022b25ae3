package booking_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/booking"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// beside is a screen with the navigation's width taken off at its left, as it stands in the window.
type beside struct{ ui.Screen }

func (b beside) Content() fyne.CanvasObject {
	return xwidget.Stack(xwidget.NewSurface(look.ColorPage), xwidget.Inset(0, 0, 0, look.NavWidth, b.Screen.Content()))
}

// withPhoto adds a photo of the room, which every computer has received.
func (s *stay) withPhoto() *stay {
	jpeg, err := uitest.Photo(core.BlobID{1})
	expect.NoError(s.T, err)
	var photo core.BlobID
	for _, computer := range s.Online {
		photo, err = computer.PutPhoto(s.T.Context(), jpeg)
		expect.NoError(s.T, err)
	}
	s.Do(s.host, rooms.AddPhoto{Room: s.room, Photo: photo, Width: 80, Height: 60, Size: len(jpeg)})
	return s
}

func (s *stay) shoot(name string, on *storetest.Computer) {
	d := s.Desk(on)
	uitest.Shot(s.T, d, name, beside{booking.New(d, on.Store, s.route())})
	expect.Len(s.T, uitest.All[*xwidget.Picture](d.Page()), 1, name)
}

func TestPictures(t *testing.T) {
	s := withHost(t).withPhoto()
	s.requested().shoot("booking-requested", s.Founder)
	s.shoot("booking-answer", s.host)
	s.accepted().shoot("booking-accepted", s.Founder)
	s.confirmed().withMessages().shoot("booking", s.Founder)
	s.Do(s.Founder, bookings.ProposeChange{Booking: s.id, Dates: core.Range{From: booked.From + 3, To: booked.To + 3}})
	s.shoot("booking-change", s.host)
	s.staying().shoot("booking-staying", s.host)

	s = withHost(t).withPhoto()
	s.otherRoom("Garden room")
	s.accepted().inConflict().shoot("booking-conflict", s.Founder)
}
