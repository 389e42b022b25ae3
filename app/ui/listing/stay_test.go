package listing_test

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

func TestAStayTravelsInARoute(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := listing.Stay{Near: rapid.SampledFrom([]string{"", "RA201", "GU2", "Guildford (GU)"}).Draw(t, "near")}
		copy(s.Arrival[:], rapid.SliceOfN(rapid.Byte(), 0, 16).Draw(t, "arrival"))
		from := rapid.Int32Range(20000, 30000).Draw(t, "from")
		s.Dates = core.Range{From: core.Date(from), To: core.Date(from + rapid.Int32Range(0, 400).Draw(t, "nights"))}
		r := s.On(ui.To(ui.PageRoom))
		expect.Equal(t, listing.StayOf(r), s)
	})
}

func TestAStayThatIsNotWellFormedIsNotSaid(t *testing.T) {
	r := ui.To(ui.PageRoom).Set("arrival", "zz").Set("arrive", "7 December").Set("leave", "9999-01-01")
	expect.Equal(t, listing.StayOf(r), listing.Stay{})
}

func TestAnEarlyLandingKeepsItsLastNight(t *testing.T) {
	day := core.NewDate(2026, 12, 7)
	for hour, want := range map[int]core.Range{3: {From: day - 1, To: day + 27}, 5: {From: day - 1, To: day + 28}, 6: {From: day, To: day + 28}} {
		lands := core.InstantOf(time.Date(2026, 12, 7, hour, 45, 0, 0, time.UTC))
		expect.Equal(t, listing.StayFor(guests.ArrivalRow{At: lands, Nights: 28}).Dates, want, hour)
	}
}
