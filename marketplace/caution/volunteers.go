package caution

import (
	"errors"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// askingVolunteer only warns of what asking in turn would refuse, because released scripts rely on it.
func (c *checker) askingVolunteer(ask volunteers.AskVolunteer, drafts []core.Draft) error {
	if request, d := drafted[*core.PairingAskedFor](drafts); request != nil { // asking again names no offer
		ask.Offer = d.Subject
	}
	if ask.Offer.IsZero() {
		return nil
	}
	doubts, err := match.CautionFor(c.View, ask)
	c.add(Read, doubts.Words)
	return errors.Join(err, c.warnAboutHelp(ask.Arrival, ask.Offer))
}

// askingInTurn includes the volunteers in reserve, because the search will ask them automatically.
func (c *checker) askingInTurn(search match.AskInTurn) error {
	for _, request := range search.Requests {
		if len(request.Offers) == 0 { // the command chooses them, and reports its own refusal
			drafts, _ := match.AskInTurn{Requests: []match.Request{request}}.Decide(c.View)
			if call, _ := drafted[*core.ArrivalCall](drafts); call != nil {
				request.Offers = call.List
			}
		}
		if err := c.warnAboutHelp(request.Arrival, request.Offers...); err != nil {
			return err
		}
	}
	return nil
}

func (c *checker) warnAboutHelp(guest core.ID, offers ...core.ID) error {
	people := []core.ID{guest}
	for _, id := range offers {
		offer, err := c.Offer(id)
		if err != nil {
			return err
		}
		people = append(people, offer.Facts.Volunteer)
	}
	return c.warnAbout(people)
}

// acceptingHelp is the last chance to warn a lead, because a match has no confirmation.
func (c *checker) acceptingHelp(pairing core.ID) error {
	offer, err := c.OfferOfPairing(pairing)
	if err != nil {
		return err
	}
	w, err := About(c, InList(offer.Facts.Volunteer))
	c.add(Read, w.Sentences()...)
	return err
}

// goingAway warns of each guest who would reach a host's home during new days away.
func (c *checker) goingAway(drafts []core.Draft) error {
	profile, _ := drafted[*core.VolunteerDescribed](drafts)
	if profile == nil {
		return nil
	}
	before, errDays := volunteers.DaysAwayOf(c, profile.Person)
	offered, errRooms := match.RoomsOf(c, profile.Person)
	for _, r := range offered {
		for _, b := range r.Bookings {
			isComing := b.StateAt(c.now()).In(core.StateAccepted, core.StateConfirmed) && b.Dates.From >= c.today()
			was := bookings.Placement{Room: r, Nights: b.Dates, DaysAway: before}
			now := bookings.Placement{Room: r, Nights: b.Dates, DaysAway: profile.Away}
			if isComing && now.Check(rooms.DaysAway) != 0 && was.Check(rooms.DaysAway) == 0 {
				c.add(Read, "A guest is due to arrive on "+b.Dates.From.Long()+", during these days away. "+
					"The booking continues, and its lead will be warned. Agree who will let the guest in.")
			}
		}
	}
	return errors.Join(errDays, errRooms)
}

// acceptingPickup warns if the answer is to a landing that has since changed.
func (c *checker) acceptingPickup(pairing core.ID, drafts []core.Draft) {
	if moved, _ := drafted[*core.PairingRetimed](drafts); moved != nil {
		return
	}
	if lands, airport := volunteers.NewLanding(c, pairing); !lands.IsZero() {
		c.add(Read, coming.FlightChanged(lands, airport)+" A task on the Home page will ask whether the driver can still go.")
	}
}
