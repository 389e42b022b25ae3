package guests

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Whereabouts is every place that is recorded for one guest. [Whereabouts.Elsewhere] is the only rule for when they live
// somewhere other than in a booked room. Notices, hosts' copies, packs and rent all ask it.
type Whereabouts struct {
	Arrival *core.Arrival
	Beds    []command.PlannedBed
}

// Place is where a guest is, instead of in a booked room.
type Place uint8

// The places.
const (
	InAnotherRoom Place = iota + 1
	InBedOutside        // such as a hotel
	InOwnHome
	InUndatedHome // their record was closed because they had found a home, so they may have gone sooner
	Departed      // to anywhere
)

// Away is some nights that a guest spends somewhere else. They end on [core.MaxDate] if the guest is not coming back.
type Away struct {
	Nights core.Range
	Place  Place
	Said   core.Ref // of a bed outside Settle

	arranged core.Instant
}

// Elsewhere returns the nights on which the guest lives somewhere other than in a booking's room, earliest first. It leaves
// out where they stayed on their way to that room. Nothing that the host corrects makes the first of these nights later.
func (w Whereabouts) Elsewhere(booking core.ID) []Away {
	i := slices.IndexFunc(w.Beds, func(b command.PlannedBed) bool { return b.Booking == booking })
	if i < 0 || w.Arrival == nil {
		return nil
	}
	stay := &w.Beds[i]
	places := w.otherPlaces(stay.Room)
	firstNight := w.firstNight(stay, places)

	var all []Away
	for _, away := range places {
		switch {
		case away.Nights.From > firstNight:
			all = append(all, away)
		case replacesRoom(away, stay, firstNight):
			away.Nights.From = away.arranged.Date()
			all = append(all, away)
		}
	}
	for _, left := range []core.Date{stay.FirstLeft, stay.LeftOn} {
		if !left.IsZero() {
			all = append(all, Away{Nights: forGood(left), Place: Departed})
		}
	}
	slices.SortStableFunc(all, func(x, y Away) int { return cmp.Compare(x.Nights.From, y.Nights.From) })
	return all
}

// ElsewhereFrom returns the first of those nights, or zero.
func (w Whereabouts) ElsewhereFrom(booking core.ID) core.Date {
	if all := w.Elsewhere(booking); len(all) > 0 {
		return all[0].Nights.From
	}
	return 0
}

func forGood(from core.Date) core.Range { return core.Range{From: from, To: core.MaxDate} }

// otherPlaces returns where else the guest has been given to sleep, in the order of the nights.
func (w Whereabouts) otherPlaces(room core.ID) (all []Away) {
	a := w.Arrival
	for _, b := range w.Beds {
		isUsed := b.State == core.StateConfirmed || !b.ArrivedOn.IsZero()
		if isUsed && b.Room != room {
			nights := core.Range{From: cmp.Or(b.ArrivedOn, b.Dates.From), To: cmp.Or(b.LeftOn, b.Dates.To)}
			all = append(all, Away{Nights: nights, Place: InAnotherRoom, arranged: b.Accepted})
		}
	}
	for _, x := range a.Arranged {
		if x.Gap == core.GapBed {
			all = append(all, Away{Nights: x.Days, Place: InBedOutside, Said: x.Said, arranged: x.At})
		}
	}
	if !a.Housing.From.IsZero() {
		all = append(all, Away{Nights: forGood(a.Housing.From), Place: InOwnHome, arranged: a.Journey.Edited.Home.Instant()})
	}
	if a.Closed && a.Reason == core.ReasonFoundOwnHome {
		closed := a.LastClosed.Instant()
		all = append(all, Away{Nights: forGood(closed.Date()), Place: InUndatedHome, arranged: closed})
	}

	all = slices.DeleteFunc(all, func(away Away) bool { return away.Nights.Nights() <= 0 })
	slices.SortStableFunc(all, func(x, y Away) int { return cmp.Compare(x.Nights.From, y.Nights.From) })
	return all
}

// firstNight returns when the guest moved in. If that is not certain, it is when they could have, after their landing and
// any short stays on the way.
func (w Whereabouts) firstNight(stay *command.PlannedBed, places []Away) core.Date {
	if !stay.ArrivedOn.IsZero() && !stay.ArrivalPutOff {
		return stay.ArrivedOn
	}
	night := max(stay.Dates.From, NightOf(w.Arrival.Facts.At))
	for _, away := range places {
		isOnTheWay := away.Nights.From <= night && away.Nights.To < stay.Dates.To
		if isOnTheWay {
			night = max(night, away.Nights.To)
		}
	}
	return min(night, cmp.Or(stay.ArrivedOn, night))
}

// replacesRoom reports whether a guest left the room for a place whose dates begin no later than the stay. If that was
// arranged first, it is where they came from instead.
func replacesRoom(away Away, stay *command.PlannedBed, firstNight core.Date) bool {
	arrangedOn := away.arranged.Date()
	wasArrangedSince := away.arranged > stay.Accepted && arrangedOn >= firstNight
	hasNightsLeft := away.Nights.To > arrangedOn
	hadMovedIn := stay.ArrivedOn == firstNight
	coversTheRest := away.Nights.To >= stay.Dates.To
	isNoStopOnTheWay := hadMovedIn || coversTheRest
	return wasArrangedSince && hasNightsLeft && isNoStopOnTheWay
}

// LeftHost returns the night from which the guest has lived, or will live, somewhere other than with a host. It is zero
// if they never stayed there, or have gone back. A room stands for a host who is not a member.
func (w Whereabouts) LeftHost(host core.ID) (left core.Date) {
	stays := slices.DeleteFunc(slices.Clone(w.Beds), func(b command.PlannedBed) bool { return !mayHaveStayedWith(&b, host) })
	slices.SortStableFunc(stays, func(x, y command.PlannedBed) int { return cmp.Compare(x.Dates.From, y.Dates.From) })
	for _, stay := range stays {
		if left.IsZero() || resumes(&stay, left) {
			left = w.ElsewhereFrom(stay.Booking)
		}
	}
	return left
}

// mayHaveStayedWith includes a booking that was ended after its first night, because nobody may have recorded the arrival.
func mayHaveStayedWith(b *command.PlannedBed, host core.ID) bool {
	isRecorded := !b.ArrivedOn.IsZero() || b.ArrivalPutOff
	endedLate := !b.Accepted.IsZero() && b.Ended.Date() > b.Dates.From && b.State.In(core.StateCancelled, core.StateNoShow, core.StateMoved)
	mayHaveStayed := isRecorded || endedLate || b.State == core.StateConfirmed
	isTheirHome := cmp.Or(b.Host, b.Room) == host
	return isTheirHome && mayHaveStayed
}

// resumes reports whether a later booking with the same host keeps the guest there, or has brought them back.
func resumes(stay *command.PlannedBed, left core.Date) bool {
	if stay.State != core.StateConfirmed && stay.ArrivedOn.IsZero() {
		return false
	}
	continues := stay.Dates.From <= left && left < stay.Dates.To
	isBookedSince := stay.Accepted.Date() > left
	return continues || isBookedSince || stay.ArrivedOn >= left
}
