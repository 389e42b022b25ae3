package today

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
)

const taskCheckPlan core.TaskKind = "check_plan"

// describeMisfit describes a room or help that no longer fits.
func (r *reader) describeMisfit(a *guests.ArrivalRow, g command.Gap) (title, detail string) {
	if !g.OfPickup() {
		return r.describeShortfall(a, g)
	}
	offer, err := r.View().OfferOfPairing(g.About)
	if err != nil {
		return "Check the help arranged for " + a.Name, ""
	}
	volunteer, help := cmp.Or(r.PersonName(offer.Facts.Volunteer), "A volunteer"), helpPhrase(offer.Facts.Kind, a.Name)
	whyNot := "They declined the request, and nobody else has been asked."
	var objections []command.Objection
	if p, ok := offer.PairingByID(g.About); ok {
		objections, _ = volunteers.Objections(r.View(), offer, p) // they have just been read, and the title is true without them
		if !p.CalledOff.IsZero() && p.Reason == core.ReasonTooBusy {
			whyNot = "They accepted, but were already fully booked. Nobody else has been asked."
		}
		if !p.Facts.At.IsZero() {
			help += " on " + p.Facts.At.Date().Long()
		}
	}
	switch g.Cause {
	case command.CauseRedirected:
		return fmt.Sprintf("Tell %s that the address for %s is changing", volunteer, a.Name),
			"The driver may still have the area of a room that is not available. " +
				"Ask them to check the address with you before they set off. Do not give a reason."
	case command.CauseGone:
		return fmt.Sprintf("%s can no longer %s", volunteer, help), sentences(wordsOf(objections), "Cancel this help. Find another volunteer if it is still needed.")
	case command.CauseUnapproved:
		return fmt.Sprintf("%s is not approved to %s", volunteer, help), sentences(wordsOf(objections),
			"The pack leaves them out until their checks are recorded, or you keep this volunteer. Nothing has been cancelled.")
	case command.CauseChanged:
		return fmt.Sprintf("Check that %s can still %s", volunteer, help),
			sentences(wordsOf(objections), "Find another volunteer, or check and keep this one.")
	case command.CauseAway:
		return fmt.Sprintf("%s is due to %s, but will be away", volunteer, help),
			"Check with them. If they cannot go, find another volunteer."
	case command.CauseDeclined:
		return fmt.Sprintf("%s cannot %s", volunteer, help), whyNot
	}
	return fmt.Sprintf("The car collecting %s may be too small", a.Name),
		fmt.Sprintf("%d people are now travelling, which is more than %s agreed to take. "+
			"Check how many seats they have, or find another driver.",
			a.Needs.Heads(1), volunteer)
}

func wordsOf(objections []command.Objection) (words string) {
	for _, o := range objections {
		words = sentences(words, o.Words)
	}
	return words
}

func (r *reader) describeShortfall(a *guests.ArrivalRow, g command.Gap) (title, detail string) {
	title, detail = "The room booked for "+a.Name+" may no longer suit them",
		"Find another room, or check with the host and keep this one."
	room, b := r.Booking(g.About)
	if room == nil {
		return title, detail
	}
	objections, _ := bookings.Objections(r.View(), room, b)
	switch {
	case b.State == core.StateRequested:
		title = "The room requested for " + a.Name + " is no longer available"
		if g.Cause == command.CauseTooSmall {
			title = "The room requested for " + a.Name + " is too small"
		}
		return title, sentences(wordsOf(objections), "Withdraw the request, and find another room.")
	case g.Cause == command.CauseLeaving:
		title = "The room for " + a.Name + " is booked for longer than they need"
		detail = "Agree a leaving date with the host, or keep this room until " + b.Dates.To.Long() + "."
	case g.Cause == command.CauseUnapproved && b.ArrivedOn.IsZero():
		title = "The host for " + a.Name + " is not approved"
		detail = "The pack leaves out the room until the checks are recorded, or you keep this room. Nothing has been cancelled."
	case g.Cause == command.CauseUnapproved:
		title = a.Name + " is staying with a host who is not approved"
		detail = "Ask a coordinator whether the stay can continue. Then keep this room, or find another."
	case g.Cause == command.CauseChanged:
		title, detail = "Check the room booked for "+a.Name, "If the stay can go ahead, keep this room. Otherwise, find another."
	}
	detail = sentences(wordsOf(objections), detail)
	short, _ := guests.ShortfallOf(r.View(), room, b) // it has just been read, and the title is true without it
	short.Needs &= a.Needs                            // anyone who shares the room has their own task
	if short.TooSmall {
		short.Needs &^= core.NeedCouple | core.NeedChildren
	}
	if short.Needs != 0 {
		detail = sentences("The listing does not cover these needs: "+strings.ToLower(strings.Join(short.Needs.Labels(), ", "))+".", detail)
	}
	if short.TooSmall {
		title = "The room booked for " + a.Name + " is too small"
		people := fmt.Sprint(short.People)
		if guests := len(b.Guests()); guests > 1 && short.People > guests { // one guest may be in another's family
			people = "at least " + people
		}
		detail = sentences(fmt.Sprintf("%s sleeps %d, but %s people need a bed.", quoted(r.RoomTitle(room.ID)), short.Sleeps, people), detail)
	}
	return title, detail
}

