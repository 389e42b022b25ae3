package asplanned_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/payment"
)

func TestUpgradingRevivesNoEmailAboutASettledStay(t *testing.T) {
	s := smallscheme.New(t)
	host, today := s.Member("Hana Host"), s.Today()+90
	leaving := map[core.Date]core.ID{}
	for _, days := range []int{22, 42, 67} { // the stays end 40 days ago, 20 days ago and in 5 days
		booking := s.Book(s.Room(host), s.Guest("Ada", days), core.Date(days))
		leaving[s.Booking(booking).Dates.To] = booking
	}
	upgraded := core.LandingOn(today - 10)
	for name, c := range map[string]struct {
		at     core.Instant
		leaves core.Date
		owed   core.Pence
		reader core.ID
		doubts int
	}{
		"old, ended and paid":   {upgraded - 1, today - 40, 0, core.ID{}, 0},
		"old, and on this list": {upgraded - 1, today - 20, 70_00, core.ID{}, 1},
		"old, and under way":    {upgraded - 1, today + 5, 0, core.ID{}, 1},
		"new, ended and paid":   {upgraded + 1, today - 40, 0, core.ID{}, 1},
		"read by its host":      {upgraded + 1, today + 5, 70_00, host, 0},
	} {
		booking := leaving[c.leaves]
		email := diary.Note{At: c.at, Email: diary.Email{Digest: "1", Booking: booking}}
		news := &probable.News{Reader: c.reader, Now: core.LandingOn(today), Upgraded: upgraded, Reminders: []diary.Note{email}}
		stay := payment.Ongoing{Lodging: payment.Lodging{Booking: booking}, Owed: c.owed}
		found, err := asplanned.CheckStay(t.Context(), s.Founder.Store, stay, &probable.Stay{News: news, Booking: booking, Host: host})
		expect.NoError(t, err)
		expect.Equal(t, found.Doubt != "", c.doubts > 0, name)
	}
}
