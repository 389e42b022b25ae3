package core_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestAnAssumedLandingTimeIsNotShown(t *testing.T) {
	for utc, want := range map[string]string{
		"2027-01-14T12:00:00Z": "14 Jan", "2027-01-14T12:05:00Z": "14 Jan, 12:05", "2027-01-14T00:00:00Z": "14 Jan, 00:00",
		"2027-07-14T11:00:00Z": "14 Jul", "2027-07-14T12:00:00Z": "14 Jul, 13:00",
	} {
		at, err := time.Parse(time.RFC3339, utc)
		expect.NoError(t, err)
		expect.Equal(t, core.LandingWords(core.InstantOf(at), "2 Jan"), want)
	}
}

func TestALandingWithoutATimeLastsAllDay(t *testing.T) {
	for _, day := range []core.Date{core.NewDate(2027, time.January, 14), core.NewDate(2027, time.March, 28)} {
		unknown := core.LandingOn(day)
		expect.Equal(t, core.LandingInFull(unknown), day.Long()+" (time not known)")
		expect.Equal(t, core.LandsFrom(unknown).String(), day.Long()+", 00:00")
		expect.Equal(t, core.LandedBy(unknown).String(), day.Long()+", 23:59")
		expect.Equal(t, core.OfferTour.Latest(unknown), unknown)

		midday := core.LandingAt(unknown.Time())
		expect.Equal(t, core.LandingInFull(midday), day.Long()+", 12:00")
		expect.Equal(t, core.LandedBy(midday), midday)
	}
}
