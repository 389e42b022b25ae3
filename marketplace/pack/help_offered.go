package pack

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// offersAtOnce keeps a pack quick to read in a large scheme.
const offersAtOnce = 40

// readHelpOffered finds the kinds of practical help that anyone but a host is offering.
func (p *Pack) readHelpOffered(ctx context.Context, from Source) error {
	first, err := from.Offers(ctx, volunteers.OfferFilter{Limit: offersAtOnce})
	if err != nil {
		return err
	}
	for _, topic := range arrivals.PracticalHelp() {
		kind, _ := topic.Help()
		offers := first
		if !p.isOffered(kind, first) && len(first) == offersAtOnce {
			if offers, err = from.Offers(ctx, volunteers.OfferFilter{Kind: &kind, Limit: offersAtOnce}); err != nil {
				return err
			}
		}
		if p.isOffered(kind, offers) {
			p.helpOffered = append(p.helpOffered, topic)
		}
	}
	return nil
}

// isOffered counts a volunteer who has no free place today, because a guide or support page is used for months.
func (p *Pack) isOffered(kind core.OfferKind, among []volunteers.OfferRow) bool {
	return slices.ContainsFunc(among, func(o volunteers.OfferRow) bool {
		hasBegun := o.Facts.From <= max(p.Journey.Today, p.Arrival.At.Date())
		mayHelp := !o.Clearance.Barred() && !p.hosts.has(o.Facts.Volunteer) && !slices.Contains(p.avoided, o.Facts.Volunteer)
		return o.Facts.Kind == kind && o.State.IsOffered() && hasBegun && mayHelp && !volunteers.IsConfidentialHelp(o.Title)
	})
}
