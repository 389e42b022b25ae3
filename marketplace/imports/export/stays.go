package export

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

// readStays adds the nights that reports count, and confirmed nights to come. A change of rent or guests starts a new row.
func (x *export) readStays(ctx context.Context) error {
	table := &sheet{name: "stays.csv"}
	table.add("guest", "trust_ods", "profession", "host", "host_email", "host_trust", "room", "room_ref", "outcode", "rental_area",
		"rent_includes", "first_night", "leaving_date", "nights", "rent_week", "rent_total", "status")
	x.sheets, x.booked = append(x.sheets, table), map[core.ID]bool{}
	stays, err := x.store.Stays(ctx, nights.Filter{})
	if err != nil {
		return err
	}
	arrivals, err := x.store.KnownArrivals(ctx)
	if err != nil {
		return err
	}
	names := map[core.ID]string{}
	for _, a := range arrivals {
		names[a.Arrival] = strings.TrimSpace(a.Personal.Given + " " + a.Personal.Family)
	}
	bookings, err := pages(func(limit, offset int) ([]bookings.BookingRow, error) {
		return x.store.Bookings(ctx, bookings.BookingFilter{Limit: limit, Offset: offset})
	})
	shown, unrecorded := map[core.ID]bool{}, 0
	for _, b := range bookings {
		if shown[b.Booking] = true; b.State == core.StateConfirmed && b.Dates.From < x.Today {
			unrecorded++
		}
	}
	if unrecorded > 0 {
		x.Notes = append(x.Notes, fmt.Sprintf("Bookings whose past nights are left out because no arrival is recorded: %d. "+
			"Record those arrivals, then export again.", unrecorded))
	}
	if err != nil {
		return err
	}
	return x.store.WithView(ctx, func(v command.View) error {
		rooms := map[core.ID]*core.Room{}
		for i := range stays {
			s := &stays[i]
			if s.Imported != nil && len(s.Persons) > 0 {
				s.Title = ""
				x.addStay(table, s, *s.Imported, names)
			}
			if !shown[s.Booking] {
				continue
			}
			if rooms[s.Room] == nil {
				if rooms[s.Room], err = v.Room(s.Room); err != nil {
					return err
				}
			}
			x.addBooking(table, s, rooms[s.Room], names)
		}
		return nil
	})
}

func (x *export) addBooking(table *sheet, s *nights.Stay, r *core.Room, names map[core.ID]string) {
	b, ok := r.BookingByID(s.Booking)
	if !ok {
		return
	}
	nights := s.Paid
	if s.HostID = r.HostPerson(); s.Planned.Nights() > 0 && b.State != core.StateAccepted {
		nights = core.Range{From: cmp.Or(nights.From, s.Planned.From), To: s.Planned.To}
		for _, id := range append([]core.ID{b.ID, r.ID}, b.Guests()...) {
			x.booked[id] = true
		}
	}
	var emptyRent core.Pence // the row of the guest's first night has it
	for _, part := range s.ByRent(nights) {
		for rest := part.Nights; rest.Nights() > 0; {
			f := core.StayImported{Nights: rest, Week: part.Week, Outcode: r.Facts.Outcode, Area: s.Area, Included: b.Included}
			for _, id := range s.Persons {
				if own := bookings.OwnNights(rest, id, b.GuestsLeft); own.Nights() > 0 {
					f.People, f.Nights.To = append(f.People, id), min(f.Nights.To, own.To)
				}
			}
			emptyRent = x.addOccupied(table, s, f, emptyRent, names)
			if rest.From = f.Nights.To; f.Nights.To <= x.Today && !slices.Contains(x.Notes, paymentsStay) {
				x.Notes = append(x.Notes, paymentsStay)
			}
		}
	}
}

// addOccupied leaves empty nights out of a finished row, but keeps their rent. It returns any rent that no row has yet.
func (x *export) addOccupied(
	table *sheet, s *nights.Stay, f core.StayImported, emptyRent core.Pence, names map[core.ID]string,
) core.Pence {
	if f.Nights.To <= x.Today && f.Nights.From <= s.EmptyUntil {
		f.Total, f.Nights.From = emptyRent+core.Rent(f.Week, f.Nights.Nights()), s.EmptyUntil
	}
	if f.Nights.Nights() <= 0 {
		return f.Total
	}
	x.addStay(table, s, f, names)
	return 0
}

const paymentsStay = "The other system will not show rent owed for finished stays, or count them towards the nights that your trust pays for. " +
	"This includes the nights before a change of rent or guests. Save the rent owed from this system, and check who pays for each current stay."

func (x *export) addStay(table *sheet, s *nights.Stay, f core.StayImported, names map[core.ID]string) {
	var guests []string
	for _, id := range f.People {
		guests, table.people = append(guests, cmp.Or(names[id], "Guest "+id.String())), append(table.people, id.String())
	}
	host := x.members[s.HostID]
	table.add(strings.Join(guests, " & "), s.GuestOrg, x.Reference.StaffGroupLabel(s.Group), host.Name, host.Contact.Email, s.HostOrg,
		s.Title, s.Room.String(), f.Outcode, f.Area, strings.Join(f.Included.Names(), "; "), f.Nights.From.String(), f.Nights.To.String(),
		report.NumberOrBlank(f.Nights.Nights()), report.StringIf(f.Total == 0, report.PlainPounds(f.Week)), report.StringIf(f.Total > 0, report.PlainPounds(f.Total)),
		"Confirmed")
}
