package bookings

import (
	"fmt"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Dispute is an arrival or departure that is counted as planned, although someone recorded something else.
type Dispute struct {
	By   core.ID       // who recorded something else
	Ways []command.Way // to accept their record, or keep the planned date

	theirs, counted string
}

// Words gives both records. who is the name of By.
func (d *Dispute) Words(who string) string {
	return fmt.Sprintf("%s %s. Nights and rent are being counted as if the guest %s, as planned.", who, d.theirs, d.counted)
}

// DisputeOf returns what the guest's lead has to decide, or nil. Recording either date again decides it.
func DisputeOf(b *core.Booking) *Dispute {
	came, disputesArrival := b.DisputedArrival()
	left, disputesDeparture := b.DisputedDeparture()
	switch {
	case b.ArrivedOn.IsZero() || b.ArrivedOn == b.LeftOn: // no nights are counted
		return nil
	case disputesArrival:
		return disputedArrival(b, came)
	case disputesDeparture:
		leftOn := func(on core.Date) command.Way {
			return command.Way{Label: "Left on " + on.Long(), Do: MarkLeft{Booking: b.ID, On: on}}
		}
		return &Dispute{
			By: left.By, Ways: []command.Way{leftOn(max(left.On, b.ArrivedOn)), leftOn(b.LeftOn)},
			theirs: "recorded that the guest left on " + left.On.Long(), counted: "left on " + b.LeftOn.Long(),
		}
	}
	return nil
}

func disputedArrival(b *core.Booking, came core.StayReport) *Dispute {
	cameOn := func(on core.Date) command.Way {
		return command.Way{Label: "Arrived on " + on.Long(), Do: MarkArrived{Booking: b.ID, On: on}}
	}
	never := command.Way{Label: "Did not stay here", Do: MarkLeft{Booking: b.ID, On: b.ArrivedOn}}
	d := &Dispute{By: came.By, Ways: []command.Way{never, cameOn(b.ArrivedOn)}, counted: "arrived on " + b.ArrivedOn.Long()}
	switch came.End {
	case core.StateCancelled:
		d.theirs = "cancelled this booking, so the guest may need another bed"
	case core.StateNoShow:
		d.theirs = "recorded that the guest did not arrive"
	default:
		d.theirs = "recorded that the guest arrived on " + came.On.Long()
		d.Ways[0] = cameOn(came.On)
	}
	return d
}

func errNotAsPlanned() error {
	return core.Errorf(core.Changed, "Someone has just changed one of these bookings. Open the list again to see what is still due.")
}
