package bookings

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// Party is the guests who need one room.
type Party struct {
	Arrivals []core.ID // empty if nobody has been chosen yet
	People   int       // on the booking, so without their families
	Needs    core.Needs
	// Workplaces are where they have to get to. See [Party.Locate].
	Workplaces []assets.Place
	// MayMindPets is set if a note about one of them suggests it. See [rooms.MayMindPets].
	MayMindPets bool

	mayHaveMen bool // someone is not known to be able to have a room for women
	hasMen     bool // someone is known not to be
	traceable  bool
	reported   bool
	otherNeeds bool // see [guests.OtherNeeds]
	notes      []string
	jobs       []job
}

type job struct{ employer, site string }

// PartyOf returns the party of some arrivals.
func PartyOf(rows ...*guests.ArrivalRow) (p Party) {
	for _, g := range rows {
		p.add(g.Arrival, g.Needs, g.Personal.WomensRoom)
		p.traceable = p.traceable || g.Traceable
		p.reported = p.reported || g.Reported
		p.otherNeeds = p.otherNeeds || len(guests.OtherNeeds(g.Personal)) > 0
		p.MayMindPets = p.MayMindPets || rooms.MayMindPets(g.Personal.Note)
		p.notes = append(p.notes, g.Personal.Notes()...)
		p.jobs = append(p.jobs, job{g.Org, g.Site})
	}
	return p
}

func (p *Party) add(arrival core.ID, needs core.Needs, womensRoom string) {
	p.Arrivals = append(p.Arrivals, arrival)
	p.People++
	p.Needs |= needs

	p.hasMen = p.hasMen || womensRoom == guests.WomensRoomNo
	loneWoman := womensRoom == guests.WomensRoomYes && needs.Heads(1) == 1 // the answer says nothing about her family
	isAllWomen := loneWoman || needs&core.NeedWomenOnly != 0
	p.mayHaveMen = p.mayHaveMen || p.hasMen || !isAllWomen
}

func (p *Party) includesAny(arrivals []core.ID) bool {
	return slices.ContainsFunc(arrivals, func(id core.ID) bool { return slices.Contains(p.Arrivals, id) })
}

// Placement is the question "can these guests have this room on these nights?", with all that the answer depends on.
// It contains only what the person asking may know, so its findings can be shown to them.
type Placement struct {
	Room   *core.Room
	Party  Party
	Nights core.Range
	Now    core.Instant
	System *core.System // only needed for [rooms.ListingFindings]

	Household   rooms.HouseholdNotes
	Clearance   command.Clearance
	Avoided     []core.ID    // arrivals who reported the host, or had a safety incident with them
	AwayUntil   core.Date    // the latest [core.Room.HostAwayUntil] of the host's rooms
	DaysAway    []core.Range // see [volunteers.DaysAwayOf]
	MaybeTaken  []core.Range // see [core.Room.MayShareBedWith]
	TwinNights  []core.Range // taken in other listings of the same bed
	Sent        []core.ID    // the requests of the call that is asking
	Untold      []command.UntoldNights
	LodgerLimit int // of the home; zero for none
	Lodgers     int // the most that the home already has on one of the nights

	booking core.ID // the party's own, whose nights do not count against it
}

// Check returns which of the asked findings apply. It is pure, and is the only place that decides whether a room will do.
func (p *Placement) Check(asked rooms.Findings) rooms.Findings {
	found := p.checkHost() | p.checkSizeAndLength()
	if asked.Has(rooms.FirstNightPast | rooms.TooSoon) {
		ahead, notice := int(p.Nights.From-p.Now.Date()), p.Room.Facts.NoticeDays
		found |= rooms.FirstNightPast.If(ahead < 0) | rooms.TooSoon.If(notice > 0 && ahead < notice)
	}
	if asked.Has(rooms.ListingFindings) {
		found |= p.checkListing()
	}
	if asked.Has(rooms.CalendarFindings) {
		found |= rooms.Taken.If(!p.Room.FreeBut(p.Nights, p.booking)) | rooms.NoGap.If(p.tooClose() != nil) |
			rooms.Reopening.If(p.reopening() != core.Range{} || p.PromisedToOthers() != core.Range{}) |
			rooms.SameBed.If(core.OverlapsAny(p.TwinNights, p.Nights))
	}
	if asked.Has(rooms.TurnedDown | rooms.RefusalFindings | rooms.RequestFindings) {
		found |= p.checkHistory(asked)
	}
	if asked.Has(rooms.NotLeft) {
		found |= rooms.NotLeft.If(p.mayBeOccupied())
	}
	if asked.Has(rooms.JourneyFindings) {
		found |= rooms.TripFindings(p.Trip())
	}
	if asked.Has(rooms.QuestionFindings | rooms.FindingsToRead) {
		found |= p.checkQuestions()
	}
	return found & asked
}

