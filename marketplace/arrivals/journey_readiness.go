package arrivals

import (
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// WantPack is the arrival pack. Only [Readiness] uses it: in a [GapRow] an overdue pack is a late step.
const WantPack Want = "pack"

// PlannedAhead is how many days before a landing a bed is usually due to be booked.
const PlannedAhead = 35

// Provision is how far one need has been met.
type Provision uint8

// The provisions, the furthest from done first.
const (
	ProvisionMissing Provision = iota
	ProvisionToCheck           // the lead has to confirm it, correct it or send it again
	ProvisionAsked             // a host or volunteer has yet to answer
	ProvisionDone
	ProvisionNotNeeded
)

// Provided is the state of one need, with the words for a table.
type Provided struct {
	State Provision
	Label string // a word or two: "No bed"
	Note  string // "Host cancelled"
}

// Readiness is the state of what everyone needs when they land: a bed, a pickup, a buddy, pastoral support and a pack.
type Readiness map[Want]Provided

// Readiness works out the five needs, however far off the landing is. gaps is [GapsOf] the arrival.
func (j *Journey) Readiness(gaps []command.Gap, now core.Instant) Readiness {
	var bed, pickup []command.Gap
	for _, g := range gaps {
		switch {
		case !g.Holds.Has(now) || now >= g.Shows.Until:
		case g.Kind == core.GapMisfit && g.OfPickup() && !j.plan.IsPickup(g.About): // other help, or a driver who declined
		case g.OfPickup():
			pickup = append(pickup, g)
		default:
			bed = append(bed, g)
		}
	}
	return j.withReported(Readiness{
		WantBed: j.withSafetyDates(j.bedProvided(bed), now), WantPickup: j.pickupProvided(pickup, now), WantBuddy: j.buddyProvided(),
		WantPastoral: j.pastoralProvided(), WantPack: j.packProvided(now),
	}, now)
}

var (
	providedAsked     = Provided{State: ProvisionAsked, Label: "Requested"}
	providedNotNeeded = Provided{State: ProvisionNotNeeded, Label: "Not needed"}
	providedArranged  = Provided{State: ProvisionDone, Label: "Arranged"}
	providedOwnHome   = Provided{State: ProvisionNotNeeded, Label: "Not needed", Note: "Own home"}
)

// ProvidedFor returns the state of the bed or pickup that a gap is about.
func ProvidedFor(g command.Gap) Provided {
	switch {
	case g.Kind == core.GapPickup && g.Cause != command.CauseMoved:
		return Provided{ProvisionMissing, "No pickup", ""}
	case g.Kind != core.GapBed:
		return Provided{ProvisionToCheck, "Check", gapNote(g)}
	case g.Cause == command.CauseMoved || g.Cause == command.CauseNotCome || g.Cause == command.CauseStaying: // another room is not the answer
		return Provided{ProvisionToCheck, "Check", g.Words()}
	case g.Cause == command.CauseLeft, g.Cause == command.CauseLapsed, g.Cause == command.CauseConflict, g.Cause == command.CauseHomeLost: // their words would repeat the tag
		return Provided{ProvisionMissing, "No bed", g.Nights.From.Time().Format("From 2 Jan")}
	case g.Cause == command.CauseUnavailable:
		return Provided{ProvisionMissing, "No bed", "Not available"}
	case g.Cause != command.CauseNone && g.Cause != command.CauseDeclined:
		return Provided{ProvisionMissing, "No bed", g.Words()}
	case g.All:
		return Provided{ProvisionMissing, "No bed", ""}
	}
	return Provided{ProvisionMissing, "Part booked", g.Label()} // the words are too long for the grid
}

// WithRequests returns a copy in which hosts are being asked for these nights only. A journey alone cannot tell that a
// request is for a stopped room, or that its search has run out of hosts.
func (j *Journey) WithRequests(nights []core.Range) *Journey {
	if slices.Equal(j.asked, nights) {
		return j
	}
	other := *j
	other.asked = nights
	return &other
}

// DidTheyArrive labels a confirmed bed whose first night has passed with no arrival recorded.
const DidTheyArrive = "Did they arrive?"

func (j *Journey) hasBedToConfirm() bool {
	return slices.ContainsFunc(j.beds, func(b JourneyBed) bool { return b.State == core.StateAccepted })
}

func (j *Journey) bedProvided(gaps []command.Gap) Provided {
	for _, g := range gaps {
		if rest, open := g.Unrequested(j.asked, j.Today); g.Kind == core.GapBed && open {
			return ProvidedFor(rest)
		}
	}
	other := slices.IndexFunc(gaps, func(g command.Gap) bool { return g.Kind != core.GapBed })
	switch {
	case other >= 0:
		return ProvidedFor(gaps[other])
	case j.hasBedToConfirm():
		return Provided{ProvisionToCheck, core.StateAccepted.Label(), ""}
	case len(gaps) > 0:
		return providedAsked
	case slices.ContainsFunc(j.beds, func(b JourneyBed) bool { return b.State == core.StateArrived }):
		return Provided{ProvisionDone, "Staying", j.StayEnds.Time().Format("Until 2 Jan")}
	case slices.ContainsFunc(j.beds, func(b JourneyBed) bool {
		return b.State == core.StateConfirmed && FirstNightFor(b.Dates, j).AtDoor < j.Today
	}):
		return Provided{ProvisionDone, DidTheyArrive, ""}
	case j.awaitsAddress() != nil:
		return Provided{ProvisionToCheck, "Check", "No address"}
	case slices.ContainsFunc(j.beds, func(b JourneyBed) bool { return b.State == core.StateConfirmed }):
		return Provided{ProvisionDone, "Confirmed", j.StayEnds.Time().Format("Until 2 Jan")}
	case len(j.beds) > 0 && (j.told.OwnBed == 0 || j.StayEnds <= j.Today): // every stay has ended
		return Provided{ProvisionDone, j.beds[len(j.beds)-1].State.Label(), ""}
	case j.OwnHome:
		return providedOwnHome
	case j.told.OwnBed > 0, len(j.plan.imported) > 0:
		return j.BedElsewhere()
	}
	return providedNotNeeded
}

// BedElsewhere is the state of a guest whose beds are outside Settle, or came from a list.
func (j *Journey) BedElsewhere() Provided {
	switch stay := j.plan.PresentStay(); {
	case stay.When == StayLeft:
		return Provided{ProvisionDone, "Left", stay.Nights.To.Time().Format("On 2 Jan")}
	case stay.OwnHome:
		return providedOwnHome
	case stay.When == "":
		return providedArranged
	}
	return Provided{ProvisionDone, providedArranged.Label, j.StayEnds.Time().Format("Until 2 Jan")}
}

// withSafetyDates goes on asking for a room's dates after the landing. Until then, they are part of being ready to travel.
func (j *Journey) withSafetyDates(bed Provided, now core.Instant) Provided {
	room, looksDone := j.presentBed(), bed.State == ProvisionDone && bed.Label != DidTheyArrive
	if looksDone && room != nil && room.Undated && core.LandedBy(j.Lands) < now {
		return Provided{ProvisionToCheck, "Check", NoSafetyDates}
	}
	return bed
}

// NoSafetyDates is the note on a bed whose room has no safety check dates.
const NoSafetyDates = "No safety dates"

// NoneRecorded labels a bed or pickup that nobody arranged in Settle, once the guest has landed.
const NoneRecorded = "None recorded"

func (j *Journey) pickupProvided(gaps []command.Gap, now core.Instant) Provided {
	switch {
	case len(gaps) > 0:
		return ProvidedFor(gaps[0])
	case core.LandedBy(j.Lands) < now && j.paired("pickup", core.PairingDone) != nil:
		return Provided{ProvisionDone, "Done", ""}
	case !j.told.Pickup.IsZero():
		return Provided{ProvisionDone, "Accepted", ""}
	case j.told.OwnWay:
		return providedArranged
	case j.InUK:
		return providedNotNeeded
	case core.LandedBy(j.Lands) < now:
		return Provided{ProvisionNotNeeded, NoneRecorded, ""}
	case j.paired("pickup", core.PairingAsked) != nil:
		return providedAsked
	case j.LacksAirport():
		return Provided{ProvisionNotNeeded, "No airport", ""}
	}
	return providedNotNeeded
}

// LacksAirport reports whether someone may need a pickup, but Settle cannot tell because no airport is recorded.
func (j *Journey) LacksAirport() bool {
	if j.told.Airport != "" || j.InUK || j.Stopped || j.Lands.Date() < j.Today {
		return false
	}
	step := j.Step("pickup_arranged")
	return step != nil && !step.Answered() && j.paired("pickup", core.PairingAsked) == nil
}

// gapNote is [command.Gap.Words], short enough for the grid.
func gapNote(g command.Gap) string {
	switch {
	case g.Kind == core.GapTwoDrivers:
		return "Extra driver"
	case g.Cause == command.CauseAway:
		return "Driver away"
	case g.Cause == command.CauseUnapproved:
		return "Not approved"
	case g.Cause == command.CauseChanged:
		return "Has changed"
	case g.Cause == command.CauseRedirected:
		return "Old address"
	case g.Cause == command.CauseNeeds:
		return "May not suit"
	case g.Cause == command.CauseTooSmall && g.OfPickup():
		return "Too few seats"
	}
	return g.Words()
}

// ticked returns what somebody recorded by ticking a step.
func (j *Journey) ticked(key, done string) (Provided, bool) {
	switch s := j.Step(key); {
	case s == nil || !s.Answered():
		return Provided{}, false
	case s.Status == StatusNotNeeded:
		return providedNotNeeded, true
	}
	return Provided{ProvisionDone, done, ""}, true
}

func (j *Journey) buddyProvided() Provided {
	tick, isTicked := j.ticked("buddy_named", "Arranged")
	wish := slices.IndexFunc(j.Help, func(h WantedHelp) bool { return h.Kind == core.OfferBuddy })
	switch {
	case !j.told.Buddy.IsZero():
		return Provided{ProvisionDone, "Accepted", ""}
	case j.paired("buddy", core.PairingAsked) != nil:
		return providedAsked
	case wish >= 0 && j.Help[wish].State == HelpNeeded && j.Answers.Buddy == core.WishUnsaid:
		return Provided{ProvisionMissing, "No buddy", "Needs another buddy"}
	case wish >= 0 && j.Help[wish].State == HelpNeeded:
		return Provided{ProvisionMissing, "No buddy", "Wants a buddy"}
	case isTicked:
		return tick
	case wish >= 0:
		return Provided{ProvisionDone, "Arranged", ""}
	case j.Answers.Buddy == core.WishNo || j.Today > j.Lands.Date()+volunteers.BuddyDays:
		return providedNotNeeded
	}
	return Provided{ProvisionMissing, "No buddy", ""}
}

func (j *Journey) pastoralProvided() Provided {
	tick, isTicked := j.ticked("named_pastoral", "Named")
	switch who := j.Team[core.TeamPastoral]; {
	case who.Gone:
		return Provided{ProvisionMissing, "Nobody", "Left this role"}
	case who.Named:
		return Provided{ProvisionDone, "Named", ""}
	case isTicked:
		return tick
	}
	return Provided{ProvisionMissing, "Nobody", ""}
}

func (j *Journey) packProvided(now core.Instant) Provided {
	if tick, ok := j.ticked(core.StepPack, "Sent"); ok {
		return tick
	}
	if s := j.Step(core.StepPack); s != nil && s.Changed != "" {
		return Provided{ProvisionToCheck, "Resend", "Plans changed"}
	}
	if core.LandedBy(j.Lands) < now {
		return Provided{ProvisionNotNeeded, "None sent", ""}
	}
	return Provided{ProvisionMissing, "Not sent", ""}
}

// FirstNightFor is [bookings.FirstNightOfGuests] for a caller who has their journeys.
func FirstNightFor(booked core.Range, guests ...*Journey) bookings.FirstNight {
	all := make([]core.Due, len(guests))
	for i, j := range guests {
		all[i].At = j.Lands
		if j.plan.arrival != nil {
			all[i] = j.plan.arrival.Due()
		}
	}
	return bookings.FirstNightFromDues(booked, all)
}
