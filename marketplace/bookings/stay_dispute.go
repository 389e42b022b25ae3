package bookings

import (
	"fmt"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Dispute is an arrival or departure about which the records disagree. Either it is counted as planned although someone
// recorded something else, or the host's side has undone a departure or made it later.
type Dispute struct {
	By   core.ID       // who recorded something else
	Ways []command.Way // to choose between the records

	theirs string // what By did
	effect string // a sentence
}

// Words gives both records. who is the name of By.
func (d *Dispute) Words(who string) string { return who + " " + d.theirs + ". " + d.effect }

// AsCounted returns the way that confirms what is being counted.
func (d *Dispute) AsCounted() command.Way { return d.Ways[len(d.Ways)-1] }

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
		return &Dispute{
			By:     left.By,
			Ways:   []command.Way{leftOnWay(b, core.ID{}, left.On), leftOnWay(b, core.ID{}, b.LeftOn)},
			theirs: "recorded that the guest left on " + left.On.Long(),
			effect: countedAsPlanned("left", b.LeftOn),
		}
	}
	for _, guest := range slices.Concat([]core.ID{{}}, b.Facts.People) {
		if first, isChanged := b.ChangedDeparture(guest); isChanged {
			return changedDeparture(b, guest, first)
		}
	}
	return nil
}

func countedAsPlanned(did string, on core.Date) string {
	return fmt.Sprintf("Nights and rent are being counted as if the guest %s on %s, as planned.", did, on.Long())
}

// leftOnWay records the departure of one guest of a shared booking or, if guest is zero, of everyone.
func leftOnWay(b *core.Booking, guest core.ID, on core.Date) command.Way {
	on = max(on, b.ArrivedOn)
	way := command.Way{Label: "Left on " + on.Long(), Do: MarkLeft{Booking: b.ID, On: on}}
	if !guest.IsZero() {
		way.Do = RemoveGuest{Booking: b.ID, Arrival: guest, On: on}
	}
	return way
}

func changedDeparture(b *core.Booking, guest core.ID, first core.FirstWord) *Dispute {
	whose, now := "the guest’s", b.LeftOn
	effect := "Rent from the earlier date will not be exported until a lead has decided."
	if !guest.IsZero() {
		whose, now = "one guest’s", 0
		effect = "The other guests’ shares of the rent depend on it."
		if left := b.Left(guest); left != nil {
			now = left.On
		}
	}

	d := &Dispute{By: first.ChangedBy, Ways: []command.Way{leftOnWay(b, guest, first.On)}, effect: effect}
	if now.IsZero() {
		d.theirs = "undid " + whose + " departure on " + first.On.Long()
		d.Ways = append(d.Ways, command.Way{Label: "Did not leave", Do: MarkArrived{Booking: b.ID, On: b.ArrivedOn}})
	} else {
		d.theirs = "changed " + whose + " leaving date from " + first.On.Long() + " to " + now.Long()
		d.Ways = append(d.Ways, leftOnWay(b, guest, now))
	}
	return d
}

func disputedArrival(b *core.Booking, came core.StayReport) *Dispute {
	cameOn := func(on core.Date) command.Way {
		return command.Way{Label: "Arrived on " + on.Long(), Do: MarkArrived{Booking: b.ID, On: on}}
	}
	never := command.Way{Label: "Did not stay here", Do: MarkLeft{Booking: b.ID, On: b.ArrivedOn}}
	d := &Dispute{By: came.By, Ways: []command.Way{never, cameOn(b.ArrivedOn)}, effect: countedAsPlanned("arrived", b.ArrivedOn)}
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
