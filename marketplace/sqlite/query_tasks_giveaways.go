package sqlite

import (
	"context"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/today"
)

// mostCompared limits the listings that Home always compares with their addresses, because decrypting is slow.
const mostCompared = 100

// listingWords is a listing's public text, and where its private details are.
type listingWords struct {
	room, home   core.ID
	isHome       bool
	text, sealed string
}

// readGiveaways reads the listings that the user can edit, and whose words give away the home.
func (a *asking) readGiveaways(ctx context.Context, rows *today.Rows) error {
	listings, err := a.editableListings(ctx)
	if err != nil {
		return err
	}
	for i, l := range listings {
		var known giveaway.Known
		if l.isHome && (i < mostCompared || giveaway.MayNumberHouse(l.text)) {
			known, err = a.knownOfHome(ctx, l)
			if err != nil {
				return err
			}
		}
		if _, found := giveaway.Hide(l.text, l.isHome, known); found != nil {
			rows.Giveaways = append(rows.Giveaways, l.room)
		}
	}
	return nil
}

// editableListings puts the user's own rooms first, then other homes. The oldest come first, so that a new room ends no task.
func (a *asking) editableListings(ctx context.Context) ([]listingWords, error) {
	const query = `SELECT r.id, r.home, r.supply = :supplyHome, group_concat(t.value, char(10)), r.sealed
		FROM room r CROSS JOIN text t ON t.entry = r.text_entry
		WHERE r.room IN (SELECT room FROM room WHERE host = :me
			UNION ALL SELECT room FROM room WHERE host_org IN list(:trusts) AND host IS NULL)
		AND r.state <> {room: retired} GROUP BY r.room ORDER BY r.host IS NULL, r.supply <> :supplyHome, r.room`
	return collect(ctx, a, query, params{"me": a.me.Person, "trusts": list(a.affairs(ctx).Orgs), "supplyHome": core.SupplyHome}.Args(),
		func(l *listingWords) []any { return []any{&l.room, &l.home, &l.isHome, &l.text, &l.sealed} })
}

func (a *asking) knownOfHome(ctx context.Context, l listingWords) (giveaway.Known, error) {
	fields, err := a.listingFields(ctx, l.sealed)
	if err != nil {
		return giveaway.Known{}, err
	}
	address, err := a.addressOf(ctx, l.home)
	return giveaway.Known{Address: address, DoorNotes: fields[core.FieldDoorNotes]}, err
}
