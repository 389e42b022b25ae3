package core_test

import (
	"reflect"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
)

// FuzzJourney folds arbitrary journey entries, calls and steps of a trust, and reads the plan with arbitrary sealed text.
func FuzzJourney(f *testing.F) {
	kinds := []string{
		"arrival.team", "arrival.answers", "arrival.ticked", "arrival.home", "arrival.copied", "arrival.retracted", "arrival.step",
		"arrival.call", "arrival.turn", "words.set", "journey.set", "journey.chosen", "host.awaited",
	}
	for kind := range byte(len(kinds)) {
		f.Add(slices.Repeat([]byte{kind, 1, 8, 1, 1, 2, 3, 4}, 20), "osce_passed 1 20900")
	}
	f.Fuzz(func(t *testing.T, data []byte, sealed string) {
		w := markettest.NewWorld(t)
		lead := w.Join("Tom Price", "RXX", core.RoleLead)
		arrival := lead.Arrival()
		s := &source{data: data[:min(len(data), 1500)], now: w.Instant(), ids: []core.ID{lead.Person, arrival}, refs: []core.Ref{{}}, devices: []core.DeviceID{lead.ID}}
		for len(s.data) > 0 {
			fact, _, _, _ := core.NewFact(kinds[int(s.byte())%len(kinds)], 1)
			s.fill(reflect.ValueOf(fact).Elem())
			s.refs = append(s.refs, lead.Write(core.Draft{Fact: fact})...)
		}
		w.CheckRefold(uint64(len(data)), 1)
		fields := map[core.Field]string{}
		for field := range core.Field(100) {
			fields[field] = sealed
		}
		j, err := arrivals.JourneyOf(arrivals.JourneyInput{
			System: w.System(), Reader: core.Actor{Person: lead.Person, Org: "RXX", Roles: core.RoleLead}, Now: s.now,
			Template: arrivals.BuiltinTemplate(), Arrival: w.Arrival(arrival),
			Open: func(core.Ref) (map[core.Field]string, error) { return fields, nil },
		})
		expect.NoError(t, err)
		expect.Equal(t, j.Lacks(nil, s.now, 0).Arrival, arrival)
		expect.NotEqual(t, j.Step("bed_confirmed").Note(j.Today), "")
	})
}
