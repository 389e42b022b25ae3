// Package asplanned finds the arrivals, pickups, checks and departures that were due, to record them together.
package asplanned

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// Source is what the package reads. The store is one.
type Source interface {
	probable.Source
	WithView(ctx context.Context, read func(command.View) error) error
	MayHaveUndecidedStays(context.Context) (bool, error)
	ArrivalDetail(context.Context, core.ID) (arrivals.ArrivalDetail, error)
	Agenda(context.Context, today.Query) (today.Agenda, error)
	Bookings(context.Context, bookings.BookingFilter) ([]bookings.BookingRow, error)
	BookingDetail(context.Context, core.ID) (bookings.BookingDetail, error)
	WhoPays(context.Context, core.ID) (payment.Stay, error)
	Pairings(context.Context, volunteers.PairingFilter) ([]volunteers.PairingRow, error)
}

// Kind is what was due. Its values are in settlectl's JSON.
type Kind string

// The kinds.
const (
	Arrival   Kind = "arrival"
	Pickup    Kind = "pickup"
	Departure Kind = "departure"
	Check     Kind = "check" // of the right to rent, by the host on the day that the guest moved in, or today if that is sooner
)

// Event is something that was planned and has not been recorded.
type Event struct {
	Kind   Kind
	ID     core.ID // of the booking or match
	People []core.ID
	On     core.Date
	Words  string
	Doubt  string // why it may not have happened, or should not be recorded yet
	Note   string // what to know before recording it

	org string // the guest's
}

// Presumed reports whether the event is recorded with the rest. Any other has to be chosen separately.
func (e Event) Presumed() bool { return e.Doubt == "" && e.Kind != Check }

// Involves reports whether any of the IDs is the event's, or one of its people's.
func (e Event) Involves(ids []core.ID) bool {
	return slices.ContainsFunc(ids, func(id core.ID) bool { return id == e.ID || slices.Contains(e.People, id) })
}

// Due returns the departures, the checks, or the arrivals and pickups, that the user can record. only limits them to some people or
// bookings, unless it is empty.
func Due(ctx context.Context, src Source, kind Kind, only []core.ID, now core.Instant) ([]Event, error) {
	all, err := stays(ctx, src, kind, only, now)
	if err == nil && kind == Arrival {
		all, err = withPickups(ctx, src, all, only, now)
	}
	if err == nil && len(only) == 0 {
		err = doubtOtherTrusts(ctx, src, all)
	}
	slices.SortStableFunc(all, func(a, b Event) int { return cmp.Compare(a.Words, b.Words) })
	return all, err
}

// Uncounted is [Due] for the arrivals whose past nights are missing from a report.
func Uncounted(ctx context.Context, src Source, f nights.Filter, now core.Instant) ([]Event, error) {
	rows, err := src.Bookings(ctx, bookings.BookingFilter{
		States: []core.BookingState{core.StateConfirmed}, GuestOrg: f.GuestOrg, HostOrg: f.HostOrg,
		From: f.From, To: min(cmp.Or(f.To, now.Date()), now.Date()),
	})
	if len(rows) == 0 {
		return nil, err
	}
	var only []core.ID
	for _, row := range rows {
		only = append(only, row.Booking)
	}
	all, err := Due(ctx, src, Arrival, only, now)
	if err != nil {
		return nil, err
	}
	return all, doubtOtherTrusts(ctx, src, all)
}

// doubtOtherTrusts marks the events that a coordinator is allowed to record, but has not been asked about.
func doubtOtherTrusts(ctx context.Context, src Source, all []Event) error {
	var orgs []string
	err := src.WithView(ctx, func(v command.View) error {
		orgs = members.AffairsOf(v).Orgs
		return nil
	})
	if err != nil || !slices.ContainsFunc(all, func(e Event) bool { return !slices.Contains(orgs, e.org) }) { // Home is slow to work out
		return err
	}
	mine, err := src.Agenda(ctx, today.Query{})
	asked := slices.Concat(mine.Counted[command.TaskMarkArrived], mine.Counted[command.TaskMarkLeft],
		mine.Counted[command.TaskFinishPairing])
	for i, e := range all {
		if e.Presumed() && !slices.Contains(mine.Orgs, e.org) && !e.Involves(asked) {
			all[i].Doubt = "Another trust is responsible for this guest. Check with their lead."
		}
	}
	return err
}

