package guests_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/guests"
)

func TestHide(t *testing.T) {
	for _, detail := range []string{
		"07700 900301", "07700900301", "07700 – 900301", "(01632) 960-301", "+44 (0)7700 900301", "0044 7700 900301", "447700900301",
		"+91 98765 43210", "0091 98765 43210", "vic.o’keen@example.org", "07700900301@example.org",
	} {
		expect.Equal(t, guests.HideContacts("Try:"+detail+", or "+detail+"."), "Try:[removed], or [removed].", detail)
	}
	for _, text := range []string{"Costa, 14 High Street, GU1 3AA", "Free 0900-1700 from 01.03.2037", "Bus 0715 or 0745", "Meet @ the station"} {
		expect.Equal(t, guests.HideContacts(text), text)
	}
}
