package rooms_test

import (
	"math"
	"slices"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/rooms"
)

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
