package history_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/history"
)

func TestAnAnswerByPhoneNamesBothPeopleOnce(t *testing.T) {
	consent, held := core.Ref{Seq: 1}, core.Ref{Seq: 2}
	for _, c := range []struct {
		name, host, taker, want string
		steps                   []core.Ref
	}{
		{"on the calendar's computer", "Hana", "Lea", "Lea recorded that Hana accepted by phone or email", []core.Ref{held}},
		{"on another computer", "Hana", "Lea", "Lea recorded that Hana accepted by phone or email", []core.Ref{consent, held}},
		{"for an unnamed host", "", "Lea", "Lea recorded that the host accepted by phone or email", []core.Ref{held}},
		{"by the host", "Hana", "Hana", "Hana accepted by phone or email", []core.Ref{held}},
	} {
		d := bookings.BookingDetail{RecordedBy: c.taker, Fold: core.Booking{Via: core.ViaPhone, Consent: consent, Accepted: held}}
		d.HostName = c.host
		for _, ref := range c.steps {
			d.Fold.Trail = append(d.Fold.Trail, core.Step{Ref: ref})
			d.Steps = append(d.Steps, bookings.StepRow{Who: c.host, What: "accepted by phone"})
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
		side      core.Side
		who, want string
	}{
		{core.SideHost, "Lea", "recorded that Hana cancelled the booking"},
		{core.SideHost, "Hana", "cancelled the booking"},
		{core.SideGuest, "Lea", "cancelled the booking"},
	} {
		d := bookings.BookingDetail{Fold: core.Booking{State: core.StateCancelled, By: c.side, Trail: []core.Step{{}}}}
		d.HostName, d.Steps = "Hana", []bookings.StepRow{{Who: c.who, What: "cancelled"}}
		expect.Equal(t, history.Steps(&d)[0].What, c.want)
	}
}
