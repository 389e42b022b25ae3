package lookup

import (
	"context"

	"settle.example/settle/marketplace"
)

// Source is the store.
type Source interface {
	WithView(ctx context.Context, read func(marketplace.View) error) error
}

// Index narrows the members. A store's [marketplace.HelpIndex] implements it.
type Index interface {
	// EverReachedBy returns the members with a matching detail that the user can read, even if it has been replaced.
	EverReachedBy(Contact) ([]marketplace.ID, error)
}

// Members returns the members whose present phone number or email address matches a search.
func Members(ctx context.Context, src Source, text string) (map[marketplace.ID]bool, error) {
	contact, found := Parse(text), map[marketplace.ID]bool{}
	if contact.IsZero() {
		return found, nil
	}
	return found, src.WithView(ctx, func(v marketplace.View) error {
		merges, err := marketplace.MergesOf(v)
		if err != nil {
			return err
		}
		people, err := marketplace.HelpIndexOf(v).(Index).EverReachedBy(contact)
		for _, person := range people {
			now, err := marketplace.ContactOf(v, person)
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