func (p *Placement) checkHost() rooms.Findings {
	f, unapproved := &p.Room.Facts, p.Clearance.Unapproved != ""
	return rooms.Stopped.If(p.Clearance.Stopped) |
		rooms.Barred.If(unapproved && p.Clearance.Required) |
		rooms.Unapproved.If(unapproved) |
		rooms.Traceable.If(p.Party.traceable) |
		rooms.Reported.If(p.Party.reported) |
		rooms.Avoided.If(p.Party.includesAny(p.Avoided)) |
		rooms.HostAway.If(p.Nights.From < p.AwayUntil) |
		rooms.DaysAway.If(p.awayOnFirstNight() != core.Range{}) |
		rooms.MaybeSameBed.If(slices.ContainsFunc(p.MaybeTaken, p.Nights.Overlaps)) |
		rooms.Untold.If(p.Reveals() != nil) |
		rooms.WomenOnly.If(p.Party.mayHaveMen && f.Features.ExcludesMen()) |
		rooms.HasPets.If(p.Party.Needs&core.NeedNoPets != 0 && p.Household.Pets != "") |
		rooms.SharedBathroom.If(p.Party.Needs&core.NeedOwnBathroom != 0 && f.Bathroom == core.BathroomShared)
}

// awayOnFirstNight returns the host's days away that include the first night, or the zero range.
func (p *Placement) awayOnFirstNight() core.Range {
	for _, away := range p.DaysAway {
		if away.From <= p.Nights.From && p.Nights.From < away.To {
			return away
		}
	}
	return core.Range{}
}

func (p *Placement) checkSizeAndLength() rooms.Findings {
	f, people, nights := &p.Room.Facts, max(p.Party.People, 1), p.Nights.Nights()
	return rooms.TooMany.If(people > f.Capacity()) |
		rooms.FamilyTooLarge.If(p.Party.Needs.Heads(people) > f.Capacity()) |
		rooms.HomeTooSmall.If(p.LodgerLimit > 0 && people > p.LodgerLimit) |
		rooms.HomeFull.If(p.LodgerLimit > 0 && p.Lodgers > 0 && p.Lodgers+people > p.LodgerLimit) |
		rooms.TooShort.If(nights < f.MinNights) |
		rooms.TooLong.If(f.MaxNights > 0 && nights > f.MaxNights)
}

func (p *Placement) checkListing() rooms.Findings {
	return rooms.NotLive.If(rooms.StateAt(p.Room, p.Now) != core.RoomLive) |
		rooms.HostLeft.If(p.System.HasLeft(p.Room.HostPerson(), core.RoleHost)) |
		rooms.OverCap.If(p.Room.Reprice(p.System, p.Now.Date()))
}

// tooClose returns a booking within the days that the host wants between two guests.
func (p *Placement) tooClose() *core.Booking {
	if p.Room.Facts.GapDays == 0 {
		return nil
	}
	for _, b := range p.Room.Bookings {
		staysOn := !p.booking.IsZero() && p.Party.includesAny(b.Facts.People)
		if b.ID != p.booking && !staysOn && b.Held.Nights() > 0 && b.Held.Overlaps(p.Room.WithGap(p.Nights)) {
			return b
		}
	}
	return nil
}

// reopening returns nights that another guest's undoing is waiting for. The calendar shows them as free, but that guest
// is probably still in the room. The same guests may book them, which even an older keeper can accept.
func (p *Placement) reopening() core.Range {
	for _, b := range p.Room.Bookings {
		nights, until := b.Reopening()
		if p.Now <= until && p.Room.WithGap(nights).Overlaps(p.Nights) && !slices.Equal(b.Guests(), p.Party.Arrivals) {
			return nights
		}
	}
	return core.Range{}
}

