package intake

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestCodesOfOrganisationsAndSites(t *testing.T) {
	for cell, want := range map[string]bool{
		"RA2": true, "rtp": true, "8HV48": true, "X-ELM-LODGE": true, "X-ELM-LODGE-CARE-HOME-22": true,
		"X-ELM-LODGE-CARE-HOME-222": false, "Yes": false, "TBC": false, "Leeds": false, "12345": false, "14-JAN-27": false, "Part-time": false,
	} {
		expect.Equal(t, looksLikeACode(cell), want, cell)
	}
}
