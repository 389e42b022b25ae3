package sqlite

import (
	"context"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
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
func (a *asking) fillPackChanges(ctx context.Context, arrival core.ID, f *members.PackFacts) error {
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
			CROSS JOIN booking b ON b.booking = p.booking WHERE p.arrival = ?1)
		AND +outcome = {outcome: applied} AND (instr(body, ?2) OR instr(body, ?3))`,
		arrival, []byte(core.RoomListed{}.Kind()), []byte(core.RoomChanged{}.Kind()))
	f.PhoneAdded, f.PhoneReplaced, f.Listings = added.at(), replaced.at(), foldable(listings)
	return err
}
