package notice

import (
	"fmt"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// kindGuests is the news that someone has left or rejoined a shared booking.
const kindGuests = "guests_changed"

// hasGuestNews leaves out a change that the confirmation already covers.
func (a *Agreement) hasGuestNews(now core.Instant) bool {
	return !a.OfTrust && a.GuestsAt >= a.Since && a.GuestsAt > now-NewsDays*day && a.Dates.To > now.Date()
}

// losesPassenger reports whether the notice cancels one person's place on a trip that still takes place.
func (n *Notice) losesPassenger() bool { return n.Key.Kind == kindCancelled && n.Others > 0 }

// stillOn says what still takes place for the others who share a room or a trip. It is empty if there are none.
func (n *Notice) stillOn() string {
	switch {
	case n.Key.Kind == kindGuests && n.Stage == Asked:
		return fmt.Sprintf("Our request is now for %s, with the same dates and rent.", plural.Of(n.People, "guest"))
	case n.Key.Kind == kindGuests:
		return fmt.Sprintf("The booking still goes ahead for %s, with the same dates and rent.", plural.Of(n.People, "guest"))
	case n.Key.Kind == kindMoved && n.People > 1 && n.flies():
		return "The booking still goes ahead for all the guests."
	case n.Others > 0 && (n.isCalledOff() || n.Key.Kind == kindMoved):
		what := "The arrangement"
		if n.Help == core.OfferPickup {
			what = "The pickup"
		}
		return fmt.Sprintf("%s on %s still goes ahead for %s.", what, core.LandingWords(n.OthersAt, "2 January 2006"),
			plural.Count(n.Others, "other person", "other people"))
	}
	return ""
}

// sharedWording never lets news about one person read as if it were about everyone.
func (n *Notice) sharedWording(w wording) wording {
	still := n.stillOn()
	switch {
	case still == "" && n.Replaced:
		return wording{"We still need your help, but the plans have changed", "A new request replaces these arrangements, " +
			"because the plans have changed. Please check the new request for the time and place."}
	case still == "":
		return w
	case n.Key.Kind == kindGuests:
		w = wording{"The number of guests has changed", "The number of guests in this booking has changed."}
	case n.Key.Kind == kindMoved && n.People > 1:
		w.opening = "The landing time or airport has changed for one of your guests."
	case n.Key.Kind == kindCancelled:
		w = wording{"We still need your help, for fewer people", "One person no longer needs your help at this time."}
	case n.Key.Kind == kindWithdrawn:
		w = wording{"We still need your help, for fewer people", "We have withdrawn our request for one more person."}
	}
	w.opening += " " + still
	return w
}
