package arrivals_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
)

func TestAnOwnHomeSaysNothingAboutNightsLongPast(t *testing.T) {
	w := markettest.NewWorld(t)
	id := w.Founder.Arrival()
	w.AdvanceTo(w.Arrival(id).Facts.Wanted().To + 10)
	w.Founder.Do(arrivals.RecordOwnHome{Arrival: id})
	expect.Len(t, w.Arrival(id).Arranged, 0)
	expect.Equal(t, w.Arrival(id).NextHome().State, core.HomeNotNeeded)
}
