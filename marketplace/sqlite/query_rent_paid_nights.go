package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// keptNights saves decoding every imported stay for each booking in a list.
type keptNights struct {
	revision         int64
	imported, merged map[core.ID][]core.Range // by guest
	merges           []*core.Entry
	exported         []core.RentRow
}

// addOtherNights adds the nights from lists and merged records, which count towards those an organisation pays for.
func (a *asking) addOtherNights(ctx context.Context, f *bookings.PaymentFacts) (err error) {
	if isStated, err := a.readsStatedRent(ctx); err != nil {
		return err
	} else if isStated {
		return a.addStatedNights(ctx, f)
	}
	if len(f.Entries) == 0 || f.ImportedNights != nil {
		return nil
	}
	kept, ok := a.s.guestNights.get(f.Org)
	if !ok || a.revision == 0 || kept.revision != a.revision {
		if kept, err = a.otherNights(ctx, a.orgCodes(f.Org)); err != nil {
			return err
		}
		a.s.guestNights.put(f.Org, kept)
	}
	f.ImportedNights, f.MergedNights, f.Exported = kept.imported, kept.merged, kept.exported
	if len(kept.merges) > 0 {
		f.Entries = slices.Concat(f.Entries, kept.merges)
		slices.SortStableFunc(f.Entries, func(x, y *core.Entry) int { return cmp.Compare(x.Clock, y.Clock) })
	}
	return nil
}

func (a *asking) otherNights(ctx context.Context, orgs []string) (keptNights, error) {
	kept := keptNights{revision: a.revision, imported: map[core.ID][]core.Range{}, merged: map[core.ID][]core.Range{}}
	stays, err := a.importedStays(ctx, 0)
	if err != nil {
		return kept, err
	}
	for _, s := range stays {
		if slices.Contains(orgs, s.GuestOrg) {
			for _, guest := range s.Persons {
				kept.imported[guest] = append(kept.imported[guest], s.Paid)
			}
		}
	}
	people, err := a.ids(ctx, `SELECT DISTINCT joined_to FROM main.arrival WHERE joined_to IS NOT NULL
		AND joined_to NOT IN (SELECT id FROM main.arrival WHERE joined_to IS NOT NULL)`)
	for i := 0; i < len(people) && err == nil; i++ {
		err = a.addMergedNights(ctx, &kept, people[i], orgs)
	}
	return kept, err
}

// addMergedNights gives each of a person's records the nights of the others.
func (a *asking) addMergedNights(ctx context.Context, kept *keptNights, person core.ID, orgs []string) error {
	records, err := a.ids(ctx, `WITH RECURSIVE joined (id) AS (SELECT ? UNION
		SELECT v.id FROM joined r CROSS JOIN main.arrival v ON v.joined_to = r.id) SELECT id FROM joined`, person)
	if err != nil {
		return err
	}
	bookings, err := a.paidBookings(ctx, ` WHERE p.arrival IN ids(?)
		AND b.guest_org IN list(?)`, list(records), list(orgs))
	if err != nil {
		return err
	}
	for _, record := range records {
		used := slices.Clone(kept.imported[record])
		for _, b := range bookings {
			if nights := b.NightsUsed(record); nights.Nights() > 0 && slices.Contains(b.Everyone, record) {
				used = append(used, nights)
			}
		}
		for _, other := range records {
			if other != record {
				kept.merged[other] = append(kept.merged[other], used...)
			}
		}
	}
	hasOtherNights := func(record core.ID) bool { return len(kept.merged[record]) > 0 }
	for _, b := range bookings {
		if slices.ContainsFunc(b.Everyone, hasOtherNights) {
			if err == nil {
				err = a.addExported(ctx, kept, b.Booking)
			}
		}
	}
	if err != nil || !slices.ContainsFunc(records, hasOtherNights) {
		return err
	}
	entries, err := entriesWhere(ctx, a.querier,
		"aggregate IN (SELECT id FROM aggregate WHERE subject IN ids(?))", list(records))
	for _, e := range foldable(entries) {
		if merge, ok := e.Fact.(*core.ArrivalJoined); ok && merge.Kept {
			kept.merges = append(kept.merges, e)
		}
	}
	return err
}

func (a *asking) addExported(ctx context.Context, kept *keptNights, booking core.ID) error {
	entries, err := entriesWhere(ctx, a.querier, "id IN ("+statementsNaming+")", core.RentExported{}.Kind(), booking)
	for _, e := range foldable(entries) {
		if sent, ok := e.Fact.(*core.RentExported); ok {
			isOther := func(r core.RentRow) bool { return r.Booking != booking || r.FromGuest }
			kept.exported = append(kept.exported, slices.DeleteFunc(slices.Clone(sent.Rows), isOther)...)
		}
	}
	return err
}
