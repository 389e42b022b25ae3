package bookings

import (
	"fmt"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// Refusal words the first of the findings as an error. It is nil if there are none.
func (p *Placement) Refusal(found rooms.Findings) error {
	switch code := found.First(); {
	case code == 0:
		return nil
	case code == rooms.Barred && p.isConfirmed():
		return core.Errorf(core.Refused, "%s You cannot add nights or guests until a lead at their trust records the checks. "+
			"To do this, go to Approvals on the People page.", p.Clearance.Unapproved)
	case code.Has(rooms.Stopped | rooms.Barred):
		return p.Clearance.Refusal()
	case code.Has(rooms.ListingFindings):
		return p.refuseListing(code)
	case code.Has(rooms.FirstNightPast | rooms.TermsFindings):
		return p.refuseTerms(code)
	case code.Has(rooms.CalendarFindings):
		return p.refuseNights(code).On("dates")
	case code == rooms.HomeTooSmall:
		return core.Errorf(core.Refused, "This home can only take %s at a time. Choose another room, or ask the host to raise the limit.",
			plural.Of(p.LodgerLimit, "lodger")).On("arrivals")
	case code == rooms.HomeFull:
		return core.Errorf(core.Refused, "This home can only take %s at a time, and %s already booked on some of these nights. "+
			"Choose other dates or another room.", plural.Of(p.LodgerLimit, "lodger"), plural.Count(p.Lodgers, "is", "are")).On("dates")
	case code == rooms.Untold:
		return errUntold()
	case code == rooms.Traceable:
		return errTraceable()
	case code == rooms.FamilyTooLarge:
		return core.Errorf(core.Changed, "This room is now too small for the number of people coming. Choose another room.")
	case code.Has(rooms.RequestFindings):
		return core.Errorf(core.Changed, "This room has already been requested. Choose another room.")
	}
	return core.Errorf(core.Changed, "This room may no longer be suitable. Search again, or choose another room.")
}

func (p *Placement) isConfirmed() bool {
	b, ok := p.Room.BookingByID(p.booking)
	return ok && !b.ConfirmedAt.IsZero()
}

func (p *Placement) refuseListing(code rooms.Findings) error {
	r := p.Room
	switch state := rooms.StateAt(r, p.Now); {
	case code == rooms.HostLeft:
		return core.Errorf(core.Refused, "This room’s host no longer uses Settle. Choose another room.")
	case code == rooms.OverCap:
		return core.Errorf(core.OverCap, "The rent for this room (%s) is over the current rent cap. The host needs to lower it first.", r.Week.Week())
	case state == core.RoomLapsed && r.ChecksOver(p.Now.Date()):
		return core.Errorf(core.Refused, "This room’s gas check or electrician’s report expired on %s. "+
			"Ask the host to renew it, or choose another room.", r.CheckedUntil.Long())
	case state == core.RoomLapsed:
		return core.Errorf(core.Refused, "The host has not confirmed in the last 6 months that this room is available. "+
			"Ask them to confirm it, or choose another room.")
	case state == core.RoomDraft:
		return core.Errorf(core.Refused, "This room has not been published yet. Choose another room.")
	case state == core.RoomPaused:
		return core.Errorf(core.Refused, "The host has paused this listing. Choose another room.")
	case state == core.RoomSuspended:
		return core.Errorf(core.Refused, "A coordinator has suspended this listing. Choose another room.")
	}
	return core.Errorf(core.Refused, "This room is no longer available. Choose another room.")
}

func (p *Placement) refuseTerms(code rooms.Findings) error {
	f, nights := &p.Room.Facts, plural.Of(p.Nights.Nights(), "night")
	switch code {
	case rooms.FirstNightPast:
		return core.Errorf(core.Invalid, "The first night (%s) is in the past. Choose today or a later date.", p.Nights.From.Long()).On("dates")
	case rooms.TooMany:
		return core.Errorf(core.Refused, "This room sleeps %s, but your request is for %s. Choose another room.",
			plural.Of(f.Capacity(), "guest"), plural.Of(p.Party.People, "guest")).On("arrivals")
	case rooms.TooShort:
		return core.Errorf(core.Refused, "The minimum stay in this room is %s, but your request is for %s. "+
			"Add more nights or choose another room.", plural.Of(f.MinNights, "night"), nights).On("dates")
	case rooms.TooLong:
		return core.Errorf(core.Refused, "The maximum stay in this room is %s, but your request is for %s. "+
			"Request fewer nights or choose another room.", plural.Of(f.MaxNights, "night"), nights).On("dates")
	default:
		return core.Errorf(core.Refused, "The host needs to be told at least %s before a stay starts. The first night must be %s or later.",
			plural.Of(f.NoticeDays, "day"), (p.Now.Date() + core.Date(f.NoticeDays)).Long()).On("dates")
	}
}

func (p *Placement) refuseNights(code rooms.Findings) *core.Error {
	switch code {
	case rooms.SameBed:
		return core.Errorf(core.NotFree, "This bed has 2 listings, and the other one is booked or blocked on some of these nights. Choose other dates.")
	case rooms.NoGap:
		return core.Errorf(core.NotFree, "The host needs a gap of %s between guests, and another guest is booked from %s. "+
			"Choose other dates.", plural.Of(p.Room.Facts.GapDays, "day"), p.tooClose().Held)
	case rooms.Reopening:
		if promised := p.PromisedToOthers(); promised.Nights() > 0 {
			return core.Errorf(core.NotFree, "This room has already been promised to another guest from %s. Choose other dates or decline.", promised)
		}
		return core.Errorf(core.NotFree, "Another guest may still need this room from %s. Their booking was ended by mistake and is "+
			"waiting to reopen. Choose other dates or another room, or check with that guest’s lead.", p.reopening())
	default:
		advice := "Choose other dates or another room."
		if from, ok := withGapDays(p.Room, p.booking).FreeFrom(max(p.Nights.From, p.Now.Date()), p.Nights.Nights()); ok {
			advice = "It is available for the same length of stay from " + from.Long() + "."
		}
		return core.Errorf(core.NotFree, "The room is not available on some or all of the nights from %s. %s", p.Nights, advice)
	}
}

// Cautions words the findings that a lead must check before booking. [command.Clearance.Warning] and [guests.NeedsQuestion] word the rest.
func (p *Placement) Cautions(found rooms.Findings) []string { return p.cautions(found, false) }

func (p *Placement) cautions(found rooms.Findings, confirmed bool) (all []string) {
	for code := range found.Each() {
		if words := p.caution(code); words != "" {
			all = append(all, words)
		}
	}
	for _, c := range guests.NeedCautions {
		switch {
		case !found.Has(c.Code):
		case confirmed:
			all = append(all, c.Doubt+" Check with the host, and find another room if this one is not suitable.")
		case c.Code == rooms.AskSteps:
			all = append(all, StepFreeCaution)
		default:
			all = append(all, c.Doubt+" Ask the host first.")
		}
	}
	notes := "“" + strings.Join(p.Party.notes, "; ") + "”. " + p.Household.Company()
	if found.Has(rooms.Noted) {
		all = append(all, strings.TrimSpace("Check that the host can meet this need: "+notes))
	} else if found.Has(rooms.Remarked) {
		all = append(all, strings.TrimSpace("The note about the guest says: "+notes))
	}
	return all
}

func (p *Placement) caution(code rooms.Findings) string {
	switch {
	case code == rooms.FamilyTooLarge:
		return fmt.Sprintf("This room sleeps %d, but %s are coming.", p.Room.Facts.Capacity(),
			plural.Count(p.Party.Needs.Heads(p.Party.People), "person", "people"))
	case code == rooms.WomenOnly && p.Party.hasMen:
		return "This home is for women only, but a guest’s record says that they cannot have a room for women."
	case code == rooms.HasPets:
		return "The guest needs a home without pets, but this home has pets: “" + p.Household.Pets + "”."
	case code == rooms.DaysAway:
		dates := ""
		if away := p.awayOnFirstNight(); away.Valid() { // a search result does not have them
			dates = " (" + core.Range{From: away.From, To: away.To - 1}.String() + ")"
		}
		return "The host will be away on the first night" + dates + ". Ask them who will let the guest in."
	case code == rooms.SometimesFree:
		return p.Household.When()
	case code.Has(rooms.JourneyFindings):
		return p.Trip().Warning()
	case code.Has(rooms.RefusalFindings):
		return fixedCautions[rooms.Declined]
	}
	return fixedCautions[code]
}

// fixedCautions give no reasons, because other people can see a screen over a shoulder.
var fixedCautions = map[rooms.Findings]string{
	rooms.Untold:         tellHostFirst,
	rooms.Traceable:      TraceWarning,
	rooms.Reported:       "Speak to a coordinator about placing this guest. You can still book a room. Do not mention this to the host.",
	rooms.Avoided:        "Ask a coordinator before you place this guest with this host again.",
	rooms.TurnedDown:     "An earlier request or booking for this guest in this room was declined or ended.",
	rooms.HostAway:       "The host recently said that they are not available.",
	rooms.NotLeft:        "Nobody has recorded that the last guest left. Check that the room is empty.",
	rooms.Declined:       "The host declined another request for some of these nights.",
	rooms.WomenOnly:      "This home is for women only. Check that everyone in the booking is a woman.",
	rooms.NotedPets:      "This home has a pet, and the guest’s note mentions animals or an allergy. Ask the guest first.",
	rooms.SharedBathroom: "The guest needs their own bathroom, but this room’s bathroom is shared.",
	rooms.MaybeSameBed: "This host has another listing that may be the same bed, and it is booked on some of these nights. " +
		"Ask the host whether they have 2 beds.",
}

// withGapDays returns a copy of the room without one booking, and with all others extended by the gap days.
func withGapDays(r *core.Room, except core.ID) *core.Room {
	wide, gap := *r, core.Date(r.Facts.GapDays)
	wide.Bookings = nil
	for _, b := range r.Bookings {
		for _, n := range append(b.Unheld(), b.Held) {
			if b.ID != except && n.Nights() > 0 {
				wide.Bookings = append(wide.Bookings, &core.Booking{Held: core.Range{From: n.From - gap, To: n.To + gap}})
			}
		}
	}
	return &wide
}
