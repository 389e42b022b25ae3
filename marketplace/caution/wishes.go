package caution

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// removingWishes warns that a match outlasts the wish for it.
func (c *checker) removingWishes(change arrivals.RecordAnswers) error {
	removed, err := c.removedWishes(change)
	if len(removed) == 0 {
		return err
	}
	offers, err := c.Index().OffersAskedFor(change.Arrival)
	for _, id := range offers {
		o, err := c.Offer(id)
		if err != nil {
			return err
		}
		for _, p := range o.Pairings {
			if p.Facts.Arrival == change.Arrival && p.State == core.PairingAccepted && slices.Contains(removed, o.Facts.Kind.String()) {
				c.add(Read, fmt.Sprintf("A volunteer has already accepted (%s), and this match will continue. "+
					"To end it, open the match from this person’s page, or run settlectl pair take-back %.10s.", o.Facts.Kind.Label(), p.ID))
			}
		}
	}
	return err
}

func (c *checker) removedWishes(change arrivals.RecordAnswers) (removed []string, _ error) {
	a, err := c.Arrival(change.Arrival)
	if err != nil {
		return nil, err
	}
	was, err := volunteers.MatchFactsOf(a, c.Opened)
	if help, given := change.Texts[core.FieldHelp]; given {
		removed = slices.DeleteFunc(was.Answers.Help(), func(kind string) bool { return strings.Contains(strings.ToLower(help), kind) })
	}
	if change.Buddy == core.WishNo && was.Answers.Buddy != core.WishNo {
		removed = append(removed, core.OfferBuddy.String())
	}
	return removed, err
}
