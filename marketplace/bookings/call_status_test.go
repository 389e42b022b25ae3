package bookings_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestATurnCountsWorkingDays(t *testing.T) {
	s := bookings.CallStatus{Call: &core.Call{Facts: core.ArrivalCall{Hours: 24}}, Nights: core.Range{From: core.NewDate(2030, 1, 1)}}
	for asked, want := range map[string]string{
		"2026-11-24": "2026-11-25", "2026-11-27": "2026-11-30", "2026-12-24": "2026-12-29", "2026-12-31": "2027-01-04", "2027-03-25": "2027-03-30",
		"2027-04-30": "2027-05-04", "2027-05-28": "2027-06-01", "2027-08-27": "2027-08-31", "2027-12-24": "2027-12-29", "2027-12-31": "2028-01-04",
		"2028-04-13": "2028-04-18",
	} {
		at, err := time.ParseInLocation(time.DateTime, asked+" 10:00:00", core.London)
		expect.NoError(t, err)
		expect.Equal(t, s.TurnEnd(core.InstantOf(at)).Time().In(core.London).Format(time.DateTime), want+" 10:00:00")
	}
}
