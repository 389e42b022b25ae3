package asplanned

import (
	"context"
	"testing"

	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/internal/feature/probable"
	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

// hosted is a store with one booking.
type hosted struct {
	Source
	booking m.BookingDetail
}

var host = m.ID{4}

func (h hosted) BookingDetail(context.Context, m.ID) (m.BookingDetail, error) { return h.booking, nil }

func TestUpgradingRevivesNoEmailAboutASettledStay(t *testing.T) {
	today, booking := m.NewDate(2037, 5, 1), m.ID{1}
	upgraded := m.LandingOn(today - 10)
	for name, c := range map[string]struct {
		at     m.Instant
		leaves m.Date
		owed   m.Pence
		reader m.ID
		doubts int
	}{
		"old, ended and paid":   {upgraded - 1, today - 40, 0, m.ID{}, 0},
		"old, and on this list": {upgraded - 1, today - 20, 70_00, m.ID{}, 1},
		"old, and under way":    {upgraded - 1, today + 5, 0, m.ID{}, 1},
		"new, ended and paid":   {upgraded + 1, today - 40, 0, m.ID{}, 1},
		"read by its host":      {upgraded + 1, today + 5, 70_00, host, 0},
	} {
		email := diary.Note{At: c.at, Email: diary.Email{Digest: "1", Booking: booking}}
		news := &probable.News{Reader: c.reader, Now: m.LandingOn(today), Upgraded: upgraded, Reminders: []diary.Note{email}}
		src := hosted{booking: m.BookingDetail{BookingRow: m.BookingRow{Dates: m.Range{From: today - 60, To: c.leaves}}}}
		stay := rentpaid.Ongoing{Lodging: rentpaid.Lodging{Booking: booking}, Owed: c.owed}
		found, err := checkStay(t.Context(), src, stay, &probable.Stay{News: news, Booking: booking, Host: host})
		expect.NoError(t, err)
		expect.Equal(t, found.Doubt != "", c.doubts > 0, name)
	}
}
