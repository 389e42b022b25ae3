package history_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/feature/history"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestAnAnswerByPhoneNamesBothPeopleOnce(t *testing.T) {
	consent, held := m.Ref{Seq: 1}, m.Ref{Seq: 2}
	for _, c := range []struct {
		name, host, taker, want string
		steps                   []m.Ref
	}{
		{"on the calendar's computer", "Hana", "Lea", "Lea recorded that Hana accepted by phone or email", []m.Ref{held}},
		{"on another computer", "Hana", "Lea", "Lea recorded that Hana accepted by phone or email", []m.Ref{consent, held}},
		{"for an unnamed host", "", "Lea", "Lea recorded that the host accepted by phone or email", []m.Ref{held}},
		{"by the host", "Hana", "Hana", "Hana accepted by phone or email", []m.Ref{held}},
	} {
		d := m.BookingDetail{RecordedBy: c.taker, Fold: m.Booking{Via: m.ViaPhone, Consent: consent, Accepted: held}}
		d.HostName = c.host
		for _, ref := range c.steps {
			d.Fold.Trail = append(d.Fold.Trail, m.Step{Ref: ref})
			d.Steps = append(d.Steps, m.StepRow{Who: c.host, What: "accepted by phone"})
		}
		var said []string
		for _, l := range history.Steps(&d) {
			said = append(said, l.Who+" "+l.What)
		}
		expect.Equal(t, strings.Join(said, "\n"), c.want, c.name)
	}
}

func TestACancellationSaysWhoseItWas(t *testing.T) {
	for _, c := range []struct {
		side      m.Side
		who, want string
	}{
		{m.SideHost, "Lea", "recorded that Hana cancelled the booking"},
		{m.SideHost, "Hana", "cancelled the booking"},
		{m.SideGuest, "Lea", "cancelled the booking"},
	} {
		d := m.BookingDetail{Fold: m.Booking{State: m.StateCancelled, By: c.side, Trail: []m.Step{{}}}}
		d.HostName, d.Steps = "Hana", []m.StepRow{{Who: c.who, What: "cancelled"}}
		expect.Equal(t, history.Steps(&d)[0].What, c.want)
	}
}
