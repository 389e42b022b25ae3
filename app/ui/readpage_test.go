package ui

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestConcernsAndIncidentsCannotBeCopied(t *testing.T) {
	for route, want := range map[Route]bool{
		To(PageSpeakUp): true, To(PageIncident): true, To(PageArrival): true, To(PagePeople).Set("view", "incidents"): true,
		To(PagePeople): false, To(PageNights): false,
	} {
		expect.Equal(t, route.confidential(), want, route)
	}
}
