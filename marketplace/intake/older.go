package intake

import (
	"context"
	"slices"

	"settle.example/settle/internal/feature/older"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

// warnOfOlderVersions names the leads whose computers may ignore something that the list says.
func (p *Plan) warnOfOlderVersions(ctx context.Context, store Store) error {
	feature, used := p.newerFeature()
	if !used {
		return nil
	}
	return inspect(ctx, store, func(v marketplace.View) error {
		warning, err := older.Before(v, feature)
		if warning != (older.Warning{}) {
			p.caution("%s", warning)
		}
		return err
	})
}

func (p *Plan) newerFeature() (older.Feature, bool) {
	for i, command := range p.Commands {
		switch c := command.(type) {
		case marketplace.ImportRoom:
			if c.Facts.Features.Has(marketplace.WomenGuests) {
				return older.WomenGuests, true
			}
		case marketplace.ImportArrival:
			if r := p.following[i]; r != nil && slices.ContainsFunc(r.followUps, followUp.setsPayer) {
				return older.GuestPayer, true
			}
		}
	}
	return 0, false
}

func (f followUp) setsPayer() bool {
	_, sets := f.command(marketplace.ID{}).(payment.Set)
	return sets
}
