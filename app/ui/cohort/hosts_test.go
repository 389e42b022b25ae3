package cohort

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/cohort"
)

func TestAHostWithTwoRequestsIsCountedOnce(t *testing.T) {
	var p cohort.Proposal
	for i, host := range []byte{1, 1, 2} {
		room := &cohort.Room{Room: &m.Room{ID: m.ID{9, byte(i)}, Owner: m.ID{host}}}
		p.Lines = append(p.Lines, cohort.Line{Stays: []cohort.Stay{{Room: room}}})
	}
	expect.Equal(t, countHosts(&p), 2)
}
