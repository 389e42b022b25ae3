// Package phonecall tells a lead what booking by phone will do, and what became of it, in the same words for the window and
// settlectl. Start with [Ask] and [AfterHost]. [bookings.BookByPhone] decides how far a host's yes takes a booking.
//
// It does the same for a correction ([CorrectionPreview]), and for the rooms of a cohort that a trust books without asking itself ([CohortPlan]).
package phonecall

import (
	"context"

	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/volunteers"
)

// Source is the store.
type Source interface {
	caution.Source
	notice.Source
	payment.StaySource
	Pairings(ctx context.Context, f volunteers.PairingFilter) ([]volunteers.PairingRow, error)
}

// MayAnswer reports whether the user can phone a host or volunteer and record their answer.
func MayAnswer(a *notice.Agreement, user core.ID) bool {
	return a.MayRecordAnswer() && !a.OfTrust && !a.Stopped && a.Person != user
}

// IsUsual reports whether that is how they answer, because they do not use Settle.
func IsUsual(a *notice.Agreement, user core.ID) bool {
	return MayAnswer(a, user) && !a.UsesSettle
}

// Host describes a room's host. The booking may be zero.
func Host(v command.View, room *core.Room, booking core.ID) (*notice.Agreement, error) {
	host := &notice.Agreement{ID: booking, Room: room.ID, Person: room.HostPerson(), Org: room.Facts.HostOrg}
	host.OfTrust = host.Person.IsZero() && room.Facts.Supply != core.SupplyHome
	return host, describe(v, host)
}

// PhonesVolunteer is [IsUsual] for the person who made an offer.
func PhonesVolunteer(v command.View, offer core.ID) (bool, error) {
	o, err := v.Offer(offer)
	if err != nil {
		return false, err
	}
	volunteer := &notice.Agreement{Person: o.Facts.Volunteer, Org: o.Facts.Org}
	if err := describe(v, volunteer); err != nil {
		return false, err
	}
	return IsUsual(volunteer, v.Actor().Person), nil
}

func describe(v command.View, a *notice.Agreement) (err error) {
	a.UsesSettle = v.System().Reachable(a.Person)
	if a.Contact, err = members.ContactChoicesOf(v, a.Person); err != nil {
		return err
	}
	return a.Describe(v)
}

// State is how far a yes has got.
type State int

// The states.
const (
	Ended   State = iota // something else has happened to the request
	Waiting              // for the computer that manages the calendar or offer
	Held                 // but not confirmed
	Booked
)

// Result is what has been saved after a yes.
type Result struct {
	State  State
	Words  string         // why it is not booked
	ToTell *notice.Notice // nil unless it is booked, and a lead has to pass on the details
}

const (
	saved        = "Their answer has been saved"
	noLongerOpen = saved + ", but this request is no longer open."
)

// AfterHost reads what became of a host's yes. stop is why it was not to be confirmed, if that is known.
func AfterHost(ctx context.Context, from Source, booking core.ID, stop string) (Result, error) {
	var state core.BookingState
	err := from.WithView(ctx, func(v command.View) error {
		room, err := v.RoomOfBooking(booking)
		if err != nil {
			return err
		}
		if b, ok := room.BookingByID(booking); ok {
			state = b.StateAt(core.InstantOf(v.Now()))
		}
		return nil
	})
	switch {
	case err != nil:
		return Result{}, err
	case state.In(core.StateConfirmed, core.StateArrived):
		return booked(ctx, from, booking)
	case state == core.StateAccepted:
		return Result{State: Held, Words: saved + " and the nights are held, but the booking is not confirmed. " + stop}, nil
	case state != core.StateRequested:
		return Result{Words: noLongerOpen}, nil
	case stop != "":
		return Result{State: Waiting, Words: saved + ". The nights are not held until the computer that manages the calendar has checked them. " + stop}, nil
	}
	return Result{State: Waiting, Words: saved + ", but the room is not booked yet. " + OwnRoomWaits}, nil
}

// AfterVolunteer reads what became of a volunteer's yes.
func AfterVolunteer(ctx context.Context, from Source, pairing core.ID) (Result, error) {
	var state core.PairingState
	err := from.WithView(ctx, func(v command.View) error {
		offer, err := v.OfferOfPairing(pairing)
		if err != nil {
			return err
		}
		if p, ok := offer.PairingByID(pairing); ok {
			state = p.State
		}
		return nil
	})
	switch {
	case err != nil:
		return Result{}, err
	case state == core.PairingAccepted:
		return booked(ctx, from, pairing)
	case state != core.PairingAsked:
		return Result{Words: noLongerOpen}, nil
	}
	return Result{State: Waiting, Words: saved + ", but the help is not confirmed yet. " +
		"Another computer manages this offer, and must check that they still have a place."}, nil
}

func booked(ctx context.Context, from Source, id core.ID) (Result, error) {
	n, err := OpenNotice(ctx, from, id)
	if err != nil {
		return Result{}, err
	}
	if n == nil || !n.NeedsCall() || n.Introduction.Unreadable {
		return Result{State: Booked}, nil
	}
	return Result{State: Booked, ToTell: n}, nil
}

// OpenNotice returns the call or question that a booking or match is waiting for, or nil.
func OpenNotice(ctx context.Context, from notice.Source, id core.ID) (*notice.Notice, error) {
	all, err := from.Notices(ctx, id)
	if err != nil {
		return nil, err
	}
	if sheet := notice.CallSheet(all); len(sheet) > 0 {
		return &sheet[0], nil
	}
	return nil, nil
}

// NothingToTell is for a [Result] that is booked and needs no call.
const NothingToTell = "There are no details for you to give now. If they need a call later, they will appear on the Requests page."

// NotRecorded says what is still saved when recording the end of the call fails.
func NotRecorded(err error) error {
	return core.Errorf(core.CodeOf(err), "%s, and it is confirmed. Settle could not record that you gave them the details, "+
		"so they are still on the Requests page. %s", saved, core.Sentence(err))
}
