package arrivals_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
)

func TestOnlyHerLeadsReadWhySheLeft(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Ruth", "RXX", core.RoleLead)
	id := lead.Arrival()
	landed := w.Arrival(id).Facts.At.Date()
	w.AdvanceTo(landed + 50)
	read := func(d *markettest.Device) arrivals.Journey {
		v := d.View()
		j, err := arrivals.JourneyOf(arrivals.JourneyInput{System: v.System(), Reader: v.Actor(), Now: w.Instant(), Arrival: w.Arrival(id), Open: v.Opened})
		expect.NoError(t, err)
		return j
	}
	for _, on := range []core.Date{landed - 1, w.Today() + 1} {
		_, err := lead.Try(arrivals.RecordLeaving{Arrival: id, On: on})
		expect.Equal(t, core.CodeOf(err), core.Invalid)
	}
	lead.Do(arrivals.RecordLeaving{Arrival: id, On: landed + 40, Why: "Nearer her sister"})
	expect.Equal(t, read(lead).LeftWhy, "Nearer her sister")
	for _, other := range []*markettest.Device{w.Founder, w.Join("Tom", "RTP", core.RoleLead)} {
		expect.Equal(t, read(other).Left, landed+40)
		expect.Equal(t, read(other).LeftWhy, "")
	}

	lead.Do(guests.ReopenArrival{Arrival: id})
	expect.Equal(t, read(lead).Left, 0)
	lead.Do(arrivals.RecordLeaving{Arrival: id})
	expect.Equal(t, read(lead).Left, w.Today())
	expect.Equal(t, read(lead).LeftWhy, "")
}

func TestSomeoneWhoNeverArrivedIsNotALeaver(t *testing.T) {
	w := markettest.NewWorld(t)
	id := w.Founder.Arrival()
	w.Founder.Do(arrivals.RecordLeaving{Arrival: id})
	expect.Equal(t, w.Arrival(id).Closed, true)
	expect.Equal(t, w.Arrival(id).LeftOn(), 0)
}

func TestAReasonFromTheListIsAsPrivateAsHerOwnWords(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Ruth", "RXX", core.RoleLead)
	id := lead.Arrival()
	w.AdvanceTo(w.Arrival(id).Facts.At.Date() + 50)
	_, err := lead.Try(arrivals.RecordLeaving{Arrival: id, Because: "weather"})
	expect.Equal(t, core.CodeOf(err), core.Invalid)

	lead.Do(arrivals.RecordLeaving{Arrival: id, Because: "pay"})
	for reader, want := range map[*markettest.Device]arrivals.Leaving{lead: {Because: "pay"}, w.Founder: {}} {
		got, err := arrivals.LeavingOf(w.Arrival(id), reader.View().Opened)
		expect.NoError(t, err)
		expect.Equal(t, got, want)
	}
}
