package rooms_test

import (
	"math"
	"slices"
	"testing"

	"settle.example/settle/assets"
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

func stated(by string, minutes int, km float64) rooms.Trip {
	return rooms.Trip{CommuteAnswer: rooms.CommuteAnswer{By: by, Minutes: minutes}, KM: km}
}

func TestStatedMinutesCountForMoreThanStraightLines(t *testing.T) {
	easiestFirst := []rooms.Trip{
		stated(rooms.TravelTrain, 20, 15), {KM: 0.6}, stated(rooms.TravelBus, 60, 1), {KM: 24}, stated(rooms.TravelBus, 65, 1), stated(rooms.TravelNone, 0, 1),
	}
	expect.Equal(t, slices.IsSortedFunc(easiestFirst, rooms.Trip.Compare), true)
	for i, warns := range []bool{false, false, false, true, true, true} {
		expect.Equal(t, easiestFirst[i].Warning() != "", warns, i)
	}
	expect.Equal(t, rooms.Trip{KM: 4.8}.NeedsChecking(), false)
	expect.Equal(t, rooms.Trip{KM: 4.9}.NeedsChecking(), true)
}

func TestADistanceSaysWhatItIsMeasuredFrom(t *testing.T) {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	lat, lon, _ := ref.OutcodePosition("EX31")
	middle := rooms.TripOrigin{Outcode: "EX31", Lat: int32(math.Round(lat * 100)), Lon: int32(math.Round(lon * 100))}
	trip := rooms.Trip{From: middle, To: "the hospital", KM: 0.64}
	expect.Equal(t, trip.Sentence(), "Travel time not checked. The middle of the EX31 postcode district is about 1 mile from the hospital "+
		"in a straight line. The room may be much further away.")
	trip.From.Lat += 3
	expect.Equal(t, trip.Distance(), "The room is about 1 mile from the hospital in a straight line.")
}