func stays(ctx context.Context, src Source, kind Kind, only []core.ID, now core.Instant) (all []Event, _ error) {
	state := core.StateArrived
	if kind == Arrival {
		state = core.StateConfirmed
	}
	due := bookings.BookingFilter{States: []core.BookingState{state}, To: now.Date() + 1}
	if kind == Check { // it should be done before the guest moves in
		due.States = append(due.States, core.StateConfirmed)
		due.To += bookings.RightToRentWindow(now.Date())
	}
	rows, err := src.Bookings(ctx, due)
	if err != nil {
		return nil, err
	}
	var details []*bookings.BookingDetail
	var ids []core.ID
	for _, row := range rows {
		e := Event{Kind: kind, ID: row.Booking, On: row.Dates.From, org: row.GuestOrg}
		if kind == Departure {
			e.On = row.Dates.To
		}
		if row.Side == core.SideNone || e.On >= due.To {
			continue
		}
		b, err := src.BookingDetail(ctx, row.Booking)
		if err != nil {
			return nil, err
		}
		if e.People = b.Fold.Guests(); len(only) > 0 && !e.Involves(only) || kind == Departure && b.StaysOn {
			continue
		}
		if kind == Check && !needsOneCheck(&b) {
			continue
		}
		all, details, ids = append(all, e), append(details, &b), append(ids, e.ID)
	}
	known, err := knownStays(ctx, src, ids)
	if err != nil {
		return nil, err
	}
	for i := range all {
		all[i].describe(known[i], details[i], now)
		if kind == Departure {
			pay, err := src.WhoPays(ctx, all[i].ID)
			if err != nil {
				return nil, err
			}
			all[i].Note = pay.DepositOnEnding(details[i])
		}
	}
	return all, nil
}

// needsOneCheck leaves several adults and repeated checks to the booking's own page.
func needsOneCheck(b *bookings.BookingDetail) bool {
	return b.RTRNeeded && b.Fold.Adults() == 1 && len(b.Fold.Checks) == 0 && slices.Contains(b.Actions, core.ActRTR)
}

func (e *Event) describe(stay *probable.Stay, b *bookings.BookingDetail, now core.Instant) {
	if first := stay.FirstNight(); e.Kind != Departure && first <= now.Date() {
		e.On = max(e.On, first)
	}
	guests := cmp.Or(plural.And(b.GuestNames()), b.Guest)
	if e.Kind == Check {
		e.On = min(stay.AtDoor(cmp.Or(b.ArrivedOn, e.On)), now.Date())
		e.Words = guests + " was checked by " + cmp.Or(b.HostName, "the host") + " on " + e.On.Long()
		return
	}
	if e.Kind == Departure {
		e.Doubt = cmp.Or(probable.BookingDoubt(b), stay.LeftDoubt())
		e.Words = guests + " left “" + b.RoomTitle + "” on " + e.On.Long()
		if b.RTRNeeded && b.Fold.OldestCheck().IsZero() {
			e.Doubt = strings.TrimSpace(e.Doubt + " A right to rent check is missing. You cannot add one after you record the departure.")
		}
		return
	}
	_, doubt := probable.Begun(stay, b) // an arrival can be recorded before its first night has passed
	e.Doubt = cmp.Or(doubt, stay.LateLanding())
	day, guests := stay.AtDoor(e.On), cmp.Or(plural.And(bookings.FirstToCome(&b.Fold, b.Names)), guests)
	if e.Words = guests + " arrived at “" + b.RoomTitle + "” on " + day.Long(); day != e.On {
		e.Note = cmp.Or(stay.First().AsAgreed(), "Rent counts from the night before, "+e.On.Long()+".")
	}
}