// PromisedToOthers returns nights that the host has agreed to for other guests, but that the keeper has yet to hold. It
// stops a second yes for them. A lead may still send a request, in case the first falls through.
func (p *Placement) PromisedToOthers() core.Range {
	own, isAnswering := p.Room.BookingByID(p.booking)
	if !isAnswering {
		return core.Range{}
	}
	newNights := p.Nights.Without(own.Held)
	for _, b := range p.Room.Bookings {
		pending := b.PendingDates()
		isWaiting := !pending.Since.IsZero() && !pending.Refused && b.StateAt(p.Now).Open()
		if isWaiting && !p.Party.includesAny(b.Facts.People) && core.OverlapsAny(newNights, p.Room.WithGap(pending.Dates)) {
			return pending.Dates
		}
	}
	return core.Range{}
}

// mayBeOccupied reports whether the last guest to move in should have gone, but is not recorded as having left.
func (p *Placement) mayBeOccupied() bool {
	var last *core.Booking
	for _, b := range p.Room.Bookings {
		if !b.ArrivedOn.IsZero() && (last == nil || b.ArrivedOn > last.ArrivedOn) {
			last = b
		}
	}
	if last == nil || p.Party.includesAny(last.Facts.People) {
		return false
	}
	return last.State == core.StateArrived && last.Dates.To < p.Now.Date() && p.Now.Date() <= p.Nights.From
}

// refusalRespected is for how many days a host who has declined some nights is not suggested for them.
const refusalRespected = 14

func (p *Placement) checkHistory(asked rooms.Findings) (found rooms.Findings) {
	for _, b := range p.Room.Bookings {
		theirs := p.Party.includesAny(b.Facts.People)
		found |= rooms.TurnedDown.If(theirs && rulesOut(b, p.Nights))
		if b.State == core.StateDeclined && !b.Clashed() && !theirs && p.booking.IsZero() && b.Dates.Overlaps(p.Nights) {
			lately := p.Now.Date() <= b.EndedAt.Date()+refusalRespected
			found |= rooms.JustDeclined.If(lately) | rooms.Declined.If(!lately)
		}
		switch {
		case b.State != core.StateRequested, !p.Room.WithGap(b.Dates).Overlaps(p.Nights), slices.Contains(p.Sent, b.ID):
		case theirs:
			found |= rooms.AskedAlready.If(b.StateAt(p.Now) == core.StateRequested)
		case asked.Has(rooms.AskedByOthers):
			found |= rooms.AskedByOthers.If(b.AwaitsAnswer(p.Now))
		}
	}
	return found &^ rooms.Declined.If(found.Has(rooms.JustDeclined))
}

// rulesOut reports whether the host refused some of the nights, or the guests gave up the room because of the room itself.
func rulesOut(b *core.Booking, nights core.Range) bool {
	hostEndedIt := b.By == core.SideHost && b.State != core.StateExpired
	refused := hostEndedIt || b.State.In(core.StateDeclined, core.StateEndedEarly) || b.Reason.IsHosts()
	rejected := b.Reason == core.ReasonNotSuitable || b.Reason == core.ReasonSafety || b.Reason == core.ReasonTooFar || b.Reason == core.ReasonPrice
	return rejected || refused && b.Dates.Overlaps(nights)
}

// checkQuestions never rules a room out, because a listing cannot tell "no" from "not answered".
func (p *Placement) checkQuestions() rooms.Findings {
	f := &p.Room.Facts
	open := p.Party.Needs.Unsaid(f) &^ core.NeedsOfSize
	if p.Household.Pets != "" { // there is nothing to ask
		open &^= core.NeedNoPets
	}
	found := p.checkNotes() | rooms.SometimesFree.If(p.Household.Availability != "") |
		rooms.AskKitchen.If(open&(core.NeedVegetarianKitchen|core.NeedHalalKitchen) != 0 && !f.Features.Has(core.Kitchen))
	for _, c := range guests.NeedCautions {
		found |= c.Code.If(open&c.Need != 0)
		open &^= c.Need
	}
	return found | rooms.AskOther.If(open != 0)
}

