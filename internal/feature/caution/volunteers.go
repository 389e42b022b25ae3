package caution

import (
	"errors"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
)

// askingVolunteer only warns of what asking in turn would refuse, because released scripts rely on it.
func (c *checker) askingVolunteer(ask marketplace.AskVolunteer, drafts []marketplace.Draft) error {
	if request, d := drafted[*marketplace.PairingAskedFor](drafts); request != nil { // asking again names no offer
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
			if call, _ := drafted[*marketplace.ArrivalCall](drafts); call != nil {
				request.Offers = call.List
			}
		}
		if err := c.warnAboutHelp(request.Arrival, request.Offers...); err != nil {
			return err
		}
	}
	return nil
}

func (c *checker) warnAboutHelp(guest marketplace.ID, offers ...marketplace.ID) error {
	people := []marketplace.ID{guest}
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
func (c *checker) acceptingHelp(pairing marketplace.ID) error {
	offer, err := c.OfferOfPairing(pairing)
	if err != nil {
		return err
	}
	w, err := About(c, InList(offer.Facts.Volunteer))
	c.add(Read, w.Sentences()...)
	return err
}
