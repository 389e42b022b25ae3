package arrivals_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

func TestNoAirportDoesNotMeanNoPickupIsNeeded(t *testing.T) {
	for route, want := range map[core.Route]bool{core.RouteInternational: true, core.RouteDomestic: false} {
		in := planOn(-3)
		in.System, in.Template, in.Brief = &core.System{}, arrivals.BuiltinTemplate(), true
		in.Arrival.Facts.Airport, in.Arrival.Facts.Route = "", route
		j, err := arrivals.JourneyOf(in)
		expect.NoError(t, err)
		expect.Equal(t, j.LacksAirport(), want)
	}
}
