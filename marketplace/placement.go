package marketplace

import (
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/internal/fit"
	"settle.example/settle/internal/household"
)

// Party is the guests who need one room.
type Party struct {
	Arrivals []ID // empty if nobody has been chosen yet
	People   int  // on the booking, so without their families
	Needs    Needs
	// Workplaces are where they have to get to. See [Party.Locate].
	Workplaces []assets.Place

	mayHaveMen bool // someone is not known to be able to have a room for women
	hasMen     bool // someone is known not to be
	traceable  bool
	reported   bool
	otherNeeds bool // see [Personal.OtherNeeds]
	notes      []string
	jobs       []job
}

type job struct{ employer, site string }

// PartyOf returns the party of some arrivals.
func PartyOf(guests ...*ArrivalRow) (p Party) {
	for _, g := range guests {
		p.add(g.Arrival, g.Needs, g.Personal.WomensRoom)
		p.traceable = p.traceable || g.Traceable
		p.reported = p.reported || g.Reported
		p.otherNeeds = p.otherNeeds || len(g.Personal.OtherNeeds()) > 0
		p.notes = append(p.notes, g.Personal.Notes()...)
		p.jobs = append(p.jobs, job{g.Org, g.Site})
	}
	return p
}

func (p *Party) add(arrival ID, needs Needs, womensRoom string) {
	p.Arrivals, p.People, p.Needs = append(p.Arrivals, arrival), p.People+1, p.Needs|needs
	p.hasMen = p.hasMen || womensRoom == WomensRoomNo
	loneWoman := womensRoom == WomensRoomYes && needs.Heads(1) == 1 // the answer says nothing about her family
	p.mayHaveMen = p.mayHaveMen || p.hasMen || needs&NeedWomenOnly == 0 && !loneWoman
}

func (p *Party) includesAny(arrivals []ID) bool {
	return slices.ContainsFunc(arrivals, func(id ID) bool { return slices.Contains(p.Arrivals, id) })
}

// Placement is the question "can these guests have this room on these nights?", with all that the answer depends on.
// It contains only what the person asking may know, so its findings can be shown to them.
type Placement struct {
	Room   *Room
	Party  Party
	Nights Range
	Now    Instant
	System *System // only needed for the findings in fit.Listing

	Household   household.Notes
	Clearance   Clearance
	Avoided     []ID    // arrivals who reported the host, or had a safety incident with them
	AwayUntil   Date    // the latest [Room.HostAwayUntil] of the host's rooms
	DaysAway    []Range // see [DaysAwayOf]
	MaybeTaken  []Range // see [Room.MayShareBedWith]
	Untold      []UntoldNights
	LodgerLimit int // of the home; zero for none
	Lodgers     int // the most that the home already has on one of the nights

	booking ID   // the party's own, whose nights do not count against it
	sent    []ID // the requests of the call that is asking

	twinNights []Range // taken in other listings of the same bed
}

// Check returns which of the asked findings apply. It is pure, and is the only place that decides whether a room will do.
func (p *Placement) Check(asked fit.Findings) fit.Findings {
	found := p.checkHost() | p.checkSizeAndLength()
	if asked.Has(fit.Past | fit.TooSoon) {
		ahead, notice := int(p.Nights.From-p.Now.Date()), p.Room.Facts.NoticeDays
		found |= fit.Past.If(ahead < 0) | fit.TooSoon.If(notice > 0 && ahead < notice)
	}
	if asked.Has(fit.Listing) {
		found |= p.checkListing()
	}
	if asked.Has(fit.Calendar) {
		found |= fit.Taken.If(!p.Room.freeBut(p.Nights, p.booking)) | fit.NoGap.If(p.tooClose() != nil) |
			fit.Reopening.If(p.reopening() != Range{}) | fit.SameBed.If(overlapsAny(p.twinNights, p.Nights))
	}
	if asked.Has(fit.TurnedDown | fit.Refusals | fit.Requests) {
		found |= p.checkHistory(asked)
	}
	if asked.Has(fit.NotLeft) {
		found |= fit.NotLeft.If(p.mayBeOccupied())
	}
	if asked.Has(fit.Journey) {
		found |= checkJourney(p.Trip())
	}
	if asked.Has(fit.Questions | fit.ToRead) {
		found |= p.checkQuestions()
	}
	return found & asked
}

func (p *Placement) checkHost() fit.Findings {
	f, unapproved := &p.Room.Facts, p.Clearance.Unapproved != ""
	return fit.Stopped.If(p.Clearance.Stopped) |
		fit.Barred.If(unapproved && p.Clearance.Required) |
		fit.Unapproved.If(unapproved) |
		fit.Traceable.If(p.Party.traceable) |
		fit.Reported.If(p.Party.reported) |
		fit.Avoided.If(p.Party.includesAny(p.Avoided)) |
		fit.HostAway.If(p.Nights.From < p.AwayUntil) |
		fit.DaysAway.If(p.awayOnFirstNight() != Range{}) |
		fit.MaybeSameBed.If(slices.ContainsFunc(p.MaybeTaken, p.Nights.Overlaps)) |
		fit.Untold.If(p.Reveals() != nil) |
		fit.WomenOnly.If(p.Party.mayHaveMen && f.Features.ExcludesMen()) |
		fit.HasPets.If(p.Party.Needs&NeedNoPets != 0 && p.Household.Pets != "") |
		fit.SharedBathroom.If(p.Party.Needs&NeedOwnBathroom != 0 && f.Bathroom == BathroomShared)
}

