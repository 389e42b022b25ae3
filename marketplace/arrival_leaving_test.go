package marketplace_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

func TestOnlyHerLeadsReadWhySheLeft(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Ruth", "RXX", m.RoleLead)
	id := lead.Arrival()
	landed := w.Arrival(id).Facts.At.Date()
	w.AdvanceTo(landed + 50)
	read := func(d *markettest.Device) m.Journey {
		v := d.View()
		j, err := m.JourneyOf(m.JourneyInput{System: v.System(), Reader: v.Actor(), Now: w.Instant(), Arrival: w.Arrival(id), Open: v.Opened})
		expect.NoError(t, err)
		return j
	}
	for _, on := range []m.Date{landed - 1, w.Today() + 1} {
		_, err := lead.Try(m.RecordLeaving{Arrival: id, On: on})
		expect.Equal(t, m.CodeOf(err), m.Invalid)
	}
	lead.Do(m.RecordLeaving{Arrival: id, On: landed + 40, Why: "Nearer her sister"})
	expect.Equal(t, read(lead).LeftWhy, "Nearer her sister")
	for _, other := range []*markettest.Device{w.Founder, w.Join("Tom", "RTP", m.RoleLead)} {
		expect.Equal(t, read(other).Left, landed+40)
		expect.Equal(t, read(other).LeftWhy, "")
	}

	lead.Do(m.ReopenArrival{Arrival: id})
	expect.Equal(t, read(lead).Left, 0)
	lead.Do(m.RecordLeaving{Arrival: id})
	expect.Equal(t, read(lead).Left, w.Today())
	expect.Equal(t, read(lead).LeftWhy, "")
}

func TestSomeoneWhoNeverArrivedIsNotALeaver(t *testing.T) {
	w := markettest.NewWorld(t)
	id := w.Founder.Arrival()
	w.Founder.Do(m.RecordLeaving{Arrival: id})
	expect.Equal(t, w.Arrival(id).Closed, true)
	expect.Equal(t, w.Arrival(id).LeftOn(), 0)
}

func TestAnOwnHomeSaysNothingAboutNightsLongPast(t *testing.T) {
	w := markettest.NewWorld(t)
	id := w.Founder.Arrival()
	w.AdvanceTo(w.Arrival(id).Facts.Wanted().To + 10)
	w.Founder.Do(m.RecordOwnHome{Arrival: id})
	expect.Len(t, w.Arrival(id).Arranged, 0)
	expect.Equal(t, w.Arrival(id).NextHome().State, m.HomeNotNeeded)
}
