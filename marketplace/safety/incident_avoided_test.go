package safety_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

func TestALeadIsWarnedWhileAnIncidentAboutAGuestIsOpen(t *testing.T) {
	for name, c := range map[string]struct {
		kind             safety.Kind
		aboutGuest, want bool
	}{
		"about her":      {safety.KindSafety, true, true},
		"about her host": {safety.KindSafety, false, false},
		"about money":    {safety.KindMoney, true, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScheme(t)
			nora := s.Join("Nora Next", "RA2", core.RoleHost|core.RoleLead)
			room := nora.Room()
			incident := s.do(s.lea, safety.Report{Booking: s.booking, AboutGuest: c.aboutGuest, Kind: c.kind, Text: "Threats."})
			next := s.do(s.lea, bookings.RequestBooking{Room: room, Arrivals: []core.ID{s.ada}, Dates: s.Stay(28, 28)})
			warned := func(d *markettest.Device) bool {
				cautions, err := bookings.Cautions(d.View(), s.Room(room), s.Booking(next))
				expect.NoError(t, err)
				return strings.Contains(strings.Join(cautions, " "), "Speak to a coordinator about placing")
			}
			expect.Equal(t, warned(s.lea), c.want)
			expect.Equal(t, warned(nora), false)
			expect.Equal(t, warned(s.otto), false)

			s.do(s.cora, safety.CloseIncident{Incident: incident, Outcome: "Unfounded."})
			expect.Equal(t, warned(s.lea), false)
		})
	}
}