// awayOnFirstNight returns the host's days away that include the first night, or the zero range.
func (p *Placement) awayOnFirstNight() Range {
	for _, away := range p.DaysAway {
		if away.From <= p.Nights.From && p.Nights.From < away.To {
			return away
		}
	}
	return Range{}
}

func (p *Placement) checkSizeAndLength() fit.Findings {
	f, people, nights := &p.Room.Facts, max(p.Party.People, 1), p.Nights.Nights()
	return fit.TooMany.If(people > f.capacity()) |
		fit.FamilyTooLarge.If(p.Party.Needs.Heads(people) > f.capacity()) |
		fit.HomeTooSmall.If(p.LodgerLimit > 0 && people > p.LodgerLimit) |
		fit.HomeFull.If(p.LodgerLimit > 0 && p.Lodgers > 0 && p.Lodgers+people > p.LodgerLimit) |
		fit.TooShort.If(nights < f.MinNights) |
		fit.TooLong.If(f.MaxNights > 0 && nights > f.MaxNights)
}

func (p *Placement) checkListing() fit.Findings {
	return fit.NotLive.If(p.Room.StateAt(p.Now) != RoomLive) |
		fit.HostLeft.If(p.System.HasLeft(p.Room.HostPerson(), RoleHost)) |
		fit.OverCap.If(p.Room.Reprice(p.System, p.Now.Date()))
}

// tooClose returns a booking within the days that the host wants between two guests.
func (p *Placement) tooClose() *Booking {
	if p.Room.Facts.GapDays == 0 {
		return nil
	}
	for _, b := range p.Room.Bookings {
		staysOn := !p.booking.IsZero() && p.Party.includesAny(b.Facts.People)
		if b.ID != p.booking && !staysOn && b.Held.Nights() > 0 && b.Held.Overlaps(p.Room.withGap(p.Nights)) {
			return b
		}
	}
	return nil
}

// reopening returns nights that another guest's undoing is waiting for. The calendar shows them as free, but that guest
// is probably still in the room. The same guests may book them, which even an older keeper can accept.
func (p *Placement) reopening() Range {
	for _, b := range p.Room.Bookings {
		nights, until := b.Reopening()
		if p.Now <= until && p.Room.withGap(nights).Overlaps(p.Nights) && !slices.Equal(b.Guests(), p.Party.Arrivals) {
			return nights
		}
	}
	return Range{}
}

// mayBeOccupied reports whether the last guest to move in should have gone, but is not recorded as having left.
func (p *Placement) mayBeOccupied() bool {
	var last *Booking
	for _, b := range p.Room.Bookings {
		if !b.ArrivedOn.IsZero() && (last == nil || b.ArrivedOn > last.ArrivedOn) {
			last = b
		}
	}
	if last == nil || p.Party.includesAny(last.Facts.People) {
		return false
	}
	return last.State == StateArrived && last.Dates.To < p.Now.Date() && p.Now.Date() <= p.Nights.From
}

// refusalRespected is for how many days a host who has declined some nights is not suggested for them.
const refusalRespected = 14

func (p *Placement) checkHistory(asked fit.Findings) (found fit.Findings) {
	for _, b := range p.Room.Bookings {
		theirs := p.Party.includesAny(b.Facts.People)
		found |= fit.TurnedDown.If(theirs && b.rulesOut(p.Nights))
		if b.State == StateDeclined && !b.Clashed() && !theirs && p.booking.IsZero() && b.Dates.Overlaps(p.Nights) {
			lately := p.Now.Date() <= b.EndedAt.Date()+refusalRespected
			found |= fit.JustDeclined.If(lately) | fit.Declined.If(!lately)
		}
		switch {
		case b.State != StateRequested, !p.Room.withGap(b.Dates).Overlaps(p.Nights), slices.Contains(p.sent, b.ID):
		case theirs:
			found |= fit.AskedAlready.If(b.StateAt(p.Now) == StateRequested)
		case asked.Has(fit.AskedByOthers):
			found |= fit.AskedByOthers.If(b.awaitsAnswer(p.Now))
		}
	}
	return found &^ fit.Declined.If(found.Has(fit.JustDeclined))
}

// rulesOut reports whether the host refused some of the nights, or the guests gave up the room because of the room itself.
func (b *Booking) rulesOut(nights Range) bool {
	refused := b.State == StateDeclined || b.By == SideHost && b.State != StateExpired || b.State == StateEndedEarly
	rejected := b.Reason == ReasonNotSuitable || b.Reason == ReasonSafety || b.Reason == ReasonTooFar || b.Reason == ReasonPrice
	return rejected || b.Dates.Overlaps(nights) && (refused || b.Reason.isHosts())
}

// checkQuestions never rules a room out, because a listing cannot tell "no" from "not answered".
func (p *Placement) checkQuestions() fit.Findings {
	f := &p.Room.Facts
	open := p.Party.Needs.Unsaid(f) &^ needsOfSize
	if p.Household.Pets != "" { // there is nothing to ask
		open &^= NeedNoPets
	}
	found := fit.Noted.If(p.Party.otherNeeds) | fit.Remarked.If(len(p.Party.notes) > 0 && !p.Party.otherNeeds) |
		fit.SometimesFree.If(p.Household.Availability != "") |
		fit.AskKitchen.If(open&(NeedVegetarianKitchen|NeedHalalKitchen) != 0 && !f.Features.Has(Kitchen))
	for _, c := range needCautions {
		found |= c.code.If(open&c.need != 0)
		open &^= c.need
	}
	return found | fit.AskOther.If(open != 0)
}