// describeShared rewords a gap about a booking that other guests still need.
func (r *reader) describeShared(t *text, a *guests.ArrivalRow, g command.Gap, b *bookings.BookingRow) {
	if firstWayIs[bookings.MoveBooking](t.ways) {
		t.detail = fmt.Sprintf("If they are moving to %s, record the move. Anyone who is not moving will keep their bed.", b.RoomTitle)
		return
	}
	if !slices.ContainsFunc(t.ways, func(w command.Way) bool { _, is := w.Do.(bookings.RemoveGuest); return is }) {
		return
	}
	var others []string
	if _, whole := r.Booking(b.Booking); whole != nil {
		for _, id := range whole.Guests() {
			if id != a.Arrival {
				others = append(others, r.ArrivalName(id))
			}
		}
	}
	switch {
	case g.Kind == core.GapClosed && a.JoinedTo.IsZero():
		t.title = fmt.Sprintf("The record for %s is closed, but they are still on the booking for %s", a.Name, b.RoomTitle)
		t.detail = "Remove them from the booking."
	case g.Kind == core.GapClosed:
		t.detail = "Remove the duplicate from the booking, then check that the main record has a bed."
	case g.Kind == core.GapDouble:
		t.detail = fmt.Sprintf("If they are not staying in %s, remove them from that booking.", b.RoomTitle)
	case g.Kind == core.GapAstray && !b.ArrivedOn.IsZero():
		t.detail = "The stay began without them, but their nights and rent count from its first night. " +
			"To correct this, remove them from the booking, then add them again from the day they arrive."
	case g.Kind == core.GapAstray:
		t.detail = fmt.Sprintf("Keep the dates if they will move into %s later. Otherwise, remove them from the booking.", b.RoomTitle)
	}
	t.detail = sentences(t.detail, "The booking will continue for "+plural.And(others)+".")
}

// leftOn returns the day on which one guest left a booking, which may have continued for others.
func (r *reader) leftOn(b *bookings.BookingRow, arrival core.ID) core.Date {
	if _, whole := r.Booking(b.Booking); whole != nil {
		return command.PlannedBed{ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn}.For(whole.Left(arrival)).LeftOn
	}
	return b.LeftOn
}

// isLeftToCall reports whether a host's refusal needs no early task, because hosts are being asked in turn.
func (r *reader) isLeftToCall(g *Gap) bool {
	return g.Kind == core.GapBed && g.Cause == command.CauseDeclined && g.Nights.From > r.today+guests.BedAhead &&
		len(r.OpenCalls()[g.Arrival]) > 0
}

// stillGoing tells a volunteer whose help for one person was cancelled that the same trip still takes place.
func (r *reader) stillGoing(cancelled Pairing) string {
	var names []string
	for _, p := range r.rows.Pairings {
		same := p.Volunteer == cancelled.Volunteer && p.Kind == cancelled.Kind && p.Arrival != cancelled.Arrival
		together := max(p.At-cancelled.At, cancelled.At-p.At) < guests.SameTrip
		if p.Kind == core.OfferPickup && (core.MayLackTime(p.At) || core.MayLackTime(cancelled.At)) {
			together = p.At.Date() == cancelled.At.Date()
		}
		if same && p.State == core.PairingAccepted && !p.At.IsZero() && together {
			names = append(names, r.GuestName(p.ID, p.Arrival))
		}
	}
	if len(names) == 0 {
		return ""
	}
	return "You are still needed for " + plural.And(names) + "."
}

// guestsChangedText tells the other side that someone has left or rejoined a shared booking.
func (r *reader) guestsChangedText(row bookings.BookingRow, b *core.Booking) text {
	var names []string
	for _, id := range b.Guests() {
		names = append(names, r.GuestName(b.ID, id))
	}
	return text{
		title: fmt.Sprintf("The booking for %s is now for %s", row.RoomTitle, plural.And(names)),
		detail: fmt.Sprintf("%s %s. The dates and rent have not changed.",
			cmp.Or(r.PersonName(b.GuestsChanged.By), "Someone"), b.GuestsChanged.What),
	}
}
