package standing

import (
	"time"

	"settle.example/settle/marketplace"
)

var (
	arrangedOutside = marketplace.Provided{State: marketplace.ProvisionDone, Label: "Arranged", Note: "Outside Settle"}
	ownHome         = marketplace.Provided{State: marketplace.ProvisionNotNeeded, Label: "Not needed", Note: "Own home"}
	closedArrival   = marketplace.Provided{State: marketplace.ProvisionNotNeeded, Label: "Closed"}
)

// BedOf returns the state of an arrival's bed, in the words that Gaps uses.
func BedOf(r *marketplace.ArrivalRow, now time.Time) marketplace.Provided {
	today, booked := marketplace.DateOf(now), !r.Booking.IsZero() && r.BedState != marketplace.StateDraft
	isStillToFly := r.At.Date() >= today && (r.Airport != "" || !marketplace.MayLackTime(r.At)) // a first working day has neither
	switch g := r.BedGap; {
	case g.Kind != 0 && (g.Kind != marketplace.GapBed || r.BedState != marketplace.StateRequested):
		return g.Provided()
	case r.Closed:
		return closedArrival
	case booked && r.BedState == marketplace.StateConfirmed && !r.BedFrom.IsZero() && r.BedFrom < today && !isStillToFly:
		return marketplace.Provided{State: marketplace.ProvisionDone, Label: marketplace.DidTheyArrive}
	case booked && r.BedState.In(marketplace.StateRequested, marketplace.StateAccepted):
		return marketplace.Provided{State: marketplace.ProvisionAsked, Label: Word(r.BedState)}
	case booked:
		return marketplace.Provided{State: marketplace.ProvisionDone, Label: Word(r.BedState)}
	case r.OwnHome:
		return ownHome
	case r.BedArranged:
		return arrangedOutside
	case r.At.Date() < today:
		return marketplace.Provided{State: marketplace.ProvisionNotNeeded, Label: "None recorded"}
	}
	return marketplace.Gap{Kind: marketplace.GapBed, All: true}.Provided()
}

// PickupOf returns the state of an arrival's pickup, in the words that Gaps uses.
func PickupOf(r *marketplace.ArrivalRow, now time.Time) marketplace.Provided {
	livesHere := r.Route == marketplace.RouteDomestic || r.Airport == "" && r.Route > marketplace.RouteInternational
	switch {
	case r.PickupGap.Kind != 0:
		return r.PickupGap.Provided()
	case r.Closed:
		return closedArrival
	case r.HasPickup && r.Pickup != marketplace.PairingAsked:
		return marketplace.Provided{State: marketplace.ProvisionDone, Label: Word(r.Pickup)}
	case r.PickupArranged:
		return arrangedOutside
	case marketplace.LandedBy(r.At) < marketplace.InstantOf(now) && !livesHere:
		return marketplace.Provided{State: marketplace.ProvisionNotNeeded, Label: "None recorded"}
	case r.HasPickup:
		return marketplace.Provided{State: marketplace.ProvisionAsked, Label: Word(r.Pickup)}
	case livesHere:
		return marketplace.Provided{State: marketplace.ProvisionNotNeeded, Label: "Not needed"}
	case r.Airport == "":
		return marketplace.Provided{State: marketplace.ProvisionNotNeeded, Label: "No airport"}
	}
	return marketplace.Gap{Kind: marketplace.GapPickup}.Provided()
}
