package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/rooms"
)

func TestParse(t *testing.T) {
	for cell, want := range map[string]string{
		"25": "25 minutes", ", 25.0": "25 minutes", "Bus, 25": "25 minutes by bus", "20-25 mins by bus": "25 minutes by bus",
		"10 min walk": "10 minutes on foot", "No. 37 bus, about 20 minutes": "20 minutes by bus", "Train - 1h15": "75 minutes by train or tram",
		"1.5 hours": "90 minutes", "1 hour 5 mins (bus and train)": "65 minutes", "Shuttle bus 15mins": "15 minutes by staff shuttle",
		"Car only": "Car or taxi only",
	} {
		answer, ok := rooms.ParseCommute(cell)
		expect.Equal(t, ok, true, cell)
		expect.Equal(t, answer.Label(), want, cell)
	}
	for _, cell := range []string{
		"", "bus", "Bus 37", "0", "-5", "300", "1.5", "0:25", "3 miles", "10 minutes by car", "15 min drive", "20 mins by bus, not Sundays",
		"10 min walk then 20 min train", "60+ mins", "20 mins?", "5 minutes from 1 Test Lane",
	} {
		_, ok := rooms.ParseCommute(cell)
		expect.Equal(t, ok, false, cell)
	}
}

// An export writes labels, so each must read back as it was.
func FuzzParse(f *testing.F) {
	for _, way := range rooms.TravelModes {
		f.Add(rooms.CommuteAnswer{By: way.Code, Minutes: 12}.Label())
	}
	f.Add("99999999999999999999 hours")
	f.Fuzz(func(t *testing.T, cell string) {
		if answer, ok := rooms.ParseCommute(cell); ok {
			again, _ := rooms.ParseCommute(answer.Label())
			expect.Equal(t, again, answer)
			expect.AtMost(t, answer.Rounded().Minutes, rooms.MaxCommuteMinutes)
		}
	})
}
