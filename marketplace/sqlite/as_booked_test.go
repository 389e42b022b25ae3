package sqlite_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/sqlite"
)

func TestAHostWhoIsALeadIsNotShownThatTheirRoomWasPaidAsBooked(t *testing.T) {
	b := newRentBag(t)
	hostAndLead := invite(t, b.founder, b.c, t.TempDir(), "Hana Moss", "RA2", core.RoleLead|core.RoleHost)
	evenAll(t, b.founder, b.lead, hostAndLead)
	hers := b.lodgeNextTo(sure(hostAndLead.Me(t.Context())).Person)
	nights := func(reader *sqlite.Store) int {
		return sure(reader.Nights(t.Context(), nights.Filter{}))[0].Nights
	}
	before, empty := nights(b.lead), core.Range{From: b.dates.From + 1, To: b.dates.From + 3}
	chosen := []core.PaidAsBooked{{Booking: hers, Nights: empty}}
	b.do(b.lead, b.month(b.lead, b.dates.From).PayingAsBooked(chosen).List)
	evenAll(t, b.founder, b.lead, hostAndLead)
	for reader, want := range map[*sqlite.Store]int{b.lead: 1, b.founder: 1, hostAndLead: 0} {
		var file strings.Builder
		expect.NoError(t, sure(b.month(reader, b.dates.From).Copy()).Writer("csv", false, "Trial", b.c.now)(&file))
		expect.Equal(t, strings.Count(file.String(), "Paid as booked"), want)
		expect.Equal(t, nights(reader), before-want*empty.Nights())
	}
}
