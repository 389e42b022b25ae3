package marketplace

import "fmt"

// Dispute is an arrival or departure that is counted as planned, although someone recorded something else.
type Dispute struct {
	By   ID    // who recorded something else
	Ways []Way // to accept their record, or keep the planned date

	theirs, counted string
}

// Words gives both records. who is the name of By.
func (d *Dispute) Words(who string) string {
	return fmt.Sprintf("%s %s. Nights and rent are being counted as if the guest %s, as planned.", who, d.theirs, d.counted)
}

// Dispute returns what the guest's lead has to decide, or nil. Recording either date again decides it.
func (b *Booking) Dispute() *Dispute {
	came, left := b.reports.came, b.reports.left
	switch {
	case b.ArrivedOn.IsZero() || b.ArrivedOn == b.LeftOn: // no nights are counted
		return nil
	case came.differsFrom(b.ArrivedOn) && b.dueToCome(b.ArrivedOn):
		return b.disputedArrival(came)
	case left.differsFrom(b.LeftOn) && b.dueToLeave(b.LeftOn):
		leftOn := func(on Date) Way { return Way{Label: "Left on " + on.Long(), Do: MarkLeft{Booking: b.ID, On: on}} }
		return &Dispute{
			By: left.by, Ways: []Way{leftOn(max(left.on, b.ArrivedOn)), leftOn(b.LeftOn)},
			theirs: "recorded that the guest left on " + left.on.Long(), counted: "left on " + b.LeftOn.Long(),
		}
	}
	return nil
}

func (b *Booking) disputedArrival(came stayReport) *Dispute {
	cameOn := func(on Date) Way {
		return Way{Label: "Arrived on " + on.Long(), Do: MarkArrived{Booking: b.ID, On: on}}
	}
	never := Way{Label: "Did not stay here", Do: MarkLeft{Booking: b.ID, On: b.ArrivedOn}}
	d := &Dispute{By: came.by, Ways: []Way{never, cameOn(b.ArrivedOn)}, counted: "arrived on " + b.ArrivedOn.Long()}
	switch came.end {
	case StateCancelled:
		d.theirs = "cancelled this booking, so the guest may need another bed"
	case StateNoShow:
		d.theirs = "recorded that the guest did not arrive"
	default:
		d.theirs = "recorded that the guest arrived on " + came.on.Long()
		d.Ways[0] = cameOn(came.on)
	}
	return d
}

func (r stayReport) differsFrom(on Date) bool { return !r.by.IsZero() && r.on != on }

// needsOverruling reports whether the report would outlast a plain record of the booked date from this computer.
func (r stayReport) needsOverruling(v View, booked, counted Date) bool {
	return r.differsFrom(booked) && (booked == counted || r.device != v.Next(0).Device)
}

func errNotAsPlanned() error {
	return Errorf(Changed, "Someone has just changed one of these bookings. Open the list again to see what is still due.")
}
