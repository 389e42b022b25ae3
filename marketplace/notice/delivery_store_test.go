package notice_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestACancellationThatBouncedIsUntoldAfterTheAddressIsCorrected(t *testing.T) {
	b := newPostbag(t, "draft")
	b.Booking = b.confirm(b.Room, b.Guest)
	b.post("confirmed")
	b.post("cancelled", bookings.CancelBooking{Booking: b.Booking, Side: core.SideGuest})
	report := "From: post@example.org\nDate: " + b.Clock.Time.Format(time.RFC1123Z) + "\nX-Failed-Recipients: priya@example.org\n\n"
	b.Do(b.Lead, amend.SetContact{Person: b.priya, Email: new("p.nair@example.org")})
	expect.Equal(t, b.SaveBounce(report), 1)
	calls := notice.CallSheet(storetest.Must(b.Lead.Notices(t.Context(), b.Booking)))
	expect.Equal(t, calls[0].State, notice.Refused)
	expect.Equal(t, calls[0].Reach.Refused, false, "her new address has not failed")
}
