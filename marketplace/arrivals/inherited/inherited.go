// Package inherited lists what a lead is asked about the guests who came before Settle, to confirm it all together.
// [arrivals.InheritedOn] decides who they are.
package inherited

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

// Source is what the package reads. The store is one.
type Source interface {
	Agenda(context.Context, today.Query) (today.Agenda, error)
	Journey(context.Context, core.ID) (arrivals.Journey, error)
	ArrivalDetail(context.Context, core.ID) (arrivals.ArrivalDetail, error)
	BookingDetail(context.Context, core.ID) (bookings.BookingDetail, error)
}

// NobodyWaiting explains an empty list.
const NobodyWaiting = "There is nothing to confirm from before Settle."

// Guest is someone whose time before Settle has not been confirmed.
type Guest struct {
	Arrival core.ID
	Name    string
	Landed  core.Date
	Steps   []*arrivals.PlannedStep
	Checks  []Check
}

// Words names the guest, and says how much is not recorded.
func (g Guest) Words() string {
	return g.Name + " arrived on " + g.Landed.Long() + " (" + plural.Of(len(g.Steps), "step") + " not recorded)"
}

// Check is a right to rent check that a host should have made by the day that a guest moved in.
type Check struct {
	Booking core.ID
	Adult   int
	On      core.Date
	Words   string
}

// Waiting returns the guests in the user's task on Home, in order of landing.
func Waiting(ctx context.Context, src Source) ([]Guest, error) {
	agenda, err := src.Agenda(ctx, today.Query{})
	if err != nil {
		return nil, err
	}
	var all []Guest
	for _, id := range agenda.BeforeSettle {
		guest, err := guestOf(ctx, src, id)
		if err != nil {
			return nil, err
		}
		all = append(all, guest)
	}
	return all, nil
}

func guestOf(ctx context.Context, src Source, id core.ID) (Guest, error) {
	j, err := src.Journey(ctx, id)
	if err != nil {
		return Guest{}, err
	}
	detail, err := src.ArrivalDetail(ctx, id)
	if err != nil {
		return Guest{}, err
	}

	guest := Guest{Arrival: id, Name: cmp.Or(detail.Name, detail.Alias), Landed: j.Lands.Date(), Steps: j.StepsToConfirm()}
	for _, booking := range j.ChecksToConfirm() {
		b, err := src.BookingDetail(ctx, booking)
		if err != nil {
			return Guest{}, err
		}
		if check, isMissing := guest.checkIn(&b, j.Today); isMissing {
			guest.Checks = append(guest.Checks, check)
		}
	}
	return guest, nil
}

// checkIn leaves other adults to the booking's own page. Guests who share a room each have their own check.
func (g Guest) checkIn(b *bookings.BookingDetail, today core.Date) (_ Check, isMissing bool) {
	adult := slices.Index(b.Fold.Facts.People, g.Arrival) + 1
	if adult == 0 || !b.Fold.CheckOf(adult).On.IsZero() || !slices.Contains(b.Actions, core.ActRTR) {
		return Check{}, false
	}
	movedIn := min(bookings.StayDaysFor(&b.Fold, g.Arrival).MovesIn, today)
	words := cmp.Or(b.HostName, "The host") + " checked " + g.Name + "’s right to rent on " + movedIn.Long()
	return Check{Booking: b.Booking, Adult: adult, On: movedIn, Words: words}, true
}

// Answer is what a lead says of some guests.
type Answer struct {
	Guests   []Guest
	WereDone bool    // their steps. Otherwise these stay as not recorded
	Checks   []Check // that the hosts made. Home then asks for any others
}

// Command saves all of the answer, or nothing.
func (a Answer) Command() (all command.Batch) {
	for _, g := range a.Guests {
		all.Commands = append(all.Commands, arrivals.ConfirmBeforeSettle(g.Arrival, a.WereDone))
	}
	for _, c := range a.Checks {
		all.Commands = append(all.Commands, bookings.RecordRightToRent{Booking: c.Booking, Adult: c.Adult, On: c.On, ByHost: true})
	}
	return all
}

// Undo asks about the guests again. It cannot undo a right to rent check.
func Undo(guests []core.ID) (all command.Batch) {
	for _, id := range guests {
		all.Commands = append(all.Commands, arrivals.UnconfirmBeforeSettle(id))
	}
	return all
}

// Recorded says what the answer saved.
func (a Answer) Recorded() string {
	var saved []string
	if n := len(a.Guests); n > 0 {
		saved = append(saved, "your answer for "+plural.Of(n, "guest"))
	}
	if n := len(a.Checks); n > 0 {
		saved = append(saved, plural.Of(n, "right to rent check"))
	}
	return "You have recorded " + plural.And(saved) + "."
}
