package profile

import (
	"context"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
)

// LookupSource is the store.
type LookupSource interface {
	WithView(ctx context.Context, read func(command.View) error) error
}

// Members returns the members whose payee reference, or present phone number or email address, matches a search.
func Members(ctx context.Context, src LookupSource, text string) (map[core.ID]bool, error) {
	contact, found := Parse(text), map[core.ID]bool{}
	payee := payment.ParseReference(text)
	if contact.IsZero() && payee == "" {
		return found, nil
	}
	return found, src.WithView(ctx, func(v command.View) error {
		merges, err := v.Index().Merges()
		if err != nil {
			return err
		}
		if payee != "" {
			for person := range v.System().Persons { // finance may still have a merged duplicate's
				if payment.Reference(person) == payee {
					found[merges.Kept(person)] = true
				}
			}
			return nil
		}
		people, err := v.Index().EverReachedBy(contact.Matches)
		for _, person := range people {
			now, err := members.ContactOf(v, person)
			if err != nil {
				return err
			}
			if contact.Matches(now.Phone, now.Email) {
				found[merges.Kept(person)] = true
			}
		}
		return err
	})
}
