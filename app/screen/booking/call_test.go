package booking_test

import (
	"strings"
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestOneCallCoversEveryNotice(t *testing.T) {
	s := byPhone(t).confirmed()
	shown := uitest.Painted(s.open(s.Founder).Page())
	expect.Equal(t, strings.Count(shown, "Please phone"), 2, shown)
	expect.Equal(t, strings.Count(shown, "It is confirmed."), 1, shown)
}

func TestNewsOfAnEarlyDepartureHasABanner(t *testing.T) {
	const banner = "Before you contact the host"
	s := byPhone(t).staying()
	uitest.Lacks(t, s.open(s.Founder).Page(), banner)
	s.Do(s.Founder, bookings.MarkLeft{Booking: s.id, Reason: core.ReasonPlansChanged})
	uitest.Wants(t, s.open(s.Founder).Page(), banner)
}
