package marketplace_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestAnAssumedLandingTimeIsNotShown(t *testing.T) {
	for utc, want := range map[string]string{
		"2027-01-14T12:00:00Z": "14 Jan", "2027-01-14T12:05:00Z": "14 Jan, 12:05", "2027-01-14T00:00:00Z": "14 Jan, 00:00",
		"2027-07-14T11:00:00Z": "14 Jul", "2027-07-14T12:00:00Z": "14 Jul, 13:00",
	} {
		at, err := time.Parse(time.RFC3339, utc)
		expect.NoError(t, err)
		expect.Equal(t, marketplace.LandingWords(marketplace.InstantOf(at), "2 Jan"), want)
	}
}

func TestALandingWithoutATimeLastsAllDay(t *testing.T) {
	for _, day := range []marketplace.Date{marketplace.NewDate(2027, time.January, 14), marketplace.NewDate(2027, time.March, 28)} {
		unknown := marketplace.LandingOn(day)
		expect.Equal(t, marketplace.LandingInFull(unknown), day.Long()+" (time not known)")
		expect.Equal(t, marketplace.LandsFrom(unknown).String(), day.Long()+", 00:00")
		expect.Equal(t, marketplace.LandedBy(unknown).String(), day.Long()+", 23:59")
		expect.Equal(t, marketplace.OfferTour.Latest(unknown), unknown)

		midday := marketplace.LandingAt(unknown.Time())
		expect.Equal(t, marketplace.LandingInFull(midday), day.Long()+", 12:00")
		expect.Equal(t, marketplace.LandedBy(midday), midday)
	}
}
