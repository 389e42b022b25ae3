package sqlite

import (
	"context"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Keys of the notes that say when the user's number for guests changed. It is a setting, so no entry says so.
const (
	settingPhoneAdded    = "lead.phone.added"
	settingPhoneReplaced = "lead.phone.replaced"
)

// noteLeadPhone must be called before next is stored.
func (t *tx) noteLeadPhone(ctx context.Context, next string) error {
	var was string
	_, err := one(ctx, t, `SELECT value FROM setting WHERE key = ?`, []any{command.SettingLeadPhone}, &was)
	switch {
	case err != nil || was == next:
		return err
	case was == "":
		return t.writeNote(ctx, settingPhoneAdded, true)
	}
	return t.writeNote(ctx, settingPhoneReplaced, true)
}

// fillPackChanges adds what a pack needs to tell whether the household or the user's number has changed.
func (a *asking) fillPackChanges(ctx context.Context, arrival core.ID, f *arrivals.PackFacts) error {
	added, err := readNote[bool](ctx, a.querier, settingPhoneAdded)
	if err != nil {
		return err
	}
	replaced, err := readNote[bool](ctx, a.querier, settingPhoneReplaced)
	if err != nil {
		return err
	}
	if f.OwnContact, err = a.contactHistory(ctx, a.me.Person); err != nil {
		return err
	}
	listings, err := entriesWhere(ctx, a.querier, `aggregate IN (SELECT b.room FROM booking_person p
			CROSS JOIN booking b ON b.booking = p.booking WHERE p.arrival = :arrival)
		AND +outcome = {outcome: applied} AND (instr(body, :roomListed) OR instr(body, :roomChanged))`,
		params{
			"arrival":     arrival,
			"roomListed":  []byte(core.RoomListed{}.Kind()),
			"roomChanged": []byte(core.RoomChanged{}.Kind()),
		})
	f.PhoneAdded, f.PhoneReplaced, f.Listings = added.at(), replaced.at(), foldable(listings)
	return err
}

// Words returns the paragraphs of an organisation and of the whole system.
func (s *Store) Words(ctx context.Context, org string) (command.Words, error) {
	return get(ctx, s.ask, func(a *asking) (command.Words, error) {
		return a.paragraphs(ctx, org)
	})
}

// paragraphs reads the pack text once, however many stays or journeys need it.
func (a *asking) paragraphs(ctx context.Context, org string) (_ command.Words, err error) {
	if a.packText == nil {
		a.packText, err = a.s.statements(ctx, a.querier, core.WordsSet{}.Kind())
	}
	return command.WordsOf(a.sys, a.packText, org, a.today), err
}

// PackFacts returns what the pack of an arrival of org needs beside its page and journey.
func (s *Store) PackFacts(ctx context.Context, arrival core.ID, org string) (f arrivals.PackFacts, err error) {
	err = s.ask(ctx, func(a *asking) error {
		if err := a.requireArrival(ctx, arrival); err != nil {
			return err
		}
		f.KeptDays = a.sys.Retention(org)
		if f.OrgName, err = a.org(ctx, a.sys.OrgOn(org, a.today)); err != nil {
			return err
		}
		if f.Guardians, err = a.guardians(ctx, org); err != nil {
			return err
		}
		if f.SpeakUp, err = a.guardiansAt(ctx, org); err != nil {
			return err
		}
		if f.Words, err = a.paragraphs(ctx, org); err != nil {
			return err
		}
		if err := a.fillPackChanges(ctx, arrival, &f); err != nil {
			return err
		}
		entries, err := entriesWhere(ctx, a.querier, `aggregate IN (SELECT id FROM aggregate WHERE subject = :arrival
			UNION SELECT offer FROM pairing WHERE arrival = :arrival UNION SELECT statement FROM statement WHERE kind = :journeySet)`, params{"arrival": arrival, "journeySet": core.JourneySet{}.Kind()})
		sortEntries(entries)
		f.History = foldable(entries)
		return err
	})
	return f, err
}
