package intake

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

var flightsInCells = map[string]string{
	"20/05/2027 06:25 BA118": "BA118", "20 May, on flight AI 161": "AI 161", "EK335 / EK15 - 20 May": "EK335 / EK15",
	"20 MAY 2027 AT 0625": "", "SA 22 MAY 2027": "", "20 May T5 0625": "", "2027-05-20 T0625": "", "BA118": "",
}

func TestOnlyAFlightIsCutFromADate(t *testing.T) {
	for cell, want := range flightsInCells {
		_, flight := cutFlight(cell)
		expect.Equal(t, flight, want, cell)
	}
}

func FuzzCutFlight(f *testing.F) {
	for cell := range flightsInCells {
		f.Add(cell)
	}
	f.Fuzz(func(t *testing.T, cell string) {
		rest, flight := cutFlight(cell)
		expect.Contains(t, cell, flight)
		expect.Equal(t, rest == cell, flight == "")
	})
}
