package thanks

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// Source is the store.
type Source interface {
	safety.Source
	payment.HostRentSource
	notice.Source
	WithShown(ctx context.Context, read func(command.View, query.Shown) error) error
	BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error)
	WhoPays(ctx context.Context, booking core.ID) (payment.Stay, error)
	// Requests returns the notices of each booking, followed by its [notice.Agreement.Request].
	Requests(context.Context, []core.ID) (map[core.ID][]notice.Notice, error)
}

// Hosted reports whether a guest has stayed in someone's room and left.
func Hosted(room *core.Room, b *bookings.BookingDetail) bool {
	return !room.Facts.OfOrganisation() && !b.ArrivedOn.IsZero() && b.LeftOn > b.ArrivedOn && !b.StaysOn
}

// Host drafts the thanks for a finished stay.
func Host(ctx context.Context, src Source, booking core.ID) (e Email, err error) {
	b, err := src.BookingDetail(ctx, booking)
	if err != nil {
		return e, err
	}
	pay, err := src.WhoPays(ctx, booking)
	if err != nil {
		return e, err
	}
	err = src.WithShown(ctx, func(v command.View, shown query.Shown) (err error) {
		e, err = forHost(v, shown, &b, pay)
		return err
	})
	if err != nil {
		return Email{}, err
	}
	notices, err := src.Notices(ctx, booking)
	if err != nil {
		return Email{}, err
	}
	if len(notices) > 0 && isUntold(notices[0].Agreement) {
		e.Warnings = append(e.Warnings, untoldDeparture)
	}
	return e, nil
}

func forHost(v command.View, shown query.Shown, b *bookings.BookingDetail, pay payment.Stay) (Email, error) {
	room, err := v.Room(b.Room)
	if err != nil {
		return Email{}, err
	}
	a := &notice.Agreement{ID: b.Booking, Room: room.ID, Person: room.HostPerson(), Org: b.HostOrg, GuestOrg: b.GuestOrg}
	if err := address(v, a); err != nil {
		return Email{}, err
	}
	if room.Facts.OfOrganisation() {
		return Email{}, core.Errorf(core.Refused, "This room belongs to an organisation, so there is no host to thank.")
	}
	if !Hosted(room, b) {
		return Email{}, core.Errorf(core.Refused, "You can thank the host once the guest has stayed and their departure is recorded.")
	}
	warnings, err := hostConcerns(v, a, room)
	if err != nil {
		return Email{}, err
	}
	total, err := nightsHosted(v, shown, cmp.Or(a.Person, room.ID))
	text := "Thank you for giving a colleague a home."
	if total > 0 { // a stay can be several bookings, so one booking's figures would mislead
		text += " You have now hosted for " + plural.Of(total, "night") + " in total."
	}
	if pay.Deposit > 0 {
		text += "\n\n" + pay.DepositBack(payment.ToHost)
	}
	return write(v, a, "Thank you for hosting", text, "Would you like to host again?", warnings), err
}

func hostConcerns(v command.View, a *notice.Agreement, room *core.Room) ([]string, error) {
	clearance, err := command.RoomClearance(v, room)
	if err != nil {
		return nil, err
	}
	all, err := concerns(v, a, clearance)
	if err != nil {
		return nil, err
	}
	if room.State == core.RoomSuspended {
		all = append(all, "Their room has been suspended, so this email does not ask them to host again.")
	}
	if room.State == core.RoomRetired {
		all = append(all, "Their room is no longer offered, so this email does not ask them to host again.")
	}
	said, err := safety.FeedbackOn(v, a.ID)
	if said.HostsLatest().Again == core.WishNo {
		all = append(all, "They said that they would not host again, so this email does not ask them to.")
	}
	return all, err
}

// nightsHosted counts the nights slept with a host, or in a room whose host is not a member. It includes imported stays.
func nightsHosted(v command.View, shown query.Shown, host core.ID) (total int, _ error) {
	bookings, bookingsErr := shown.ShownBookings(host)
	for i := range bookings {
		nights, _ := nights.SleptBy(&bookings[i].Fold, core.DateOf(v.Now()))
		total += nights
	}
	listed, roomsErr := shown.ShownRooms(host)
	imported, err := v.Statements(core.StayImported{}.Kind())
	for _, s := range imports.CountedStays(v.System(), imported) {
		inTheirRoom := slices.ContainsFunc(listed, func(r rooms.RoomRow) bool { return r.Room == s.Room })
		if s.HostID == host || s.HostID.IsZero() && inTheirRoom {
			total += s.Paid.Nights()
		}
	}
	return total, cmp.Or(bookingsErr, roomsErr, err)
}