func withPickups(ctx context.Context, src Source, all []Event, only []core.ID, now core.Instant) ([]Event, error) {
	for _, e := range all {
		if slices.Contains(only, e.ID) {
			only = slices.Concat(only, e.People)
		}
	}
	rows, err := src.Pairings(ctx, volunteers.PairingFilter{Open: true})
	for _, p := range rows {
		e := Event{Kind: Pickup, ID: p.Pairing, People: []core.ID{p.Arrival}, On: p.At.Date()}
		if p.Kind != core.OfferPickup || p.State != core.PairingAccepted || p.Side == core.SideNone ||
			p.At.IsZero() || core.LandsFrom(p.At) > now || len(only) > 0 && !e.Involves(only) {
			continue
		}
		a, err := src.ArrivalDetail(ctx, p.Arrival)
		if code := core.CodeOf(err); code == core.NotFound || code == core.NotAllowed {
			a = arrivals.ArrivalDetail{}
		} else if err != nil {
			return nil, err
		}
		otherDriver := slices.ContainsFunc(a.Pairings, func(o volunteers.PairingRow) bool {
			return o.Kind == p.Kind && o.Pairing != p.Pairing && (o.State == p.State || o.State == core.PairingDone)
		})
		noShow := slices.ContainsFunc(a.Bookings, func(b bookings.BookingRow) bool { return b.State == core.StateNoShow })
		if a.At.IsZero() || otherDriver || noShow || a.Closed || a.Erased || a.PickupArranged || p.Clearance.Stopped || !p.Lands.IsZero() {
			e.Doubt = "The plans may have changed after this pickup was agreed."
		} else if slices.ContainsFunc(a.Bookings, func(b bookings.BookingRow) bool { return !b.ArrivedOn.IsZero() }) {
			e.Doubt = "Their arrival was recorded without this pickup."
		}
		e.org = a.Org
		e.Words = p.Guest + " was met by " + cmp.Or(p.Volunteer, "a volunteer") + " on " + e.On.Long()
		all = append(all, e)
	}
	return all, err
}

// Commands returns the command that records the events, and the one that undoes it. Each saves all or nothing.
func Commands(events []Event) (record, undo command.Batch) {
	add := func(c, inverse command.Command) {
		record.Commands, undo.Commands = append(record.Commands, c), append(undo.Commands, inverse)
	}
	for _, e := range events {
		switch e.Kind {
		case Arrival:
			add(bookings.MarkArrived{Booking: e.ID, On: e.On, AsPlanned: true}, bookings.UndoArrival{Booking: e.ID})
		case Departure:
			add(bookings.MarkLeft{Booking: e.ID, On: e.On, AsPlanned: true}, bookings.UndoDeparture{Booking: e.ID})
		case Check: // it cannot be undone
			record.Commands = append(record.Commands, bookings.RecordRightToRent{Booking: e.ID, On: e.On, ByHost: true})
		case Pickup:
			add(volunteers.FinishPairing{Pairing: e.ID, To: core.PairingDone, On: e.On}, volunteers.ReopenPairing{Pairing: e.ID})
		}
	}
	return record, undo
}

// Count returns "2 arrivals and 1 pickup".
func Count(events []Event) string {
	counts := map[Kind]int{}
	for _, e := range events {
		counts[e.Kind]++
	}
	var parts []string
	for _, kind := range []Kind{Arrival, Pickup, Departure, Check} {
		if counts[kind] > 0 {
			parts = append(parts, plural.Of(counts[kind], string(kind)))
		}
	}
	return cmp.Or(plural.And(parts), "nothing")
}

// NothingDue explains an empty list.
const NothingDue = "Nothing is due for you to record. Another trust’s guests are recorded by their own lead or host."
