package standing

import (
	"time"

	"settle.example/settle/app/look"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/travel"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

var (
	arrangedOutside = arrivals.Provided{State: arrivals.ProvisionDone, Label: "Arranged"}
	ownHome         = arrivals.Provided{State: arrivals.ProvisionNotNeeded, Label: "Not needed", Note: "Own home"}
	closedArrival   = arrivals.Provided{State: arrivals.ProvisionNotNeeded, Label: "Closed"}
)

// BedOf returns the state of an arrival's bed, in the words that Gaps uses.
func BedOf(r *guests.ArrivalRow, now time.Time) arrivals.Provided {
	today, booked := core.DateOf(now), !r.Booking.IsZero() && r.BedState != core.StateDraft
	isStillToFly := r.At.Date() >= today && (r.Airport != "" || !core.MayLackTime(r.At)) // a first working day has neither
	switch g := r.BedGap; {
	case g.Kind != 0 && (g.Kind != core.GapBed || r.BedState != core.StateRequested):
		return arrivals.ProvidedFor(g)
	case r.Closed:
		return closedArrival
	case booked && r.BedState == core.StateConfirmed && !r.BedFrom.IsZero() && r.BedFrom < today && !isStillToFly:
		return arrivals.Provided{State: arrivals.ProvisionDone, Label: arrivals.DidTheyArrive}
	case booked && r.BedState.In(core.StateRequested, core.StateAccepted):
		return arrivals.Provided{State: arrivals.ProvisionAsked, Label: Word(r.BedState)}
	case booked:
		return arrivals.Provided{State: arrivals.ProvisionDone, Label: Word(r.BedState)}
	case r.OwnHome:
		return ownHome
	case r.BedArranged:
		return arrangedOutside
	case r.At.Date() < today:
		return arrivals.Provided{State: arrivals.ProvisionNotNeeded, Label: "None recorded"}
	}
	return arrivals.ProvidedFor(command.Gap{Kind: core.GapBed, All: true})
}

// PickupOf returns the state of an arrival's pickup, in the words that Gaps uses.
func PickupOf(r *guests.ArrivalRow, now time.Time) arrivals.Provided {
	livesHere := r.Route == core.RouteDomestic || r.Airport == "" && r.Route > core.RouteInternational
	switch {
	case r.PickupGap.Kind != 0:
		return arrivals.ProvidedFor(r.PickupGap)
	case r.Closed:
		return closedArrival
	case r.HasPickup && r.Pickup != core.PairingAsked:
		return arrivals.Provided{State: arrivals.ProvisionDone, Label: Word(r.Pickup)}
	case r.PickupArranged:
		return arrangedOutside
	case core.LandedBy(r.At) < core.InstantOf(now) && !livesHere:
		return arrivals.Provided{State: arrivals.ProvisionNotNeeded, Label: "None recorded"}
	case r.HasPickup:
		return arrivals.Provided{State: arrivals.ProvisionAsked, Label: Word(r.Pickup)}
	case livesHere:
		return arrivals.Provided{State: arrivals.ProvisionNotNeeded, Label: "Not needed"}
	case r.Airport == "":
		return arrivals.Provided{State: arrivals.ProvisionNotNeeded, Label: "No airport"}
	}
	return arrivals.ProvidedFor(command.Gap{Kind: core.GapPickup})
}

// InNeedPeriod is the period of Gaps that lists only the people who need something now.
const InNeedPeriod = "now"

// TravelTag returns whether someone is ready to travel. The text is empty if the check does not apply.
func TravelTag(c travel.Check) (look.Tone, string) {
	switch {
	case !c.Applies:
		return look.Neutral, ""
	case c.IsReady():
		return look.Success, travel.Ready
	}
	return look.Warning, travel.NotReady
}
