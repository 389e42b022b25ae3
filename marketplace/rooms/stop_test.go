package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
)

func TestOnlyNightsToComeKeepAHostFromStopping(t *testing.T) {
	for name, arrivalRecorded := range map[string]bool{"staying": true, "confirmed": false} {
		t.Run(name, func(t *testing.T) {
			w := markettest.NewWorld(t)
			host := w.Join("Bea Marsh", "RA2", core.RoleHost)
			room, dates := host.Room(), w.Stay(3, 28)
			booking := w.Founder.Booked(host, room, w.Founder.Arrival(), dates)
			w.AdvanceTo(dates.To - 1)
			if arrivalRecorded {
				w.Founder.Do(bookings.MarkArrived{Booking: booking, On: dates.From})
			}
			stop := bookings.MoveRoom{Room: room, To: core.RoomRetired}
			_, err := host.Try(stop)
			expect.Equal(t, core.CodeOf(err), core.Refused)

			w.AdvanceTo(dates.To)
			host.Do(stop)
			w.Founder.Do(bookings.MarkArrived{Booking: booking, On: dates.From + 1}) // the stay can still be recorded
			w.Founder.Do(bookings.MarkLeft{Booking: booking, On: dates.To})
		})
	}
}
