package payment

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// OtherNights are the nights of an organisation's guests that are not on their own bookings: those from lists, and those
// on their merged records. They count towards the nights that the organisation pays for.
type OtherNights struct {
	imported, merged map[core.ID][]core.Range // by guest
	merges           []*core.Entry
	exported         []core.RentRow
}

func (d *Desk) addOtherNights(f *bookings.PaymentFacts) {
	if d.store.ReadsStatedRent() {
		if f.Stated == nil {
			*f = WithStated(*f, d.store.Copies(core.RentStated{}, f.Org))
		}
		return
	}
	if len(f.Entries) == 0 || f.ImportedNights != nil { // nobody pays, or they have been added
		return
	}

	other := d.store.KeptNights(f.Org, func() OtherNights { return d.otherNights(d.CodesOf(f.Org)) })
	f.ImportedNights = other.imported
	f.MergedNights = other.merged
	f.Exported = other.exported
	if len(other.merges) > 0 {
		f.Entries = slices.Concat(f.Entries, other.merges)
		slices.SortStableFunc(f.Entries, func(x, y *core.Entry) int { return cmp.Compare(x.Clock, y.Clock) })
	}
}

func (d *Desk) otherNights(orgs []string) OtherNights {
	other := OtherNights{imported: map[core.ID][]core.Range{}, merged: map[core.ID][]core.Range{}}
	for _, stay := range d.store.ImportedStays() {
		if !slices.Contains(orgs, stay.GuestOrg) {
			continue
		}
		for _, guest := range stay.Persons {
			other.imported[guest] = append(other.imported[guest], stay.Paid)
		}
	}

	for _, records := range d.store.MergedGuests() {
		d.addMergedNights(&other, records, orgs)
	}
	return other
}

// addMergedNights gives each of one person's records the nights of the others.
func (d *Desk) addMergedNights(other *OtherNights, records []core.ID, orgs []string) {
	all := d.store.BookingsOfGuests(records, orgs)
	for _, record := range records {
		used := slices.Concat(other.imported[record], nightsUsed(record, all))
		for _, twin := range records {
			if twin != record {
				other.merged[twin] = append(other.merged[twin], used...)
			}
		}
	}

	hasOtherNights := func(record core.ID) bool { return len(other.merged[record]) > 0 }
	for _, b := range all {
		if slices.ContainsFunc(b.Everyone, hasOtherNights) {
			other.exported = append(other.exported, d.rowsSentToTrust(b.Booking)...)
		}
	}

	if !slices.ContainsFunc(records, hasOtherNights) {
		return
	}
	for _, e := range d.store.EntriesOf(records) {
		if merge, ok := e.Fact.(*core.ArrivalJoined); ok && merge.Kept {
			other.merges = append(other.merges, e)
		}
	}
}

func nightsUsed(guest core.ID, all []Booking) (used []core.Range) {
	for _, b := range all {
		nights := b.NightsUsed(guest)
		if nights.Nights() > 0 && slices.Contains(b.Everyone, guest) {
			used = append(used, nights)
		}
	}
	return used
}

// rowsSentToTrust returns all that lists have asked the trust to pay for a booking.
func (d *Desk) rowsSentToTrust(booking core.ID) (rows []core.RentRow) {
	for _, e := range d.store.StatementsNaming(core.RentExported{}, booking) {
		sent, ok := e.Fact.(*core.RentExported)
		if !ok {
			continue
		}
		for _, row := range sent.Rows {
			if row.Booking == booking && !row.FromGuest {
				rows = append(rows, row)
			}
		}
	}
	return rows
}
