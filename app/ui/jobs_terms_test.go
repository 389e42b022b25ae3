package ui

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestWordsThatMeanTheSame(t *testing.T) {
	for _, same := range [][]string{
		{"did not come", "didn't come", "Didn’t turn up", "no-show", "no shows", "never arrived"},
		{"back up", "backups", "backing up", "Backed up"},
		{"move", "moves", "moved", "moving"},
		{"cancel a booking", "bookings cancelled", "How do I cancel the booking?", "booking cancellation"},
		{"reply", "replies", "replied", "answered"},
		{"pay hosts", "paying a host", "hosts paid"},
		{"stop", "stopped", "stopping"},
	} {
		for _, text := range same[1:] {
			expect.Equal(t, searchTerms(text), searchTerms(same[0]), text)
		}
	}
	for a, b := range map[string]string{"note": "not", "on leave": "leave", "move in": "move", "car": "care", "safe": "not safe"} {
		expect.Equal(t, slices.Equal(searchTerms(a), searchTerms(b)), false, a)
	}
}
