package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

func (a *asking) contactOf(ctx context.Context, person core.ID) (members.ContactDetails, error) {
	return members.ContactOf(trialView{ctx, a}, person)
}

func (a *asking) contactHistory(ctx context.Context, person core.ID) (members.ContactHistory, error) {
	return members.ContactHistoryOf(trialView{ctx, a}, person)
}

// Contact returns how to reach a member, as far as this computer may read it.
func (s *Store) Contact(ctx context.Context, person core.ID) (members.ContactDetails, error) {
	return get(ctx, s.ask, func(a *asking) (members.ContactDetails, error) {
		return a.contactOf(ctx, person)
	})
}

// Contacts returns the details of every member who has any.
func (s *Store) Contacts(ctx context.Context) (map[core.ID]members.ContactDetails, error) {
	all := map[core.ID]members.ContactDetails{}
	err := s.ask(ctx, func(a *asking) error {
		people, err := a.ids(ctx, "SELECT DISTINCT person FROM member_contact")
		for _, id := range people {
			if all[id], err = a.contactOf(ctx, id); err != nil {
				return err
			}
		}
		return err
	})
	return all, err
}
