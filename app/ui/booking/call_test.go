package booking_test

import (
	"context"
	"strings"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/booking"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
)

type phonedHost struct {
	*fake
	leftEarly bool
}

func (h phonedHost) Notices(context.Context, marketplace.ID) ([]notice.Notice, error) {
	now := at(21, 9, 0)
	a := notice.Agreement{ID: empty.Booking, Room: id(50), Person: id(2), Stage: notice.Confirmed, Since: now, Dates: december, LeftEarly: h.leftEarly}
	a.Introduction = notice.Introduction{Version: "1", Since: now, Guests: []notice.Guest{{Name: guest}}}
	return notice.Of([]notice.Agreement{a}, now), nil
}

func TestOneCallCoversEveryNotice(t *testing.T) {
	d := uitest.New(t)
	d.Put(booking.New(d, phonedHost{fake: confirmed(marketplace.SideGuest, december.From)}, ui.ToID(ui.PageBooking, empty.Booking)))
	shown := uitest.Painted(d.Window().Content())
	expect.Equal(t, strings.Count(shown, "Please phone"), 2)
	expect.Equal(t, strings.Count(shown, "It is confirmed."), 1)
}

func TestNewsOfAnEarlyDepartureHasABanner(t *testing.T) {
	d := uitest.New(t)
	d.Put(booking.New(d, phonedHost{confirmed(marketplace.SideGuest, december.From), true}, ui.ToID(ui.PageBooking, empty.Booking)))
	uitest.Wants(t, d.Page(), "Before you contact the host")
}
