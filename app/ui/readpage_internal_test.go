package ui

import (
	"testing"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestConcernsAndIncidentsCannotBeCopied(t *testing.T) {
	for route, want := range map[Route]xwidget.Copyable{
		To(PageSpeakUp): xwidget.CopyNothing, To(PageIncident): xwidget.CopyNothing, To(PagePeople).Set("view", "incidents"): xwidget.CopyNothing,
		To(PageArrival): xwidget.CopyContacts, To(PagePeople): xwidget.CopyAnything, To(PageNights): xwidget.CopyAnything,
	} {
		expect.Equal(t, route.copyable(), want, route)
	}
}
