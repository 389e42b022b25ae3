package asplanned

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/payment"
)

// Absent is a stay that this list or another pays for, although its guest may not have been there.
type Absent struct {
	payment.Ongoing
	probable.Absence
	Word probable.Word // an open email or reminder about it

	asCounted []command.Way // to confirm a departure that is in dispute, or that there was none
}

// IsEmpty reports whether a lead has to record where the guests were, or pay as booked, before the list is saved.
func (a Absent) IsEmpty() bool { return a.Empty.Nights() > 0 }

// EmptyNights returns words such as "13 March to 31 March".
func (a Absent) EmptyNights() string {
	if a.Empty.Nights() == 1 {
		return a.Empty.From.DayAndMonth()
	}
	return a.Empty.From.DayAndMonth() + " to " + (a.Empty.To - 1).DayAndMonth()
}

// AsBooked returns the choice to pay for the empty nights.
func (a Absent) AsBooked() core.PaidAsBooked {
	return core.PaidAsBooked{Booking: a.Booking, Nights: a.Empty}
}

// Caution is for an empty room whose host may not know. Nobody can record telling them before the departure is recorded.
func (a Absent) Caution() string {
	_, isLate := a.Way.Do.(bookings.CorrectBooking)
	isDisputed := len(a.asCounted) > 0 // so the host knows of a departure
	if !a.IsEmpty() || !a.InHome || isLate || isDisputed {
		return ""
	}
	if a.HasLeft {
		return "If you record an earlier departure, it will show in " + a.Host + "’s rent."
	}
	return a.Host + " has not been told. If you record the departure, it will show in their rent."
}

// Ways returns how to put the record right, or to end the doubt. None lowers the rent until the user has given a date.
func (a Absent) Ways() []command.Way {
	if a.Word.Doubt == "" || a.IsEmpty() {
		return append([]command.Way{a.Way}, a.asCounted...)
	}
	return []command.Way{a.Way, a.Word.Done}
}

// CheckOngoing returns the stays whose guests may not have been there, with the empty rooms first.
func CheckOngoing(ctx context.Context, src Source, m *payment.Month) ([]Absent, error) {
	if err := m.List.Refusal(); err != nil {
		return nil, err
	}
	news, err := src.StayNews(ctx)
	if err != nil {
		return nil, err
	}
	stays := m.Ongoing()
	var bookings []core.ID
	for _, s := range stays {
		bookings = append(bookings, s.Booking)
	}
	for _, id := range news.InDoubt() {
		if stay, isListed := m.Listed(id); isListed && !slices.Contains(bookings, id) {
			stays, bookings = append(stays, stay), append(bookings, id)
		}
	}
	known, err := knownStays(ctx, src, bookings)
	if err != nil {
		return nil, err
	}
	var empty, others []Absent
	for i, s := range stays {
		a, err := CheckStay(ctx, src, s, known[i])
		if err != nil {
			return nil, err
		}
		if a.IsEmpty() {
			empty = append(empty, a)
		} else if a.Doubt != "" {
			others = append(others, a)
		}
	}
	return append(empty, others...), nil
}

// CheckStay gives no doubt if there is nothing to ask or to warn of.
func CheckStay(ctx context.Context, src Source, stay payment.Ongoing, known *probable.Stay) (Absent, error) {
	a := Absent{Ongoing: stay, Absence: known.Empty(stay.ToDecide...), Word: known.Word()}
	if a.Doubt == "" && stay.Owed > 0 && !stay.HasLeft {
		a.Absence = known.Sign(stay.Nights)
	}
	if a.Doubt == "" && a.Word.Doubt == "" {
		return a, nil
	}
	b, err := src.BookingDetail(ctx, stay.Booking)
	if err != nil {
		return a, err
	}
	a.Guest, a.Host = cmp.Or(a.Guest, plural.And(b.GuestNames()), b.Guest), cmp.Or(a.Host, b.HostName, b.RoomTitle)
	view := command.Way{Label: "View booking", Do: payment.ViewBooking{Booking: stay.Booking}, Open: true}
	if a.Doubt != "" {
		if _, isDeparture := a.Way.Do.(bookings.MarkLeft); isDeparture && b.Clearance.Stopped { // they must not hear too soon
			a.Way = view
		}
		if dispute := bookings.DisputeOf(&b.Fold); dispute != nil && a.IsEmpty() && !b.Fold.FirstDeparture(core.ID{}).IsZero() {
			a.asCounted = []command.Way{dispute.AsCounted()}
		}
		return a, nil
	}
	if wasSettled := a.Word.At < known.Upgraded && stay.Owed == 0 && cmp.Or(b.LeftOn, b.Dates.To) <= known.Now.Date(); wasSettled {
		return a, nil
	}
	a.Doubt, a.Way = a.Word.Doubt, view
	if left, isOffered := diary.StayOf(&b.Fold, b.Clearance).LeftWay(); isOffered {
		a.Way = left
	}
	return a, nil
}
