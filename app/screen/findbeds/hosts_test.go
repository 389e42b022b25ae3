package findbeds

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
)

func TestAHostWithTwoRequestsIsCountedOnce(t *testing.T) {
	var p cohort.Proposal
	for i, host := range []byte{1, 1, 2} {
		room := &cohort.Room{Room: &core.Room{ID: core.ID{9, byte(i)}, Owner: core.ID{host}}}
		p.Lines = append(p.Lines, cohort.Line{Stays: []cohort.Stay{{Room: room}}})
	}
	expect.Equal(t, countHosts(&p), 2)
}