// checkNotes tells a note that may rule the room out from one that is only worth reading.
func (p *Placement) checkNotes() rooms.Findings {
	mayClash := p.Party.MayMindPets && p.Household.Pets != ""
	isKnownToClash := p.Party.Needs&core.NeedNoPets != 0 // which is HasPets
	isNeed := p.Party.otherNeeds || mayClash
	return rooms.NotedPets.If(mayClash && !isKnownToClash) | rooms.Noted.If(isNeed) | rooms.Remarked.If(len(p.Party.notes) > 0 && !isNeed)
}

// Locate looks up the guests' workplaces. Until then, a placement finds nothing about their journeys.
func (p *Party) Locate(ref *assets.Reference) {
	p.Workplaces = nil
	for _, job := range p.jobs {
		p.Workplaces = append(p.Workplaces, rooms.Workplace(ref, job.site, job.employer))
	}
}

// Trip returns the hardest of the guests' journeys to work.
func (p *Placement) Trip() (hardest rooms.Trip) {
	for _, work := range p.Party.Workplaces {
		trip := rooms.TripTo(p.Room, work)
		if trip.To != "" && (hardest.To == "" || trip.Compare(hardest) > 0) {
			hardest = trip
		}
	}
	return hardest
}

// newJourneys objects to each hard journey that is not the one for which the lead chose the room.
func (p *Placement) newJourneys(v command.View, b *core.Booking) (all []command.Objection, _ error) {
	if b.State == core.StateRequested { // confirming warns of it
		return nil, nil
	}
	ref, err := v.Index().Reference()
	if err != nil {
		return nil, err
	}
	then := core.Room{Commutes: b.Fit.Commutes}
	chosen := rooms.CommuteTo(&then, rooms.Workplace(ref, b.Facts.Site, b.Facts.GuestOrg).Code)
	for _, job := range p.Party.jobs {
		trip := rooms.TripTo(p.Room, rooms.Workplace(ref, job.site, job.employer))
		if rooms.TripFindings(trip) != 0 && trip.CommuteAnswer != chosen {
			key := fmt.Sprintf("journey %s %s %d", trip.Site, trip.By, trip.Minutes)
			all = append(all, command.Objection{Cause: command.CauseChanged, Words: trip.Warning(), Key: key})
		}
	}
	return all, nil
}

// refuseUnreleased explains a room that only seems to be taken, because its keeper has not heard that a booking ended.
// It is nil if the nights would still be unavailable.
func (p *Placement) refuseUnreleased(v command.View) error {
	freed := *p
	freed.Room = p.Room.WithBookings(func(b *core.Booking) *core.Booking {
		nights := b.Unreleased()
		if nights.Nights() <= 0 {
			return b
		}
		shortened := *b
		shortened.Held = core.RangeOrZero(core.Range{From: b.Held.From, To: nights.From})
		return &shortened
	})
	if freed.Check(rooms.CalendarFindings) != 0 {
		return nil
	}
	ways := []command.Way{{Say: "Try again when the computer that manages it has connected.", Open: true}}
	if cover := rooms.CoverWay(v, p.Room); cover.Say != "" {
		ways = slices.Insert(ways, 0, cover)
	}
	return command.SuggestInstead(v, core.Errorf(core.NotFree, "The booking for these nights has ended, but the room’s calendar has not been updated yet.").
		On("dates"), ways...)
}

// newCompany objects if the listing's people or pets have changed since the lead chose the room.
func (p *Placement) newCompany(v command.View, b *core.Booking) ([]command.Objection, error) {
	r := p.Room
	if b.Fit.Household == r.HouseholdEdit || !b.State.In(core.StateAccepted, core.StateConfirmed) {
		return nil, nil
	}
	now, err := rooms.ReadHousehold(v, r)
	if err != nil {
		return nil, err
	}
	text, err := v.Text(b.Fit.Household)
	then := rooms.HouseholdIn(text[core.FieldHousehold], b.Fit.Features)
	hasNewPets := now.Pets != "" && now.Pets != then.Pets
	hasNewPeople := now.Residents != "" && now.Residents != then.Residents
	if !hasNewPets && !hasNewPeople {
		return nil, err
	}
	words := "The listing has changed. " + now.Company() + " Check that the guest is happy with this."
	if notes := p.Party.notes; notes != nil {
		words += " Their note says: “" + strings.Join(notes, "; ") + "”."
	}
	return []command.Objection{{Cause: command.CauseChanged, Words: words, Key: "household " + core.SubjectOf(r.HouseholdEdit).String()}}, err
}
